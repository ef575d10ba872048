/** The MCP tool `ask`: infers a formula for each `?` in a theorem. */

import { ask as infer } from '../../../api/ask.js';
import type { Control } from '../../../api/control.js';
import { resolveJson } from '../../../api/theoremJson.js';
import { explainAnswer } from '../../../format/answer.js';
import type { ToolAnswer, ToolArguments } from '../protocol.js';
import { withoutPep } from './shared.js';

/** Returns the results of `ask --json` without the sampled values and the multipliers of the proof. */
export function ask(request: ToolArguments['ask'], control: Control): ToolAnswer {
  const theorem = resolveJson(request.theorem);
  try {
    const answers = infer(theorem, { claimIndex: request.claimIndex }, control);
    return {
      answers: answers.map((answer) => ({
        explanation: explainAnswer(answer),
        ...answer,
        values: undefined,
        proof: undefined,
      })),
    };
  } catch (error) {
    return withoutPep(error);
  }
}
