/** The MCP tool `prove`. */
import type { Control } from '../../../api/control.js';
import { explainProof } from '../../../api/format/proof.js';
import { prove as proveClaim } from '../../../api/prove.js';
import type { Questions, ToolAnswer } from '../protocol.js';
import { named } from './named.js';

/** Returns the result of `prove --json`, with the argument in LaTeX instead of the multipliers. */
export async function prove(request: Questions['prove'], control: Control): Promise<ToolAnswer> {
  const { theorem, own } = await named(request);
  const { files, ...result } = proveClaim(theorem, { ...own, claimIndex: request.claimIndex, latex: true }, control);
  return { explanation: explainProof(result), ...result, proof: undefined, latex: files?.latex };
}
