import { describe, expect, it } from 'vitest';
import { diagonalQuadratic } from '../../../../src/model/problems/functions/diagonalQuadratic.ts';
import { measure } from '../../../../src/model/simulation/define/defineMeasure.ts';
import { interpretFloat } from '../../../../src/model/simulation/setup/interpret.ts';
import { sharedArena } from '../../../../src/numerics/arena.ts';
import { seededStreams } from '../../../../src/numerics/random.ts';

const POINTS = [
  [3, -1],
  [1, 0],
  [-1, 2],
  [0, 0.5],
];
/** f(x, y) = (x^2 + 2 y^2)/2, with its minimizer moved to (1, 1) */
const f = ([x, y]: readonly number[]): number => ((x - 1) ** 2 + 2 * (y - 1) ** 2) / 2;
const slope = ([x, y]: readonly number[]): number[] => [x - 1, 2 * (y - 1)];
const dot = (a: readonly number[], b: readonly number[]): number => a[0] * b[0] + a[1] * b[1];
const minus = (a: readonly number[], b: readonly number[]): number[] => [a[0] - b[0], a[1] - b[1]];
const STAR = [1, 1];

/** Evaluates a formula along fixed points. */
function read(is: string, dimension?: string): number[] {
  const arena = sharedArena();
  return arena.during(() => {
    const objective = {
      dim: 2,
      start: POINTS[0],
      minimizer: STAR,
      minimum: 0,
      facts: {},
      objective: diagonalQuadratic([1, 2], STAR),
    };
    const { space, oracle, vectorFrom: place } = interpretFloat({ problem: objective } as never, arena);
    const made = measure({ title: 'test', symbol: 'q', is, ...(dimension && { dimension }) });
    const started = made.start({
      space,
      oracle,
      start: place(POINTS[0]),
      streams: seededStreams('test'),
      views: {},
      parameters: {},
      minimizer: () => place(STAR),
      minimum: () => 0 as never,
      scope: { c: 3 as never },
    });
    const { each, read } = typeof started === 'function' ? { each: undefined, read: started } : started;
    return POINTS.map((point, k) => {
      const x = place(point);
      each?.(x, k);
      return read(x, k) as unknown as number;
    });
  });
}

const earlier = <T>(of: (x: readonly number[]) => T, k: number): T[] => POINTS.slice(0, k).map(of);
const sum = (all: readonly number[]): number => all.reduce((a, b) => a + b, 0);

describe('a quantity that is written as mathematics', () => {
  it.each<[string, (x: readonly number[], k: number) => number]>([
    ['|x - x*|^2', (x) => dot(minus(x, STAR), minus(x, STAR))],
    ['<x - x*, x0 - x*>', (x) => dot(minus(x, STAR), minus(POINTS[0], STAR))],
    ['|x - x-|', (x, k) => Math.hypot(...minus(x, POINTS[Math.max(0, k - 1)]))],
    ['<∇f(x), x - x*> - 2*(f(x) - f*)', (x) => dot(slope(x), minus(x, STAR)) - 2 * f(x)],
    ['mean_{j<k} f(x_j)', (x, k) => (k === 0 ? f(x) : sum(earlier(f, k)) / k)],
    ['min_{j<=k} |∇f(x_j)|', (_, k) => Math.min(...earlier((x) => Math.hypot(...slope(x)), k + 1))],
    ['sum_{j<k} (j + 1)*f(x_j)', (_, k) => sum(earlier(f, k).map((value, j) => (j + 1) * value))],
    ['f(mean_{j<=k} x_j)', (_, k) => f([0, 1].map((i) => sum(earlier((x) => x[i], k + 1)) / (k + 1)))],
  ])('%s', (text, byHand) => {
    read(text).forEach((value, k) => expect(value).toBeCloseTo(byHand(POINTS[k], k), 12));
  });

  it('may use constants, and lists the available ones', () => {
    expect(read('c*|x|', 'X')[1]).toBe(3);
    expect(() => read('b*|x|', 'X')).toThrow(/"b" has no value.*Known here: c/);
  });

  it('infers its unit, or reports that the units do not fit', () => {
    expect(measure({ title: 'test', symbol: 'q', is: '|x|*|∇f(x)|' }).dimension).toBe('F');
    expect(() => measure({ title: 'test', symbol: 'q', is: 'f(x) + |x|' }).dimension).toThrow(/cannot infer the unit/);
  });
});
