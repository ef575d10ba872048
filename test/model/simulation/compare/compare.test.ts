/** The comparison of the two sides of a claim, as a table. See overflow.test.ts for runs that overflow. */

import { describe, expect, it } from 'vitest';
import { parseFormula } from '../../../../src/language/check/formula.ts';
import { type Claim, everyRun, type Relation } from '../../../../src/model/definitions/claim.ts';
import { preciseField } from '../../../../src/model/simulation/arithmetics.ts';
import { type Comparison, comparer } from '../../../../src/model/simulation/compare/compare.ts';
import { floatField } from '../../../../src/numerics/spaces/float64.ts';

interface Setting extends Partial<Pick<Claim, 'scale' | 'tolerance' | 'nonNegative'>> {
  readonly digits?: 60;
  /** The rough rounding error, and the better one. */
  readonly floor?: number;
  readonly rounding?: number;
  /** Whether the right side is a constant of the theorem. Otherwise it is measured on the run. */
  readonly isConstant?: boolean;
  readonly outside?: boolean;
}

/** A string is a numeral with more digits than float64 has. */
type Side = number | string;
type Sides = readonly [left: Side, is: Relation, right: Side];
type Row = readonly [...Sides, outcome: Comparison['outcome'], ratio: number, setting?: Setting];

function compare([left, is, right]: Sides, setting: Setting = {}): Comparison {
  const { digits, floor = 0, rounding = floor, isConstant, outside, ...fields } = setting;
  const A = digits ? preciseField : floatField;
  const claim: Claim = {
    left: parseFormula('a'),
    is,
    right: parseFormula('b'),
    assumes: [],
    quantifier: everyRun,
    expected: 'holds',
    nonNegative: false,
    ...fields,
  };
  const toScalar = (side: string | number) => (typeof side === 'string' ? A.literal(side) : A.of(side));
  const a = toScalar(left);
  const b = toScalar(right);
  const measured = new Set(isConstant ? ['a'] : ['a', 'b']);
  return comparer(claim, A, 'claim', { measured, ignoresHypotheses: outside }).compare(
    a,
    b,
    { a, b },
    floor,
    () => rounding,
  );
}

const label = ([left, is, right]: Sides, setting?: Setting): string =>
  `${left} ${is} ${right}${setting ? ` with ${JSON.stringify(setting)}` : ''}`;

function table(title: string, rows: readonly Row[]): void {
  describe(title, () => {
    for (const [left, is, right, outcome, ratio, setting] of rows)
      it(`${label([left, is, right], setting)}: ${outcome}`, () =>
        expect(compare([left, is, right], setting)).toMatchObject({ outcome, ratio: expect.closeTo(ratio, 13) }));
  });
}

const INF = Number.POSITIVE_INFINITY;
const NAN = Number.NaN;
const PRECISE = { digits: 60 } as const;
/** 1 + 10^-n */
const justAboveOne = (n: number): string => `1.${'0'.repeat(n - 1)}1`;

table('inequalities', [
  [1, '<=', 4, 'holds', 0.25],
  [4, '>=', 1, 'holds', 0.25],
  [6, '<=', 4, 'violated', 1.5],
  [4, '>=', 6, 'violated', 1.5],
  [0, '<=', 4, 'holds', 0],
  [0, '<=', 0, 'holds', 0],
  // With a side that is not positive, the ratio is 1 + excess/max(|left|, |right|), and at least 0.
  [3, '<=', 0, 'violated', 2],
  [-4, '<=', -1, 'holds', 0.25],
  [-1, '<=', -4, 'violated', 1.75],
  [-1, '<=', 4, 'holds', 0],
  [1, '<=', -4, 'violated', 2.25],
  [1e-300, '<=', 1e-301, 'violated', 10],
  [1, '<=', 4, 'holds', 0.25, PRECISE],
  [4, '>=', 6, 'violated', 1.5, PRECISE],
  ['3e400', '<=', '2e400', 'violated', 1.5, PRECISE],
  ['3e-400', '<=', '2e-400', 'violated', 1.5, PRECISE],
]);

table('sides that nearly agree', [
  [1, '<=', 1, 'close', 1],
  [1, '>=', 1, 'close', 1],
  [1 - 1e-10, '<=', 1, 'close', 1 - 1e-10],
  [1 + 1e-10, '<=', 1, 'close', 1],
  [1 - 1e-8, '<=', 1, 'holds', 1 - 1e-8],
  [1 + 1e-8, '<=', 1, 'violated', 1 + 1e-8],
  [1, '<=', 1, 'holds', 1, PRECISE],
  [justAboveOne(39), '<=', 1, 'violated', 1, PRECISE],
  [justAboveOne(41), '<=', 1, 'holds', 1, PRECISE],
]);

// A value below 1000 rounding errors may be 0.
table('rounding errors', [
  [9e-13, '<=', 1e-13, 'skipped', 0, { floor: 1e-15 }],
  [1e-13, '<=', 9e-13, 'skipped', 0, { floor: 1e-15 }],
  [1e-13, '<=', 2e-12, 'holds', 0.05, { floor: 1e-15 }],
  [2e-12, '<=', 5e-13, 'violated', 4, { floor: 1e-15 }],
  [1.5, '<=', 1, 'close', 1, { rounding: 1e-3 }],
  [1.5, '<=', 1, 'skipped', 0, { rounding: 1e-2 }],
  [1.5, '<=', 1, 'violated', 1.5, { rounding: 1e-4 }],
  [1.5, '<=', 1, 'violated', 1.5, { rounding: 1e-2, ...PRECISE }],
  [2e-13, '=', 1e-13, 'skipped', 0, { floor: 1e-15 }],
  [1.5, '=', 1, 'close', 1, { rounding: 1e-3 }],
]);

// The ratio is 1 + |left - right|/scale.
table('equalities', [
  [2, '=', 2, 'holds', 1],
  [0, '=', 0, 'holds', 1],
  [3, '=', 4, 'violated', 1.25],
  [4, '=', 3, 'violated', 1.25],
  [-2, '=', 2, 'violated', 3],
  [1 + 1e-10, '=', 1, 'holds', 1 + 1e-10],
  [1 - 1e-8, '=', 1, 'violated', 1 + 1e-8],
  [1e-12, '=', 0, 'violated', 2],
  [1e-12, '=', 0, 'holds', 1 + 1e-12, { scale: parseFormula('1') }],
  [3, '=', 4, 'violated', 1.1, { scale: parseFormula('-10') }],
  [3, '=', 4, 'violated', INF, { scale: parseFormula('0') }],
  [3, '=', 4, 'undefined', 0, { scale: parseFormula('0/0') }],
  [99, '=', 100, 'holds', 1.01, { tolerance: 0.02 }],
  [97, '=', 100, 'violated', 1.03, { tolerance: 0.02 }],
  [97, '=', 100, 'holds', 1.003, { tolerance: 0.02, scale: parseFormula('1000') }],
  [justAboveOne(39), '=', 1, 'violated', 1, PRECISE],
  [justAboveOne(41), '=', 1, 'holds', 1, PRECISE],
]);

for (const setting of [undefined, PRECISE])
  table(`equivalences in ${setting ? '60 digits' : 'float64'}`, [
    [1, '<=>', 1, 'holds', 0, setting],
    [0, '<=>', 0, 'holds', 0, setting],
    [1, '<=>', 0, 'violated', INF, setting],
    [0, '<=>', 1, 'violated', INF, setting],
    [NAN, '<=>', 1, 'undefined', 0, setting],
    [0, '<=>', NAN, 'undefined', 0, setting],
  ]);

table('sides that are not finite', [
  [1, '<=', INF, 'holds', 0],
  [INF, '>=', 1, 'holds', 0],
  [1, '>=', -INF, 'holds', 0],
  [-INF, '<=', 1, 'holds', 0],
  [-INF, '<=', 1, 'undefined', 0, { nonNegative: true }],
  [INF, '<=', 1, 'undefined', 0],
  [NAN, '<=', 1, 'undefined', 0],
  [NAN, '<=', 0, 'undefined', 0],
  // A constant is 0, as L can be, and the step size is a multiple of its inverse.
  [NAN, '<=', 0, 'skipped', 0, { isConstant: true }],
  [NAN, '<=', 1, 'undefined', 0, { isConstant: true }],
  [NAN, '>=', 1, 'undefined', 0],
  [NAN, '=', 1, 'undefined', 0],
  [INF, '=', 1, 'undefined', 0],
  [1, '<=', NAN, 'undefined', 0],
  [INF, '<=', INF, 'skipped', 0],
  [INF, '<=', INF, 'undefined', 0, { outside: true }],
  [1, '<=', INF, 'holds', 0, PRECISE],
  [INF, '<=', INF, 'undefined', 0, PRECISE],
  [NAN, '<=', 1, 'undefined', 0, PRECISE],
]);

it('reports a negative bound on a nonnegative measure as a violation', () =>
  expect(compare([1, '<=', -2], { nonNegative: true, isConstant: true }).outcome).toBe('violated'));

it('reports the excess in the unit of the sides', () => {
  expect(compare([6, '<=', 4]).excess).toBe(2);
  expect(compare([4, '>=', 7]).excess).toBe(3);
  expect(compare([90, '=', 100], { tolerance: 0.0625 }).excess).toBe(3.75);
});

it.each<[number, number, Comparison['outcome'], number]>([
  [0.25, 0.5, 'holds', 0.5],
  [0.6, 0.5, 'violated', 1.2],
  [0.1 + 0.2, 0.3, 'close', 1],
  [1.0001e-9, 1e-9, 'close', 1],
  [3e-16, 1e-20, 'skipped', 0],
  [5, Infinity, 'holds', 0],
  [Number.NaN, 0.5, 'undefined', 0],
])('gives the values of the worked example for %d <= %d', (left, right, outcome, ratio) => {
  expect(compare([left, '<=', right], { floor: 1e-15 })).toMatchObject({ outcome, ratio });
});
