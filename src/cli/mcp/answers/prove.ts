/** The MCP tool `prove`: checks the proof of a claim, or searches for one. */
import type { Control } from '../../../api/control.js';
import { prove as proveClaim } from '../../../api/prove.js';
import { explainProof } from '../../../format/proof.js';
import type { ToolAnswer, ToolArguments } from '../protocol.js';
import { loadTheorem } from './shared.js';

/** Returns the result of `prove --json`, with the argument in LaTeX instead of the multipliers. */
export async function prove(request: ToolArguments['prove'], control: Control): Promise<ToolAnswer> {
  const { theorem, definitions } = await loadTheorem(request);
  const { files, ...result } = proveClaim(
    theorem,
    { ...definitions, claimIndex: request.claimIndex, latex: true },
    control,
  );
  return { explanation: explainProof(result), ...result, proof: undefined, latex: files?.latex };
}
