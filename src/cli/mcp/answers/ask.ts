/** The MCP tool `ask`. */
import { ask as infer } from '../../../api/ask.js';
import type { Control } from '../../../api/control.js';
import { explainAnswer } from '../../../api/format/answer.js';
import type { Questions, ToolAnswer } from '../protocol.js';
import { named, withoutPep } from './named.js';

/** Returns the results of `ask --json` without the sampled values and the multipliers of the proof. */
export async function ask(request: Questions['ask'], control: Control): Promise<ToolAnswer> {
  const { theorem, own } = await named(request);
  try {
    const answers = infer(theorem, { ...own, claimIndex: request.claimIndex }, control);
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
