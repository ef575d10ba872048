/** Tests the checks of parameter groups and missing gradients on a model of a PyTorch optimizer. */
import { describe, expect, it } from 'vitest';
import { UnsupportedRequest } from '../../../src/diagnostics/optimizers/error.js';
import { examine, examineRecording } from '../../../src/diagnostics/optimizers/examine.js';
import { type AdapterRequest, adapterImplementation } from '../../../src/diagnostics/optimizers/program.js';
import { explainOptimizer } from '../../../src/format/optimizer.js';

type Bug = 'first lr' | 'first eps' | 'shared count' | 'zero gradient';
const DEBUGS = { lr: 0.001, eps: 1e-8 };

/** Adam on several tensors. 'first lr' and 'shared count' are the classes FirstRate and SharedCount of cases/groups.py. */
function createAdam({ start = [], shapes = [[start.length]], groups }: AdapterRequest, bug?: Bug) {
  const tensorOf = shapes.flatMap((shape, tensor) => new Array(shape.reduce((a, b) => a * b)).fill(tensor));
  const entries = start.map((x) => ({ x, m: 0, v: 0, t: 0 }));
  const option = (name: 'lr' | 'eps', tensor: number): number =>
    (groups?.[bug === `first ${name}` ? 0 : tensor][name] as number) ?? DEBUGS[name];
  let calls = 0;
  return (gradient: readonly number[], frozen?: number): number[] => {
    calls++;
    for (const [i, entry] of entries.entries()) {
      const tensor = tensorOf[i];
      if (tensor === frozen && bug !== 'zero gradient') continue;
      const g = tensor === frozen ? 0 : gradient[i];
      const t = bug === 'shared count' ? calls : ++entry.t;
      entry.m = 0.9 * entry.m + 0.1 * g;
      entry.v = 0.999 * entry.v + 0.001 * g * g;
      const root = Math.sqrt(entry.v / (1 - 0.999 ** t)) + option('eps', tensor);
      entry.x -= (option('lr', tensor) * entry.m) / (1 - 0.9 ** t) / root;
    }
    return entries.map(({ x }) => x);
  };
}

function testAdam(bug?: Bug) {
  const runs = new Map<number, ReturnType<typeof createAdam>>();
  let count = 0;
  const implementation = adapterImplementation({
    ask: async (requests) =>
      requests.map((request) => {
        const { run, start, saved, lr, gradients = [], frozen } = request;
        if (saved !== undefined || lr !== undefined) throw new UnsupportedRequest('the model');
        if (start) runs.set(run, createAdam(request, bug));
        return gradients.map((gradient) => runs.get(run)!(gradient, frozen));
      }),
    next: () => count++,
    groupOptions: async () => DEBUGS,
    library: async () => undefined,
  });
  return examine(implementation, { optimizer: 'mine', as: 'adam', settings: { lr: DEBUGS.lr } });
}

describe('the robustness checks', () => {
  it('pass a correct Adam, and do not count an unsupported request as passed or failed', async () => {
    const { verdict } = await testAdam();
    expect(explainOptimizer(verdict)).toMatch(/^PASSED {2}mine is Adam\n/);
    expect(verdict.passedChecks).toEqual(expect.arrayContaining(['parameter groups', 'tensors without a gradient']));
    expect(verdict.passedChecks).not.toContain('saving and loading');
  });

  it.each<[Bug, RegExp]>([
    ['first lr', /group's own lr.* second tensor by -0\.001 instead of -0\.0001$/],
    ['first eps', /group's own eps/],
    ['shared count', /without a gradient.* step 2 .* by -0\.000744137 instead of -0\.001$/],
    ['zero gradient', /without a gradient/],
  ])('fail an Adam with the bug "%s" in the first line, also from its recording', async (bug, defect) => {
    const { verdict, recording } = await testAdam(bug);
    expect(verdict.diagnostics).toEqual([expect.stringMatching(defect)]);
    expect(explainOptimizer(verdict)).toMatch(/^FAILED {2}mine follows Adam in simple runs, but fails 1 check\n/);
    expect(examineRecording(recording).diagnostics).toEqual(verdict.diagnostics);
  });
});
