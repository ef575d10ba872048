/** The untrusted routines whose proposals the checker verifies. */

import type { Hints } from './checker/check.ts';
import { parametrize } from './parametrization.ts';
import { completeSquares, type FoundSquare } from './squares.ts';

export const HINTS: Hints<FoundSquare> = { parametrize, completeSquares };
