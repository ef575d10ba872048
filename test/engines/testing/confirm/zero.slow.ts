/** Tests that rounding errors of a quantity that is exactly 0 never refute a claim. */

import { describe, expect, it } from 'vitest';
import { parseFormula } from '../../../../src/language/check/formula.ts';
import { computation } from '../../../../src/model/library/computations/computation.ts';
import { gradientDescent } from '../../../../src/model/library/methods/gradientSteps.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { comparer } from '../../../../src/model/simulation/compare/compare.ts';
import { floatField } from '../../../../src/numerics/spaces/float64.ts';
import { check } from '../../../support/checkByTests.ts';
import { library } from '../../../support/library.ts';
import { byTier } from '../../../support/tiers.ts';

const SEEDS = byTier({ gate: [1], robustness: [1, 2, 3, 4, 5] });

/** The descent lemma, or a variant of it. */
const descent = (claim = 'gap <= gap_{k-1} - gradSquared_{k-1}/(2*L)') =>
  theorem({
    title: 'One step of length 1/L',
    assumes: ['smooth(L)', 'minimizer'],
    method: gradientDescent,
    parameters: { h: '{1}', eta: 'h/L' },
    claim,
  });

describe('zero', () => {
  it.each(SEEDS)('is recognized in the textbook form of a step (seed %i)', (seed) => {
    expect(check('test/descent', descent(), library, { seed }).claims[0].verdict).toBe('holds');
    const twice = descent('gap <= gap_{k-1} - gradSquared_{k-1}/L');
    expect(check('test/descent', twice, library, { seed }).verdict).toBe('violated');
  });

  it.each(SEEDS)('is recognized in a step that is written as a difference (seed %i)', (seed) => {
    const difference = descent('gap - gap_{k-1} <= -gradSquared_{k-1}/(2*L)');
    expect(check('test/descent', difference, library, { seed }).claims[0].verdict).toBe('holds');
    const little = descent('gap - gap_{k-1} <= -1.01*gradSquared_{k-1}/(2*L)');
    expect(check('test/descent', little, library, { seed }).verdict).toBe('violated');
  });

  it.each(SEEDS)('is recognized if float64 iterates cancel (seed %i)', (seed) => {
    const moves = (factor: string) =>
      theorem({
        title: 'The length of a step',
        assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
        method: gradientDescent,
        parameters: { eta: '1/L' },
        claim: `moved = ${factor}*eta*gradNorm_{k-1} when k >= 1`,
      });
    const data = { 'data/ridge-regression': library.scenarios['data/ridge-regression'] };
    const judged = (factor: string) => check('test/moves', moves(factor), { ...library, scenarios: data }, { seed });
    expect(judged('1').claims[0].verdict).toBe('holds');
    expect(judged('1.001').verdict).toBe('violated');
  });

  it('is distinguished from a small excess in a computation that amplifies rounding', () => {
    const judged = (excess: number) => {
      const solved = computation({
        instance: { gap: '{1e-9, 2e-9, 3e-9}', a: '{0.3, 0.7}' },
        run: ({ gap, a }) => ({ y: excess + (2 * Math.sqrt(a) * (Math.sqrt(a + gap) - Math.sqrt(a))) / gap }),
      });
      const stated = theorem({ title: 'A root lies below its tangent', computation: solved, claim: 'y <= 1' });
      return check('test/quotient', stated, library).claims[0].verdict;
    };
    expect(judged(0)).toBe('holds');
    expect(judged(5e-7)).toBe('inconclusive');
  });

  // Sides that are both zero, or bounds far below the rounding of what they bound.
  it.each([
    ['gd/pl-linear', 207],
    ['gd/polyak-step-smooth', 30],
    ['gd/polyak-step-smooth', 209],
    ['distributed/fedavg-fixed-point', 59],
    ['decentralized/dgd-fixed-point', 16],
  ])('is no violation of %s on seed %i', (id, seed) => {
    expect(check(id, library.theorems[id], library, { seed }).verdict).toBe('holds');
  });
});

describe('comparer', () => {
  const [claim] = descent().claims;
  const test = comparer(claim, floatField, 'test');
  const compared = (left: number, right: number) =>
    test.compare(floatField.of(left), floatField.of(right), {}, 0).outcome;

  it('treats an infinite bound as uninformative', () => {
    expect(compared(0.04, Number.POSITIVE_INFINITY)).toBe('holds');
    expect(compared(Number.POSITIVE_INFINITY, 0.04)).toBe('undefined');
  });

  it('refutes a negative bound, unless it is a rounding error', () => {
    const below = comparer(
      { ...claim, left: parseFormula('gap'), right: parseFormula('1 - q'), nonNegative: true },
      floatField,
      'test',
    );
    const judged = (q: number) => {
      const scope = { gap: floatField.of(0), q: floatField.of(q) };
      return below.compare(below.left(scope), below.right(scope), scope, 0, () => below.rounding(scope, {})).outcome;
    };
    expect(judged(1 + Number.EPSILON)).toBe('skipped');
    expect(judged(1.001)).toBe('violated');
  });
});
