/** The pseudocode of all methods that the survey's theorems use. */
import { ADAPTIVE } from './adaptive.js';
import { DISTRIBUTED } from './distributed.js';
import { FIRST_ORDER } from './firstOrder.js';
import { FLAT_MINIMA } from './flatMinima.js';
import { SECOND_ORDER } from './secondOrder.js';

export const PSEUDOCODE = [...FIRST_ORDER, ...ADAPTIVE, ...SECOND_ORDER, ...FLAT_MINIMA, ...DISTRIBUTED];
