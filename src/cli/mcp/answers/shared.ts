/** Helpers that the MCP tools share. */

import { UnsupportedError } from '../../../common/errors.js';
import type { ToolAnswer } from '../protocol.js';

/** Turns the reason why a theorem has no PEP into an answer, and rethrows any other error. */
export function withoutPep(error: unknown): ToolAnswer {
  if (!(error instanceof UnsupportedError)) throw error;
  return {
    outcome: 'inconclusive',
    explanation: `Cannot formulate a PEP: ${error.message.replace(/\.$/, '')}. The tool \`check\` tests the claim numerically.`,
  };
}

/** Rounds a number to six significant digits. */
export function round(x: number | null | undefined): number | undefined {
  return typeof x === 'number' ? Number(x.toPrecision(6)) : undefined;
}
