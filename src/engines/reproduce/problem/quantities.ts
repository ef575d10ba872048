/**
 * Changes a synthetic problem by the quantities of the field: `kappa`, `d`, `variance` and `workers`.
 *
 * Each scenario has its own fields. To get kappa = 10,000, one needs `spread: 1e4` for a spectral quadratic, and
 * `flattest: 1e-4` for a product. A table of these names would miss the user's scenarios. So each field is doubled in
 * turn: doubling `flattest: 0.01` halves kappa = 100, which gives the exponent -1, and so the new value
 * 0.01*(1e4/100)^-1.
 */

import { InstanceError } from '../../../common/errors.ts';
import { AXES, type Axis } from '../../../model/problems/assumption.ts';
import type { Network, Noise, Problem } from '../../../model/problems/problem.ts';
import { pow } from '../../../numerics/pow.ts';
import { unlessRejected } from '../experiment/experiment.ts';
import { buildPart, type ProblemParts } from './parts.ts';

type Reader = (part: Problem & Noise & Network) => number | undefined;

/** For each quantity: the parts that have it, and its value there. */
const QUANTITIES: Readonly<Record<string, Partial<Record<Axis, Reader>>>> = {
  kappa: { objective: ({ facts }) => facts.smooth?.[0] / (facts['strongly-convex'] ?? facts.pl)?.[0] },
  d: { objective: ({ dim }) => dim },
  variance: { noise: ({ facts }) => facts['bounded-variance']?.[0] },
  workers: { objective: ({ components }) => components?.length, network: ({ nodes }) => nodes },
};

/** Certified constants are rounded outward, so an exponent is an integer only up to this error. */
const EXPONENT_ERROR = 1e-3;
const DIGITS = 9;

function numericFields({ instance }: ProblemParts, axis: Axis): [name: string, value: number][] {
  const entries = Object.entries(Object(instance[axis]?.instance));
  return entries.filter((entry): entry is [string, number] => typeof entry[1] === 'number');
}

function withField(parts: ProblemParts, axis: Axis, field: string, value: number): ProblemParts {
  const { scenario, instance: fields } = parts.instance[axis]!;
  const instance = { ...Object(fields), [field]: value };
  parts.library.scenarios[scenario].instance.check(instance, `scenario ${scenario}`, {}, true);
  return { ...parts, instance: { ...parts.instance, [axis]: { scenario, instance, beyond: true } } };
}

function read(parts: ProblemParts, axis: Axis, reader: Reader): number {
  const host = axis === 'objective' ? undefined : buildPart<Problem>(parts, 'objective');
  const part = buildPart<Problem & Noise & Network>(parts, axis, host);
  return (part && reader(part)) || Number.NaN;
}

/** Lists the parts in which a quantity has a value. */
function readersOf(parts: ProblemParts, name: string): [Axis, Reader][] {
  const readers = Object.entries(QUANTITIES[name] ?? {}) as [Axis, Reader][];
  return readers.filter(([axis, reader]) => Number.isFinite(read(parts, axis, reader)));
}

/** Lists the quantities that a problem has, and then the fields of its scenarios. */
export function listQuantities(parts: ProblemParts): string[] {
  const quantities = Object.keys(QUANTITIES).filter((name) => readersOf(parts, name).length > 0);
  const fields = AXES.flatMap((axis) => numericFields(parts, axis).map(([field]) => field));
  return [...new Set([...quantities, ...fields])];
}

/**
 * Sets one of the {@link listQuantities}.
 *
 * @throws {@link InstanceError} if the value is invalid, or if no single field determines the quantity.
 */
export function withQuantity(parts: ProblemParts, name: string, value: number): ProblemParts {
  const withName = AXES.filter((axis) => numericFields(parts, axis).some(([field]) => field === name));
  if (withName.length > 0) return withName.reduce((changed, axis) => withField(changed, axis, name, value), parts);
  return readersOf(parts, name).reduce((changed, reader) => solveFor(changed, reader, name, value), parts);
}

function solveFor(parts: ProblemParts, [axis, reader]: [Axis, Reader], name: string, target: number): ProblemParts {
  const current = read(parts, axis, reader);
  for (const [field, value] of numericFields(parts, axis)) {
    const doubled = unlessRejected(() => read(withField(parts, axis, field, 2 * value), axis, reader)) ?? Number.NaN;
    const exponent = Math.log2(doubled / current);
    const power = Math.round(exponent);
    if (!power || !(Math.abs(exponent - power) < EXPONENT_ERROR)) continue;
    return withField(parts, axis, field, Number((value * pow(target / current, 1 / power)).toPrecision(DIGITS)));
  }
  throw new InstanceError({
    where: name,
    problem: `no single field of the scenario ${parts.instance[axis]!.scenario} determines it`,
    advice: 'Give another problem as "on".',
  });
}
