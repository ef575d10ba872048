/**
 * Determines the ranges in which a formula that `ask` has fitted to worst cases can be trusted.
 *
 * The worst cases come from performance estimation problems (PEPs), which can be solved only for short horizons, and
 * with symbols such as L and D normalized to 1. So this file tests whether the formula extends to larger k, and to
 * other values of the normalized symbols.
 */

import { maxOf, minOf } from '../../common/arrays.ts';
import { BoundlabError, UnsupportedError } from '../../common/errors.ts';
import { freeSymbols, soleSymbol } from '../../language/ir/formula.ts';
import { unknownIn } from '../../language/ir/solve.ts';
import { readClaim } from '../pep/query/readClaim.ts';
import type { Answer } from './answer.ts';
import { quadraticFromStart } from './features.ts';
import type { Fit } from './fit.ts';
import { runOnLine } from './oneDimensionalRuns.ts';
import { dimensionOfUnknown, type Question } from './query.ts';
import { agree } from './regression/samples.ts';
import { valuesAt } from './regression/trees.ts';
import type { SampleSpace } from './samplePoints.ts';
import { samplesOf } from './samplingPlan.ts';
import type { Observation, ValueSource } from './values.ts';

/** A formula counts as decaying geometrically if it falls by more than this factor between these two horizons. */
const FAR_HORIZONS = [200, 400];
const POWER_LAW_RATIO = 2 ** -6;

/**
 * Returns the restrictions of a formula: the symbols that were fixed or narrowed, and the horizons if it cannot be
 * extrapolated.
 *
 * @param unscalable - The normalized symbols for which the formula is known only at 1.
 */
export function validWhere(
  fit: Pick<Fit, 'found' | 'features'>,
  observations: readonly Observation[],
  space: SampleSpace,
  unscalable: readonly string[] = [],
): Answer['where'] {
  const steps = observations.map(({ k }) => k);
  const used = new Set(freeSymbols(fit.found.tree));
  const isOnlyForSampledK =
    steps.every((k) => k === 1) ||
    fit.features.some(({ name, isOpaque }) => isOpaque && used.has(name)) ||
    (!space.hasLower && decaysGeometrically(fit, observations, space));
  const narrowed = [
    ...Object.entries(space.fixed).map(([name, value]) => [name, [value, value]] as const),
    ...Object.entries(space.options.narrow ?? {}).filter(([name]) => !(name in space.fixed)),
  ];
  const all = [
    ...narrowed,
    // A restriction such as mu = 0.1 is relative to L = 1, so the normalized symbols are then restricted too.
    ...(narrowed.some(([name]) => space.hasUnit(name)) ? space.units.names : unscalable).map((name) => [name, [1, 1]]),
    ...(isOnlyForSampledK ? [['k', [minOf(steps), maxOf(steps)]]] : []),
  ];
  return all.length > 0 ? Object.fromEntries(all) : undefined;
}

/**
 * Tests whether a formula decays geometrically at some point. With long steps a quadratic is the worst case for the
 * first twenty iterations or so, but a flatter function takes over at horizons that are too long for a PEP.
 */
function decaysGeometrically(
  { found, features }: Pick<Fit, 'found' | 'features'>,
  observations: readonly Observation[],
  { variables }: SampleSpace,
): boolean {
  return observations.some((observation) => {
    const far = samplesOf(
      variables,
      FAR_HORIZONS.map((k) => ({ ...observation, k })),
      { features },
    );
    const [before, after] = valuesAt(found.tree, far.variables, far.points);
    return Math.abs(after) < POWER_LAW_RATIO * Math.abs(before);
  });
}

/**
 * The horizons at which a formula is compared with a run, the factor by which the run must exceed it, and the rounding
 * error of a run.
 */
const LONG_HORIZONS = [20, 60];
const MIN_EXCESS = 1.001;
const ROUNDING = 1e-20;

/**
 * Tests whether a long run on the quadratic with curvature mu exceeds a formula. That run starts low and decays slowly,
 * so it may become the worst case only at horizons that are too long for a PEP.
 */
export function isExceededLater(
  question: Question,
  { found, features }: Pick<Fit, 'found' | 'features'>,
  observations: readonly Observation[],
  space: SampleSpace,
): boolean {
  const { underTest, claim, right, parameter } = question;
  const { measures, needs, claim: parsed } = readClaim(underTest, underTest.theorem.claims[claim]);
  const measured = measures.find(({ symbol }) => symbol === soleSymbol(parsed.left));
  const isConvex = needs.some(({ fact }) => fact === 'strongly-convex');
  if (!measured || !isConvex || parameter !== undefined || parsed.is === '>=') return false;
  const far = LONG_HORIZONS.flatMap((k) => observations.map((observation) => ({ ...observation, k })));
  try {
    const { variables, points } = samplesOf(space.variables, far, { features });
    const formula = valuesAt(found.tree, variables, points);
    return far.some(({ at, k }, i) => {
      const [value] = runOnLine(question, quadraticFromStart(at.mu, at), measured, at, k);
      const least = unknownIn(right, value, { ...space.symbolsAt(at, k), k });
      return value > ROUNDING && least > MIN_EXCESS * formula[i];
    });
  } catch (error) {
    if (error instanceof UnsupportedError || error instanceof BoundlabError) return false;
    throw error;
  }
}

/** The value at which the scaling of a normalized symbol is tested. */
const OTHER_SCALE = 1.25;

/**
 * Returns the normalized symbols for which the formula is known only at 1, because the worst case does not scale with
 * them as their units predict. A step size of 0.5, for example, is a different multiple of 1/L if L is not 1.
 *
 * @param observations - Worst cases for which all normalized symbols are 1.
 */
export function* unscalableUnits(
  question: Question,
  values: ValueSource,
  space: SampleSpace,
  observations: readonly Observation[],
): Generator<Observation, string[]> {
  const { at, k, value } = observations.find(({ k }) => k === 2 || k === 3) ?? observations[0];
  const unscalable: string[] = [];
  for (const name of space.units.names) {
    const rescaled = space.scaled(at, { [name]: OTHER_SCALE });
    const other = yield* values.at(rescaled, k);
    const expected = value * space.units.sizeOf(dimensionOfUnknown(question), rescaled);
    const isSame =
      other && (agree(other.value, expected, SAME) || Math.abs(value) + Math.abs(other.value) < NEGLIGIBLE);
    if (!isSame || !space.rangesScale(at, { [name]: OTHER_SCALE })) unscalable.push(name);
  }
  return unscalable;
}

/** The relative tolerance for two equal worst cases, and the size below which they are 0. */
const SAME = 1e-5;
const NEGLIGIBLE = 1e-6;

/** Formats restrictions, as in 'h = 1, k from 1 to 20'. */
export const rangeText = (ranges: NonNullable<Answer['where']>): string =>
  Object.entries(ranges)
    .map(([name, ends]) => {
      const [from, to] = ends.map((end) => Number(end.toPrecision(3)));
      return from === to ? `${name} = ${from}` : `${name} from ${from} to ${to}`;
    })
    .join(', ');
