/** The stages of a check in report order, for front ends that must not load the handbook. */

import type { StageOutcome } from '../engines/testing/verdict/verdict.ts';
import type { Stage } from '../model/definitions/theorem.ts';

export { STAGES, type Stage } from '../model/definitions/theorem.ts';

const STAGE_NAMES: Readonly<Record<Stage, string>> = {
  validation: 'validation',
  units: 'units',
  randomTests: 'random tests',
  worstCase: 'worst case (PEP)',
  certificate: 'certificate',
  proof: 'proof',
  search: 'adversarial search',
  mutation: 'mutation tests',
};

/** Returns a line such as 'random tests: passed, largest measured/bound 0.9'. Only a passed stage shows its detail. */
export function stageResult(stage: Stage, outcome: StageOutcome, detail?: string): string {
  const passed = detail ? `passed, ${detail}` : 'passed';
  return `${STAGE_NAMES[stage]}: ${{ holds: passed, violated: 'failed' }[outcome as string] ?? outcome}`;
}
