/** The pseudocode of the library's methods. */
import { ACCELERATED } from './accelerated.js';
import { ADAPTIVE } from './adaptive.js';
import { COMPRESSED } from './compressed.js';
import { DECENTRALIZED } from './decentralized.js';
import { DIRECTIONS } from './directions.js';
import { DISTRIBUTED } from './distributed.js';
import { FINITE_SUMS } from './finiteSums.js';
import { FIRST_ORDER } from './firstOrder.js';
import { FLAT_MINIMA } from './flatMinima.js';
import { GRADIENT_STEPS } from './gradientSteps.js';
import { MATRICES } from './matrices.js';
import { PROXIMAL } from './proximal.js';
import { QUADRATIC } from './quadratic.js';
import { SECOND_ORDER } from './secondOrder.js';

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
