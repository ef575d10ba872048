/** Measures a rate without the quick check, so that the status depends only on the sweep. */

import type { ExperimentOptions } from '../../../src/api/experiments/experimentOptions.ts';
import { reproduceTheorem } from '../../../src/api/experiments/reproduceTheorem.ts';
import { resolveTheorem, type TheoremInput } from '../../../src/api/handbook.ts';
import type { Control } from '../../../src/common/control.ts';
import type { Reproduction } from '../../../src/engines/reproduce/result/reproduction.ts';

export const measureRate = (theorem: TheoremInput, options: ExperimentOptions = {}, control?: Control): Reproduction =>
  reproduceTheorem({ ...resolveTheorem(theorem, {}, []), isUserTheorem: false }, options, control);
