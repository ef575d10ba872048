/** An optimizer in code has the worst case and the moments of its formula, but never an exact value. */
import { describe, expect, it } from 'vitest';
import { type Operation, operationsOf, withShortMemory } from '../../../src/engines/identification/operations.ts';
import { identify } from '../../../src/engines/identification/table.ts';
import { Tracer } from '../../../src/engines/identification/trace.ts';
import { solverAsBlackBox } from '../../../src/engines/solvers/solverAsBlackBox.ts';
import { ask, check, type Solver, theorem, worstCase } from '../../../src/index.ts';
import { stream } from '../../../src/numerics/random.ts';
import { CONVEX, descent, lastOnly, minus, stopping } from '../../support/solvers.ts';

const MOMENTUM = 'm+ = 0.5*m + ∇f(x); x+ = x - m+/L';

const momentum: Solver = function* (gradient, x, steps, { L }) {
  for (let k = 0, m = x.map(() => 0); k < steps; k++) {
    m = minus(gradient(x), m, -0.5);
    yield (x = minus(x, m, 1 / L));
  }
};

const stepping = (step: (x: number[], g: number[], problem: Parameters<Solver>[3]) => number[]): Solver =>
  function* (gradient, x, steps, problem) {
    for (let k = 0; k < steps; k++) yield (x = step(x, gradient(x), problem));
  };

const stated = (method: Solver | string, claim = 'gap <= L*D^2/(4*k + 2)') =>
  theorem({ assumes: CONVEX, method, claim });
const tracerOf = (solver: Solver, T: number) => new Tracer(solverAsBlackBox(solver, { T, L: 1 }, {}, []), T, stream(1));

describe('the worst case of code', () => {
  it.each([momentum, lastOnly(momentum)])('is that of its formula, and is attained by a run', (solver) => {
    const ofCode = worstCase(stated(solver, 'gap <= ?'), { steps: 3 });
    const ofRule = worstCase(stated(MOMENTUM, 'gap <= ?'), { steps: 3 });
    expect(ofCode.value).toBeCloseTo(ofRule.value, 7);
    expect(ofCode.worstFunction?.simulated).toBeCloseTo(ofRule.value, 6);
    expect([ofCode.exactness, ofRule.exactness]).toEqual(['at least', 'exact']);
  });

  it('takes a proximal step for the identity if the class has no h', () => {
    const solver = stepping((x, g, { L, prox }) => prox(minus(x, g, 1 / L), 1 / L));
    expect(worstCase(stated(solver), { steps: 3 }).value).toBeCloseTo(1 / 14, 7);
  });

  it('gets no certificate, and no inferred bound', () => {
    expect(worstCase(stated(descent()), { steps: 2, certify: true }).certificate?.status).toBe('not verified');
    expect(() => ask(stated(descent(), 'gap <= ?'))).toThrow('the method is code');
  });

  it.each<[string, Solver]>([
    ['a tolerance', stopping(1e-5)],
    ['float32', stepping((x, g, { L }) => minus(x, g, 1 / L).map(Math.fround))],
    ['clipping at 1e4', stepping((x, g, { L }) => minus(x, g, Math.min(1, 1e4 / Math.hypot(...g)) / L))],
  ])('decides no tight bound for code with %s', (_, solver) => {
    const { verdict, identified } = worstCase(stated(solver), { steps: 5 });
    expect({ verdict, differs: identified?.differs }).toEqual({ verdict: 'inconclusive', differs: expect.any(String) });
  });

  it.each<[string, Solver]>([
    ['not fixed combinations', stepping((x, g) => minus(x, g.map(Math.sign), 0.1))],
    ['weight decay', stepping((x, g, { L }) => minus(minus(x, x, 1e-8), g, 1 / L))],
    ['the solver uses d', stepping((x, g, { L, d = 1 }) => minus(x, g, 1 / (L * d)))],
  ])('is refused with "%s"', (reason, solver) => {
    expect(() => worstCase(stated(solver), { steps: 3 })).toThrow(reason);
  });

  it('refutes a bound in a check', () => {
    const { claims } = check(stated(momentum, 'gap <= 0.43*L*D^2/(k + 1) when k = 3'), { quick: true });
    expect(claims[0].verdict).toBe('violated');
  });
});

it('passes on an error that a second run does not repeat, and refuses code that always fails', () => {
  let runs = 0;
  const failing = (count: number): Solver =>
    stepping((x, g) => {
      if (runs++ < count) throw new Error('interrupted');
      return minus(x, g);
    });
  expect(() => identify(tracerOf(failing(1), 2))).toThrow('interrupted');
  expect(() => identify(tracerOf(failing(Infinity), 2))).toThrow('it fails on random gradients');
});

it('compresses the memory of momentum to two numbers, without changing its iterates', () => {
  const T = 100;
  const operations = operationsOf(identify(tracerOf(momentum, T)), T);
  const short = withShortMemory(operations, 1e-8);
  const dot = (weights: readonly number[], memory: number[]) => weights.reduce((sum, w, i) => sum + w * memory[i], 0);
  function iteratesOf(list: readonly Operation[]): number[] {
    let memory: number[] = [];
    return list.flatMap(({ use, ofStart, ofMemory, keeps }, i) => {
      const point = ofStart + dot(ofMemory, memory);
      if (use !== 'call') return point;
      memory.push(0.3 * point + Math.sin(i));
      memory = keeps?.map((weights) => dot(weights, memory)) ?? memory;
      return [];
    });
  }
  expect(Math.max(...short.map(({ ofMemory }) => ofMemory.length))).toBe(2);
  expect(iteratesOf(short)).toEqual(iteratesOf(operations).map((x) => expect.closeTo(x, 6)));
});
