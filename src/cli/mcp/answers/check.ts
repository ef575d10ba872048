/** The MCP tool `check`: searches for a counterexample to a theorem. */

import { check as checkTheorem } from '../../../api/check.js';
import type { Control } from '../../../api/control.js';
import { resolveJson } from '../../../api/theoremJson.js';
import { sidesText } from '../../../format/counterexample.js';
import { explainVerdict } from '../../../format/explain.js';
import type { Verdict } from '../../../testing/verdict.js';
import type { ToolAnswer, ToolArguments } from '../protocol.js';
import { round } from './shared.js';

export function check({ seed, ...request }: ToolArguments['check'], control: Control): ToolAnswer {
  const theorem = resolveJson(request.theorem);
  return summarizeVerdict(checkTheorem(theorem, { seed }, control));
}

/** Returns the report that `boundlab check` prints, and the main fields of `check --json`. */
export function summarizeVerdict(verdict: Verdict): ToolAnswer {
  const { id, claims, stages, counterexample } = verdict;
  return {
    explanation: explainVerdict(verdict),
    id,
    verdict: verdict.verdict,
    reading: verdict.reading,
    claims: claims.map(({ statement, verdict: result, expected, tightness, reason, vacuous }) => ({
      statement,
      verdict: result,
      expected,
      tightness: round(tightness),
      reason,
      vacuous,
    })),
    stages,
    counterexample: counterexample && summarizeCounterexample(counterexample),
  };
}

function summarizeCounterexample(found: NonNullable<Verdict['counterexample']>): object {
  const { claim, scenario, instance, params, at, digits, arithmetic, replay } = found;
  return { claim, ...sidesText(found), at, scenario, params, instance, digits, arithmetic, replay };
}
