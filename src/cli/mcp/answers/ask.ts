/** The MCP tool `ask`: infers a formula for each `?` in a theorem. */
import { ask as infer } from '../../../api/ask.js';
import type { Control } from '../../../api/control.js';
import { explainAnswer } from '../../../format/answer.js';
import type { ToolAnswer, ToolArguments } from '../protocol.js';
import { loadTheorem, withoutPep } from './shared.js';

/** Returns the results of `ask --json` without the sampled values and the multipliers of the proof. */
export async function ask(request: ToolArguments['ask'], control: Control): Promise<ToolAnswer> {
  const { theorem, definitions } = await loadTheorem(request);
  try {
    const answers = infer(theorem, { ...definitions, claimIndex: request.claimIndex }, control);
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
