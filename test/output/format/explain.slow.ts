/** Tests the text that explains a verdict, for each kind of claim and of result. */

import { describe, expect, it } from 'vitest';
import { check } from '../../../src/api/check.ts';
import { replay } from '../../../src/api/replay.ts';
import { verdictStatus } from '../../../src/api/verdictStatus.ts';
import { formatNumber, formatRatio } from '../../../src/common/layout.ts';
import { parseFormula } from '../../../src/language/check/formula.ts';
import type { Theorem } from '../../../src/model/definitions/theorem.ts';
import { computation } from '../../../src/model/library/computations/computation.ts';
import { gradientDescent } from '../../../src/model/library/methods/index.generated.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';
import { sideRows, sidesText } from '../../../src/output/format/counterexample.ts';
import { explainVerdict } from '../../../src/output/format/explain.ts';

const explain = (target: Theorem | string): string => explainVerdict(check(target, { quick: true }));

const DESCENT = {
  title: 'mine',
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: gradientDescent,
  parameters: { h: '(0, 1]', eta: 'h/L' },
} as const;
const TIGHT = 'gap <= L*D^2/(4*k*h + 2)';

const coin = computation({
  instance: { scale: '[1, 2]' },
  run: ({ scale }, { random }) => ({ c: scale, heads: random.uniform() < 0.5 ? scale : 0 }),
});

describe('the headline', () => {
  it('is HOLDS for a true claim without mutants', () => {
    const verdict = check(theorem({ ...DESCENT, claim: TIGHT }), { quick: true });
    expect([verdict.verdict, verdictStatus(verdict)]).toEqual(['holds', 'as expected']);
    expect(explainVerdict(verdict)).toMatch(/^HOLDS {2}mine {2}\(no counterexample found with --quick; not proved\)\n/);
  });

  it('is not PROVED if one claim has no proof', () => {
    const verdict = check('gd/convex-last-iterate-exact');
    expect(explainVerdict({ ...verdict, proofs: verdict.proofs.slice(0, 1) })).toMatch(/^HOLDS .*1 of 2 claims proved/);
  });

  it('names a proof that does not check', () => {
    const proof = { invariant: 'L*|x - x*|^2 + 100*k*gap <= L*D^2' };
    expect(explain(theorem({ ...DESCENT, claim: TIGHT, proof }))).toMatch(/^PROOF REJECTED .*Proof +rejected: /s);
  });

  it.each([
    ['gap <= L*D^2/(k + 1)^2', /^REFUTED AS EXPECTED .*Expected counterexample at k = /s],
    ['gap <= L*D^2', /^NOT REFUTED /],
  ])('tells whether the known false claim %s was refuted', (claim, pattern) => {
    expect(explain(theorem({ ...DESCENT, falseClaims: { [claim]: 'folklore' } }))).toMatch(pattern);
  });

  it.each([
    [TIGHT, /^REFUTED AS EXPECTED {2}mine {2}\(1 known false claim\)\nHOLDS {2}1 other claim /],
    ['gap <= L*D^2/100', /^VIOLATED {2}mine\n/],
  ])('begins with the refutation of a known false claim only if the claim %s passes', (claim, pattern) => {
    const falseClaims = { 'gap <= L*D^2/(k + 1)^2': 'folklore' } as const;
    expect(explain(theorem({ ...DESCENT, claim, falseClaims }))).toMatch(pattern);
  });
});

describe('a counterexample', () => {
  it('shows a sampled mean under the claim with E[...]', () => {
    expect(
      explain(
        theorem({ title: 'coin', computation: coin, claim: 'E[heads] <= 0.4*c', samplingBound: '0 <= heads <= ∞' }),
      ),
    ).toMatch(/^VIOLATED {2}coin\n {2}E\[heads\] <= 0\.4\*c\n.*statistical test.*left side +[\d.]+ \(sample mean\)/s);
  });

  it('shows the failure frequency of a claim with P[...]', () => {
    expect(explain(theorem({ title: 'coin', computation: coin, claim: 'P[heads <= c/2] >= 0.9' }))).toMatch(
      /fails with frequency 0\.[45]\d*\n.*fails with probability at most 0\.1\n/,
    );
  });

  it('shows the claim with its sides in the order in which they are reported', () => {
    expect(explain(theorem({ ...DESCENT, claim: 'L*D^2/9 >= gap' }))).toContain('\n  gap <= L*D^2/9\n');
  });

  it('shows the current bound of a claim that was edited after parsing', () => {
    const parsed = theorem({ ...DESCENT, claim: TIGHT });
    expect(explain({ ...parsed, claims: [{ ...parsed.claims[0], right: parseFormula('L*D^2/9') }] })).toContain(
      '\n  gap <= L*D^2/9\n',
    );
  });

  it.each(['momentum/heavy-ball-counterexample', 'adam/regret-as-printed'])(
    'of %s is recomputed by the library',
    (id) => {
      const counterexample = check(id).counterexample!;
      const { measured, bound } = counterexample;
      expect(replay(id, counterexample).sides.at(-1)).toMatchObject({ measured, bound });
    },
  );
});

it('reports the failure frequency of an event with >= as a fraction of the allowed one', () => {
  const { claims } = check(theorem({ computation: coin, claim: 'P[heads >= c/2] >= 0.2' }), { quick: true });
  expect(claims[0].verdict).toBe('holds');
  expect(claims[0].tightness).toBeLessThan(1);
});

describe('numbers', () => {
  it.each([
    [1 / 6, '0.166667'],
    [1234567, '1.23457e6'],
    [0.00001, '1e-5'],
    [Number.POSITIVE_INFINITY, 'infinity'],
  ])('prints %d as %s', (x, text) => expect(formatNumber(x)).toBe(text));

  it('does not round a ratio of 0.99999 to 1', () => expect(formatRatio(0.99999)).toBe('0.99999'));

  it('adds digits only until the two sides differ', () => {
    expect(sidesText({ measured: '1.000000000000000000021', bound: '1' }).measured).toBe('1.00000000000000000002');
  });

  it.each([
    ['1.5', '<=', '1', '1 (exceeded by 50%)'],
    ['3e400', '<=', '1', '1 (exceeded by a factor of 3e400)'],
    ['0.5', '<=', '0', '0 (exceeded by 0.5)'],
    ['0.5', '>=', '1', '1 (the left side falls short by 50%)'],
    ['2', '=', '1', '1 (the sides differ by 1)'],
    ['Infinity', '<=', '1', '1'],
    ['1', '<=>', '0', 'false'],
  ] as const)('describes the violation of %s %s %s', (measured, relation, bound, text) => {
    expect(sideRows({ measured, bound }, relation)[1]).toEqual(['right side', text]);
  });
});
