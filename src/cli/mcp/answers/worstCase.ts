/** The MCP tool `worst_case`. */
import type { Control } from '../../../api/control.js';
import { explainWorstCase } from '../../../api/format/worstCase.js';
import { worstCase as solve } from '../../../api/worstCase.js';
import type { Questions, ToolAnswer } from '../protocol.js';
import { named, withoutPep } from './named.js';

/** Returns the result of `worst-case --json` without the solver's statistics and the instance data. */
export async function worstCase(request: Questions['worst_case'], { onProgress }: Control): Promise<ToolAnswer> {
  const { steps, set, claimIndex } = request;
  const { theorem, own } = await named(request);
  try {
    const result = solve(theorem, { ...own, steps, set, claimIndex }, { onProgress });
    const { residuals: _, iterations: __, seconds: ___, worstFunction, ...fields } = result;
    return {
      explanation: explainWorstCase(result),
      ...fields,
      worstFunction: worstFunction && { ...worstFunction, trial: undefined, start: undefined },
    };
  } catch (error) {
    return withoutPep(error);
  }
}
