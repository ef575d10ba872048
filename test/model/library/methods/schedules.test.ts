/** Compares the learning-rate schedules with values that are computed by hand. */
import { expect, it } from 'vitest';
import { parseFormula } from '../../../../src/language/check/formula.ts';
import { evaluate } from '../../../../src/language/ir/formula.ts';
import * as schedules from '../../../../src/model/library/schedules.ts';

/** A sum shows missing parentheses. Its value is 8. */
const PEAK = '3 + 5';
const ENDS = { warmup: 0.5, floor: 0.25 };
const ROOT2 = Math.SQRT2;

/** A formula, and its step sizes for k = 0, ..., T - 1. Step k ends at the fraction (k + 1)/(T + 1) of the run. */
type Example = [formula: string, stepSizes: number[]];

const EXAMPLES: Record<keyof typeof schedules, Example[]> = {
  constantRate: [
    [schedules.constantRate(PEAK), [8, 8, 8]],
    [schedules.constantRate(PEAK, ENDS), [2, 4, 6, 8, 8, 8, 8]],
  ],
  inverseSquareRoot: [[schedules.inverseSquareRoot(PEAK), [8, 4 * ROOT2, 8 / Math.sqrt(3), 4]]],
  linearDecay: [
    [schedules.linearDecay(PEAK), [7, 6, 5, 4, 3, 2, 1]],
    [schedules.linearDecay(PEAK, { floor: 0.25 }), [6.5, 5, 3.5]],
    [schedules.linearDecay(PEAK, { warmup: 0.2 }), [8, 6, 4, 2]],
    [schedules.linearDecay(PEAK, ENDS), [2, 4, 6, 8, 6.5, 5, 3.5]],
  ],
  cosineDecay: [
    [schedules.cosineDecay(PEAK), [4 + 2 * ROOT2, 4, 4 - 2 * ROOT2]],
    [schedules.cosineDecay(PEAK, ENDS), [8 / 3, 16 / 3, 8, 6.5, 3.5]],
  ],
  polynomialDecay: [
    [schedules.polynomialDecay(PEAK, 2), [4.5, 2, 0.5]],
    [schedules.polynomialDecay(PEAK, 3, ENDS), [4, 8, 2.75]],
  ],
  warmupStableDecay: [
    [schedules.warmupStableDecay(PEAK), [8, 8, 8, 8, 8, 8, 8, 8, 4]],
    [schedules.warmupStableDecay(PEAK, { warmup: 0.25, cooldown: 0.5, floor: 0.25 }), [4, 8, 8, 8, 6.5, 5, 3.5]],
  ],
};

it.each(Object.keys(schedules) as (keyof typeof schedules)[])('%s has the step sizes of its closed form', (name) => {
  for (const [text, expected] of EXAMPLES[name]) {
    const formula = parseFormula(text, name);
    const stepSizes = expected.map((_, k) => evaluate(formula, { k, T: expected.length }));
    expect(stepSizes, text).toEqual(expected.map((stepSize) => expect.closeTo(stepSize, 12)));
  }
});
