/** The MCP tool `check`. */

import { check as checkTheorem } from '../../../api/check.js';
import type { Control } from '../../../api/control.js';
import { sidesText } from '../../../api/format/counterexample.js';
import { explainVerdict } from '../../../api/format/explain.js';
import type { Verdict } from '../../../testing/verdict.js';
import type { Questions, ToolAnswer } from '../protocol.js';
import { named, short } from './named.js';

export async function check({ seed, ...request }: Questions['check'], control: Control): Promise<ToolAnswer> {
  const { theorem, own } = await named(request);
  return summarizeVerdict(checkTheorem(theorem, { ...own, seed }, control));
}

/** Returns the report that `boundlab check` prints, and the main fields of `check --json`. */
export function summarizeVerdict(verdict: Verdict): ToolAnswer {
  const { id, claims, stages, counterexample } = verdict;
  return {
    explanation: explainVerdict(verdict),
    id,
    verdict: verdict.verdict,
    claims: claims.map(({ statement, verdict: result, expected, tightness, reason, vacuous }) => ({
      statement,
      verdict: result,
      expected,
      tightness: short(tightness),
      reason,
      vacuous,
    })),
    stages,
    counterexample: counterexample && summarizeCounterexample(counterexample),
  };
}

function summarizeCounterexample(found: NonNullable<Verdict['counterexample']>): object {
  const { claim, scenario, instance, params, at, digits, replay } = found;
  return { claim, ...sidesText(found), at, scenario, params, instance, digits, replay };
}
