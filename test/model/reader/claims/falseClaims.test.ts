import { describe, expect, it } from 'vitest';
import { formulaText } from '../../../../src/language/print/formula.ts';
import { gradientDescent } from '../../../../src/model/library/methods/gradientSteps.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

const text = {
  method: gradientDescent,
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  parameters: { eta: '1/L' },
} as const;

describe('falseClaims', () => {
  it('are claims that are expected to fail, with their source', () => {
    const { claims } = theorem({ ...text, falseClaims: { 'gap <= 0': 'folklore: it is over after a step' } });
    expect(claims).toMatchObject([{ expected: 'violated', summary: 'folklore: it is over after a step' }]);
  });

  it('may have a scale, like other claims', () => {
    const errata = { 'gap = 0': { source: 'folklore', scale: 'L*D^2', tolerance: 0.1 } } as const;
    const [{ scale, tolerance }] = theorem({ ...text, falseClaims: errata }).claims;
    expect([formulaText(scale!), tolerance]).toEqual(['L*D^2', 0.1]);
  });

  it('reject an unknown field and a missing source', () => {
    const wrong = (falseClaim: object) => () => theorem({ ...text, falseClaims: { 'gap <= 0': falseClaim as never } });
    expect(wrong({ source: 'folklore', scal: '1' })).toThrow(/Did you mean "scale"/);
    expect(wrong({ source: 'folklore', erratum: { settin: '1' } })).toThrow(/Did you mean "setting"/);
    expect(wrong({ source: 'folklore', erratum: { kind: 'typo' } })).toThrow(/'error' or 'slip'/);
    expect(wrong({ scale: '1' })).toThrow(/has no source/);
  });
});
