/** A true theorem stays true with one more hypothesis, a renamed constant or a larger bound. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { BoundlabError } from '../../../../src/common/errors.ts';
import type { Theorem } from '../../../../src/model/definitions/theorem.ts';
import { type TheoremJson, theoremFromJson } from '../../../../src/model/reader/json.ts';
import { byTier } from '../../../support/tiers.ts';
import { verdictWithoutSearch } from '../../../support/verdictWithoutSearch.ts';

type Text = TheoremJson & { readonly claim: string; readonly where?: readonly string[] };

const GD = 'x+ = x - ∇f(x)/L';
const EACH_LOSS = ['convex@each', 'smooth(L)@each', 'lipschitz(G)@each'];

/**
 * Tight or nearly tight results with textbook proofs, each with its symbols. The handbook proves those of a class in
 * gd/convex-last-iterate-exact, gd/strongly-convex-distance, gd/pl-linear, sgd/nonconvex-fixed-step and stability/.
 */
const THEOREMS = {
  convex: ['D L d Delta x0 gap T', { assumes: ['convex', 'smooth(L)'], method: GD, claim: 'gap <= L*D^2/(4*k + 2)' }],
  'strongly convex': [
    'kappa D L mu',
    { assumes: ['strongly-convex(mu)', 'smooth(L)'], method: GD, claim: 'dist <= (1 - 1/kappa)^k*D' },
  ],
  'default assumptions': ['L mu Delta kappa', { method: GD, claim: 'gap <= (1 - mu/L)^k*Delta' }],
  'built-in method': [
    'eta D L',
    {
      assumes: ['convex', 'smooth(L)'],
      method: { name: 'gradientDescent', with: { eta: '1/L' } },
      claim: 'gap <= D^2/(eta*(4*k + 2))',
    },
  ],
  stochastic: [
    'Delta sigma2 eta L',
    {
      assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma2)'],
      method: 'x+ = x - eta*g(x)',
      where: ['0 < eta <= 1/L'],
      claim: 'E[meanGradSquared] <= 2*Delta/(eta*k) + L*eta*sigma2',
    },
  ],
  'finite sum': ['n G d', { assumes: EACH_LOSS, method: 'x+ = x - (sum_i ∇f_i(x))/L', claim: '|x+ - x| <= n*G/L' }],
  generalization: [
    'n G d',
    { assumes: EACH_LOSS, method: 'x+ = x - ∇f_i(x)/L', claim: 'E[argStability] <= 2*G*k/(L*n)' },
  ],
  workers: [
    'm n',
    {
      assumes: EACH_LOSS,
      method: 'x+ = x - (mean_i ∇f_i(x; ξ_i))/L',
      claim: 'E[argStability] <= 2*G*k/(L*n*m)',
    },
  ],
  system: [
    'D L d Delta',
    {
      assumes: ['convex', 'smooth(L)'],
      method: 'y_{k,0} = x_k; y_{k,j+1} = y_{k,j} - ∇f(y_{k,j})/L; x_{k+1} = y_{k,2}',
      claim: 'gap <= L*D^2/(8*k + 2)',
    },
  ],
  'own function': [
    'x0 D Delta',
    { method: 'x+ = x - ∇f(x)/4', where: ['f(x) = x^2', 'x* = 0'], claim: 'gap <= (Delta + D^2)/(2*4^k)' },
  ],
} satisfies Record<string, [symbols: string, text: Text]>;

type Hypothesis = readonly [symbol: string, relation: string, right: string];

/** The fields that take a hypothesis. A record takes only equations. */
const FIELDS = {
  where: (text, added) => ({ ...text, where: [...(text.where ?? []), added.join(' ')] }),
  record: (text, added) => (text.where ? FIELDS.where(text, added) : { ...text, where: { [added[0]]: added[2] } }),
  when: (text, added) => ({ ...text, when: added.join(' ') }),
  assumes: (text, added) => ({ ...text, assumes: [...(text.assumes ?? []), added.join(' ')] }),
  claim: (text, added) => ({ ...text, claim: `${text.claim} when ${added.join(' ')}` }),
} as Record<string, (text: Text, added: Hypothesis) => TheoremJson>;

const RELATIONS = ['=', '<=', '>=', '<', '>'];
/** The numerals occur in no theorem, so they show where a hypothesis went. */
const RIGHT_SIDES = ['3', '7', '0.3', '3*d'];

function unlessRefused(text: TheoremJson): Theorem | undefined {
  try {
    return theoremFromJson(text);
  } catch (error) {
    if (error instanceof BoundlabError) return undefined;
    throw error;
  }
}

/** `check` decides, since it also tries the other readings of an ambiguous text. */
const isViolated = (theorem: Theorem): boolean =>
  verdictWithoutSearch(theorem) === 'violated' && check(theorem, { quick: true }).verdict === 'violated';

it.each([
  ['D = 2/L', THEOREMS.convex[1], '|x_0 - x*| = D'],
  ['D = 3*d', THEOREMS.system[1], '|x_0 - x*| = D'],
  ['kappa = 3*d', THEOREMS['strongly convex'][1], 'L/mu = kappa'],
  ['Delta = 2*L', { ...THEOREMS.convex[1], claim: 'gap <= Delta' }, 'f(x_0) - f* = Delta'],
])('is not violated by %s, which may be a restriction, unless it also fails as one', (line, text, equation) => {
  const claimOf = (claim: string) =>
    check(theoremFromJson({ ...text, where: [line], claim }), { quick: true }).claims[0];
  expect(claimOf(text.claim)).toMatchObject({ verdict: 'inconclusive', reason: expect.stringContaining(equation) });
  expect(claimOf(text.claim.replace(/<= (.*)/, '<= ($1)/8')).verdict).toBe('violated');
});

it('is not violated by a definition whose reading as a restriction no test case reaches', () => {
  const [, text] = THEOREMS['own function'];
  const [claim] = check(theoremFromJson({ ...text, where: [...text.where, 'Delta = 3*d'] }), { quick: true }).claims;
  expect(claim).toMatchObject({ verdict: 'inconclusive', reason: expect.stringContaining('f(x_0) - f* = Delta') });
});

describe.each(Object.entries(THEOREMS))('a true theorem: %s', (_, [names, text]: [string, Text]) => {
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

  it('is not violated after generated changes', { tags: 'release', timeout: 600_000 }, async () => {
    const changes = fc.record({
      field: fc.oneof(fc.constant('where'), fc.constantFrom(...Object.keys(FIELDS))),
      added: fc.tuple(fc.constantFrom(...symbols), fc.constantFrom(...RELATIONS), fc.constantFrom(...RIGHT_SIDES)),
      factor: fc.constantFrom('', '', '1.5*'),
      // kappa and the default assumptions need the name L.
      constant: fc.constantFrom('L', ...(symbols.includes('kappa') ? [] : ['M', 'beta', 'kappa'])),
    });
    const staysTrue = fc.property(fc.noBias(changes), ({ field, added, factor, constant }) => {
      const larger = { ...text, claim: text.claim.replace('<= ', `<= ${factor}`) };
      const renamed = JSON.stringify(FIELDS[field](larger, added)).replaceAll(/\bL\b/g, constant);
      const changed = unlessRefused(JSON.parse(renamed));
      fc.pre(changed !== undefined);
      return !isViolated(changed);
    });
    await fc.assert(staysTrue, { numRuns: byTier({ gate: 4, robustness: 25 }) });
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

  it.each<[string, string, Text]>([
    ['D = 1', 'D = 1.1', { ...convex, claim: 'gap <= L/(4*k + 2)' }],
    ['D <= 1', 'D <= 1.5', { ...convex, claim: 'gap <= L/(4*k + 2)' }],
    ['kappa = 10', 'kappa = 11', { ...stronglyConvex, claim: 'dist <= 0.9^k*D' }],
    ['L/mu <= 10', 'L/mu <= 12', { assumes: ['strongly-convex(mu)'], method: GD, claim: 'dist <= 0.9^k*D' }],
    ['n = 200', 'n = 20', { ...stable, claim: 'E[argStability] <= G*k/(100*L)' }],
    ['x0 = 1', 'x0 = 2', quartic],
  ])('makes a claim true for %s, but not for %s', (enough, tooWeak, text) => {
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
