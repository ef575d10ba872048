import { describe, expect, it } from 'vitest';
import type { Started } from '../../../../src/model/simulation/compile/method.ts';
import { CompiledRule } from '../../../../src/model/simulation/compile/updateRule.ts';
import { method } from '../../../../src/model/simulation/define/defineMethod.ts';
import { interpretFloat } from '../../../../src/model/simulation/setup/interpret.ts';
import { sharedArena } from '../../../../src/numerics/arena.ts';
import { seededStreams } from '../../../../src/numerics/random.ts';
import { floatsOf } from '../../../../src/numerics/spaces/float64.ts';
import { objective, run, START } from './updateRulesFixtures.ts';

const gradients = [
  ([x, y]: readonly number[]) => [x - 1, 0.5 * y],
  ([x, y]: readonly number[]) => [0.4 * (x + 1), 2 * (y - 1)],
];

/** Returns the iterates of a hand-written step on the same function. */
function byHand<S extends object>(
  state: S,
  step: (state: S, x: number[], k: number) => number[],
  count = 3,
): number[][] {
  let x = START;
  return Array.from({ length: count }, (_, k) => (x = step(state, x, k)));
}
const [f, g] = gradients;
const sum = (a: readonly number[], by: number, b: readonly number[]): number[] => a.map((ai, i) => ai + by * b[i]);

const expectClose = (found: number[][], expected: number[][]): void =>
  found.forEach((row, k) => row.forEach((xi, i) => expect(xi).toBeCloseTo(expected[k][i], 12)));

describe('a compiled update rule', () => {
  it('gives the values of the worked example', () => {
    const heavyBall = method({ title: 'test', steps: 'g = ∇f(x); x+ = x - g/2 + (x - x-)/2' });
    const descent = method({ title: 'test', steps: 'x+ = x - ∇f(x)/2' });
    expect(Object.keys(new CompiledRule(heavyBall.checked!).views())).toEqual(['g-', 'x', 'x-']);
    expect(Object.keys(new CompiledRule(descent.checked!).views())).toEqual(['x']);

    const { space, oracle, vectorFrom: place } = interpretFloat({ problem: objective } as never, sharedArena());
    const context = { space, oracle, start: place(START), streams: seededStreams('test') };
    const { step, views } = heavyBall.init(context, {} as never) as Started;
    const x = place(START);
    const viewsAfter = (k: number): string[] => {
      step(x, k);
      return ['x', 'x-', 'g-'].map((name) => floatsOf(views[name] as typeof x).join(', '));
    };
    expect(viewsAfter(0)).toEqual(['1.5, -0.75', '2, -1', '1, -0.5']);
    expect(viewsAfter(1)).toEqual(['1, -0.4375', '1.5, -0.75', '0.5, -0.375']);
  });

  it('evaluates a schedule correctly at any iteration, regardless of earlier runs', () => {
    const { init } = method({ title: 'test', steps: 'x+ = x - eta*∇f(x)' });
    const given = { eta: (k: number) => 1 / (k + 2) };
    const arena = sharedArena();
    const { space, oracle, vectorFrom: place } = interpretFloat({ problem: objective } as never, arena);
    for (const steps of [[3], [0, 1], [0, 1, 2, 3], [5, 2, 4]]) {
      const x = place(START);
      const started = init({ space, oracle, start: place(START), streams: seededStreams('test') }, given as never);
      for (const k of steps) (typeof started === 'function' ? started : started.step)(x, k);
      expectClose([[...floatsOf(x)]], [steps.reduce((at, k) => sum(at, -given.eta(k), f(at)), START)]);
    }
  });

  it('knows pi', () => {
    const expected = byHand({}, (_, x) => sum(x, -1 / Math.PI, f(x)));
    expectClose(run('x+ = x - ∇f(x)/pi', {}), expected);
  });

  it('may use the value of a component at the minimizer', () => {
    // At (1, 0) the first is 0, and the second (0.4*2^2 + 2*1^2)/2.
    expectClose(run('x+ = x*sum_j f_j(x*)', {}, 1), [START.map((xi) => 1.8 * xi)]);
  });

  it('assigns x at the end of the iteration, and may use the previous iterate', () => {
    const expected = byHand({ before: START }, (state, x) => {
      const next = sum(sum(x, -0.3, f(x)), 0.5, sum(x, -1, state.before));
      state.before = x;
      return next;
    });
    expectClose(run('x+ = x - eta*∇f(x) + beta*(x - x-)', { eta: 0.3, beta: 0.5 }), expected);
    expectClose(run(['x+ = x - eta*∇f(x) + v', 'v+ = beta*(x+ - x)'], { eta: 0.3, beta: 0.5 }), expected);
  });

  it('may have scalar state, and use k', () => {
    const expected = byHand({ t: 1 }, (state, x, k) => {
      const next = sum(x, -0.1 * state.t - 0.01 * k, f(x));
      state.t = Math.sqrt(1 + state.t ** 2);
      return next;
    });
    expectClose(run(['t0 = 1', 'x+ = x - (eta*t + k/100)*∇f(x)', 't+ = sqrt(1 + t^2)'], { eta: 0.1 }), expected);
  });

  it('evaluates all components if the index is not sampled', () => {
    const expected = byHand({}, (_, x) => {
      const ends = [f, g].map((gradient) => {
        let y = x;
        for (let t = 0; t < 3; t++) y = sum(y, -0.2, gradient(y));
        return y;
      });
      return sum(ends[0], 1, ends[1]).map((xi) => xi / 2);
    });
    expectClose(
      run(['y_i = x', 'H times: y_i = y_i - eta*∇f_i(y_i)', 'x+ = mean_i y_i'], { eta: 0.2, H: 3 }),
      expected,
    );
  });

  it('works entry by entry with roots and quotients, and 0/0 is 0', () => {
    const expected = byHand({ v: [0, 0] }, (state, x) => {
      const slope = f(x);
      state.v = state.v.map((vi, i) => vi + slope[i] ** 2);
      return x.map((xi, i) => xi - (0.1 * slope[i]) / Math.sqrt(state.v[i]));
    });
    const steps = ['v+ = v + ∇f(x)^2', 'x+ = x - eta*∇f(x)/sqrt(v+)'];
    expectClose(run(steps, { eta: 0.1 }), expected);
    expect(run(['x+ = x - eta*(x - x0)/|x - x0|'], { eta: 0.1 })).toEqual([START, START, START]);
  });

  it('solves an implicit step', () => {
    const proximal = run('x+ = prox(eta*h, x)', { eta: 0.5 });
    expectClose(
      proximal,
      byHand({}, (_, x) => x.map((xi) => xi / 1.5)),
    );
    expect(run('x+ = x - eta*∇h(x+)', { eta: 0.5 })).toEqual(proximal);
    expect(run('x+ = argmin_u (eta*h(u) + |u - x|^2/2)', { eta: 0.5 })).toEqual(proximal);
    expect(run('x+ = argmin_u (h(u) + |u - x|^2/(2*eta))', { eta: 0.5 })).toEqual(proximal);
  });

  it.each<[string, string | string[], string | string[]]>([
    [
      'Nesterov, with words for signs',
      'x+ = y - 1/L grad f(y); y+ = x+ + k/(k+3) (x+ - x)',
      ['x_{k+1} = y_k - \\frac{1}{L} \\nabla f(y_k)', 'y_{k+1} = x_{k+1} + \\frac{k}{k+3} (x_{k+1} - x_k)'],
    ],
    ['gradient descent by t', 'x_{t+1} = x_t - \\eta \\nabla f(x_t)', 'xₖ₊₁ = xₖ − η∇f(xₖ)'],
    [
      'averages as programs update them',
      ['m = beta*m + (1 - beta)*∇f(x)', 'x+ = x - eta*m'],
      ['m+ = beta*m + (1 - beta)*∇f(x)', 'x+ = x - eta*m+'],
    ],
    ['a step on a model of f', 'x+ = argmin_u (<∇f(x), u> + |u - x|^2/(2*eta))', 'x+ = x - eta*∇f(x)'],
    [
      'local steps',
      ['y_i = x', 'H times: y_i = y_i - eta*∇f_i(y_i)', 'x+ = mean_i y_i'],
      ['x_i = x', 'H times: x_i = x_i - eta*∇f_i(x_i)', 'x+ = 1/n*sum_i x_i'],
    ],
  ])('reads %s in two ways', (_, rule, other) => {
    const given = { eta: 0.3, beta: 0.5, L: 3, H: 2 };
    expectClose(run(rule, given), run(other, given));
  });

  it('reads pasted LaTeX', () => {
    expect(run('x_{k+1} = x_k - \\eta \\nabla f(x_k)', { eta: 0.3 })).toEqual(run('x+ = x - eta*∇f(x)', { eta: 0.3 }));
  });

  it.each([
    ['x+ = x - eta*f(x)', 'is a number'],
    ['x+ = x - eta*∇f(x*)', 'cannot use the minimizer'],
    ['x+ = x - eta*∇f(x*)', 'cannot use the minimizer'],
    ['x+ = eta', 'is a number'],
    ['x+ = x + eta*x+', 'is used before it is computed'],
    ['x+ = x; |x| <= 1', 'neither an assignment nor a condition'],
  ])('refuses %s', (text, reason) => {
    expect(() => run(text, { eta: 1, q: 1 })).toThrow(reason);
  });
});
