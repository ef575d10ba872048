/** Sorts the hypotheses of a theorem into assumptions, definitions, lines of the method and conditions on numbers. */

import { DefinitionError } from '../../../common/errors.ts';
import { proximalFactors } from '../../../language/check/calls.ts';
import { explicitRule } from '../../../language/check/shorthands.ts';
import { flattened, nodesOfStatement, symbolsOfStatement, targetNodes } from '../../../language/check/targets.ts';
import { COUNT } from '../../../language/ir/build.ts';
import type { UpdateRule } from '../../../language/ir/nodes.ts';
import { isMatrixFunction } from '../../../language/ir/primitives.ts';
import { allNodes, bareName, type Node, type StatementNode } from '../../../language/syntax/ast.ts';
import { spanText } from '../../../language/syntax/source.ts';
import { conditionAssumption } from '../../problems/assumption.ts';
import { symbolsOfShape } from '../../problems/oracles/matrixShapes.ts';
import { methodOfRule } from '../../simulation/define/defineMethod.ts';
import { Constants, mayBeNoise, type Property, withoutRepeats } from '../assumptions/assumptions.ts';
import { inWrittenOrder } from '../assumptions/citedFormulas.ts';
import { hasRounds, isAboutLosses, trainingKindsIn, withImplied } from '../assumptions/implied.ts';
import { withOracleRoles } from '../assumptions/oracleRoles.ts';
import { withScaledNoise } from '../assumptions/scaledNoise.ts';
import { extractAssumptions, type RecognizedFormula } from '../assumptions/writtenOut.ts';
import type { Default } from '../fields/defaults.ts';
import type { Rules, TheoremSpec } from '../fields/theoremSpec.ts';
import { isProjectionCall, nodesIn } from '../formulas/nodes.ts';
import { headOf, isRandomQuantity } from '../formulas/relations.ts';
import { symbolsIn } from '../formulas/scalars.ts';
import { impliedSum, inferCount, limitsOfSums } from '../methodLines/componentCount.ts';
import { type Lines, withLines } from '../methodLines/trees.ts';
import type { Statement } from '../statement/statement.ts';
import { type FieldName, familyNames, parsedDefinitions } from '../subjects/subject.ts';
import type { SystemSpec } from '../system/check.ts';
import { parseSystem } from '../system/parse.ts';
import { builtInNames, checkedSystem, hasObjective, type ParsedSystem } from '../system/sorted.ts';
import { Conditions } from './conditions.ts';
import { Equations, type RelationSetting } from './equations.ts';
import { constantsOf, type ParsedTheorem, parseTheorem, signedConstantsOf } from './parse.ts';
import type { CheckedMethod, SortedHypotheses } from './stages.ts';

export interface SortedTheorem {
  readonly statement: Statement;
  readonly spec: TheoremSpec<Rules>;
  readonly at: FieldName;
  readonly parsed: ParsedTheorem;
  /** The assumptions as they were given, and with those that the formulas imply. */
  readonly given: readonly (Property | string)[];
  readonly assumptions: readonly (Property | string)[];
  readonly formulas: readonly RecognizedFormula[];
  readonly constants: Constants;
  readonly equations: Equations;
  readonly conditions: Conditions;
  readonly lines: Lines;
  readonly rule?: UpdateRule;
  /** It is set if the method is a system of indexed equations. `rule` then only lists their right sides. */
  readonly system?: SystemSpec;
  readonly defaults?: readonly Default[];
  /** The claims, and the hypotheses that are no lines of the method. */
  readonly stated: readonly Node[];
  /** What g(x) and f_t mean. */
  readonly problem: { readonly hasNoise: boolean; readonly isOnline: boolean };
}

/** How to read a text that could be read in several ways. */
export interface ReadingOptions {
  /** Whether to read `η = 1/√t` as the sequence η_t. */
  readonly isVarying?: boolean;
  /** If it is given, the method is read as a system, and this is the reason. */
  readonly systemFeature?: string;
}

/**
 * @param supplied - The symbols of the problem that the relations restrict.
 * @throws {@link FormulaError} if a hypothesis has no meaning.
 */
export function sortHypotheses(
  statement: Statement,
  { isVarying = false, systemFeature }: ReadingOptions = {},
  supplied: readonly string[] = [],
): SortedTheorem {
  const { spec, at } = statement;
  const ofClaims = Object.values(spec.claims ?? {}).flatMap(({ assumes = [] }) => assumes);
  const ofSystem = systemFeature ? parseSystem(statement, systemFeature, supplied) : undefined;
  const unsorted = ofSystem?.parsed ?? withOracleRoles(parseTheorem(statement), ofClaims);
  const sorted = sortRelations(unsorted, ofSystem, isVarying, supplied);
  const { parsed, given, constants, equations, conditions, extracted } = sorted;

  // Only the checked method shows which assumptions it implies.
  const method = ofSystem ? checkedSystem(sorted, ofSystem) : checkedRule(sorted, at);
  const { rule, system, lines, explicit, declared, problemWith } = method;
  const assumptions =
    parsed.subject === 'method'
      ? withImplied(method.assumptions, {
          ...extracted,
          rule,
          explicit,
          formulas: [...parsed.claims, ...parsed.formulas],
          ofClaims,
          isDeclared: (name) => declared.includes(name),
          isOnline: problemWith(given).isOnline,
          hasComparator: parsed.comparators.length > 0,
          span: lines.span,
        })
      : given;
  return {
    statement,
    spec,
    at,
    parsed,
    given,
    assumptions,
    formulas: extracted.formulas,
    constants,
    equations,
    conditions,
    lines,
    rule,
    system,
    stated: method.stated,
    problem: problemWith(assumptions),
    defaults: parsed.defaults,
  };
}

function sortRelations(
  unsorted: ParsedTheorem,
  system: ParsedSystem | undefined,
  isVarying: boolean,
  supplied: readonly string[],
): SortedHypotheses {
  const { roles, variables, subject } = unsorted;
  const functions = [
    'f',
    roles.objective,
    roles.regularizer,
    ...(system?.form.objectives ?? ['l', ...unsorted.functions]),
  ];
  const isFunction = (name: string): boolean => functions.includes(name) || `${name}(u)` in unsorted.definitions;
  const extracted = extractAssumptions(unsorted, isFunction);
  const relations = extracted.relations.filter((relation) => !system?.text.isLine(relation));
  const { parsed, assumptions } = withScaledNoise(
    unsorted,
    inWrittenOrder(unsorted.assumptions, extracted.formulas, unsorted.cited),
    relations,
    system !== undefined,
  );
  const written = withoutRepeats(assumptions);
  const given = system ? written : withInferredCount(written, parsed);
  const properties = given.filter((assumption) => typeof assumption !== 'string');
  const named = Object.keys({ ...parsed.parameters, ...parsed.definitions });
  const symbols = [...parsed.lines.nodes, ...parsed.claims, ...parsed.formulas, ...nodesIn(system ? relations : [])];
  const constants = new Constants(properties, {
    declared: named,
    isUsed: (name) => symbols.flatMap(symbolsIn).includes(name) || parsed.declared.includes(name),
    time: [roles.counter, roles.horizon],
  });
  const known = [
    ...named,
    ...constants.names,
    ...given.filter((assumption) => system || typeof assumption === 'string').flatMap(constantsOf),
    ...(system ? [...parsed.declared, ...builtInNames(system, given)] : symbolsOfShape(parsed.shape)),
  ];
  const isDimension = (name: string): boolean => name === 'd' && !system && subject !== 'data';
  const setting: RelationSetting = {
    notation: subject === 'data' ? undefined : roles,
    variables,
    isVarying,
    counts: properties.filter(({ name }) => name === 'finite-sum').flatMap(constantsOf),
    isConstant: (name) =>
      [...extracted.assumptions, ...qualifiedIn(parsed)].flatMap(constantsOf).includes(name) ||
      given.flatMap(signedConstantsOf).includes(name),
    claims: parsed.claims,
    usedByClaims: new Set(parsed.claims.flatMap((claim) => allNodes(claim)).flatMap((node) => headOf(node) ?? [])),
    hasOptimum: system ? hasObjective(system, given) : subject === 'method',
    isObjective: (terms) => isWholeObjective(terms, parsed, isFunction),
    namesCounter: Boolean(system) || parsed.lines.statements.flatMap(symbolsOfStatement).includes(roles.counter),
    hasSuperscripts: flattened(parsed.lines.statements)
      .flatMap(targetNodes)
      .some(({ kind }) => kind === 'power'),
    // A system has taken the equations that its lines use already.
    usedByMethod: new Set(system ? [] : parsed.lines.nodes.flatMap((node) => headOf(node) ?? [])),
    isKnown: (name) => known.includes(name) || supplied.includes(name) || isDimension(name),
    isFunction: (name) => isFunction(name) || (system !== undefined && isMatrixFunction(name)),
  };
  const equations = new Equations(relations, setting);
  const conditions = new Conditions(relations, equations, setting);
  return { parsed, given, constants, equations, conditions, extracted, relations, known };
}

/** Returns the assumptions that words such as "on X" restrict. */
const qualifiedIn = ({ named }: ParsedTheorem): (Property | string)[] =>
  named.flatMap(({ assumption, qualifiers }) => (qualifiers ? assumption : []));

/** There is no rule if the theorem is about data, a flow or the author's own function. */
function checkedRule(
  { parsed, given, known, equations, conditions, extracted }: SortedHypotheses,
  at: FieldName,
): CheckedMethod {
  const { libraryMethod, notation, functions, points, roles, variables } = parsed;
  const lines = methodWith(equations.lines, parsed);
  equations.expectIndexedSequences(lines.nodes);
  const isInexact = extracted.hasNoise || qualifiedIn(parsed).some(mentionsSample);
  const problemWith: CheckedMethod['problemWith'] = (all) => problemOf(all, { ...parsed, lines }, isInexact);
  const method = { lines, assumptions: given, stated: statedFormulas(parsed, equations), problemWith };
  if (parsed.subject !== 'method') return { ...method, explicit: { statements: [] }, declared: [] };

  const numbers = [
    ...known,
    ...Object.keys(equations.definitions),
    ...equations.uses.keys(),
    ...familyNames(parsedDefinitions(parsed.definitions, at)),
    ...conditions.symbols.keys(),
  ].filter((name) => name !== 'n');
  const problem = problemWith(given);
  return {
    ...method,
    rule: (libraryMethod ?? methodOfRule(lines, { notation, numbers, functions, points, ...problem })).checked,
    explicit: explicitRule(lines.statements, { counter: roles.counter, numbers, ...problem }),
    declared: [...numbers, ...symbolsOfShape(parsed.shape), ...variables],
  };
}

/** Adds `finite-sum(M)` for a sum of the f_i up to M. The built-in symbol n needs no assumption. */
function withInferredCount(given: (Property | string)[], parsed: ParsedTheorem): (Property | string)[] {
  const { subject, lines, claims, formulas, roles } = parsed;
  const isStated = given.some((assumption) => typeof assumption !== 'string' && assumption.name === 'finite-sum');
  if (subject !== 'method' || isStated || problemOf(given, parsed, false).isOnline) return given;
  const nodes = [...lines.nodes, ...[...claims, ...formulas].flatMap((formula) => allNodes(formula))];
  const builtIn = nodes.map(bareName).includes(COUNT.name) ? [COUNT.name] : [];
  const limits = [...limitsOfSums(nodes, [roles.objective]), ...builtIn];
  const count = inferCount(
    limits.filter((name) => name !== roles.counter && name !== roles.horizon),
    lines.span,
  );
  return count && count !== COUNT.name ? [...given, impliedSum(count)] : given;
}

/**
 * An equation such as `z_0 = y_0` among the hypotheses is a line of the method, and `y_0 ∈ X` in the method is a
 * hypothesis.
 */
function statedFormulas({ claims, formulas, lines }: ParsedTheorem, equations: Equations): Node[] {
  const ofMethod = equations.lines.flatMap(nodesOfStatement);
  const memberships = lines.statements.flatMap((line) =>
    line.kind === 'suppose' && line.condition.kind === 'member' ? line.condition : [],
  );
  return [...claims, ...formulas.filter((formula) => !ofMethod.includes(formula)), ...memberships];
}

/** Returns the method with further lines. */
export function methodWith(
  added: readonly StatementNode[],
  { lines, libraryMethod, whereField }: ParsedTheorem,
): Lines {
  if (added.length === 0) return lines;
  if (libraryMethod)
    throw new DefinitionError({
      where: whereField,
      problem: `"${spanText(added[0].span)}" would change a method of the library`,
      advice: 'Write the lines of the method.',
    });
  return withLines(added, lines);
}

const mentionsSample = (assumption: Property | string): boolean =>
  typeof assumption === 'string' && conditionAssumption(assumption).axis === 'noise';

/** @param hasNoise - Whether a formula is about the error of a gradient. */
function problemOf(
  assumptions: readonly (Property | string)[],
  { claims, parsedClaims, formulas, declared, roles, lines }: ParsedTheorem,
  hasNoise: boolean,
): SortedTheorem['problem'] {
  const properties = assumptions.filter((assumption) => typeof assumption !== 'string');
  const nodes = [...claims, ...formulas].flatMap((formula) => allNodes(formula));
  // On a training set, g(x) is the gradient of a random example, also in a claim about every run.
  const isTraining = trainingKindsIn(nodes, (name) => declared.includes(name)).length > 0;
  const isRandom = isTraining || claims.some((claim) => allNodes(claim).some(isRandomQuantity));
  const mayAssumeMore = parsedClaims.some(({ name, spec }) => name !== undefined && spec.assumes !== undefined);
  const isSum = properties.some(({ name, target }) => name === 'finite-sum' || target === 'each');
  // As in the paper on Adam, f_t is then the loss of a random batch.
  const isSampled = properties.some(({ name }) => name === 'unbiased') && !lines.nodes.some(isProjectionCall);
  return {
    hasNoise: hasNoise || properties.some(mayBeNoise) || isRandom || mayAssumeMore,
    isOnline:
      properties.some(({ name }) => isAboutLosses(name)) || (!isSum && !isSampled && hasRounds(lines.nodes, roles)),
  };
}

/** If the method takes a proximal step on a second function, the objective is the sum of both. */
function isWholeObjective(
  terms: readonly string[],
  { roles, lines }: ParsedTheorem,
  isFunction: (name: string) => boolean,
): boolean {
  const { objective, regularizer = 'h' } = roles;
  const isComposite = lines.nodes.some(
    (node) => node.kind === 'call' && proximalFactors(node).some(({ operand }) => bareName(operand) === regularizer),
  );
  if (terms.length === 1) return isFunction(terms[0]) && !(isComposite && [objective, regularizer].includes(terms[0]));
  return terms.length > 1 && terms.every((name) => name === regularizer || isFunction(name));
}
