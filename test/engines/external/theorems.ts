/** Theorems whose method is an external program. */

import type { Verdict } from '../../../src/engines/testing/verdict/verdict.ts';
import { boundlab, type Ended, emptyFolder, jsonLines, writeText } from '../../cli/boundlab.ts';

/** The exact bound of gradient descent, which is attained. */
export const TIGHT = `assumes: ['convex', 'smooth(L)', 'minimizer'],
  parameters: { T: '1..10', eta: '1/L' },
  claim: 'gap <= L*D^2/(4*k + 2)',
  tightness: { ratio: 1, on: on(huber({ L: 1, kink: 1/3, start: 1 }), { T: 1 }) }`;

/** A bound in the mean, and one that only samples refute. */
export const NOISY = `assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
  parameters: { T: '1..10', eta: '(0, 1/L]' },
  claim: 'E[distSquared] <= (1 - eta*mu)^k*D^2 + eta*sigma2/mu',
  mutants: {
    '(1 - eta*mu)^k*D^2 + 0.8*eta*sigma2/mu': {
      counterexample: on(quadratic({ spectrum: [1], start: [1] }), gaussian({ sigma2: 1 }), { eta: 1, T: 3 }),
      reason: 'a lower floor',
    },
  }`;

/** Runs a command on a theorem whose method is a program with the learning rate `lr`. */
export function asked(command: readonly string[], code: string, fields: string, lr = 'eta'): Promise<Ended> {
  const folder = emptyFolder();
  const text = `import { on, theorem } from 'boundlab';
import { gaussian, huber, quadratic } from 'boundlab/scenarios';
    import { program } from 'boundlab/external';
    export default theorem({ method: program(${JSON.stringify(code)}, { lr: '${lr}' }), ${fields} });`;
  return boundlab([...command, writeText(folder, 'real.ts', text)], folder);
}

export async function checked(code: string, fields: string, lr?: string): Promise<Verdict> {
  const ended = await asked(['check', '--quick', '--json', '--quiet'], code, fields, lr);
  if (ended.stderr) throw new Error(ended.stderr);
  return jsonLines<Verdict>(ended)[0];
}

export const HOLDS = {
  verdict: 'holds',
  stages: { randomTests: 'holds', mutation: 'holds', worstCase: 'holds' },
};
