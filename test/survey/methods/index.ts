/** The pseudocode of the library's methods. */
import { ACCELERATED } from './accelerated.ts';
import { ADAPTIVE } from './adaptive.ts';
import { COMPRESSED } from './compressed.ts';
import { DECENTRALIZED } from './decentralized.ts';
import { DIRECTIONS } from './directions.ts';
import { DISTRIBUTED } from './distributed.ts';
import { FINITE_SUMS } from './finiteSums.ts';
import { FIRST_ORDER } from './firstOrder.ts';
import { FLAT_MINIMA } from './flatMinima.ts';
import { GRADIENT_STEPS } from './gradientSteps.ts';
import { MATRICES } from './matrices.ts';
import { PROXIMAL } from './proximal.ts';
import { QUADRATIC } from './quadratic.ts';
import { SECOND_ORDER } from './secondOrder.ts';

export const PSEUDOCODE = [
  ...FIRST_ORDER,
  ...GRADIENT_STEPS,
  ...ACCELERATED,
  ...QUADRATIC,
  ...PROXIMAL,
  ...FINITE_SUMS,
  ...ADAPTIVE,
  ...DIRECTIONS,
  ...MATRICES,
  ...SECOND_ORDER,
  ...FLAT_MINIMA,
  ...DISTRIBUTED,
  ...DECENTRALIZED,
  ...COMPRESSED,
];
