/** Tests the SDP solver on degenerate, infeasible and unbounded programs. */

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { prove } from '../../../src/engines/pep/certificate/prove.ts';
import type { Constraint } from '../../../src/numerics/sdp/sdp.ts';
import { solveSdp } from '../../../src/numerics/sdp/solve.ts';
import { atMost, equal, program, trace } from './programs.ts';

/** Absolute, for values of unit size. */
const GAP = 1e-8;

describe('solveSdp without strictly feasible points', () => {
  // Vandenberghe & Boyd, Semidefinite programming, 1996, Section 3: optimal values 0 and -1 of a program and its dual.
  it('finds the value of a program, not that of its dual, where they differ: 0', () => {
    const { status, value } = solveSdp(
      program(
        3,
        [],
        [
          equal([[0, 0, 1]], 0),
          equal([[0, 1, 1]], 0, [[0, -1]]),
          equal([[1, 1, 1]], 0, [[1, -1]]),
          equal([[0, 2, 1]], 0),
          equal([[1, 2, 1]], 0),
          equal([[2, 2, 1]], 1, [[0, -1]]),
        ],
        2,
        [[0, -1]],
      ),
    );
    expect(status).toBe('solved');
    expect(Math.abs(value)).toBeLessThan(GAP);
  });

  it('finds the value -1 of the dual of that program', () => {
    const sum: [number, number, number][] = [
      [0, 1, 2],
      [2, 2, 1],
    ];
    const { status, value } = solveSdp(program(3, [[2, 2, -1]], [equal(sum, 1), equal([[1, 1, 1]], 0)]));
    expect(status).toBe('solved');
    expect(Math.abs(value + 1)).toBeLessThan(GAP);
  });

  it('finds a supremum that is not attained: -G_00 below 0 with G_01 = 1', () => {
    const { lower, upper } = solveSdp(program(2, [[0, 0, -1]], [equal([[0, 1, 1]], 1)]));
    expect(lower).toBeLessThanOrEqual(GAP);
    expect(upper).toBeGreaterThanOrEqual(-GAP);
  });

  it('sets the row of a zero diagonal entry to 0', () => {
    const { status, value } = solveSdp(program(2, [[0, 1, 2]], [equal([[0, 0, 1]], 0), equal([[1, 1, 1]], 1)]));
    expect(status).toBe('solved');
    expect(Math.abs(value)).toBeLessThan(GAP);
  });

  it('finds multipliers of either sign for constraints that force entries to 0', () => {
    for (const sign of [1, -1]) {
      const sdp = program(2, [[0, 1, 1]], [equal([[0, 0, sign]], 0), equal([[1, 1, 1]], 0)]);
      const solution = solveSdp(sdp);
      expect(solution).toMatchObject({ status: 'solved', value: 0 });
      expect(prove(sdp, solution)).toMatchObject({ proof: { upper: { numerator: 0n } } });
    }
  });
});

const quarter = fc.integer({ min: -8, max: 8 }).map((value) => value / 4);
const scalars = fc.array(quarter, { minLength: 4, maxLength: 4 });
const about = (values: readonly number[]): [number, number][] =>
  values.flatMap((value, i): [number, number][] => (value === 0 ? [] : [[i, value]]));

describe('solveSdp with function values', () => {
  it('finds multipliers that cancel function values shared by several equalities', async () => {
    const equality = fc.tuple(quarter, scalars).map(([g, f]) => equal([[0, 0, g]], 0, about(f)));
    const programs = fc.tuple(quarter, scalars, fc.array(equality, { minLength: 2, maxLength: 4 }));
    await fc.assert(
      fc.property(programs, ([g, f, equalities]) => {
        const within = f.flatMap((_, i): Constraint[] => [atMost([], 1, [[i, 1]]), atMost([], 1, [[i, -1]])]);
        const sdp = program(1, [[0, 0, g]], [...equalities, ...within, atMost([[0, 0, 1]], 1)], 4, about(f));
        const { status, value, multipliers } = solveSdp(sdp);
        expect(status).toBe('solved');
        const left = f.map((weight) => -weight);
        let bound = 0;
        sdp.constraints.forEach(({ form }, k) => {
          for (const [i, weight] of form.free) left[i] += weight * multipliers[k];
          bound -= form.constant * multipliers[k];
        });
        for (const rest of [...left, bound - value]) expect(Math.abs(rest)).toBeLessThan(1e-7);
      }),
      { seed: 4, numRuns: 150 },
    );
  });

  it('does not report a large value as unbounded: f_0 <= (1 - e) f_1 and f_1 <= f_0 + 1', () => {
    for (const e of [1e-3, 1e-6, 1e-9, 1e-12, 5e-15, 1e-15]) {
      const sum: [number, number][] = [
        [0, 1],
        [1, -(1 - e)],
      ];
      const apart: [number, number][] = [
        [1, 1],
        [0, -1],
      ];
      const { status, lower, upper } = solveSdp(
        program(0, [], [atMost([], 0, sum), atMost([], 1, apart)], 2, [[0, 1]]),
      );
      const optimum = (1 - e) / (1 - (1 - e));
      expect(status, String(e)).not.toBe('unbounded');
      expect(lower).toBeLessThanOrEqual(optimum);
      expect(upper).toBeGreaterThanOrEqual(optimum);
    }
  });
});

describe('the bracket', () => {
  it('contains the length of a thin cone, 2 sqrt(e) for G_00 <= e and G_11 <= 1', () => {
    for (const e of [1e-3, 1e-6, 1e-9, 1e-12, 1e-15]) {
      const { lower, upper } = solveSdp(program(2, [[0, 1, 2]], [atMost([[0, 0, 1]], e), atMost([[1, 1, 1]], 1)]));
      expect(lower, String(e)).toBeLessThanOrEqual(2 * Math.sqrt(e));
      expect(upper, String(e)).toBeGreaterThanOrEqual(2 * Math.sqrt(e));
    }
  });

  // A polynomial with double roots, plus 1, is at least 1: as a sum of squares, of which no multiple is in the
  // interior.
  it.each([[[0.9, 1, 1.1]], [[1, 2, 3, 4]], [[0, 0, 0, 0]], [[0.1, 0.11]]])(
    'holds the least value 1 at %j',
    (roots) => {
      let polynomial = [1];
      for (const root of roots.flatMap((root) => [root, root]))
        polynomial = [0, ...polynomial].map((value, i) => value - root * (polynomial[i] ?? 0));
      const order = roots.length + 1;
      const coefficients = polynomial.map((value, k) => {
        const entries = Array.from({ length: order }, (_, i): [number, number, number] => [
          i,
          k - i,
          2 * i === k ? 1 : 2,
        ]);
        const inside = entries.filter(([i, j]) => i <= j && j < order);
        return k === 0 ? equal(inside, value + 1, [[0, 1]]) : equal(inside, value);
      });
      const { lower, upper } = solveSdp(program(order, [], coefficients, 1, [[0, 1]]));
      expect(lower).toBeLessThanOrEqual(1);
      expect(upper).toBeGreaterThanOrEqual(1);
      expect(upper - lower).toBeLessThan(1e-7);
    },
  );
});

describe('an empty matrix', () => {
  it('gives a linear program, a constant or an empty program', () => {
    const sum = atMost([], 1, [
      [0, 1],
      [1, 1],
    ]);
    const linear = program(0, [], [sum, atMost([], 0, [[0, -1]]), atMost([], 0, [[1, -1]])], 2, [[1, 2]]);
    for (const [sdp, optimum] of [
      [linear, 2],
      [{ ...program(0, [], []), objective: { constant: 3, gram: [], free: [] } }, 3],
      [program(0, [], []), 0],
      [program(3, [], []), 0],
    ] as const) {
      const solution = solveSdp(sdp);
      expect(solution.status).toBe('solved');
      expect(Math.abs(solution.value - optimum)).toBeLessThan(GAP);
      expect(prove(sdp, solution)).toHaveProperty('proof');
    }
  });
});

describe('solveSdp without a value', () => {
  it.each([
    ['a negative trace', program(2, [[0, 0, 1]], [equal(trace(2), -1)])],
    [
      'an inner product above the lengths',
      program(2, [[0, 0, 1]], [equal([[0, 1, 1]], 2), atMost([[0, 0, 1]], 1), atMost([[1, 1, 1]], 1)]),
    ],
    [
      'weakly: a zero vector with an inner product of 1',
      program(2, [], [equal([[0, 1, 1]], 1), equal([[1, 1, 1]], 0)]),
    ],
    [
      'equalities that contradict each other',
      program(2, [], [equal([[1, 1, 1]], 1), equal([[0, 0, 1]], 1), equal(trace(2), 3)]),
    ],
    ['what is unbounded as well', program(2, [[0, 0, 1]], [equal([[1, 1, 1]], -1)])],
  ])('reports infeasible: %s', (_, sdp) => {
    const { status, value } = solveSdp(sdp);
    expect(status).toBe('infeasible');
    expect(value).toBe(Number.NEGATIVE_INFINITY);
  });

  it.each([
    ['a diagonal entry', program(2, [[0, 0, 1]], [equal([[1, 1, 1]], 1)])],
    ['a free scalar', program(1, [[0, 0, -1]], [], 1, [[0, 1]])],
  ])('reports unbounded: %s without an upper bound', (_, sdp) => {
    const { status, value } = solveSdp(sdp);
    expect(status).toBe('unbounded');
    expect(value).toBe(Number.POSITIVE_INFINITY);
  });

  it('reports inconclusive if the objective grows along no ray: G_01 with G_00 <= 1', () => {
    const { status, upper } = solveSdp(program(2, [[0, 1, 1]], [atMost([[0, 0, 1]], 1)]));
    expect(status).toBe('inconclusive');
    expect(upper).toBe(Number.POSITIVE_INFINITY);
  });
});
