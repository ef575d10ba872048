/**
 * Completes a theorem that is stated as in a paper, so that every symbol is declared and every assumption is named.
 *
 * A paper lists its hypotheses in any order, and leaves out the obvious ones:
 *
 *     assumes   ['convex', 'L-smooth']
 *     method    w_{t+1} = w_t - eta*∇F(w_t)
 *     where     ['eta <= 1/L', 'R = |w_0 - w*|']
 *     claim     0 <= F(w_t) - F* <= R^2/(2*eta*t)
 *
 * `complete` returns the same theorem with these fields, among others:
 *
 *     assumes        ['convex', 'smooth(L)', 'minimizer']     standard names; w* and F* need a minimizer
 *     defaults       [{ id: 'solution', text: 'minimizer' }]  what was added, for the report
 *     notation       { objective: 'F', first: 0 }             see parse.ts
 *     where          { R: |w_0 - w*| }                        only the definitions remain
 *     conditions     [eta <= 1/L]                             the other hypotheses about numbers
 *     freeSymbols    [{ name: 'eta' }]                        no assumption or definition gives eta a value
 *     parameters     { eta: '(-inf, inf)' }                   later passes narrow this to (0, 1/L]
 *     smoothness     eta => 'L'                               eta is a step size, on the scale of 1/L
 *     parsedClaims   claimLink1: 0 <= F(w_t) - F*             one claim for each link of the chain
 *                    claimLink2: F(w_t) - F* <= R^2/(2*eta*t)
 *
 * The type checker cannot read the input directly, since it needs a declaration for each symbol, and nothing declares
 * eta. Nor does one hypothesis tell what its symbols are: in `eta <= 1/L`, eta is free, but the problem determines L.
 */

import { DefinitionError, type ErrorFacts } from '../../../common/errors.ts';
import { GREEK } from '../../../common/greek.ts';
import { problemScope } from '../../../language/check/prelude.ts';
import { offsetOf, scriptsOf } from '../../../language/check/targets.ts';
import { HORIZON, oracleIndices, POINT, sampledComponent } from '../../../language/ir/build.ts';
import { allNodes, type Node } from '../../../language/syntax/ast.ts';
import { COMMANDS } from '../../../language/syntax/commands.ts';
import { parseExpression } from '../../../language/syntax/parser.ts';
import { adding, fail, spanText } from '../../../language/syntax/source.ts';
import { describeDomain } from '../../definitions/parameterDomains.ts';
import { consequencesOf, describeProperty, mayBeNoise, type Property } from '../assumptions/assumptions.ts';
import { Domains, type QualifiedRecognition } from '../assumptions/domains.ts';
import { isCapability, partsOf, staysFeasible, TESTED_LOSSES } from '../assumptions/implied.ts';
import { isEquivalentOnOpenSets, namedAssumption } from '../assumptions/namedAssumptions.ts';
import { withEngineTarget } from '../assumptions/oracleRoles.ts';
import { expectComponents } from '../assumptions/propertyLists.ts';
import type { Default } from '../fields/defaults.ts';
import type { AssumptionText, CompleteSpec, FreeSymbol, ParsedClaim } from '../fields/theoremSpec.ts';
import { baseOf } from '../formulas/generatedNames.ts';
import { headOf, linksOf, sidesOf } from '../formulas/relations.ts';
import { excerpt, printed, symbolsIn } from '../formulas/scalars.ts';
import type { StatedAssumption } from '../hypotheses/constantRanges.ts';
import { expectInitialNumbers } from '../methodLines/initialParameters.ts';
import { stepSizesOf } from '../methodLines/stepSizes.ts';
import { parseDefinitions, treesOf } from '../methodLines/trees.ts';
import { methodWith, type ReadingOptions, type SortedTheorem, sortHypotheses } from '../sorting/sort.ts';
import type { Statement } from '../statement/statement.ts';
import { expectNoAmbiguity } from './ambiguities.ts';
import { expectNormsOfShape } from './matrixNorms.ts';
import { hasMeaning, isDefined, openParameters } from './openSymbols.ts';
import { withStandardSymbols } from './standardSymbols.ts';
import { relationsOf, withSuppliedSymbols } from './suppliedSymbols.ts';
import { expectOneMeaning, unusedSymbols } from './uniqueMeaning.ts';

/** `ask` fits its formulas for step sizes up to 1/L. */
const LONGEST_ASKED_STEP = 1;

const ANY_LOSSES: StatedAssumption = {
  isFormula: false,
  text: 'of arbitrary losses',
  tested: TESTED_LOSSES.name,
  impliesClassOn: 'nothing',
  isClassTooSmall: true,
};

/** The refusals that need the sorted hypotheses, in their order. Those that need one entry are in `rules.ts`. */
const SORTED_RULES: readonly ((sorted: SortedTheorem) => void)[] = [
  expectOneSpelling,
  expectNormsOfShape,
  expectNoAmbiguity,
  expectOneMeaning,
  (sorted) => expectComponents(sorted.parsed.named, componentNames(sorted), sorted.parsed.roles.counter),
  ({ rule, parsed }) => rule && expectInitialNumbers(rule, parsed.initialParameters),
  expectIndicesDefined,
];

/**
 * The `statement` of the result also has the declarations of the standard symbols.
 *
 * @throws {@link FormulaError} if a hypothesis has no meaning.
 */
export function complete(statement: Statement, options: ReadingOptions = {}): CompleteSpec & { statement: Statement } {
  // A computation in code has nothing to sort, unless its `where` is a list.
  if (statement.spec.computation && !Array.isArray(statement.spec.where)) {
    const { definitions, claims, parseClaim } = treesOf(statement);
    return {
      ...statement.spec,
      statement,
      input: statement.input,
      parseCondition: statement.parseCondition,
      method: undefined,
      where: definitions,
      parsedClaims: claims,
      parseClaim,
      stated: statement.spec.assumes,
      formulas: [],
      defaults: [],
      unusedSymbols: [],
    };
  }

  // Sort the hypotheses into assumptions, definitions, lines of the method and conditions.
  const sort = (unsorted: Statement, supplied: readonly string[] = []): SortedTheorem =>
    sortHypotheses(unsorted, options, supplied);
  const declared = withStandardSymbols(statement, sort);
  const sorted = withSuppliedSymbols(declared.sorted, sort);
  const { spec } = declared.sorted;
  const { parsed, constants, equations, conditions, assumptions, rule, problem, system } = sorted;

  // Reject unclear symbols, and declare the step sizes and counts that no hypothesis mentions.
  for (const check of SORTED_RULES) check(sorted);
  const steps = stepSizes(sorted);
  declareOpenParameters(sorted, steps);
  expectParametersStated(sorted);
  if (parsed.subject === 'data') expectIntegerHorizon(sorted);
  const facts = consequencesOf(assumptions.filter((assumption) => typeof assumption !== 'string'));

  // A hypothesis may make an initial value arbitrary. That becomes a line of the method.
  const isSetStated = sorted.given.some((stated) => typeof stated !== 'string' && stated.name === 'online-losses');
  const hasDecisionSet = problem.isOnline && !facts.has('unconstrained-losses') && (isSetStated || staysFeasible(rule));
  const domains = new Domains(parsed, rule, facts.has('constrained') || facts.has('feasible-set') || hasDecisionSet);
  const starts = parsed.subject === 'method' && !parsed.points ? domains.arbitraryStarts() : [];
  const lines = methodWith([...starts, ...equations.lines], parsed);

  // Describe the assumptions for the report, apart from those that were added only to select test problems.
  const hypotheses = assumptions.filter(
    (assumption) => (sorted.given.includes(assumption) || !isCapability(assumption)) && assumption !== TESTED_LOSSES,
  );
  const recognitions = hypotheses.map((assumption) => recognize(sorted, assumption, domains));
  const stated = hypotheses.map((assumption, i) =>
    `${typeof assumption === 'string' ? assumption : describeProperty(assumption)} ${recognitions[i].qualifier}`.trim(),
  );
  const defaults = hypotheses.flatMap((assumption, i) =>
    typeof assumption !== 'string' && assumption.default ? { id: assumption.default, text: stated[i] } : [],
  );
  return {
    ...spec,
    statement: declared.sorted.statement.with({ standardSymbols: false }),
    input: declared.sorted.statement.input,
    parseCondition: statement.parseCondition,
    alternatives: declared.alternatives,
    ...hypothesisFields(sorted),
    ...problem,
    method: system ? undefined : lines.statements.length > 0 ? lines : (spec.method as CompleteSpec['method']),
    system: system && { ...system, title: statement.named?.title },
    parsedClaims: parsed.parsedClaims.flatMap((claim) => splitChain(claim, sorted)),
    parseClaim: parsed.parseClaim,
    formulas: sorted.stated,
    statedAssumptions: [
      ...recognitions.map((recognition, i) => ({ ...recognition, stated: stated[i] })),
      ...(assumptions.includes(TESTED_LOSSES) ? [ANY_LOSSES] : []),
    ],
    defaults: [
      ...(declared.defaults ?? []),
      ...defaults,
      ...(needsInterior(sorted, domains) ? [INTERIOR] : []),
      ...(sorted.defaults ?? []),
      ...equations.roots.map((name): Default => ({ id: 'sign', text: `${name} >= 0` })),
    ],
    stated: [...new Set(stated)],
    freeSymbols: [...conditions.symbols.values()],
    conditions: conditions.formulas,
    smoothness: steps,
    ofConstants: [...Object.keys(constants.definitions), ...constants.conditions],
    isFirstGuessed: parsed.isFirstGuessed,
    isHorizonLimited: conditions.leastHorizon !== undefined,
    declaredNotation: spec.notation,
    unusedDefinitions: unusedDefinitions(sorted),
    unusedSymbols: unusedSymbols(sorted),
    tunedToHorizon: equations.tuned,
    points: parsed.points,
    shape: parsed.shape,
  };
}

/**
 * ε is `eps`. The word `epsilon` keeps its name, by which a method in code may know it, so it cannot be mixed with ε.
 */
function expectOneSpelling({ parsed: { lines, claims, formulas, declared } }: SortedTheorem): void {
  const uses = [...lines.nodes, ...[...claims, ...formulas].flatMap((formula) => allNodes(formula))].filter(
    (node) => node.kind === 'name',
  );
  const names = [...declared, ...uses.map(({ name }) => name)];
  for (const word of Object.keys(GREEK).filter((name) => names.includes(name))) {
    const symbol = COMMANDS.get(word)!;
    const use = uses.find(({ name }) => name === symbol) ?? uses.find(({ name }) => name === word);
    if (use && symbol !== word && names.includes(symbol))
      fail(
        use.span,
        `${word} and ${GREEK[word]} would be two symbols`,
        `The letter ${GREEK[word]} is spelled ${symbol}.`,
      );
  }
}

/** Returns the names that a component of the objective can have. The losses of online learning are no components. */
function componentNames({ parsed, system, problem }: SortedTheorem): string[] {
  const indexed = parsed.lines.nodes.flatMap((node) =>
    node.kind === 'derivative' && node.callee.subscripts.length > 0 ? node.callee.name : [],
  );
  return problem.isOnline ? [] : [parsed.roles.objective, ...(system?.objectives ?? indexed)];
}

/** Returns the defined numbers that no formula mentions. */
function unusedDefinitions(sorted: SortedTheorem): string[] {
  const { parsed, equations, rule } = sorted;
  const uses = [...parsed.claims, ...relationsOf(sorted).flatMap(sidesOf)].flatMap(symbolsIn);
  const ofMethod = rule?.parameters.map(({ name }) => name) ?? [];
  const isOnlyDefined = (name: string): boolean => uses.filter((symbol) => symbol === name).length === 1;
  const names = Object.keys({ ...parsed.definitions, ...equations.definitions });
  return names.filter((name) => isOnlyDefined(name) && !ofMethod.includes(name));
}

const unlessEmpty = <T extends object>(value: T): T | undefined => (Object.keys(value).length > 0 ? value : undefined);

/** Returns the sorted hypotheses as fields of a theorem. A field that would be empty is undefined. */
function hypothesisFields({ spec, at, parsed, constants, equations, conditions, assumptions }: SortedTheorem) {
  const { counter, horizon } = parsed.roles;
  const numbers = [...conditions.symbols.values()].filter(({ isSequence }) => !isSequence);
  const assumes = assumptions.map((assumption) =>
    typeof assumption === 'string' ? assumption : constants.spell(withEngineTarget(assumption, parsed.roles)),
  );
  return {
    assumes: unlessEmpty([...new Set(assumes)] as AssumptionText[]),
    parameters: unlessEmpty({
      ...(conditions.leastHorizon === 0 && { [horizon]: '0..inf' }),
      ...parsed.parameters,
      ...Object.fromEntries(numbers.map((symbol) => [symbol.name, wholeRange(symbol)])),
      ...(parsed.points && { T: 1 }),
    }),
    where: unlessEmpty({
      ...parsed.definitions,
      ...parseDefinitions(constants.definitions, at),
      ...equations.definitions,
    }),
    when: unlessEmpty([
      ...[spec.when ?? []].flat(),
      ...constants.conditions,
      // With `η = 1/√t` as a constant, the claim is only about the last iteration.
      ...(equations.tuned.length > 0 ? [`${counter} = ${horizon}`] : []),
    ]),
    notation: unlessEmpty(parsed.notation),
  };
}

/** Relates an assumption to the class of functions that is tested. It may be a formula, or be restricted to a set. */
function recognize(
  sorted: SortedTheorem,
  assumption: Property | string,
  domains: Domains,
): StatedAssumption & QualifiedRecognition {
  // A property keeps its list of constants if it is moved to the losses or to the feasible set.
  const identity = (assumption: Property | string) =>
    typeof assumption === 'string' ? assumption : assumption.constants;
  const formula = sorted.formulas.find((other) => identity(other.assumption) === identity(assumption));
  const named = sorted.parsed.named.find((other) => identity(other.assumption) === identity(assumption));
  const qualifiers = (formula ? domains.qualifiersOf(formula) : named?.qualifiers) ?? { isOnSet: false };
  const span = (formula ?? named ?? sorted.lines).span;
  if (typeof assumption === 'string')
    return { ...domains.recognize(qualifiers, span, false), tested: namedAssumption(assumption), isFormula: true };
  return {
    ...domains.recognize(qualifiers, span, mayBeNoise(assumption)),
    tested: sorted.constants.spell(withEngineTarget(assumption, sorted.parsed.roles)),
    isFormula: formula !== undefined || named?.isFormula === true,
    constants: assumption.constants,
  };
}

const INTERIOR: Default = { id: 'interior', text: 'the feasible set has an interior' };

/**
 * Tests for a formula on the feasible set that defines its class only by a theorem about open sets. On a simplex,
 * `|f(x) - f(y)| <= G*|x - y|` does not bound the part of the gradient that is normal to the set.
 */
const needsInterior = ({ formulas, assumptions }: SortedTheorem, domains: Domains): boolean =>
  formulas.some((formula) => {
    const { assumption, condition } = formula;
    if (typeof assumption === 'string' || !condition || !isEquivalentOnOpenSets(printed(condition))) return false;
    const isMoved = assumptions.some(
      (other) => typeof other !== 'string' && other.constants === assumption.constants && other.default,
    );
    return isMoved || domains.qualifiersOf(formula)?.isOnSet;
  });

/** Returns the smoothness constant for each step size of the method, or '' if there is none. */
function stepSizes(sorted: SortedTheorem): ReadonlyMap<string, string> {
  const { rule } = sorted;
  if (!rule || sorted.system || (sorted.conditions.symbols.size === 0 && openParameters(sorted).length === 0))
    return new Map();
  const smooth = sorted.assumptions.find(
    (assumption): assumption is Property => typeof assumption !== 'string' && assumption.name === 'smooth',
  );
  return stepSizesOf(rule, smooth?.constants[0] && printed(smooth.constants[0]));
}

/** Step sizes and counts are free symbols, also if no hypothesis mentions them. */
function declareOpenParameters(sorted: SortedTheorem, steps: ReadonlyMap<string, string>): void {
  const { equations, conditions, parsed, rule, lines, at } = sorted;
  const counts = rule?.parameters.flatMap(({ name, isInteger }) => (isInteger ? name : [])) ?? [];
  const isQuestion = parsed.claims.some((claim) => allNodes(claim).some(({ kind }) => kind === 'placeholder'));
  const isSubscripted = (name: string): boolean =>
    lines.nodes.some((node) => {
      const use = scriptsOf(node.kind === 'call' ? node.callee : node);
      return (
        use?.head.name === name &&
        use.head.subscripts.some((subscript) => offsetOf(subscript)?.symbol === parsed.roles.counter)
      );
    });

  // If a claim has a `?`, a step size on a smooth function is also limited to 1/L.
  for (const name of openParameters(sorted)) {
    if (!counts.includes(name) && !steps.has(name)) continue;
    const isSequence = !counts.includes(name) && isSubscripted(name) && !equations.constant.has(name);
    conditions.declare(name, { isSequence });
    if (counts.includes(name) || !isQuestion || !steps.get(name)) continue;
    const node = parseExpression({ text: `${name} <= ${LONGEST_ASKED_STEP}/${steps.get(name)}`, where: at('where') });
    conditions.formulas.push({ node, isDefault: true, ...(isSequence && { forAllIterations: [] }) });
  }
  // The constant of `η_t = η/√t` is positive like the sequence.
  const bases = [...equations.uses].flatMap(([name, symbols]) =>
    symbols.filter((symbol) => symbol === baseOf(name) && !isDefined(sorted, symbol)),
  );
  for (const name of bases) conditions.declare(name);
  for (const name of counts) if (conditions.symbols.has(name)) conditions.declare(name, { isInteger: true });
}

/** Some parameters of a named method have neither a range nor a value. */
export class MissingParametersError extends DefinitionError {
  readonly names: readonly string[];

  constructor(names: readonly string[], facts: ErrorFacts) {
    super(facts);
    this.names = names;
  }
}

/** The user has not written the lines of a named method, so the error lists all parameters that are missing. */
function expectParametersStated(sorted: SortedTheorem): void {
  const { libraryMethod, roles } = sorted.parsed;
  if (!libraryMethod) return;
  const open = openParameters(sorted).filter((name) => Object.hasOwn(libraryMethod.parameters, name));
  const missing = open.filter((name) => !problemScope(roles, { point: POINT }).value(name));
  if (missing.length === 0) return;
  const domains = missing.flatMap((name) => describeDomain(libraryMethod, name) ?? []);
  const ranges = (domains.length > 0 ? domains : [`${missing[0]} > 0`]).map((range) => `"${range}"`);
  throw new MissingParametersError(missing, {
    where: sorted.at('method'),
    problem: `${libraryMethod.title} needs a range or a value for ${missing.join(', ')}`,
    advice: `State each under \`where\`, as in ${ranges.join(', ')}. \`boundlab builtins methods\` shows the update rule.`,
  });
}

/** Also in a lemma without a method, T is a number of steps. */
function expectIntegerHorizon({ conditions, at }: SortedTheorem): void {
  const horizon = conditions.symbols.get(HORIZON.name);
  if (!horizon || horizon.isInteger) return;
  throw new DefinitionError({
    where: at('where'),
    problem: `it is not clear whether ${horizon.name} is an integer`,
    advice: 'Give a real number another name.',
    candidates: [adding('where', `${horizon.name} ∈ ℕ`)],
  });
}

/**
 * The subscripts of `∂_ε f`, `∇_y f` and `f_{i_t}` would otherwise be free parameters that select one coordinate or
 * component.
 */
function expectIndicesDefined(sorted: SortedTheorem): void {
  const calls = sorted.rule ? partsOf(sorted.rule).filter((part) => part.op === 'oracle') : [];
  // Collect the subscripts that select a coordinate or a component.
  const indices = calls.flatMap((call) =>
    call.query === 'partial'
      ? call.args[1]
      : call.query === 'sample'
        ? (sampledComponent(call) ?? [])
        : call.of?.role === 'objective'
          ? oracleIndices(call)
          : [],
  );

  // A parameter in such a subscript must be one integer, or have a definition.
  for (const index of indices) {
    if (index.op !== 'variable' || index.variable.role !== 'schedule') continue;
    const { name } = index.variable;
    const symbol = sorted.conditions.symbols.get(name);
    if (symbol ? !symbol.isInteger || symbol.isSequence : !isDefined(sorted, name))
      fail(
        index.span,
        `this subscript must be a coordinate or a component, but nothing chooses ${name}`,
        'A line of the method can draw an index. Approximate subgradients are not supported.',
        adding('method', `${spanText(index.span)} ~ 1..n`, 'for a random component'),
      );
  }
}

/** Each link of `a <= b <= c` is a claim. */
function splitChain(claim: ParsedClaim, sorted: SortedTheorem): ParsedClaim[] {
  const { name, spec, tree } = claim;
  const all = tree.statement ? conjunctsOf(tree.statement) : [];
  if (all.length < 2 || spec.mutants || tree.after) return [claim];
  // The first link of `R_T = ... <= c` only names the quantity.
  const [{ kind, left }] = linksOf(all[0]);
  const head = kind === 'equation' && left.kind !== 'call' ? headOf(left) : undefined;
  const links = head !== undefined && !hasMeaning(sorted, head) ? all.slice(1) : all;
  return links.map((statement, i) => {
    const text = excerpt(statement.span) + (tree.when ? ` when ${excerpt(tree.when.span)}` : '');
    const link = { ...claim, tree: { ...tree, statement } };
    if (links.length === 1) return { ...link, spec: { ...spec, claim: text } };
    const assumes = name === undefined ? undefined : spec.assumes;
    return { ...link, name: `${name ?? 'claim'}Link${i + 1}`, spec: { claim: text, assumes } };
  });
}

const conjunctsOf = (node: Node): Node[] =>
  node.kind === 'binary' && node.operator === 'and' ? [node.left, node.right].flatMap(conjunctsOf) : [node];

/** Returns the entry of `parameters` that declares a free symbol, and restricts it to nothing but its sort. */
function wholeRange({ isInteger, sizes }: FreeSymbol): string {
  if (isInteger) return '0..inf';
  return sizes ? `(-inf, inf)^(${sizes.join(' x ')})` : '(-inf, inf)';
}
