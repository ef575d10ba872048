/** A solver and a bound function give the same runs as an update rule and a formula. */
import { describe, expect, it } from 'vitest';
import { decayOf } from '../../../src/engines/reproduce/bound/codeDecay.ts';
import { method, Problem, prove, run, type Solver, theorem } from '../../../src/index.ts';
import { CONVEX, descent, FORMS, logCosh, stopping } from '../../support/solvers.ts';

const RULE = 'x+ = x - ∇f(x)/L';
const tight = ({ L, D, k }: Record<'L' | 'D' | 'k', number>) => (L * D ** 2) / (4 * k + 2);

it('does not take a name for a definition', () => {
  expect(() => theorem('gd/pl-linear' as never)).toThrow('loadTheorem("gd/pl-linear")');
  expect(() => method('adam' as never)).toThrow('loadMethod("adam")');
});

const rowsOf = (subject: Parameters<typeof run>[0]) =>
  run(subject, { on: logCosh, gradients: 5 }).rows.map(({ x, value, bound }) => [x, value, bound]);

describe('a solver', () => {
  it.each(Object.entries(FORMS))('has the costs and the values of the update rule if it %s', (_, wrap) => {
    expect(rowsOf(theorem({ assumes: CONVEX, method: wrap(descent()), measure: 'gap', bound: tight }))).toEqual(
      rowsOf(theorem({ assumes: CONVEX, method: RULE, claim: 'gap <= L*D^2/(4*k + 2) when k >= 1' })),
    );
  });

  it('has the symbols that it needs as parameters, and those with a default if they are given', () => {
    expect(rowsOf(descent())).toEqual(rowsOf('x+ = x - ∇f(x)'));
    expect(rowsOf(method(descent()).at({ L: 2 }))).toEqual(rowsOf('x+ = x - ∇f(x)/2'));
    expect(rowsOf(method(descent()).at({ eta: 0.25 }))).toEqual(rowsOf('x+ = x - ∇f(x)/4'));
    expect(() => rowsOf(method(descent()).at({ beta: 0.25 }))).toThrow('no parameter "beta"');
  });

  it('reads a parameter that changes with k', () => {
    const decaying: Solver = (gradient, x, steps, { schedule }) =>
      Array.from({ length: steps }, (_, k) => (x = [x[0] - schedule('eta', k) * gradient(x)[0]]));
    const eta = '1/(k + 1)';
    expect(rowsOf(method(decaying).at({ eta }))).toEqual(rowsOf(method('x+ = x - eta*∇f(x)').at({ eta })));
  });

  it('keeps the claims about x when it replaces a method', () => {
    const claims = { ahead: { claim: 'f(y) - f* <= L*D^2' }, gap: { claim: 'gap <= L*D^2' } };
    const original = theorem({ assumes: CONVEX, method: 'x+ = y - ∇f(y)/L; y+ = x+ + (x+ - x)/2', claims });
    expect(original.withMethod(descent()).claims.map(({ name }) => name)).toEqual(['gap']);
    expect(() => original.withClaim(claims.ahead.claim).withMethod(descent())).toThrow('other than x');
  });

  it.each(Object.entries(FORMS))('may stop at a small gradient, but not at a larger one, if it %s', (_, wrap) => {
    function statusWith(stopsAt: number): string {
      const solver = Object.assign(wrap(stopping(0.5)), { stopsAt });
      const stated = theorem({
        assumes: CONVEX,
        method: solver,
        measure: 'gap',
        bound: ({ k }) => (k < 10 ? 5 : 1e-9),
      });
      return run(stated, { on: logCosh, steps: 12 }).curves[0].status;
    }
    // On the user's own function, an excess is only inconclusive.
    expect([statusWith(0.5), statusWith(1e-5)]).toEqual(['within bound', 'inconclusive']);
  });

  it.each([
    ['may', 'equals its tolerance', 1e-5],
    ['may', 'is its tolerance in float32', 1.00000001e-5],
    ['may not', 'is just above its tolerance', 1.0001e-5],
  ])('%s stand still at a gradient that %s', (may, _, slope) => {
    const huber = ([x]: Float64Array): [number, number[]] =>
      Math.abs(x) <= slope ? [x ** 2 / 2, [x]] : [slope * (Math.abs(x) - slope / 2), [slope * Math.sign(x)]];
    const still: Solver = (_, x) => x;
    const facts = { minimizer: [0], assumes: ['convex', 'smooth(L)'], constants: { L: 1 } } as const;
    // At these starts, x - prox(x - gradient) is rounded up or down.
    for (const start of [0.003, 0.01, 0.3, 7, 1e7, 3e7]) {
      const on = Problem.fromFunction(huber, { ...facts, start: [start] });
      const [{ note }] = run(still, { on, steps: 3 }).curves;
      expect(String(note).includes('stops at its tolerance'), `x_0 = ${start}`).toBe(may === 'may');
    }
  });

  it.each([-1, Number.NaN, Number.POSITIVE_INFINITY, '1e-3'])('is refused with the tolerance %s', (stopsAt) => {
    expect(() => rowsOf(Object.assign(descent(), { stopsAt }) as Solver)).toThrow(
      new RegExp(`a finite number >= 0.*got "?${stopsAt}`),
    );
  });

  it('is refused if it is asynchronous, or has a state of its own', () => {
    const promise = async (_: unknown, x: number[]) => x;
    const stream = async function* (_: unknown, x: number[]) {
      yield x;
    };
    for (const solver of [promise, stream]) expect(() => rowsOf(solver as never)).toThrow('x.arraySync()');
    let calls = 0;
    expect(() => rowsOf((...args) => descent(1 / ++calls)(...args))).toThrow('different iterates for the same');
  });

  it('is closed after the last iteration if it is a generator', () => {
    let open = 0;
    const solver: Solver = function* (...args) {
      open++;
      try {
        yield* descent()(...args) as Iterable<number[]>;
      } finally {
        open--;
      }
    };
    run(solver, { on: logCosh, steps: 3 });
    expect(open).toBe(0);
  });
});

describe('a bound function', () => {
  const stated = (bound: (symbols: Record<'L' | 'D' | 'k', number>) => number) =>
    theorem({ assumes: CONVEX, method: RULE, measure: 'gap', bound });

  it('has no proof', () => {
    expect(prove(stated(tight)).why).toContain('not a formula');
  });

  it('can stand among several claims, and in withClaim', () => {
    const claims = { a: { measure: 'gap', bound: () => 7 }, b: { measure: 'dist', bound: () => 8 } } as const;
    const several = theorem({ assumes: CONVEX, method: RULE, claims });
    const lastBound = (subject: typeof several, measure: 'gap' | 'dist') =>
      run(subject, { on: logCosh, steps: 2, measure }).rows.at(-1)!.bound;
    expect([lastBound(several, 'gap'), lastBound(several, 'dist')]).toEqual([7, 8]);
    expect(lastBound(several.withClaim({ measure: 'gap', bound: () => 9 }), 'gap')).toBe(9);
  });

  it('counts the iterations that are too deep for its recursion', () => {
    const depth = (k: number): number => (k === 0 ? 0 : 1 + depth(k - 1));
    const { rows, curves } = run(
      stated((symbols) => tight({ L: symbols.L, D: symbols.D, k: depth(symbols.k) })),
      {
        on: logCosh,
        steps: 100_000,
      },
    );
    const missing = rows.filter(({ x, bound }) => x > 0 && bound === null);
    expect(missing.length).toBeGreaterThan(0);
    expect(curves[0].note).toContain(`not compared at ${missing.length} iterations`);
  });

  it('must return a number, and read the same symbols in each call', () => {
    expect(() => rowsOf(stated((() => true) as never))).toThrow('it returned true');
    expect(() => rowsOf(stated((symbols) => (symbols.k === 4 ? symbols.L : 9)))).toThrow('reads L only for some');
  });

  it('shows its rate and its floor by its values', () => {
    expect(decayOf((k) => 1 / k ** 2).slope).toBeNaN();
    expect(decayOf((k) => 0.9 ** k)).toMatchObject({ slope: expect.closeTo(Math.log(0.9), 6), floor: 0 });
    expect(decayOf((k) => 0.999 ** k + 0.01).floor).toBeCloseTo(0.01, 6);
  });
});
