/** Sorts the hypotheses of a theorem into assumptions, definitions, lines of the method and conditions on numbers. */

import { DefinitionError } from '../../../common/errors.ts';
import { proximalFactors } from '../../../language/check/calls.ts';
import { explicitRule } from '../../../language/check/shorthands.ts';
import { flattened, nodesOfStatement, symbolsOfStatement, targetNodes } from '../../../language/check/targets.ts';
import { COUNT } from '../../../language/ir/build.ts';
import type { UpdateRule } from '../../../language/ir/nodes.ts';
import { allNodes, bareName, type Node, type StatementNode } from '../../../language/syntax/ast.ts';
import { spanText } from '../../../language/syntax/source.ts';
import { conditionAssumption } from '../../problems/assumption.ts';
import { symbolsOfShape } from '../../problems/oracles/matrixShapes.ts';
import { methodOfRule } from '../../simulation/define/defineMethod.ts';
import { Constants, mayBeNoise, type Property, withoutRepeats } from '../assumptions/assumptions.ts';
import { inWrittenOrder } from '../assumptions/citedFormulas.ts';
import { hasRounds, isAboutLosses, trainingKindsIn, withImplied } from '../assumptions/implied.ts';
import { withOracleRoles } from '../assumptions/oracleRoles.ts';
import { extractAssumptions, type RecognizedFormula } from '../assumptions/writtenOut.ts';
import type { Default } from '../fields/defaults.ts';
import type { Rules, TheoremSpec } from '../fields/theoremSpec.ts';
import { headOf, isRandomQuantity } from '../formulas/relations.ts';
import { symbolsIn } from '../formulas/scalars.ts';
import { impliedSum, inferCount, limitsOfSums } from '../methodLines/componentCount.ts';
import { type Lines, withLines } from '../methodLines/trees.ts';
import type { Statement } from '../statement/statement.ts';
import { type FieldName, familyNames, parsedDefinitions } from '../subjects/subject.ts';
import type { SystemSpec } from '../system/check.ts';
import { Conditions } from './conditions.ts';
import { Equations, type RelationSetting } from './equations.ts';
import { constantsOf, type ParsedTheorem, parseTheorem, signedConstantsOf } from './parse.ts';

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

/**
 * @param isVarying - Whether to read `η = 1/√t` as the sequence η_t.
 * @param supplied - The symbols of the problem that the relations restrict.
 * @throws {@link FormulaError} if a formula cannot be parsed, or a hypothesis has no meaning.
 */
export function sortHypotheses(
  statement: Statement,
  isVarying = false,
  supplied: readonly string[] = [],
): SortedTheorem {
  const { spec, at } = statement;
  const ofClaims = Object.values(spec.claims ?? {}).flatMap(({ assumes = [] }) => assumes);
  const parsed = withOracleRoles(parseTheorem(statement), ofClaims);
  const { roles, variables, subject } = parsed;
  const isFunction = (name: string): boolean =>
    ['f', 'l', roles.objective, roles.regularizer, ...parsed.functions].includes(name) ||
    `${name}(u)` in parsed.definitions;
  const { relations, assumptions, formulas, hasNoise, boundsVariance, boundsBias, boundsSet } = extractAssumptions(
    parsed,
    isFunction,
  );
  const given = withInferredCount(withoutRepeats(inWrittenOrder(parsed.assumptions, formulas, parsed.cited)), parsed);
  const properties = given.filter((assumption) => typeof assumption !== 'string');
  const named = Object.keys({ ...parsed.parameters, ...parsed.definitions });
  const isUsed = (name: string): boolean =>
    [...parsed.lines.nodes, ...parsed.claims, ...parsed.formulas].flatMap(symbolsIn).includes(name) ||
    parsed.declared.includes(name);
  const constants = new Constants(properties, {
    declared: named,
    isUsed,
    time: [roles.counter, roles.horizon],
  });
  const known = [
    ...named,
    ...symbolsOfShape(parsed.shape),
    ...constants.names,
    ...given.flatMap((assumption) => (typeof assumption === 'string' ? constantsOf(assumption) : [])),
  ];
  const qualified = parsed.named.flatMap(({ assumption, qualifiers }) => (qualifiers ? assumption : []));
  const setting: RelationSetting = {
    notation: subject === 'data' ? undefined : roles,
    variables,
    isVarying,
    counts: properties.filter(({ name }) => name === 'finite-sum').flatMap(constantsOf),
    isConstant: (name) =>
      [...assumptions, ...qualified].flatMap(constantsOf).includes(name) ||
      given.flatMap(signedConstantsOf).includes(name),
    claims: parsed.claims,
    usedByClaims: new Set(parsed.claims.flatMap((claim) => allNodes(claim)).flatMap((node) => headOf(node) ?? [])),
    hasOptimum: subject === 'method',
    isObjective: (terms) => isWholeObjective(terms, parsed, isFunction),
    namesCounter: parsed.lines.statements.flatMap(symbolsOfStatement).includes(roles.counter),
    hasSuperscripts: flattened(parsed.lines.statements)
      .flatMap(targetNodes)
      .some(({ kind }) => kind === 'power'),
    usedByMethod: new Set(parsed.lines.nodes.flatMap((node) => headOf(node) ?? [])),
    isKnown: (name) => known.includes(name) || supplied.includes(name) || (subject !== 'data' && name === 'd'),
    isFunction,
  };
  const equations = new Equations(relations, setting);
  const conditions = new Conditions(relations, equations, setting);
  const lines = methodWith(equations.lines, parsed);
  equations.expectIndexedSequences(lines.nodes);
  const isInexact = hasNoise || qualified.some(mentionsSample);
  const problem = problemOf(given, { ...parsed, lines }, isInexact);
  const sorted = {
    statement,
    spec,
    at,
    parsed,
    given,
    assumptions: given,
    formulas,
    constants,
    equations,
    conditions,
    lines,
    stated: statedFormulas(parsed, equations),
    problem,
    defaults: parsed.defaults,
  };
  if (subject !== 'method') return sorted;

  const numbers = [
    ...known,
    ...Object.keys(equations.definitions),
    ...equations.uses.keys(),
    ...familyNames(parsedDefinitions(parsed.definitions, at)),
    ...conditions.symbols.keys(),
  ].filter((name) => name !== 'n');
  const { libraryMethod, notation, functions, points } = parsed;
  const rule = (libraryMethod ?? methodOfRule(lines, { notation, numbers, functions, points, ...problem })).checked;
  const completed = withImplied(given, {
    rule,
    explicit: explicitRule(lines.statements, { counter: roles.counter, numbers, ...problem }),
    formulas: [...parsed.claims, ...parsed.formulas],
    ofClaims,
    isDeclared: (name) => [...numbers, ...symbolsOfShape(parsed.shape)].includes(name) || variables.has(name),
    isOnline: problem.isOnline,
    hasNoise,
    boundsVariance,
    boundsBias,
    boundsSet,
    span: lines.span,
  });
  return { ...sorted, rule, assumptions: completed, problem: problemOf(completed, { ...parsed, lines }, isInexact) };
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
  return {
    hasNoise: hasNoise || properties.some(mayBeNoise) || isRandom || mayAssumeMore,
    isOnline: properties.some(({ name }) => isAboutLosses(name)) || (!isSum && hasRounds(lines.nodes, roles)),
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
