import { expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { type TheoremJson, theoremFromJson } from '../../../../src/model/reader/json.ts';
import { evidenceRows } from '../../../../src/output/format/evidence.ts';
import { oneIn } from '../../../support/tiers.ts';

const checkInline = (spec: TheoremJson, quick = false) => check(theoremFromJson(spec), { quick });
const rangeLines = (spec: TheoremJson, quick = false) =>
  evidenceRows(checkInline(spec, quick)).flatMap(([label, ...lines]) => (label === 'Ranges' ? lines : []));

it.each<TheoremJson>([
  { where: ['x ∈ ℝ'], claim: 'x <= 10' },
  { where: ['x < -1'], claim: 'x^2 <= 1e6' },
  { where: ['x > 0'], claim: 'sqrt(x) <= 1000*x' },
  { where: ['x ∈ ℝ'], claim: '(x - 300)^2 >= 100' },
  { where: ['a > 0', 'b > 0'], claim: 'a + b <= 1000*sqrt(a*b)' },
  { where: ['d ∈ ℕ', 'x ∈ ℝ^d'], claim: '|x|^2 <= 1000*|x|_1' },
  { method: 'x+ = x - eta*∇f(x)/4', assumes: ['smooth(L)'], claim: 'f(x_{k+1}) <= f(x_k)' },
  { method: 'x+ = x - m*∇f(x)/(20*L)', assumes: ['smooth(L)'], where: ['m ∈ ℕ'], claim: 'f(x_{k+1}) <= f(x_k)' },
])('refutes $claim beyond the test ranges', (spec) => {
  expect(checkInline(spec).verdict).toBe('violated');
});

it.each<TheoremJson>(
  oneIn(4, [
    { where: ['x ∈ ℝ'], claim: 'exp(x^2)/(1 + exp(x^2)) <= 1' },
    { where: ['x ∈ ℝ'], claim: 'sign(exp(-x^2)) >= 1' },
    { where: ['x ∈ ℝ'], claim: '|sin(exp(x))| <= exp(x)' },
    { where: ['x ∈ ℝ'], claim: '(exp(x) + 2) - (exp(x) + 1) >= 0.5' },
    { where: ['0 <= x <= 2000'], claim: 'sqrt(1 + 2*exp(-x)) - sqrt(1 + exp(-x)) >= exp(-x)/10' },
    { where: ['x ∈ ℝ', 'y ∈ ℝ', 'exp(x) <= exp(y)'], claim: 'x <= y' },
    { where: ['x ∈ ℝ', 'y ∈ ℝ', 'tanh(x) <= tanh(y)'], claim: 'x - y <= 0' },
    { where: ['x ∈ ℝ^2', 'y ∈ ℝ^2', 'exp(|x|) <= exp(|y|)'], claim: '|x| <= |y| + 1' },
  ]),
)('accepts $claim despite overflow and cancellation', (spec) => {
  expect(checkInline(spec).verdict).toBe('holds');
});

it.each(['tanh(s)', 'tanh(-s)', '1/cosh(s)'])('recomputes %s at a large argument', (term) => {
  const { counterexample } = checkInline({ where: ['s > 0'], claim: `log(1 + s) <= 20 + ${term}` });
  expect(counterexample?.recomputed).toBe(true);
});

const SATURATING = { where: ['x > 0'], claim: 'x/(x + 10000) <= 2' };

it('reports the largest ratio of the unbounded range', () => {
  expect(checkInline(SATURATING).claims[0].tightness).toBeCloseTo(0.5, 3);
});

it('reports the largest ratio of the large sizes', () => {
  expect(checkInline({ where: ['n ∈ ℕ'], claim: 'n/(n + 100) <= 2' }).claims[0].tightness).toBeGreaterThan(0.49);
});

it('prints the ranges that are narrower than their hypotheses', () => {
  expect(rangeLines(SATURATING)[0]).toMatch(
    /^x in \(0, inf\): tested in \[0.01, 100\], and searched from \S+e-\d+ to 1e12$/,
  );
  expect(rangeLines(SATURATING, true)).toEqual(['x in (0, inf): tested in [0.01, 100]']);
  expect(rangeLines({ ...SATURATING, where: ['0 <= x <= 1'] }, true)).toEqual([]);
});

it("prints the ranges in the author's symbols", () => {
  const spec = { method: 'x+ = x - ∇f(x)/L', assumes: ['convex'], where: ['|x_0 - x*| <= R'], claim: 'gap <= L*R^2' };
  expect(rangeLines(spec, true)).toEqual(['R/(its lower bound) in [1, inf): tested in [1, 4]']);
});
