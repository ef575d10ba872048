/** Checks a theorem by running its method only, so that no worst case or proof hides a weakness of the tests. */
import { check as checkAllStages } from '../../src/engines/check/check.ts';

export const check: typeof checkAllStages = (id, theorem, library, options) =>
  checkAllStages(id, theorem, library, { ...options, skip: ['worstCase', 'proof'] });
