import { describe, expect, it } from 'vitest';
import { answer, worstCase } from '../../../src/engines/pep/worstCase.ts';
import { oneIn } from '../../support/tiers.ts';
import { isCertified, statedExample } from './examples/example.ts';
import { FAMILIES } from './examples/index.ts';

/** Of closed formulas, and of published optimal values, which have six digits. */
const ACCURACY = { formula: 1e-6, found: 1e-4 };

describe.each(oneIn(4, Object.entries(FAMILIES)))('%s', (_, family) => {
  it.each(Object.entries(family))('%s', (title, example) => {
    const { steps: horizon, at: symbols, found, decimals, tooStrong, dimension } = example;
    const underTest = statedExample(title, example);
    const solved = answer(underTest, { horizon, symbols }, { lowDimension: dimension !== undefined });
    const { value, bound, relaxationReason, lowDimension } = solved.worst;
    const [expected, accuracy] = found === undefined ? [bound, ACCURACY.formula] : [found, ACCURACY.found];
    const rounding = decimals === undefined ? 0 : 0.5 * 10 ** -decimals;
    expect(Math.abs(value - expected), `${value} against ${expected}`).toBeLessThanOrEqual(
      Math.max(rounding, accuracy * Math.abs(expected), accuracy * ACCURACY.formula),
    );
    if (tooStrong) {
      const stronger = statedExample(title, { ...example, claim: tooStrong });
      expect(worstCase(stronger, { horizon, symbols }).value).toBeGreaterThan(bound + accuracy);
    }
    if (dimension !== undefined) expect(lowDimension).toMatchObject({ dimension });
    expect(relaxationReason !== undefined).toBe(example.isUpperBound === true);
    expect(isCertified(underTest, solved)).toBe(!example.isUncertified);
  });
});

it('has certificates for five in six of the worked examples of PEPit', () => {
  const all = Object.values(FAMILIES).flatMap((family) => Object.values(family));
  expect(all.filter(({ isUncertified }) => !isUncertified).length / all.length).toBeGreaterThanOrEqual(5 / 6);
});
