/** Measures a rate without the quick check, so that the status depends only on the sweep. */
import type { Control } from '../../../src/api/control.js';
import { resolveTheorem, type TheoremInput } from '../../../src/api/handbook.js';
import { reproduce } from '../../../src/api/reproduce.js';
import type { DemoOptions, Reproduction } from '../../../src/api/reproduction.js';

export const measureRate = (theorem: TheoremInput, options: DemoOptions = {}, control?: Control): Reproduction =>
  reproduce({ ...resolveTheorem(theorem, {}, []), isUserTheorem: false }, options, control);
