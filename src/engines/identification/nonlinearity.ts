/**
 * Looks for inputs on which code leaves the linear method that it has matched. Independent answers of one size are
 * rarely small, parallel or spiky, as tolerances, restarts and guards need them.
 */

import { formatNumber } from '../../common/layout.ts';
import { catchUnsupported } from '../../model/simulation/run/testRunner.ts';
import { pow } from '../../numerics/pow.ts';
import { identify, LINEAR, predictionError } from './table.ts';
import type { Trace, Tracer } from './trace.ts';

const DIMENSIONS = [1, 2, 40, 200];
const SIZES = [1e-6, 1e-30, 1e3, 1e6, 1e30];
/** Fractions of L, on which a step is slow, nearly exact, or too long. */
const CURVATURES = [0.1, 0.9, 1 - 1e-4, 1.9];
const SPIKY_PROBES = 32;

/** Describes the first probe that the table of the code does not predict. */
export function findNonlinearity(tracer: Tracer, L = 1): string | undefined {
  const table = identify(tracer);
  if (table.error > LINEAR.float64) return `by ${formatNumber(table.error, 1)}, as in float32`;
  const differs = (run: () => Trace): boolean =>
    catchUnsupported(() => predictionError(table, run()) <= LINEAR.float64) !== true;
  const dimension = DIMENSIONS.find((dimension) => differs(() => tracer.onRandom(dimension)));
  if (dimension) return `in dimension ${dimension}`;
  const size = SIZES.find((size) => differs(() => tracer.onRandom(3, () => size)));
  if (size) return `for vectors of size ${formatNumber(size)}`;
  const onQuadratic = (curvature: number): Trace =>
    tracer.trace(tracer.draw(8), (x, _, isProx) => x.map((entry) => (isProx ? entry : curvature * entry)));
  if (CURVATURES.some((fraction) => differs(() => onQuadratic(fraction * L)))) return 'on a quadratic';
  const spiky = (): Trace => tracer.onRandom(1, () => pow(10, 4 * tracer.random.uniform()));
  return Array.from({ length: SPIKY_PROBES }).some(() => differs(spiky)) ? 'after a spike' : undefined;
}
