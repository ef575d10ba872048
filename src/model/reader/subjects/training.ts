/** Completes a theorem about generalization: its n is a parameter, and its problems are populations. */

import { DefinitionError } from '../../../common/errors.ts';
import { checkMeasureAlone } from '../../../language/check/measure.ts';
import { apply, COUNT, literal, sampledComponent } from '../../../language/ir/build.ts';
import { evaluate, freeSymbols, isAffine, keysOfMeasure, symbolic } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import {
  allStatements,
  conjuncts,
  contains,
  expressionsOf,
  isQuery,
  isVariable,
} from '../../../language/ir/traverse.ts';
import { parseExpression } from '../../../language/syntax/parser.ts';
import { type Claim, hasSamplingBound } from '../../definitions/claim.ts';
import type { Measure } from '../../definitions/measure.ts';
import type { Part } from '../../definitions/parts.ts';
import type { ParameterRule, Theorem } from '../../definitions/theorem.ts';
import { assumptions as library } from '../../library/assumptions.ts';
import { generalizationGap, uniformStability } from '../../library/measures/generalization.ts';
import { conditionAssumption, isCondition, type Requirement } from '../../problems/assumption.ts';
import { PROBE, REPLACED } from '../../simulation/setup/training.ts';
import type { FieldName } from './subject.ts';

/**
 * Besides the properties of each loss, these hold for every training set, or are about the population by definition.
 */
const OF_POPULATION = [
  'finite-sum',
  'minimizer',
  'component-minima',
  'constrained',
  'composite',
  'bounded-set',
  'lipschitz-components-on-set',
  'bounded-components-on-set',
];
/** These hold because the method samples its training set. */
const OF_SAMPLING = ['uniform-sampling', 'unbiased'];

type Sides = Partial<Pick<Claim, 'left' | 'right' | 'when'>>;

const axisOf = ({ property }: Requirement) => library[property as keyof typeof library]?.axis;

/** Tests whether a claim uses any of some measures. */
function uses({ left, right, when }: Sides, measures: readonly Measure[]): boolean {
  const symbols = [left, right, when].flatMap((side) => (side ? freeSymbols(side) : []));
  return measures.some(({ symbol }) => keysOfMeasure(symbol).some((key) => symbols.includes(key)));
}

function reject(where: string, problem: string, advice: string): never {
  throw new DefinitionError({ where, problem, advice });
}

/** @throws {@link DefinitionError} if an assumption or a claim has no clear meaning for a random training set. */
export function withTrainingSet(theorem: Theorem, at: FieldName): Theorem {
  const { measures, assumptions, parameters } = theorem;
  if (!theorem.method || !measures.some(({ training }) => training)) return theorem;
  expectAssumptionsOnEachLoss(theorem, at('assumes'));
  expectOneKindOfSet(theorem, at('claim'));
  for (const measure of measures) expectNoOptimum(measure, at('claim'));
  if (theorem.system?.hasIterate === false)
    reject(at('method'), 'no variable of the method is its output in each iteration', 'Add a line for x_{k+1}.');
  const hasNetwork = assumptions.some((need) => axisOf(need) === 'network');
  if ([theorem.notation?.horizon, theorem.notation?.counter].includes('n'))
    reject(
      at('where'),
      'n counts the examples or the workers, but was read as a number of iterations',
      'Assume finite-sum(n), and count the iterations with k and T.',
    );
  if (hasNetwork && parameters.n)
    reject(
      at('where'),
      'n is the number of nodes of the network, but was read as a parameter',
      'Assume finite-sum(n).',
    );
  const hasWorkers = samplesComponents(theorem) ?? hasNetwork;
  if (hasWorkers && !parameters.m)
    reject(at('where'), 'the number of examples of each worker is missing', 'Add m ∈ ℕ. There are n workers.');
  const { method, methodArguments } = theorem;
  if (hasWorkers && method.parameters.m && !method.checked && !methodArguments.m)
    reject(
      at('method'),
      `m counts the examples of each worker, and is also a parameter of ${method.title}`,
      "Give that parameter a value, as in matcha(m = H), or in a file matcha({ m: 'H' }).",
    );

  const least = leastSize(theorem);
  const size = hasWorkers ? apply('multiply', [symbolic('n'), symbolic('m')]) : symbolic('n');
  return {
    ...theorem,
    training: { hasWorkers, isAveraged: usesOnlyMeanGap(theorem) },
    parts: (claim) => [...theorem.parts(claim), trainingPart(measures, hasWorkers)],
    assumptions: assumptions.filter(({ fact }) => !OF_SAMPLING.includes(fact)),
    parameters: {
      ...(!hasNetwork && { n: { ...integers(least, least + 3), hypothesis: integers(1, Infinity) } }),
      ...parameters,
      ...(measures.some(({ training }) => training?.set === 'fixed') && { [REPLACED]: integers(1, size) }),
      ...(measures.includes(uniformStability) && { [PROBE]: integers(1, 3) }),
    },
    symbols: { ...theorem.symbols, [REPLACED]: '1', [PROBE]: '1' },
    claims: theorem.claims.map((claim) =>
      claim.quantifier.kind === 'in-expectation' && uses(claim, [generalizationGap])
        ? { ...claim, quantifier: { ...claim.quantifier, isSigned: claim.is !== '<=' || undefined } }
        : claim,
    ),
  };
}

function trainingPart(measures: readonly Measure[], hasWorkers: boolean): Part {
  const size = hasWorkers ? 'm examples for each of n workers' : 'n examples';
  const meanings = measures.flatMap(({ symbol, training }) => (training ? `${symbol} is ${training.meaning}` : []));
  return { kind: 'training', text: [size, ...meanings].join('; '), hasWorkers };
}

function expectAssumptionsOnEachLoss({ assumptions, claims }: Theorem, where: string): void {
  for (const need of [...assumptions, ...claims.flatMap(({ assumes }) => assumes)]) {
    const { text, fact, target } = need;
    const isOfOtherPart = axisOf(need) === 'network' || axisOf(need) === 'compressor';
    if (target === 'each' || isOfOtherPart || [...OF_POPULATION, ...OF_SAMPLING].includes(fact) || isOfOneLoss(need))
      continue;
    reject(
      where,
      `${text} need not hold for the empirical risk of every training set`,
      'Assume properties of the loss of each example, as in convex@each and smooth(L)@each.',
    );
  }
}

/**
 * Tests for a written condition such as f_i(x) <= C. A mean or a sum over the losses would depend on the training set.
 */
function isOfOneLoss({ fact, target }: Requirement): boolean {
  if (!isCondition(fact) || target) return false;
  const [{ holds }] = conditionAssumption(fact).holds!;
  const dependsOnSet = (part: Expr): boolean =>
    part.op === 'oracle'
      ? !isQuery(part, 'value', 'gradient') || part.indexCount === 0 || part.args[0].op !== 'variable'
      : part.op === 'statistic' || part.op === 'reduce' || isVariable(part, COUNT);
  return !contains(holds, dependsOnSet);
}

function expectOneKindOfSet({ measures, claims, system }: Theorem, where: string): void {
  const fixed = measures.filter(({ training }) => training?.set === 'fixed');
  const drawn = measures.filter(({ training }) => training && training.set !== 'fixed');
  const readsPoint = (part: Expr): boolean =>
    part.op === 'oracle' || (part.op === 'variable' && ['state', 'local'].includes(part.variable.role));
  const ofRun = measures.filter(
    ({ training, expression, is }) => !training && (expression ? contains(expression, readsPoint) : is || system),
  );
  for (const claim of claims) {
    // The last link of `E[stability] <= a <= b` compares only numbers.
    if (uses(claim, measures) && !uses(claim, [...fixed, ...drawn]))
      reject(where, 'one claim is about a training set, and another is not', 'State them in two theorems.');
    if (uses(claim, fixed) && uses(claim, drawn))
      reject(where, 'the claim is about every training set and about a random one', 'Use onAverageStability.');
    if (uses(claim, fixed) && uses(claim, ofRun) && drawn.length > 0)
      reject(where, 'this claim is about a fixed training set, and another about a random one', 'Use two theorems.');
  }
}

/** @throws {@link DefinitionError} if a measure of a run on a training set uses f* or x*. */
export function expectNoOptimum({ expression, is, title }: Measure, where: string): void {
  const formula = expression ?? (is && checkMeasureAlone(parseExpression({ text: is, where })).expr);
  if (!formula || !contains(formula, (part) => isQuery(part, 'minimum', 'minimizer'))) return;
  reject(
    where,
    `it is not clear whether the optimum in the ${title} is that of the population or of the training set`,
    'Use excessRisk. D and Delta refer to the population.',
  );
}

/** Tests whether a method has a term ∇f_i(x; ξ). For a method in code, this is not known. */
function samplesComponents({ system, method }: Theorem): boolean | undefined {
  if (system) return system.samplesComponents ?? false;
  if (!method?.checked) return undefined;
  const expressions = allStatements(method.checked.statements).flatMap(expressionsOf);
  return expressions.some((expr) => contains(expr, (part) => sampledComponent(part) !== undefined));
}

function usesOnlyMeanGap({ claims, mutants, ablations, measures }: Theorem): boolean {
  const measured = new Set(measures.flatMap(({ symbol }) => keysOfMeasure(symbol)));
  const variants = [...mutants, ...ablations].map((change) => ({ ...claims[change.claim ?? 0], ...change }));
  return [...claims, ...variants].every(({ quantifier, left, right, when }) => {
    if (!uses({ left, right, when }, [generalizationGap])) return true;
    const isMean = quantifier.kind === 'in-expectation' && !quantifier.given && !quantifier.least;
    const isLinear = isAffine(left, measured) && isAffine(right, measured) && !uses({ when }, measures);
    // A declared range is that of the gap itself.
    return isMean && isLinear && !hasSamplingBound({ quantifier });
  });
}

const integers = (low: number, high: number | Expr): ParameterRule => ({
  kind: 'range',
  low: literal(low),
  high: typeof high === 'number' ? literal(high) : high,
  open: { low: false, high: false },
  scale: 'linear',
  isInteger: true,
});

/** Returns the least n that the conditions on n alone allow. */
function leastSize({ conditions: where, claims }: Theorem): number {
  const conditions = [...where, ...(claims[0]?.when ? conjuncts(claims[0].when) : [])].filter(
    (condition) => freeSymbols(condition).join() === 'n',
  );
  for (let n = 1; n < 10_000; n++) if (conditions.every((condition) => evaluate(condition, { n }))) return n;
  return 1;
}
