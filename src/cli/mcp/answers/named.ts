import type { TheoremInput, UserDefinitions } from '../../../api/handbook.js';
import { InstanceError, UnsupportedError } from '../../../common/errors.js';
import { classifyExports, evaluateModule } from '../../userFile.js';
import { type NamedTheorem, TEXT, type ToolAnswer } from '../protocol.js';
import { compileUntrusted } from '../untrustedModule.js';

/** The theorem that is asked about, with what its text brings. */
export async function named({ id, source }: NamedTheorem): Promise<{ theorem: TheoremInput; own: UserDefinitions }> {
  if (source === undefined) return { theorem: id!, own: {} };
  const exports = await evaluateModule(TEXT, compileUntrusted(TEXT, source));
  const { theorems, scenarios, assumptions } = classifyExports(TEXT, exports);
  if (theorems.size !== 1)
    throw new InstanceError({
      where: TEXT,
      problem: `the source must export exactly one theorem, but it exports ${theorems.size}`,
      advice: 'Write `export default theorem({ ... })` once.',
    });
  const [theorem] = theorems.values();
  return {
    theorem,
    own: { file: TEXT, scenarios: Object.fromEntries(scenarios), assumptions: Object.fromEntries(assumptions) },
  };
}

/** Turns the reason why a theorem has no PEP into an answer, and rethrows any other error. */
export function withoutPep(error: unknown): ToolAnswer {
  if (!(error instanceof UnsupportedError)) throw error;
  return {
    outcome: 'inconclusive',
    explanation: `Cannot formulate a PEP: ${error.message.replace(/\.$/, '')}. The tool \`check\` tests the claim numerically.`,
  };
}

/** A number with the digits that a reader can use. */
export function short(x: number | null | undefined): number | undefined {
  return typeof x === 'number' ? Number(x.toPrecision(6)) : undefined;
}
