/** Runs every kind of method on every kind of problem. `test/python/test_kinds.py` does the same in Python. */
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { program } from '../../../src/external.ts';
import { loadMethod, loadTheorem, method, Problem, run, type Solver } from '../../../src/index.ts';
import { minus } from '../../support/solvers.ts';

const descent: Solver = function* (gradient, x, steps, { step_size }) {
  for (let k = 0; k < steps; k++) yield (x = minus(x, gradient(x), step_size));
};
const PLAIN_DESCENT = fileURLToPath(new URL('../../engines/external/plainDescent.mjs', import.meta.url));

/** Each is gradient descent with the step size 1/(2L). */
const METHODS = {
  'an update rule': method('x+ = x - step_size*∇f(x)').at({ step_size: '0.5/L' }),
  'a theorem': loadTheorem('gd/convex-last-iterate-exact').at({ h: 0.5 }),
  'a solver': method(descent).at({ step_size: '0.5/L' }),
  'a program': program(`"${process.execPath}" "${PLAIN_DESCENT}"`, { lr: '0.5/L', weight_decay: 0 }),
};

const FEATURES = [
  [1, 0],
  [0, 2],
  [1, 1],
  [3, -1],
];

const PROBLEMS = {
  'a scenario': () => Problem.fromScenario('large/spectral-quadratic', { d: 4 }),
  assumptions: () => Problem.fromAssumptions(['convex', 'smooth(L)'], { d: 4 }),
  data: () => Problem.fromData(FEATURES, [1, 2, 0, 1], { loss: 'squared', ridge: 0.1 }),
  'a function': () =>
    Problem.fromFunction(([x]) => [(x * x) / 4, [x / 2]], {
      start: [1],
      minimizer: [0],
      assumes: ['convex', 'smooth(L)'],
      constants: { L: 1 },
    }),
};

describe.each(Object.entries(PROBLEMS))('a problem from %s', (_, create) => {
  it.each(Object.entries(METHODS))('gives the curve of the built-in method for %s', (_, subject) => {
    const options = { on: create(), steps: 3, measure: 'gap' } as const;
    const [expected] = run([loadMethod('gradientDescent').at({ eta: '0.5/L' })], options).curves;
    const [curve] = run([subject], options).curves;
    expect(curve.last! / expected.last!).toBeCloseTo(1, 9);
  });
});
