/** Derives the properties of a product and their constants from the knots and curvatures of its piece. */
import { type HalfLine, piecewiseQuadratic, safelyAbove, safelyBelow } from 'boundlab/functions';
import type { Facts } from 'boundlab/internal';
import type { Coefficients } from './coefficients.ts';
import { average, countComponents, type Group } from './families.ts';
import { normBound } from './terms.ts';

type Sides = readonly HalfLine[];
type Summand = Omit<Group, 'size'>;

const lastCurvature = ({ curvatures }: HalfLine): number => curvatures[curvatures.length - 1];
const leastCurvature = (sides: Sides): number => Math.min(...sides.flatMap(({ curvatures }) => curvatures));
const largestCurvature = (sides: Sides): number =>
  Math.max(...sides.flatMap(({ curvatures }) => curvatures.map(Math.abs)));
const isSmooth = (sides: Sides): boolean => sides.every(({ slope }) => slope === undefined);
const isLipschitz = (sides: Sides): boolean => sides.every((side) => lastCurvature(side) === 0);

/** No property of a product has more than one constant, so the constant can be named after it. */
const symbolOf = (fact: string): string => fact.replace(/\W/g, '_');

/** Returns the field `satisfies` of a product, such as `['convex', 'smooth(smooth_each)@each']`. */
export const listAssumptions = (facts: Facts): string[] =>
  Object.entries(facts).map(([fact, values]) =>
    values.length > 0 ? fact.replace(/@|$/, `(${symbolOf(fact)})$&`) : fact,
  );

/** Returns the values of the symbols in {@link listAssumptions}. */
export function nameConstants(facts: Facts): Record<string, number> {
  const constants: Record<string, number> = {};
  for (const fact in facts) if (facts[fact].length > 0) constants[symbolOf(fact)] = facts[fact][0];
  return constants;
}

export function deriveFacts(coefficients: Coefficients): Facts {
  const { sides, spectrum, groups, term } = coefficients;
  const mean = { weight: average(groups, ({ weight }) => weight), tilt: 0 };
  const facts = { ...coefficients.facts, ...classFacts(coefficients, [mean], '') };
  facts.coordinates = [spectrum.length];
  if (term.radii) facts['lipschitz@set'] = [gradientBound(coefficients, mean, term.radii)];
  if (groups.length > 1) Object.assign(facts, sumFacts(coefficients, mean.weight));
  if (!facts.minimizer) return facts;
  if (facts.convex) return { ...facts, proximable: [] };
  const growsQuadratically = isSmooth(sides) && sides.every((side) => leastSecant(side) > 0);
  return growsQuadratically ? { ...facts, ...growthFacts(coefficients, mean.weight) } : facts;
}

/** Returns the convexity, smoothness and Lipschitz continuity that some functions share. */
function classFacts(coefficients: Coefficients, summands: readonly Summand[], target: '' | '@each'): Facts {
  const { sides, spectrum } = coefficients;
  const leastFactor = Math.min(...summands.map(({ weight }) => weight)) * spectrum[spectrum.length - 1];
  const largestFactor = Math.max(...summands.map(({ weight }) => Math.abs(weight))) * spectrum[0];
  const curvature = leastCurvature(sides);
  const facts: Record<string, number[]> = {};
  if (leastFactor > 0) {
    if (curvature > 0) facts[`strongly-convex${target}`] = [safelyBelow(leastFactor * curvature)];
    if (curvature >= 0) facts[`convex${target}`] = [];
    else facts[`weakly-convex${target}`] = [safelyAbove(-largestFactor * curvature)];
  }
  if (isSmooth(sides)) facts[`smooth${target}`] = [safelyAbove(largestFactor * largestCurvature(sides))];
  if (isLipschitz(sides))
    facts[`lipschitz${target}`] = [Math.max(...summands.map((summand) => gradientBound(coefficients, summand)))];
  return facts;
}

/** Bounds the norm of the gradient within `radii` of x*, or everywhere if the piece is Lipschitz. */
const gradientBound = (coefficients: Coefficients, summand: Summand, radii?: readonly number[]): number =>
  normBound(partialBounds(coefficients, summand, radii));

/** Bounds the partial derivatives of f, if the piece is Lipschitz. */
export function largestPartial(coefficients: Coefficients): number {
  const mean = { weight: average(coefficients.groups, ({ weight }) => weight), tilt: 0 };
  return safelyAbove(partialBounds(coefficients, mean).reduce((a, b) => Math.max(a, b)));
}

function partialBounds({ sides, spectrum, term }: Coefficients, summand: Summand, radii?: readonly number[]): number[] {
  const { slope } = piecewiseQuadratic(...sides);
  const steeperSlope = (u: number): number => Math.max(slope(u), -slope(-u));
  // The derivative is piecewise linear, so its maximum is at 0, at a knot, or at the end of the interval.
  const peak = Math.max(...sides.flatMap((side) => [side.slope ?? 0, ...side.knots.map(steeperSlope)]));
  const entries = spectrum.map(
    (c, j) => Math.abs(summand.weight) * c * Math.max(peak, radii ? steeperSlope(radii[j]) : 0),
  );
  entries[0] += Math.abs(summand.tilt + term.slope);
  return entries;
}

function sumFacts(coefficients: Coefficients, meanWeight: number): Facts {
  const { sides, spectrum, groups, term } = coefficients;
  const facts = { ...classFacts(coefficients, groups, '@each') };
  facts['finite-sum'] = [countComponents(groups)];
  facts['variance-at-minimizer'] = [safelyAbove(average(groups, ({ tilt }) => (tilt + term.slope) ** 2))];
  if (term.radii)
    facts['lipschitz-components-on-set'] = [
      Math.max(...groups.map((group) => gradientBound(coefficients, group, term.radii))),
    ];
  if (!isSmooth(sides)) return facts;
  const L = spectrum[0] * largestCurvature(sides);
  const meanSquare = average(groups, ({ weight }) => weight ** 2);
  facts['mean-smooth'] = [safelyAbove(L * average(groups, ({ weight }) => Math.abs(weight)))];
  facts['mean-squared-smooth'] = [safelyAbove(L * Math.sqrt(meanSquare))];
  // A nonnegative L-smooth function q satisfies |∇q|^2 <= 2*L*q, even if it is not convex.
  if (term.facts.minimizer) facts['expected-smoothness'] = [safelyAbove((L * meanSquare) / meanWeight)];
  return facts;
}

/** Returns the infimum of phi'(u)/u. */
function leastSecant(side: HalfLine): number {
  const { slope } = piecewiseQuadratic(side);
  return Math.min(lastCurvature(side), ...side.knots.map((u) => slope(u) / u));
}

/** Both constants follow from phi'(u) >= secant*u and phi(u) <= curvature*u^2/2 on each side. */
function growthFacts({ sides, spectrum }: Coefficients, meanWeight: number): Facts {
  const bounds = sides.map((side) => ({ secant: leastSecant(side), curvature: largestCurvature([side]) }));
  const mu = Math.min(...bounds.map(({ secant, curvature }) => secant ** 2 / curvature));
  const gamma = Math.min(...bounds.map(({ secant, curvature }) => (2 * secant) / curvature));
  return {
    pl: [safelyBelow(meanWeight * spectrum[spectrum.length - 1] * mu)],
    'quasar-convex': [Math.min(1, safelyBelow(gamma))],
  };
}
