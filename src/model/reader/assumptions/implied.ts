/**
 * Finds the assumptions that a theorem leaves out because its formulas imply them.
 *
 * `withImplied` looks at the oracles that the method calls, and at the symbols in the claims and definitions. It
 * returns the given assumptions, followed by those without which a formula would have no meaning:
 *
 *     given                   method                      claim about    added
 *     smooth(L)               x+ = x - ∇f(x)/L            |∇f(x)|        nothing
 *     smooth(L)               x+ = x - ∇f(x)/L            f(x) - f*      minimizer
 *     bounded-below           x+ = x - ∇f(x)              f(x) - f*      nothing, since f* exists already
 *     bounded-below           x+ = x - ∇f(x)              |x - x*|       minimizer
 *     convex                  x+ = proj(x - ∇f(x))        |∇f(x)|        constrained
 *     convex                  x+ = prox(h, x - ∇f(x))     |x - x*|       composite, which also defines x*
 *     convex                  x+ = x - ∇f_i(x)            E[gap]         finite-sum, uniform-sampling, minimizer
 *     bounded-variance(s)     x+ = x - ∇f(x, ξ)           E[gap]         unbiased, minimizer
 *     bounded-variance(s)     x+ = x - g(x)               E[gap]         minimizer, since g may be biased
 *
 * A measure counts with its formula: gap is f(x) - f*. An added hypothesis names the rule that added it, as in
 * `{ name: 'minimizer', default: 'solution' }`, so that the report can list it. A given one may also be changed: with
 * a projection and strong convexity, `lipschitz(G)` bounds the gradient only on the feasible set.
 *
 * Always adding the usual assumptions would be simpler, but each one removes test problems, and may remove the
 * counterexample. A claim about |∇f(x)| must also be tested on functions without a minimizer, and a claim about g(x)
 * with biased noise.
 */

import { proximalFactors, summandNames } from '../../../language/check/calls.ts';
import { checkMeasureAlone } from '../../../language/check/measure.ts';
import { DEFAULT_NOTATION } from '../../../language/check/prelude.ts';
import { splitIndexSuffix } from '../../../language/check/references.ts';
import type { ExplicitRule } from '../../../language/check/shorthands.ts';
import { offsetOf } from '../../../language/check/targets.ts';
import { reference, variable } from '../../../language/ir/build.ts';
import type { Expr, ExprOf, Notation, UpdateRule } from '../../../language/ir/nodes.ts';
import { allStatements, expressionsOf, isQuery, subexpressions } from '../../../language/ir/traverse.ts';
import { allNodes, bareName, type Node } from '../../../language/syntax/ast.ts';
import { parseExpression } from '../../../language/syntax/parser.ts';
import { adding, fail, type Span, spanText } from '../../../language/syntax/source.ts';
import { OF_OPERATORS } from '../../library/interpolation.ts';
import { conditionAssumption, isCondition, requirement } from '../../problems/assumption.ts';
import type { DefaultId } from '../fields/defaults.ts';
import { headOf, isRandomQuantity } from '../formulas/relations.ts';
import { printed } from '../formulas/scalars.ts';
import { LIBRARY_MEASURES } from '../subjects/libraryQuantities.ts';
import { consequencesOf, mayBeNoise, type Property } from './assumptions.ts';
import { isVariance } from './closedFormula.ts';
import { expectClearSamples } from './componentSamples.ts';
import { solutionKind } from './oracleRoles.ts';

/** Assumptions that define x*. */
const DEFINE_MINIMIZER = [
  'minimizer',
  'composite',
  'splittable',
  'online-losses',
  'zero',
  'fixed-point',
  'isotropic',
  'isotropic@each',
  'nondegenerate-minimizer',
];

/** What an assumption on f is called if it is about the losses of an online problem. */
const OF_LOSSES: Readonly<Record<string, string>> = {
  convex: 'online-losses',
  lipschitz: 'lipschitz-losses',
  'strongly-convex': 'strongly-convex-losses',
};

/** Tests whether an assumption is about the losses of an online problem. */
export const isAboutLosses = (name: string): boolean => Object.values(OF_LOSSES).includes(name);

/** The assumptions that give a problem a feasible set. */
export const SET_ASSUMPTIONS = ['constrained', 'bounded-set', 'box', 'simplex', 'feasible-radius'];

const CAPABILITIES = ['proximable', 'splittable', 'resolvable', 'linearly-minimizable'];

/** Tests whether a property says what a scenario can compute. It selects scenarios, and is not a hypothesis. */
export const isCapability = (assumption: Property | string): boolean =>
  typeof assumption !== 'string' && CAPABILITIES.includes(assumption.name);

const plain = (name: string): Property => ({ name, constants: [] });

/** The class of the test problems if the losses are not assumed to be convex. It is no hypothesis. */
export const TESTED_LOSSES = plain('online-losses');

export const partsOf = ({ statements }: UpdateRule): Expr[] =>
  allStatements(statements)
    .flatMap(expressionsOf)
    .flatMap((expr) => subexpressions(expr));

/** Tests whether some formulas have a function for each iteration, as in `∇f_t(x_t)`. */
export const hasRounds = (nodes: readonly Node[], { counter, objective }: Notation): boolean =>
  nodes.some((node) => {
    if (node.kind !== 'derivative' || node.args.length > 1) return false;
    return (
      node.callee.subscripts.some((subscript) => offsetOf(subscript)?.symbol === counter) ||
      (bareName(node.callee) === 'l' && objective !== 'l')
    );
  });

/** Returns the kinds of the measures of generalization among some nodes. */
export const trainingKindsIn = (nodes: readonly Node[], isDeclared: (name: string) => boolean) =>
  nodes.flatMap((node) => {
    const name = node.kind === 'name' && (splitIndexSuffix(node.name)?.base ?? node.name);
    return (name && !isDeclared(name) && LIBRARY_MEASURES.get(name)?.training?.set) || [];
  });

export interface Usage {
  readonly rule?: UpdateRule;
  readonly explicit: ExplicitRule;
  /** The claims and the definitions. */
  readonly formulas: readonly Node[];
  readonly isDeclared: (name: string) => boolean;
  /** What single claims assume. */
  readonly ofClaims: readonly string[];
  readonly isOnline: boolean;
  /** Whether a claim compares the iterates with an arbitrary point. */
  readonly hasComparator: boolean;
  /** The formula that bounds the size of the feasible set. */
  readonly boundsSet?: Span;
  /** Whether a hypothesis that is written as a formula has a stochastic gradient. */
  readonly hasNoise: boolean;
  /** Whether a formula is about the mean of a stochastic gradient, which may then be biased. */
  readonly boundsBias: boolean;
  /** The formula that bounds a variance. Its class bounds the mean squared error. */
  readonly boundsVariance?: Span;
  /** The text of the method, for errors. */
  readonly span: Span;
}

/** Returns the assumptions with those that the formulas imply. A changed or added one is a new object. */
export function withImplied(given: readonly (Property | string)[], usage: Usage): (Property | string)[] {
  const properties = given.filter((assumption) => typeof assumption !== 'string');
  const completed = impliedBy(properties, usage);
  const isComposite = consequencesOf(completed).has('composite');
  const isNamed = properties.some(({ name }) => name === 'composite');
  // The library's name for a convex term with a proximal step is `composite`.
  const convexTerm = properties.find(({ name, target }) => name === 'convex' && isRegularizer(target, usage));
  if (isComposite && convexTerm) {
    const named = isNamed ? [] : [plain('composite')];
    return withImplied(
      given.flatMap((assumption) => (assumption === convexTerm ? named : [assumption])),
      usage,
    );
  }

  // Reject the formulas that do not fit the completed assumptions.
  if (isComposite && !isNamed) expectConvexRegularizer(given, usage);
  if (usage.rule && partsOf(usage.rule).some((part) => isQuery(part, 'project', 'linearMinimizer')))
    rejectUnconstrainedMinimum(usage.formulas.flatMap((node) => allNodes(node)));
  if (usage.rule) expectClearSamples(partsOf(usage.rule), new Set([...consequencesOf(completed), ...usage.ofClaims]));
  const position = (property: Property): number => properties.indexOf(property);
  // The online case reorders the assumptions. Otherwise the conditions keep their positions.
  if (usage.isOnline) return [...completed, ...given.filter((assumption) => typeof assumption === 'string')];
  return [
    ...given.map((assumption) => (typeof assumption === 'string' ? assumption : completed[position(assumption)])),
    ...completed.slice(properties.length),
  ];
}

const isRegularizer = (symbol: string | undefined, { rule }: Usage): boolean =>
  symbol !== undefined && [rule?.notation.regularizer, 'h'].includes(symbol);

/** Adds a property by one of the defaults. Only a capability needs none. */
type Add = (name: string, id: DefaultId | undefined, target?: string) => void;

/** Adds the properties of a population if the formulas are about generalization, and returns whether they are. */
function addPopulation(nodes: readonly Node[], usage: Usage, facts: ReadonlySet<string>, add: Add): boolean {
  const kinds = trainingKindsIn(nodes, usage.isDeclared);
  if (kinds.length > 0) add('finite-sum', 'sampling');
  if (kinds.includes('population') && !facts.has('composite')) add('minimizer', 'solution');
  return kinds.length > 0;
}

function impliedBy(given: readonly Property[], usage: Usage): Property[] {
  const calls = usage.rule ? partsOf(usage.rule).filter((part) => part.op === 'oracle') : [];
  if (usage.isOnline) return ofLosses(given, usage);
  if (usage.boundsSet && usage.rule && !calls.some((call) => isQuery(call, 'project', 'linearMinimizer')))
    fail(
      usage.boundsSet,
      'a bound on the iterates is supported only as the size of a feasible set',
      'Without a projection, a hypothesis can bound the initial distance, as in |x_0 - x*| <= R.',
    );

  // `add` skips a property that follows from those in `all`.
  const all = withOperatorNamed(given, calls, usage);
  let facts = consequencesOf(all);
  const add: Add = (name, id, target) => {
    if (facts.has(target ? `${name}@${target}` : name)) return;
    all.push({ ...plain(name), target, default: id });
    facts = consequencesOf(all);
  };

  // Projections and proximal steps need a feasible set or a nonsmooth term.
  addOracleProperties(calls, (name) => facts.has(name), add, usage.rule?.notation.isSplit);
  const nodes = usage.formulas.flatMap((node) => allNodes(node));
  const stepsOn = objectiveSteps(nodes, usage.rule);
  if (stepsOn.includes('sum')) add('composite', 'proximal term');
  if (stepsOn.length > 0) add('proximable', undefined);
  if (nodes.some((node) => bareName(node) === 'diam') && !usage.isDeclared('diam') && facts.has('constrained'))
    all.push({ name: 'bounded-set', constants: [reference(variable('diam', 'parameter'))], default: 'feasible set' });

  // A sample such as ∇f_i(x) needs an assumption on its noise, or else it must be that of a random component.
  const { sampling, drawnUpTo } = usage.explicit;
  const isTraining = addPopulation(nodes, usage, facts, add);
  if (drawnUpTo) expectAllComponents(drawnUpTo, all, usage, isTraining);
  if (samplesUniformly(all, calls, usage, isTraining)) {
    add('finite-sum', 'sampling');
    add('uniform-sampling', 'sampling');
  }
  // ∇f(x, ξ) is by definition an unbiased estimate of the gradient. A bare g_t, or a term that is added, may have any
  // bias.
  const isSampled = sampling === 'argument' || sampling === 'component';
  if (isSampled && !usage.boundsBias && !facts.has('uniform-sampling')) add('unbiased', 'unbiased');
  if (usage.boundsVariance && !facts.has('unbiased') && !facts.has('uniform-sampling'))
    fail(
      usage.boundsVariance,
      'the variance of a biased gradient is not supported',
      'An assumption can bound the mean squared error E[|g(x) - ∇f(x)|^2].',
      adding('assumes', 'unbiased', 'if the gradient has no bias'),
    );

  // x* and f* need a solution. This comes last, since a property that was added above may define it.
  if (nodes.some((node) => node.kind === 'call' && node.callee.name === 'dist' && node.args.length === 2))
    add('nearest-minimizer', 'solution');
  const needed = optimumUsedBy(nodes, usage) ?? (calls.some((call) => isQuery(call, 'minimum')) ? 'value' : undefined);
  const isDefined =
    DEFINE_MINIMIZER.some((name) => facts.has(name)) ||
    (needed === 'value' && facts.has('bounded-below')) ||
    usage.ofClaims.some((name) => name === 'bounded-below' || DEFINE_MINIMIZER.includes(name));
  if (needed && !isDefined) add(solutionOf(calls, all, usage), 'solution');
  return withGradientBoundOnSet(all, facts, usage.rule);
}

const NOTHING_ASSUMED = 'the method uses stochastic gradients, but nothing is assumed about them';
const USUAL_NOISE = ['unbiased', 'bounded-variance(sigma^2)'];

/**
 * Tests whether the stochastic gradient is that of a uniformly random component.
 *
 * @throws {@link FormulaError} if nothing says what the noise is.
 */
function samplesUniformly(
  all: readonly Property[],
  calls: readonly ExprOf<'oracle'>[],
  usage: Usage,
  isTraining: boolean,
): boolean {
  const { sampling, drawnUpTo } = usage.explicit;
  const samplesOwnExamples = isTraining && usage.explicit.isOfComponents;
  const isSum = consequencesOf(all).has('finite-sum') || all.some(({ target }) => target === 'each');
  const isDescribed = all.some(mayBeNoise) || usage.hasNoise;
  if (sampling === 'noise' && (isTraining || !isDescribed))
    fail(
      usage.span,
      isTraining ? 'on a training set, added noise needs a distribution' : NOTHING_ASSUMED,
      'Draw the noise in the method, as in "u_k ~ normal; x_{k+1} = x_k - eta*(∇f(x_k) + s*u_k)". The gradient of a random example is ∇f(x_k; ξ_k).',
      adding('assumes', USUAL_NOISE, 'for example'),
    );
  // A component stays one if something is assumed about its noise. Without a sum, any noise is that of some components.
  const isComponent = sampling
    ? sampling === 'component' || drawnUpTo !== undefined
    : drawsComponent(calls, usage.rule);
  const isUniform =
    !usage.explicit.isOfComponents &&
    (isDescribed ? isComponent && (isSum || !sampling) : sampling && (isComponent || isSum));
  const isNoisy = sampling !== undefined || (!isTraining && isOnlySourceOfChance(calls, usage));
  if (!isUniform && isNoisy && !isDescribed && !samplesOwnExamples)
    fail(
      usage.span,
      NOTHING_ASSUMED,
      'Assumptions on the noise include unbiased and bounded-variance(sigma^2).',
      adding('assumes', USUAL_NOISE, 'for example'),
    );
  return Boolean(isUniform);
}

/**
 * Without an assumption on the noise, g(x) is the exact gradient. That is not meant if a formula has an expectation or
 * a probability, and the method draws nothing else. A stationary variance is an exception: its noise has variance 1.
 */
function isOnlySourceOfChance(calls: readonly ExprOf<'oracle'>[], usage: Usage): boolean {
  const { rule, formulas, ofClaims, isDeclared } = usage;
  if (!calls.some((call) => isQuery(call, 'sample')) || partsOf(rule!).some(({ op }) => op === 'draw')) return false;
  if (usage.hasNoise || ofClaims.some((name) => mayBeNoise(plain(name)))) return false;
  const nodes = formulas
    .flatMap((formula) => allNodes(formula))
    .filter((node) => node.kind !== 'name' || !isDeclared(node.name));
  return nodes.some((node) => isRandomQuantity(node) && !isVariance(node));
}

/** Tests whether the only gradients with an error are those of random components. */
const drawsComponent = (calls: readonly ExprOf<'oracle'>[], rule: UpdateRule | undefined): boolean =>
  !calls.some((call) => isQuery(call, 'sample', 'inexactGradient')) &&
  calls.some((call) => isQuery(call, 'gradient') && call.indexCount > 0) &&
  partsOf(rule!).some(({ op }) => op === 'draw');

/** Returns a gradient of the method whose point is neither the initial point nor the result of a projection. */
function gradientOutsideSet(rule: UpdateRule): Expr | undefined {
  const lines = allStatements(rule.statements).filter((line) => line.kind === 'assign');
  const isFeasible = (point: Expr, path: readonly string[]): boolean => {
    if (point.op === 'if') return point.args.slice(1).every((branch) => isFeasible(branch, path));
    if (point.op === 'reduce') return point.by === 'mean' && isFeasible(point.args[2], path);
    if (point.op !== 'variable') return isQuery(point, 'project', 'linearMinimizer', 'minimizer');
    const { name } = point.variable;
    return (
      path.includes(name) ||
      lines.every(({ target, value }) => target.variable.name !== name || isFeasible(value, [...path, name]))
    );
  };
  return partsOf(rule).find(
    (part) => isQuery(part, 'gradient', 'sample', 'partial', 'inexactGradient') && !isFeasible(part.args[0], []),
  );
}

/**
 * No strongly convex function has a bounded gradient everywhere, so the bound is meant on the feasible set.
 *
 * @throws {@link FormulaError} if that would leave a gradient of the method without its bound.
 */
function withGradientBoundOnSet(
  all: readonly Property[],
  facts: ReadonlySet<string>,
  rule: UpdateRule | undefined,
): Property[] {
  const isOnSet = facts.has('constrained') && facts.has('strongly-convex');
  const moved = (property: Property): Partial<Property> | undefined =>
    property.target === 'each'
      ? { name: 'lipschitz-components-on-set', target: undefined }
      : property.target
        ? undefined
        : { target: 'set' };
  const isMoved = isOnSet && all.some((property) => property.name === 'lipschitz' && moved(property));
  const outside = isMoved && rule && gradientOutsideSet(rule);
  if (outside)
    fail(
      outside.span,
      'a strongly convex function is Lipschitz only on a bounded set, but this point may be outside the feasible set',
      'If the bound is needed only on that set, assume lipschitz(G)@set or lipschitz-components-on-set(G). Otherwise define it along the run, as in G = max_{j<T} |∇f(y_j)|.',
    );
  return all.map((property) =>
    isOnSet && property.name === 'lipschitz' && moved(property)
      ? { ...property, ...moved(property), default: 'bounded gradient' }
      : property,
  );
}

/** Lists the proximal steps of some formulas on the entire objective, such as that of the Moreau envelope. */
function objectiveSteps(nodes: readonly Node[], rule: UpdateRule | undefined): ('alone' | 'sum')[] {
  const { objective, isSplit } = rule?.notation ?? DEFAULT_NOTATION;
  const factors = nodes.flatMap((node) => (node.kind === 'call' ? proximalFactors(node) : []));
  return factors.flatMap(({ operand }) => {
    if (bareName(operand) === objective) return isSplit ? [] : 'alone';
    return summandNames(operand).includes(objective) ? 'sum' : [];
  });
}

/** Returns the assumption that defines x*: it is a minimizer, a fixed point of a map, or a zero of an operator. */
function solutionOf(
  calls: readonly ExprOf<'oracle'>[],
  properties: readonly Property[],
  { rule, span }: Usage,
): string {
  const functions = calls.flatMap(({ of }) => of ?? []);
  if (functions.length === 0 || functions.some(({ role }) => role !== 'operator')) return 'minimizer';
  const [kind, another] = new Set(functions.map(({ symbol }) => (symbol === 'T' ? 'fixed-point' : 'zero')));
  // `x+ = (x + T(x))/2` treats T(x) as a point, so x* is a fixed point. `x+ = x - eta*A(x)` treats A(x) as a direction,
  // so x* is a zero. A method commutes with a shift of the origin only under the right one of these readings.
  const isStated = properties.some(({ name }) => name === kind);
  if (!isStated && (another || !rule!.isTranslationInvariant || (solutionKind(properties) ?? kind) !== kind))
    fail(
      span,
      'it is not clear whether x* is a zero or a fixed point',
      adding('assumes', 'zero'),
      adding('assumes', 'fixed-point'),
    );
  return kind;
}

/** The nonsmooth term is convex by default. The default must not replace another class that the text gives it. */
function expectConvexRegularizer(given: readonly (Property | string)[], usage: Usage): void {
  const { rule, span, ofClaims } = usage;
  const name = rule?.notation.regularizer ?? 'h';
  // The classes of functions that one assumption puts the nonsmooth term in.
  const classesIn = (assumption: Property | string): string[] => {
    if (typeof assumption !== 'string') return isRegularizer(assumption.target, usage) ? [assumption.name] : [];
    const { property, target } = requirement(assumption);
    const conditions = isCondition(assumption) ? conditionAssumption(assumption).holds! : [];
    const isMentioned = conditions
      .flatMap(({ holds }) => subexpressions(holds))
      .some((part) => part.op === 'oracle' && isRegularizer(part.of?.name, usage));
    if (isMentioned) return [assumption];
    return isRegularizer(target, usage) ? [property] : [];
  };
  const isConvex = (property: string): boolean => consequencesOf([plain(property)]).has('convex');
  if (given.flatMap(classesIn).some(isConvex)) return;
  // A Lipschitz constant says nothing about curvature.
  const other = [...given, ...ofClaims].flatMap(classesIn).find((name) => name !== 'lipschitz' && !isConvex(name));
  if (other)
    fail(
      span,
      `only a convex term ${name} is supported, but the assumption ${other} does not make it convex`,
      adding('assumes', `convex@${name}`, `if ${name} is convex`),
    );
}

function rejectUnconstrainedMinimum(nodes: readonly Node[]): void {
  const minimum = nodes.find((node) => node.kind === 'reduce' && node.binder.isOverSpace);
  if (minimum)
    fail(minimum.span, 'a constrained problem has only its minimum over the feasible set', 'Write X instead of ℝ^d.');
}

/** Requires the last value of a sampled index to be the number of components. */
function expectAllComponents(last: Node, properties: readonly Property[], usage: Usage, isTraining: boolean): void {
  const { isDeclared, explicit, rule } = usage;
  const name = bareName(last);
  const count = properties.find((property) => property.name === 'finite-sum')?.constants[0];
  // The sample of a worker is one of its m examples, and not one of the n workers.
  const size = explicit.isOfComponents ? isTraining && 'm' : count ? printed(count) : isTraining && 'n';
  const isNew = name && !isDeclared(name) && ![rule?.notation.counter, rule?.notation.horizon, 'd'].includes(name);
  if (size ? size !== (name ?? spanText(last.span)) : !isNew)
    fail(
      last.span,
      'a stochastic gradient must be drawn from all components',
      explicit.isOfComponents ? 'Write 1..m, or remove the line.' : 'Write i_t ~ 1..n, and assume finite-sum(n).',
    );
}

/** Reads `monotone` as `monotone@A` if A is the only operator of the method. */
function withOperatorNamed(given: readonly Property[], calls: readonly ExprOf<'oracle'>[], usage: Usage): Property[] {
  // The operator of a splitting method is the subdifferential of f, and f + h needs no proximal step.
  if (usage.rule?.notation.isSplit)
    return given.map((property) => (property.name === 'proximable' ? plain('splittable') : property));
  // Find the operators that the method applies.
  const [target, another] = new Set(calls.flatMap(({ of }) => (of?.role === 'operator' ? of.name : [])));
  if (
    usage.rule &&
    calls.length === 0 &&
    given.some((property) => !property.target && OF_OPERATORS.includes(property.name))
  )
    fail(
      usage.span,
      'an assumption is about an operator, but the method applies none',
      'Call the operator A, B or T, and write its argument in parentheses: T(x).',
    );
  if (target === undefined || another !== undefined) return [...given];
  const hasObjective = calls.some(({ of }) => of?.role === 'objective');
  return given.map((property) => {
    const name = property.name === 'lipschitz' && !hasObjective ? 'lipschitz-operator' : property.name;
    return !property.target && [...OF_OPERATORS, 'resolvable'].includes(name)
      ? { ...property, name, target }
      : property;
  });
}

/** Adds the properties that provide the projections, proximal steps and linear minimizers of a method. */
function addOracleProperties(
  calls: readonly ExprOf<'oracle'>[],
  has: (name: string) => boolean,
  add: Add,
  isSplit = false,
): void {
  if (isSplit) {
    add('composite', 'proximal term');
    add('splittable', undefined);
  }
  // A function whose gradient the method takes is a mirror map, and no nonsmooth term.
  const isDifferentiated = (of: object): boolean => calls.some((call) => call.query === 'gradient' && call.of === of);
  const hasSet = ['bounded-set', 'box', 'simplex', 'feasible-radius', 'splittable'].some(has);
  for (const { query, of, indexCount } of calls.toSorted(
    (a, b) => Number(a.query === 'prox') - Number(b.query === 'prox'),
  )) {
    if ((query === 'project' && !has('composite')) || query === 'linearMinimizer') add('constrained', 'feasible set');
    if (query === 'linearMinimizer') add('linearly-minimizable', undefined);
    const isProximal = query === 'prox' || (query === 'value' && of!.role === 'regularizer' && !isDifferentiated(of!));
    if (!isProximal || (has('splittable') && !of!.plus) || (hasSet && of!.role === 'regularizer')) continue;
    if (of!.role === 'regularizer' || of!.plus) add('composite', 'proximal term');
    if (of!.role === 'objective' && indexCount === 0) add('proximable', undefined);
    else if (of!.role === 'operator' && of!.symbol !== 'T') add('resolvable', undefined, of!.name);
  }
}

/** Returns 'point' if some formulas need x*, 'value' if they need only f*, and otherwise undefined. */
function optimumUsedBy(nodes: readonly Node[], { rule, isDeclared }: Usage): 'point' | 'value' | undefined {
  const bound = nodes.flatMap((node) => (node.kind === 'reduce' ? node.binder.variable.name : []));
  const builtIn = nodes.flatMap((node) =>
    node.kind === 'name' && !isDeclared(node.name) && !bound.includes(node.name) ? node.name : [],
  );
  const starred = nodes.flatMap((node) =>
    node.kind === 'name' && node.mark === '*' && !isDeclared(`${node.name}*`) ? node.name : [],
  );
  const ofMeasures = builtIn.flatMap((name) => {
    const text = (LIBRARY_MEASURES.get(name) ?? LIBRARY_MEASURES.get(splitIndexSuffix(name)?.base ?? ''))?.is;
    return text ? subexpressions(checkMeasureAlone(parseExpression({ text, where: 'measure' })).expr) : [];
  });
  const parameters = rule?.parameters.map(({ name }) => name).filter((name) => !isDeclared(name)) ?? [];

  // x* is written out, or is part of D, of a distance or of a measure.
  const isDistance = (node: Node): boolean => node.kind === 'call' && node.callee.name === 'dist';
  if (
    starred.includes(rule?.iterate.name ?? 'x') ||
    [...builtIn, ...parameters].includes('D') ||
    nodes.some(isDistance) ||
    ofMeasures.some((part) => isQuery(part, 'minimizer'))
  )
    return 'point';

  // f* is written out, also as a minimum or an infimum, or is part of Delta or of a measure.
  const isInfimum = (node: Node): boolean =>
    node.kind === 'reduce'
      ? node.operator === 'min' &&
        !node.binder.upper &&
        node.body.kind === 'call' &&
        node.body.callee.subscripts.length === 0
      : node.kind === 'call'
        ? node.args.length === 1 && ['inf', 'min'].includes(node.callee.name)
        : node.kind === 'name' &&
          !isDeclared(node.name) &&
          node.name === rule?.notation.objective &&
          bareName(node) === undefined;
  const usesValue = starred.length > 0 || [...builtIn, ...parameters].includes('Delta') || nodes.some(isInfimum);
  return usesValue || ofMeasures.some((part) => isQuery(part, 'minimum')) ? 'value' : undefined;
}

/** Tests whether a method has a step that needs a feasible set. A method in code may have one. */
export const staysFeasible = (rule?: UpdateRule): boolean =>
  !rule || partsOf(rule).some((part) => isQuery(part, 'project', 'linearMinimizer') || part.op === 'minimize');

/** Restates the assumptions on f as assumptions on the losses of an online problem. */
function ofLosses(given: readonly Property[], usage: Usage): Property[] {
  const { rule, span, formulas, hasComparator } = usage;
  const all = given.map((property) =>
    Object.hasOwn(OF_LOSSES, property.name)
      ? { name: OF_LOSSES[property.name], constants: property.constants }
      : property,
  );
  if (given.some(({ name }) => name === 'online-losses')) return all;
  const hasSet = staysFeasible(rule);
  const nodes = formulas.flatMap((node) => allNodes(node));
  const needsBest = optimumUsedBy(nodes, usage) || nodes.some((node) => headOf(node) === 'regret');
  if (!hasSet && (!hasComparator || needsBest))
    fail(
      span,
      'without a feasible set, the losses of online learning may have no best point',
      'Compare with any point u, and write u ∈ ℝ^d under `where`. ℓ and f_t denote the loss of a round. A fixed objective has another name, such as f.',
    );
  // Most test problems have their bounds only on their feasible set, which such a method leaves.
  const isBounded = all.some(({ name, constants }) => constants.length > 0 && name !== 'strongly-convex-losses');
  if (!hasSet && isBounded) all.push(plain('unconstrained-losses'));
  const convex = all.find(({ name }) => name === 'online-losses');
  const isImplied = all.some(({ name }) => name === 'strongly-convex-losses');
  const others = all.filter(({ name }) => name !== 'online-losses' && name !== 'constrained');
  return [convex ?? (isImplied ? plain('online-losses') : TESTED_LOSSES), ...others];
}
