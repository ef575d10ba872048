/** mathjs recomputes a counterexample before it is reported, or the verdict says why it cannot. */

import { gaussian, quadratic } from 'boundlab/scenarios';
import { expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { BoundlabError } from '../../../../src/common/errors.ts';
import { referenceSides } from '../../../../src/engines/testing/reference/recompute.ts';
import { soleSymbol } from '../../../../src/language/ir/formula.ts';
import { on } from '../../../../src/model/definitions/caseSpec.ts';
import type { Theorem } from '../../../../src/model/definitions/theorem.ts';
import { resolveDeclaredCase } from '../../../../src/model/simulation/setup/declaredCase.ts';
import { stated, type TestText } from '../../../support/stated.ts';

const CONVEX = ['convex', 'smooth(L)', 'minimizer'];
const DESCENT = { assumes: CONVEX, method: 'x+ = x - ∇f(x)/L' };
const VECTORS = { d: '2..3', u: '[-1, 1]^d', v: '[-1, 1]^d' };

const verdictOf = (theorem: Theorem) => check(theorem, { quick: true });

function counterexampleTo(text: TestText) {
  const { verdict, counterexample } = verdictOf(stated(text).theorem);
  expect(verdict).toBe('violated');
  return counterexample!;
}

it('computes both sides of a claim about a run', () => {
  const underTest = stated({
    assumes: CONVEX,
    method: ['m+ = m/2 + ∇f(x)', 'x+ = x - m+/(2*L)'],
    claim: 'gap <= L*sum_{j<k} |x_j - x*|^2',
    examples: on(quadratic({ spectrum: [2], start: [1] }), { T: 2 }),
  });
  const sides = referenceSides(
    underTest,
    underTest.theorem.claims[0],
    resolveDeclaredCase(underTest, underTest.theorem.tight[0]),
    1,
  );
  // On f = x^2 from 1: m_1 = 2, and x_1 = 1 - 2/4.
  expect(sides.map(Number)).toEqual([0.25, 2]);
});

it.each([
  ['a deterministic method', { ...DESCENT, claim: 'gap <= L*D^2/(8*k + 2)' }],
  ['a theorem about data', { parameters: VECTORS, claim: '|u + v|^2 <= |u|^2 + |v|^2' }],
])('recomputes a counterexample to %s', (_, text) => {
  const counterexample = counterexampleTo(text);
  expect(counterexample.recomputed).toBe(true);
  expect(counterexample.notRecomputedBecause).toBeUndefined();
});

const SGD = {
  assumes: [...CONVEX, 'unbiased', 'bounded-variance(sigma2)'],
  method: 'x+ = x - g(x)/L',
  examples: on(quadratic({ spectrum: [1], start: [1] }), gaussian({ sigma2: 4 }), { T: 2 }),
};

it.each([
  ['a random run', { ...SGD, claim: 'gap <= L*D^2/2' }, '"g(x)" is outside its reach'],
  ['an expectation', { ...SGD, claim: 'E[gap] <= L*D^2/2' }, 'the claim is about many runs'],
])('says why it cannot recompute %s', (_, text, reason) => {
  expect(counterexampleTo(text)).toMatchObject({ recomputed: false, notRecomputedBecause: reason });
});

function expectInternalError(theorem: Theorem): void {
  expect(() => verdictOf(theorem)).toThrow(
    expect.toSatisfy((error) => !(error instanceof BoundlabError) && error.message.includes('two evaluators disagree')),
  );
}

it('raises an internal error if a miscompiled method violates a true claim', () => {
  const claim = 'gap <= L*D^2/(4*k + 2)';
  const { theorem } = stated({ ...DESCENT, claim });
  const slower = stated({ ...DESCENT, method: 'x+ = x - ∇f(x)/(4*L)', claim }).theorem.method!;
  expectInternalError({ ...theorem, method: Object.create(theorem.method!, { init: { value: slower.init } }) });
});

it('raises an internal error if a miscompiled quantity of data violates a true claim', () => {
  const { theorem } = stated({ parameters: VECTORS, claim: '|u + v| <= |u| + |v|' });
  const observe: Theorem['computation'] = (setup, context) => {
    const observation = theorem.computation!(setup, context);
    return {
      ...observation,
      rows: observation.rows.map((measurements) => ({ ...measurements, [soleSymbol(theorem.claims[0].left)!]: 9 })),
    };
  };
  expectInternalError({ ...theorem, computation: observe });
});
