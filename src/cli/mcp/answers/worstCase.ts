/** The MCP tool `worst_case`: solves the performance estimation problem (PEP) of a claim. */

import type { Control } from '../../../api/control.js';
import { resolveJson } from '../../../api/theoremJson.js';
import { worstCase as solve } from '../../../api/worstCase.js';
import { explainWorstCase } from '../../../format/worstCase.js';
import type { ToolAnswer, ToolArguments } from '../protocol.js';
import { withoutPep } from './shared.js';

/** Returns the result of `worst-case --json` without the solver's statistics and the instance data. */
export function worstCase(request: ToolArguments['worst_case'], { onProgress }: Control): ToolAnswer {
  const { steps, set, claimIndex } = request;
  const theorem = resolveJson(request.theorem);
  try {
    const result = solve(theorem, { steps, set, claimIndex }, { onProgress });
    const { residuals: _, iterations: __, seconds: ___, worstFunction, ...fields } = result;
    return {
      explanation: explainWorstCase(result),
      ...fields,
      worstFunction: worstFunction && { ...worstFunction, testCase: undefined, start: undefined },
    };
  } catch (error) {
    // A theorem without a PEP gets an inconclusive answer with the reason. Other errors are rethrown.
    return withoutPep(error);
  }
}
