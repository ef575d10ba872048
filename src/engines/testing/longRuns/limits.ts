/**
 * The limits of a theorem's hypotheses, such as eta → 0, beta → 1 or n → ∞, in which a wrong exponent shows.
 *
 * Take SGD with momentum, and the floor eta*sigma2/sqrt(1 - beta) in place of eta*sigma2/(1 - beta). On x^2/2,
 * measured/bound tends to 1/(4*sqrt(1 - beta)). A search among all test cases drifts to where the other terms of the
 * bound are attained. But with 1 - beta held at 1/32, 1/128 and 1/512, the ratio is 1.4, 2.8 and 5.7. The numbers 32,
 * 128 and 512 are the depths of these test cases.
 */

import { userName } from '../../../language/ir/symbols.ts';
import { formulaText } from '../../../language/print/formula.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import type { Scenario } from '../../../model/problems/scenario.ts';
import type { NumericRange } from '../../../model/simulation/cases/rangePositions.ts';
import { isOfFamily } from '../../../model/simulation/setup/hypotheses.ts';
import { writtenText } from '../../../model/simulation/text/describe.ts';

/**
 * The share of the work for each scale, relative to that for a parameter. Other searches vary the dimension and rare
 * spikes too, and an escape from a maximum is computed and not searched (`escape.ts`).
 */
const SCALES = { components: 0.7, 'inverse spectral gap': 1, dimension: 0.3, rarity: 0.5, 'escape time': 0.15 };
type LimitScale = keyof typeof SCALES;

/** An end of the range of a parameter, or a scale of the problem that tends to infinity. */
export interface Limit {
  readonly title: string;
  readonly parameter?: string;
  readonly end?: 'low' | 'high';
  readonly scale?: LimitScale;
  /** For a joint limit, such as n → ∞ and eta → 0: the limits that are approached together. */
  readonly parts?: readonly Limit[];
  /** Its part of the work, relative to that of a parameter. */
  readonly weight: number;
  /** Whether it is a size of the method or of its network, which even a short search enlarges. */
  readonly isSize: boolean;
}

/** A point on the way to a limit. */
export interface Approach extends Limit {
  readonly depth: number;
}

export function listLimits(theorem: Theorem, scenarios: readonly Scenario[]): Limit[] {
  const ofParameters = Object.entries(theorem.parameters).flatMap(([parameter, rule]) => {
    if (rule.kind !== 'range' || isOfFamily(theorem, parameter)) return [];
    const isSize = rule.isInteger === true;
    const ends = (['low', 'high'] as const).filter((end) => (isSize ? end === 'high' : rule.open[end]));
    const titleOf = (end: 'low' | 'high') =>
      writtenText(theorem, `${userName(parameter)} → ${formulaText(rule[end]).replace('Infinity', 'inf')}`);
    return ends.map((end) => ({ title: titleOf(end), parameter, end, weight: 1, isSize }));
  });
  const present = scenarios.flatMap(({ axis, scaling = {} }) =>
    axis === 'network' ? 'inverse spectral gap' : Object.values(scaling).map(String),
  );
  const ofScales = (Object.keys(SCALES) as LimitScale[])
    .filter((scale) => present.includes(scale))
    .map((scale) => ({
      title: `${scale === 'rarity' ? 'rarity of spikes' : scale} → inf`,
      scale,
      weight: SCALES[scale],
      isSize: scale === 'components' || scale === 'inverse spectral gap',
    }));
  return [...ofParameters, ...ofScales];
}

/**
 * Returns the joint limit of many workers and small steps, if the hypotheses have both. A bias of the workers stands
 * out only there, where neither the term 1/n of a noise floor nor its term eta^2 hides it.
 */
export function jointLimit(limits: readonly Limit[]): Limit[] {
  const sizes = limits.filter(({ isSize, scale }) => isSize && scale !== 'inverse spectral gap');
  const small = limits.filter(({ end }) => end === 'low');
  if (sizes.length === 0 || small.length === 0) return [];
  const parts = [...sizes, ...small];
  return [{ title: parts.map(({ title }) => title).join(' and '), parts, weight: 1, isSize: false }];
}

/** Returns the single limits that a point approaches. A joint limit multiplies their costs, so each is half as deep. */
export const partsOf = (approach?: Approach): Approach[] =>
  approach?.parts?.map((part) => ({ ...part, depth: approach.depth / 2 })) ?? (approach ? [approach] : []);

/** Returns the value at 1/depth of a range from its end. Toward an infinite end, the value grows like the depth. */
export function valueToward({ low, high, isInteger }: NumericRange, { end, depth }: Approach): number {
  if (isInteger) return Math.min(Math.floor(high), depth * Math.max(1, Math.ceil(low)));
  const distance = (Number.isFinite(high - low) ? high - low : 1) / depth;
  if (end === 'low') return Number.isFinite(low) ? low + distance : Math.min(high, 0) - depth;
  return Number.isFinite(high) ? high - distance : Math.max(low, 0) + depth;
}
