/** Tests that sizes beyond their limits are refused before the work starts, and that a running sum is not quadratic. */
import { describe, expect, it } from 'vitest';
import { abortingAfter, WORK_PER_SECOND } from '../../src/common/work.ts';
import { ask, loadMethod, loadTheorem, method, Problem, reproduce, run, theorem } from '../../src/index.ts';

const list = (length: number, at = (i: number) => (i + 1) / length / 10) => Array.from({ length }, (_, i) => at(i));
const small = () => Problem.fromScenario('large/spectral-quadratic', { d: 2 });

function onRows(rows: number, columns: number, options: object) {
  const features = { data: list(rows * columns, Math.sin), columns };
  return Problem.fromData(
    features,
    list(rows, (i) => i % 2),
    { loss: 'squared', ridge: 1, ...options },
  );
}

const wide = () => onRows(6, 2001, { loss: 'softmax', noise: { batch: 1 } });
const GD = { assumes: ['convex', 'smooth(L)'], method: 'x+ = x - ?_k/L*∇f(x)', claim: 'f(x_T) - f* <= ?' };

describe('a size beyond its limit', () => {
  it.each<[string, () => unknown]>([
    ['examples in a batch', () => onRows(4, 2, { noise: { batch: 1e9 } })],
    ['dimensions', () => Problem.fromAssumptions(['convex', 'smooth(L)'], { d: 1e9 })],
    ['workers', () => onRows(10_001, 1, { workers: 10_001 })],
    ['workers', () => reproduce('local-sgd:convex', { set: { workers: 1e5 } })],
    ['nodes', () => onRows(1001, 1, { workers: 1001, network: 'ring' })],
    [
      'combinations of values',
      () => run(loadMethod('adam').at({ alpha: list(100), beta1: list(100) }), { on: small() }),
    ],
    ['values in a sweep', () => reproduce('gd/pl-linear', { sweep: { kappa: list(1e5, (i) => i + 2) as never } })],
    ['GB of memory', () => reproduce('sgd/nonconvex-fixed-step', { sweep: { T: [10, 1e12] } })],
    ['rows and columns', () => run(loadMethod('shampoo').at({ eta: 1, eps: 1, beta: 1 }), { on: wide(), steps: 1 })],
    ['steps of a schedule', () => ask(theorem(GD), { steps: 1000 })],
    ['terms', () => run('x+ = x - ∇f(x)/(sum_{i=1}^{1000000000} 1/i)', { on: small(), steps: 1 })],
    [
      'entries in an array',
      () => loadTheorem(theorem({ parameters: { A: '[-1, 1]^(5000 x 5000)' }, claim: '|A|_F >= 0' })),
    ],
    [
      'integers to draw from',
      () => run(loadMethod('svrg').at({ eta: 0.01, m: 1e12 }), { on: onRows(4, 2, { noise: { batch: 1 } }), steps: 1 }),
    ],
  ])('is refused at once: %s', (size, start) => {
    expect(() => abortingAfter(WORK_PER_SECOND, start)).toThrow(`${size}, more than the limit of`);
  });
});

describe('a running sum in a rule', () => {
  const last = (divisor: string, values: Record<string, number | string>, steps: number) =>
    run(method(`x+ = x - ∇f(x)/(${divisor})`).at(values), { on: small(), steps }).rows.at(-1)!.value;

  // The first rule would add 2e10 terms, and exceed the time limit, if each iteration started its sum again.
  it.each([
    ['sum_{i=0}^k c/((i + 1)*(i + 2))', { c: 1e6 }, '1e6*(k + 1)/(k + 2)', 200_000],
    ['sum_{i=0}^k c/((i + 1)*(i + 2))', { c: '100*(k + 2)' }, '100*(k + 1)', 30],
    ['sum_{i=0}^k c_i', { c: '100*(k + 1)' }, '50*(k + 1)*(k + 2)', 30],
    ['sum_{i=0}^{mod(k, 3)} c*(i + 1)', { c: 100 }, '50*(mod(k, 3) + 1)*(mod(k, 3) + 2)', 30],
  ])('gives the iterates of its closed form: %s with %j', (sum, values, closed, steps) => {
    expect(last(sum, values, steps) / last('s', { s: closed }, steps)).toBeCloseTo(1, 10);
  });
});
