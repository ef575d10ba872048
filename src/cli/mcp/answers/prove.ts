/** The MCP tool `prove`: checks the proof of a claim, or searches for one. */

import type { Control } from '../../../api/control.js';
import { prove as proveClaim } from '../../../api/prove.js';
import { resolveJson } from '../../../api/theoremJson.js';
import { explainProof } from '../../../format/proof.js';
import type { ToolAnswer, ToolArguments } from '../protocol.js';

/** Returns the result of `prove --json`, with the argument in LaTeX instead of the multipliers. */
export function prove(request: ToolArguments['prove'], control: Control): ToolAnswer {
  const theorem = resolveJson(request.theorem);
  const { files, ...result } = proveClaim(theorem, { claimIndex: request.claimIndex, latex: true }, control);
  return { explanation: explainProof(result), ...result, proof: undefined, latex: files?.latex };
}
