/** The untrusted routines whose proposals the checker verifies. */

import type { Hints } from './checker/check.js';
import { parametrize } from './parametrization.js';
import { completeSquares, type FoundSquare } from './squares.js';

export const HINTS: Hints<FoundSquare> = { parametrize, completeSquares };
