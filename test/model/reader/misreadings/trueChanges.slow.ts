/** A true theorem stays true with one more hypothesis, a renamed constant or a larger bound. */
import { describe, expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { theoremFromJson } from '../../../../src/model/reader/json.ts';
import { oneIn } from '../../../support/tiers.ts';
import { verdictWithoutSearch } from '../../../support/verdictWithoutSearch.ts';
import { FIELDS, GD, isViolated, type Text, THEOREMS, unlessRefused } from './trueChangesFixtures.ts';

it.each(
  oneIn(4, [
    ['D = 2/L', THEOREMS.convex[1]],
    ['D = 3*d', THEOREMS.system[1]],
    ['kappa = 3*d', THEOREMS['strongly convex'][1]],
    ['Delta = 2*L', { ...THEOREMS.convex[1], claim: 'gap <= Delta' }],
  ]),
)('takes %s as a symbol of the theorem, and not as a restriction of the problem', (line, text) => {
  expect(check(theoremFromJson({ ...text, where: [line] }), { quick: true }).verdict).toBe('violated');
});

describe.each(oneIn(4, Object.entries(THEOREMS)))('a true theorem: %s', (_, [names, text]: [string, Text]) => {
  const symbols = names.split(' ');
  const original = theoremFromJson(text);

  it('holds, unlike an eighth of its bound', () => {
    expect(verdictWithoutSearch(original)).toBe('holds');
    expect(isViolated(theoremFromJson({ ...text, claim: text.claim.replace(/<= (.*)/, '<= ($1)/8') }))).toBe(true);
  });

  it('shows each added hypothesis, and gets no new parameter from it', () => {
    const hypotheses = symbols.flatMap((symbol) => ['=', '<=', '>='].map((sign) => [symbol, sign, '7'] as const));
    for (const [field, add] of Object.entries(FIELDS))
      for (const added of hypotheses) {
        const changed = unlessRefused(add(text, added));
        const label = `${field}: ${added.join(' ')}`;
        if (field === 'where' && added[0] === symbols[0]) expect(changed, label).toBeDefined();
        if (!changed) continue;
        expect(changed.reading().join(), label).toContain('7');
        expect(Object.keys(original.parameters), label).toEqual(
          expect.arrayContaining(Object.keys(changed.parameters)),
        );
      }
  });
});

describe('a hypothesis on a symbol of the problem', () => {
  const [, convex] = THEOREMS.convex;
  const [, stronglyConvex] = THEOREMS['strongly convex'];
  const [, stable] = THEOREMS.generalization;
  const quartic = { method: 'x+ = x - alpha*∇f(x)', where: ['f(x) = x^4/2', '0 < alpha < 1'], claim: '|x+| <= |x|' };
  const withHypothesis = (text: Text, added: string) =>
    theoremFromJson({ ...text, where: [...(text.where ?? []), added] });
  const verdictWith = (text: Text, added: string): string =>
    check(withHypothesis(text, added), { quick: true }).verdict;

  it.each<[string, string, Text]>(
    oneIn(3, [
      ['D = 1', 'D = 1.1', { ...convex, claim: 'gap <= L/(4*k + 2)' }],
      ['D <= 1', 'D <= 1.5', { ...convex, claim: 'gap <= L/(4*k + 2)' }],
      ['kappa = 10', 'kappa = 11', { ...stronglyConvex, claim: 'dist <= 0.9^k*D' }],
      ['L/mu <= 10', 'L/mu <= 12', { assumes: ['strongly-convex(mu)'], method: GD, claim: 'dist <= 0.9^k*D' }],
      ['n = 200', 'n = 20', { ...stable, claim: 'E[argStability] <= G*k/(100*L)' }],
      ['x0 = 1', 'x0 = 2', quartic],
    ]),
  )('makes a claim true for %s, but not for %s', (enough, tooWeak, text) => {
    expect(verdictWithoutSearch(withHypothesis(text, enough))).toBe('holds');
    expect(verdictWith(text, tooWeak)).toBe('violated');
  });

  it('gives no warning about the units of a normalization', () => {
    const verdict = check(theoremFromJson({ ...convex, where: ['D <= 1'] }), { quick: true });
    expect(verdict.stageReasons.units).toContain('fixes the units');
  });

  it.each([
    ['3', 'holds'],
    ['3*d', 'inconclusive'],
  ])('gives L = %s the same verdict in a record as in a list', (value, verdict) => {
    const [, text] = THEOREMS['default assumptions'];
    expect(verdictWith(text, `L = ${value}`)).toBe(verdict);
    expect(check(theoremFromJson({ ...text, where: { L: value } }), { quick: true }).verdict).toBe(verdict);
  });

  it('leaves the verdict open if mu may be a parameter or the constant of strong convexity', () => {
    const text = { method: 'x+ = x - 2/(L + mu)*∇f(x)', claim: 'dist <= ((L - mu)/(L + mu))^k*D' };
    expect(verdictWith(text, 'mu <= L')).toBe('inconclusive');
  });
});
