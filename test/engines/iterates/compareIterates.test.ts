/** Tests the matcher that compares the iterates of a solver with those of a method. */
import { describe, expect, it } from 'vitest';
import { compareIterates } from '../../../src/api/solvers/compareIterates.ts';
import { loadMethod, loadTheorem } from '../../../src/index.ts';
import { explainMatch } from '../../../src/output/format/iterate.ts';
import '../../../src/vitest.ts';
import type { Solver } from '../../../src/index.ts';

/** Maps one coordinate of the state and of the gradient to the next state. */
type Update = (state: {
  x: number;
  m: number;
  v: number;
  largest: number;
  g: number;
  k: number;
}) => Partial<Record<'x' | 'm' | 'v' | 'largest', number>>;

const solverWith =
  (update: Update): Solver =>
  (gradient, start, steps) => {
    let states = start.map((x) => ({ x, m: 0, v: 0, largest: 0 }));
    for (let k = 0; k < steps; k++) {
      const g = gradient(states.map(({ x }) => x));
      states = states.map((state, j) => ({ ...state, ...update({ ...state, g: g[j], k }) }));
    }
    return states.map(({ x }) => x);
  };

describe.each([0.05, 1e-5])('SGD with momentum and the step size %f', (alpha) => {
  const beta = 0.9;
  const average = (m: number, g: number): number => beta * m + (1 - beta) * g;
  const move = (x: number, m: number, factor = 1) => ({ m, x: x - factor * alpha * m });
  const compare = (update: Update): void =>
    expect(solverWith(update)).toMatchIterates('momentum/stochastic-pl', { set: { alpha, beta } });

  it("matches the theorem's method", () => compare(({ x, m, g }) => move(x, average(m, g))));

  it.each<[string, Update]>([
    ['the wrong sign', ({ x, m, g }) => move(x, average(m, g), -1)],
    ['no step', ({ x, m, g }) => move(x, average(m, g), 0)],
    ['half the step', ({ x, m, g }) => move(x, average(m, g), 0.5)],
    ['beta and 1 - beta swapped', ({ x, m, g }) => move(x, average(g, m))],
    ['no momentum at all', ({ x, g }) => move(x, g)],
    ['no factor 1 - beta', ({ x, m, g }) => move(x, beta * m + g)],
    ['the previous buffer', ({ x, m, g }) => ({ m: average(m, g), x: x - alpha * m })],
  ])('differs with %s', (_, update) => {
    expect(() => compare(update)).toThrow('First difference at k = 1\n');
  });

  it('reports the first iteration that differs, with both values', () => {
    const resetsBuffer: Update = ({ x, m, g, k }) => move(x, average(k === 16 ? 0 : m, g));
    expect(() => compare(resetsBuffer)).toThrow(/your solver +x_17\[0\] = \S+\n +the method +x_17\[0\] = /);
  });
});

// The rules are transcribed from the documentation of torch.optim.
describe("PyTorch's optimizers", () => {
  const average = (old: number, value: number): number => 0.9 * old + 0.1 * value;
  const rmsProp: Update = ({ x, v, g }) => ({
    v: average(v, g * g),
    x: x - (0.01 * g) / (Math.sqrt(average(v, g * g)) + 1e-8),
  });
  const centered: Update = (state) => {
    const m = average(state.m, state.g);
    const v = average(state.v, state.g ** 2);
    return { m, v, x: state.x - (0.01 * state.g) / (Math.sqrt(v - m * m) + 1e-8) };
  };
  const adagrad: Update = ({ x, v, g }) => ({ v: v + g * g, x: x - (0.01 * g) / Math.sqrt(v + g * g) });
  const sgd =
    (decay: number): Update =>
    (state) => {
      const m = 0.9 * state.m + state.g + decay * state.x;
      return { m, x: state.x - 0.01 * m };
    };
  const nesterov: Update = (state) => {
    const m = 0.9 * state.m + state.g;
    return { m, x: state.x - 0.01 * (state.g + 0.9 * m) };
  };
  const adam =
    ({ decay = 0, amsgrad = false }): Update =>
    (state) => {
      const { x, g, k } = state;
      const m = average(state.m, g);
      const v = average(state.v, g * g);
      const largest = Math.max(state.largest, v);
      const correction = 1 - 0.9 ** (k + 1);
      const denominator = Math.sqrt((amsgrad ? largest : v) / correction) + 1e-8;
      return { m, v, largest, x: x * (1 - 0.01 * decay) - (0.01 * m) / correction / denominator };
    };
  const ofAdam = { alpha: 0.01, beta2: 0.9 };

  it.each<[string, Update, Record<string, number>]>([
    ['stochasticHeavyBall', sgd(0), { eta: 0.01, beta: 0.9 }],
    ['nesterovSgd', nesterov, { eta: 0.01, beta: 0.9 }],
    ['sgdWithWeightDecay', sgd(0.1), { eta: 0.01, beta: 0.9, lambda: 0.1 }],
    ['adaGrad', adagrad, { eta: 0.01 }],
    ['rmsProp', rmsProp, { eta: 0.01, beta2: 0.9, eps: 1e-8 }],
    ['centeredRmsProp', centered, { alpha: 0.01, beta: 0.9, eps: 1e-8 }],
    ['adam', adam({}), ofAdam],
    ['amsGrad', adam({ amsgrad: true }), ofAdam],
    ['adamW', adam({ decay: 0.01 }), ofAdam],
  ])('match %s', (name, update, set) => {
    expect(solverWith(update)).toMatchIterates(name, { set });
  });

  it('fail with the rule and the gradient, from which the iterate can be recomputed', () => {
    const match = compareIterates(solverWith(rmsProp), 'adam', { set: ofAdam });
    const { previous, gradients, method: next } = match.difference!;
    expect(next).toBeCloseTo(previous - (0.01 * gradients[0]) / (Math.abs(gradients[0]) + 1e-8), 12);
    expect(explainMatch(match)).toMatch(/update rule +m\+ = beta1.*c1 = 1 - 0.9\^\(k \+ 1\).*gradient +g\[0\] = /s);
  });
});

describe('Adam in float32', () => {
  const round = Math.fround;
  const adam = ({ alpha = 0.001, beta2 = 0.999, eps = 1e-8, epsInRoot = 0, decay = 0 }) =>
    solverWith((state) => {
      const { x, g, k } = state;
      const m = round(round(0.9) * state.m + (1 - round(0.9)) * g);
      const v = round(round(beta2) * state.v + round(1 - beta2) * g * g);
      const denominator = Math.sqrt(v / (1 - round(round(beta2) ** (k + 1))) + epsInRoot) + eps;
      return { m, v, x: round(x - alpha * (m / (1 - 0.9 ** (k + 1)) / denominator + decay * x)) };
    });

  it.each([1e-6, 0.001, 0.5])('matches the built-in method with the step size %f', (alpha) => {
    expect(adam({ alpha })).toMatchIterates(loadMethod('adam').at({ alpha }));
  });

  it.each([{ beta2: 0.99 }, { eps: 1e-7 }, { eps: 0, epsInRoot: 1e-16 }, { decay: 0.01 }])(
    'differs with %o',
    (change) => {
      expect(adam(change)).not.toMatchIterates('adam');
    },
  );
});

describe('toMatchIterates', () => {
  const descent = solverWith(({ x, g }) => ({ x: x - 0.25 * g }));

  it('takes constants, formulas and schedules', () => {
    expect(descent).toMatchIterates('gradientDescent', { set: { L: 4 } });
    expect(descent).toMatchIterates('gd/convex-last-iterate-exact', { set: { h: 0.5, L: 2 } });
    expect(descent).toMatchIterates(loadTheorem('gd/pl-linear').at({ eta: '1/L' }), { set: { L: 4 } });
    const decaying = solverWith(({ x, g, k }) => ({ x: x - g / (k + 2) }));
    expect(decaying).toMatchIterates('x+ = x - eta*g(x)', { set: { eta: '1/(k + 2)' } });
  });

  it('takes a list of all iterates, and notices a gradient at the wrong point', () => {
    const nesterov =
      (looksAhead: boolean): Solver =>
      (gradient, start, steps) => {
        const x = [Float32Array.from(start)];
        for (let k = 0; k < steps; k++) {
          const y = x[k].map((entry, j) => entry + 0.99 * (entry - x[Math.max(0, k - 1)][j]));
          x.push(y.map((entry, j) => entry - 0.001 * gradient(looksAhead ? y : x[k])[j]));
        }
        return x;
      };
    const rule = ['y = x + 0.99*(x - x-)', 'x+ = y - 0.001*∇f(y)'];
    expect(nesterov(true)).toMatchIterates(rule);
    expect(nesterov(false)).not.toMatchIterates(rule);
  });

  it('gives a solver the value of the sample that its gradient has, and takes no sample for it', () => {
    const logging: Solver = (gradient, start, steps, { value }) => {
      let x = start;
      for (let k = 0; k < steps; k++) {
        const slope = (value(x.with(0, x[0] + 1)) - value(x.with(0, x[0] - 1))) / 2;
        const g = gradient(x);
        expect(slope).toBeCloseTo(g[0], 6);
        x = x.map((entry, j) => entry - 0.25 * g[j]);
      }
      return x;
    };
    expect(logging).toMatchIterates('gradientDescent', { set: { eta: 0.25 } });
  });

  it('tells Adam from AMSGrad, and SGD from clipped SGD, at the usual values', () => {
    const set = { alpha: 0.001, beta1: 0.9, beta2: 0.999, eps: 1e-8 };
    const adam: Solver = function* (gradient, x, steps) {
      const m = x.map(() => 0);
      const v = x.map(() => 0);
      for (let t = 1; t <= steps; t++) {
        x = gradient(x).map((g, j) => {
          m[j] = 0.9 * m[j] + 0.1 * g;
          v[j] = 0.999 * v[j] + 0.001 * g * g;
          return x[j] - (0.001 * m[j]) / (1 - 0.9 ** t) / (Math.sqrt(v[j] / (1 - 0.999 ** t)) + 1e-8);
        });
        yield x;
      }
    };
    expect(adam).toMatchIterates('adam', { set });
    expect(adam).not.toMatchIterates('amsGrad', { set });
    expect(adam).not.toMatchIterates('adamW', { set: { ...set, lambda: 1e-4 } });
    const sgd: Solver = (gradient, x, steps) =>
      Array.from({ length: steps }, () => (x = gradient(x).map((g, j) => x[j] - 0.01 * g)));
    expect(sgd).not.toMatchIterates('x+ = x - 0.01*min(1, 5/|g(x)|)*g(x)');
  });

  it('fails a solver that returns NaN', () => {
    expect(solverWith(() => ({ x: Number.NaN }))).not.toMatchIterates('adam');
  });

  it.each<[string, Record<string, number | string>, string]>([
    ['momentum/stochastic-pl', { alpha: 0.1 }, 'beta has no value'],
    ['momentum/stochastic-pl', { alpha: '1/(k + 1)', beta: 0.9 }, 'alpha is constant'],
    ['gd/pl-linear', { eta: 0.1, beta: 0.9 }, 'does not use the value of beta'],
    ['adam', { lr: 0.1 }, 'no parameter "lr"'],
    ['frankWolfe', {}, 'cannot be compared with a solver: the problem has no linear minimization'],
    ['proximalPoint', { eta: 1 }, 'cannot be compared with a solver: the problem has no exact proximal step'],
    ['randomReshuffling', { eta: 0.1 }, 'cannot be compared with a solver: the problem has no components'],
    ['x+ = x - 0.1*g(x - 0.1*g(x))', {}, 'cannot be compared with a solver: the method draws random numbers'],
    ['gradientDescent', { eta: 1e30 }, 'not finite'],
  ])('refuses %s with %o', (reference, set, message) => {
    expect(() => expect(descent).not.toMatchIterates(reference, { set })).toThrow(message);
  });
});
