/** Describes what the search for the growth of an O(...) claim (`orderSearch.ts`) has found, for the verdict. */

import { maxOf, minOf } from '../../../common/arrays.ts';
import type { AsymptoticClaim } from '../../../model/definitions/claim.ts';
import { AXES } from '../../../model/problems/assumption.ts';
import { describeCase } from '../verdict/describeTestCase.ts';
import type { FamilyMember, OrderProfile, OrderResult } from '../verdict/verdict.ts';
import type { Direction } from './coordinates.ts';
import { describeSlope } from './growth.ts';
import type { OrderSearch, RisingRay } from './orderSearch.ts';
import type { Measurement } from './profiles.ts';
import { pointOn } from './rays.ts';
import { HORIZON, type ScalingSpace } from './space.ts';
import { sizeAt } from './trend.ts';

/** A constant counts as fixed if neither it nor its distance from 1 has varied by this factor. */
const LEAST_VARIATION = 16;

/** The named quantities that move along a ray. Parameters come first, since a bound states its dependence on them. */
function movingDirections({ directions }: ScalingSpace, { ray }: RisingRay): Direction[] {
  const rank = ({ key }: Direction): number => (key.startsWith('parameter') ? 0 : key === 'variance' ? 2 : 1);
  return directions.filter(({ key, sign }) => sign * ray.exponents[key] > 0).sort((a, b) => rank(a) - rank(b));
}

/**
 * Names the slope of a ray by one of the quantities that move together on it. Some only have to be large enough, such
 * as the horizon of a run that must become stationary. Increasing one of those alone leaves the ratio about the same.
 */
export function describeGrowth(search: OrderSearch, rising: RisingRay, claim: AsymptoticClaim): OrderResult['growth'] {
  const { ray, table } = rising;
  const matters = ({ key, sign }: Direction): boolean => {
    const alone = { base: table[0].point, exponents: { [key]: sign } };
    const ratioAt = (doublings: number): number => search.sample(pointOn(alone, doublings), 'alone', 32)?.value ?? 0;
    return !(Math.abs(Math.log(ratioAt(4) / ratioAt(2))) < 0.2);
  };
  // In a complexity, T is the quantity that is bounded, so it cannot be the missing factor.
  const moving = movingDirections(search.space, rising).filter(({ key }) => !(claim.accuracy && key === HORIZON));
  const direction: Direction | undefined = (moving.length > 1 && moving.find(matters)) || moving[0];
  const scaled = table.map((member) => ({ ...member, scale: direction ? sizeAt(direction, member) : Number.NaN }));
  const slope = direction && describeSlope(scaled, direction.label());
  return {
    direction: direction?.label() ?? 'the shape of the problem',
    missingFactors: slope ? [slope] : [],
    problem: ray.base.family.parts.map(([, , { title }]) => title).join(', '),
  };
}

/** Returns a test case with the numbers from which a reader can recompute its ratio. */
export function describeMember(
  { underTest, own }: ScalingSpace,
  { testCase, left, ofBound }: Measurement,
): FamilyMember {
  const { instance, parameters } = testCase;
  // The horizon of a computation is one of its fields.
  const { T: _, ...others } = parameters;
  const description = describeCase(underTest, own ? { instance, parameters: others } : testCase);
  const fields = AXES.map((axis) => (axis === 'objective' && description.formulaData) || instance[axis]?.instance);
  const numbers = [...fields, own && instance.own]
    .flatMap((data) => Object.entries(data ?? {}))
    .filter(([, value]) => Number.isFinite(value));
  const values = {
    ...(!own && { T: parameters.T }),
    ...Object.fromEntries(numbers),
    ...description.constants,
    ...description.parameters,
  };
  return { instance, description, values, left, ratio: ofBound };
}

/**
 * Lists the constants of the assumptions that the search could not make extreme, each with its range. The constant of
 * the claim is untested in these. One constant of the objective is left out, since rescaling f makes it anything.
 */
export function describeFixed({ space, profiles }: OrderSearch): NonNullable<OrderResult['fixed']> {
  const instances = profiles.flatMap(({ maxima, runnersUp }) => [...maxima, ...runnersUp]);
  const constants = instances.map(({ testCase }) => space.constants(testCase.instance));
  return space.freeConstants().flatMap((symbol) => {
    const values = constants.map((all) => all[symbol]).filter(Number.isFinite);
    const varies = (sizes: readonly number[]): boolean => maxOf(sizes) > LEAST_VARIATION * minOf(sizes);
    const isExtreme = varies(values) || (maxOf(values) <= 1 && varies(values.map((value) => 1 - value)));
    return isExtreme || values.length === 0 ? [] : { symbol, min: minOf(values), max: maxOf(values) };
  });
}

/** Returns the ratios along the ray that rises, if there is one, and then the maxima of each profile. */
export function describeProfiles({ space, profiles, rising }: OrderSearch): OrderProfile[] {
  const pointsOf = (direction: Direction, all: readonly Measurement[], isBeyondBox: boolean): OrderProfile['points'] =>
    all
      .map(({ point, value, low, high }) => {
        return { size: Math.round(sizeAt(direction, { point })), constant: value, low, high, isBeyondBox };
      })
      .sort((a, b) => a.size - b.size);
  const ofMaxima = profiles
    .filter(({ maxima }) => maxima.length > 0)
    .map(
      ({ direction, term, maxima }): OrderProfile => ({
        variable: direction.label(),
        ...(term !== undefined && { term }),
        trend: 'flat',
        points: pointsOf(direction, maxima, false),
      }),
    );
  const direction = rising && movingDirections(space, rising)[0];
  if (!rising || !direction) return ofMaxima;
  return [
    { variable: direction.label(), trend: rising.trend, points: pointsOf(direction, rising.table, true) },
    ...ofMaxima,
  ];
}
