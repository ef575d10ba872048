/** Minimizes the worst case over one constant parameter. */

import { minOf } from '../../common/arrays.ts';
import { InstanceError, UnsupportedError } from '../../common/errors.ts';
import { didYouMean } from '../../common/suggestions.ts';
import { freeSymbols } from '../../language/ir/formula.ts';
import type { ParameterRule } from '../../model/definitions/theorem.ts';
import { determinedParameters } from '../../model/simulation/cases/bindParameters.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { parameterText } from '../../model/simulation/text/describe.ts';
import { goldenSection } from '../../numerics/goldenSection.ts';
import { pow } from '../../numerics/pow.ts';
import { pose } from './formulate.ts';
import type { WorstCaseQuery } from './query/query.ts';
import { type Symbols, valueIn } from './query/symbols.ts';
import { type SolvingWatch, type WorstCase, worstCase } from './worstCase.ts';

/** The value of a parameter that minimizes the worst case at one horizon. */
export interface Minimized {
  /** The requested parameter. If it is computed, `parameter` is the free one that it depends on. */
  readonly asked: string;
  readonly parameter: string;
  readonly best: number;
  readonly worst: WorstCase;
  readonly range: readonly [low: number, high: number];
  /** The end of the range at which the best value lies, if it does. A better one may then lie beyond. */
  readonly edge?: 'low' | 'high';
  readonly evaluations: number;
}

/** The size of the coarse scan. A worst case is often the maximum of two branches, but rarely of more. */
const SCAN_INTERVALS = 16;
/** The accuracy of the result, as a fraction of the range. A smooth minimum is flat over a much wider interval. */
const RESOLUTION = 1e-9;
/** An open end is approached to within this fraction of the range. */
const OPEN = 1e-6;
/** A value within this fraction of the range counts as lying at an end. */
const EDGE = 1e-5;

/**
 * Finds the best constant value of a free parameter by a scan and a golden-section search. The result is the global
 * minimizer if the worst case is unimodal around the best point of the scan.
 *
 * @param resolution - The accuracy, as a fraction of the range.
 * @throws {@link InstanceError} if the name is not a free parameter.
 * @throws {@link UnsupportedError} if the claim has no PEP formulation.
 */
export function minimize(
  underTest: TheoremUnderTest,
  question: WorstCaseQuery,
  requested: string,
  resolution = RESOLUTION,
  watch?: SolvingWatch,
): Minimized {
  const parameter = freeParameter(underTest, requested, question.symbols ?? {});
  const rule = underTest.theorem.parameters[parameter];
  const { symbols, claim } = pose(underTest, question);
  const sign = underTest.theorem.claims[claim].is === '>=' ? -1 : 1;
  const found = new Map<number, WorstCase>();
  let failure: InstanceError | undefined;
  const cost = (value: number): number => {
    const set = { ...question.symbols, [parameter]: value };
    try {
      const worst = found.getOrInsertComputed(value, () =>
        worstCase(underTest, { ...question, claim, symbols: set }, { watch }),
      );
      return Number.isNaN(worst.value) ? Number.POSITIVE_INFINITY : sign * worst.value;
    } catch (error) {
      // This value violates a hypothesis of the theorem.
      if (!(error instanceof InstanceError)) throw error;
      failure ??= error;
      return Number.POSITIVE_INFINITY;
    }
  };
  const { points, range, logarithmic, discrete } = scanned(rule, symbols);
  const costs = points.map(cost);
  const first = costs.indexOf(minOf(costs));
  if (!Number.isFinite(costs[first]))
    throw (
      failure ?? new UnsupportedError(`the worst case is finite at none of ${points.length} values of ${parameter}`)
    );
  const left = points[Math.max(0, first - 1)];
  const right = points[Math.min(points.length - 1, first + 1)];
  const refined =
    rule.kind === 'choice'
      ? points[first]
      : discrete
        ? bestInteger(cost, left, right)
        : bestReal(cost, left, right, logarithmic, resolution);
  const best = cost(refined) < costs[first] ? refined : points[first];
  const near = (end: number): boolean => Math.abs(best - end) <= EDGE * (range[1] - range[0]);
  return {
    asked: requested,
    parameter,
    best,
    worst: found.get(best)!,
    range,
    ...(near(range[0]) ? { edge: 'low' } : near(range[1]) ? { edge: 'high' } : {}),
    evaluations: found.size,
  };
}

/** Returns the parameter to vary: the requested one, or the free one that it is computed from. */
function freeParameter({ theorem, id }: TheoremUnderTest, requested: string, given: Symbols): string {
  const all = Object.entries(theorem.parameters);
  const free = all.filter(([, { kind }]) => kind !== 'formula').map(([name]) => name);
  const rule = theorem.parameters[requested];
  const from =
    rule?.kind === 'formula' ? freeSymbols(rule.formula).filter((symbol) => free.includes(symbol)) : [requested];
  const [parameter] = from;
  const fail = (problem: string, advice = ''): never => {
    throw new InstanceError({ where: `--minimize of ${id}`, problem, advice });
  };
  if (from.length !== 1 || !free.includes(parameter)) {
    return fail(
      `${rule?.kind === 'formula' ? parameterText(requested, rule) : `"${requested}"`} is not a free parameter`,
      didYouMean(requested, free).trim() || `The free parameters are: ${free.join(', ') || 'none'}.`,
    );
  }
  const set = [requested, parameter].find((name) => name in given);
  if (set === undefined && determinedParameters(theorem.parameters, given).includes(parameter))
    return fail(`cannot minimize over ${parameter}, because the given values determine it`);
  return set === undefined
    ? parameter
    : fail(`cannot minimize over ${parameter}, because ${set} is set to ${given[set]}`, `Do not set ${set}.`);
}

/** Returns the points of the scan: all values of a choice, or a grid over a range. */
function scanned(
  rule: ParameterRule,
  symbols: Symbols,
): { points: number[]; range: readonly [number, number]; logarithmic: boolean; discrete: boolean } {
  if (rule.kind === 'choice') {
    const points = [...rule.values].sort((a, b) => a - b);
    return { points, range: [points[0], points[points.length - 1]], logarithmic: false, discrete: true };
  }
  if (rule.kind === 'formula') throw new Error('unreachable: computed parameters are not scanned');
  const low = valueIn(rule.low, symbols);
  const high = valueIn(rule.high, symbols);
  const logarithmic = rule.scale === 'log' && low > 0;
  const inset = OPEN * (high - low);
  const from = rule.open.low ? low + inset : low;
  const to = rule.open.high ? high - inset : high;
  const spread = Array.from({ length: SCAN_INTERVALS + 1 }, (_, i) =>
    logarithmic ? from * pow(to / from, i / SCAN_INTERVALS) : from + (i / SCAN_INTERVALS) * (to - from),
  );
  const points = rule.isInteger ? [...new Set(spread.map(Math.round))] : spread;
  return { points, range: [low, high], logarithmic, discrete: rule.isInteger };
}

/** Returns the best integer in [a, b], by scans of decreasing spacing. */
function bestInteger(cost: (x: number) => number, a: number, b: number): number {
  let low = a;
  let high = b;
  for (;;) {
    const step = Math.max(1, Math.round((high - low) / SCAN_INTERVALS));
    const points = Array.from({ length: Math.floor((high - low) / step) + 1 }, (_, i) => low + i * step);
    const best = points.reduce((p, q) => (cost(q) < cost(p) ? q : p));
    if (step === 1) return best;
    [low, high] = [Math.max(low, best - step), Math.min(high, best + step)];
  }
}

/** Returns the minimizer in [a, b], searching on a linear or logarithmic scale. */
function bestReal(cost: (x: number) => number, a: number, b: number, logarithmic: boolean, resolution: number): number {
  if (!logarithmic) return goldenSection(cost, a, b, resolution);
  return Math.exp(goldenSection((log) => cost(Math.exp(log)), Math.log(a), Math.log(b), resolution));
}
