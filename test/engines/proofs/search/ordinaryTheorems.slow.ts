/** Tests the proofs that `check` finds for the theorems of deep learning, as papers state them. */

import { describe, expect, it } from 'vitest';
import { proofStage } from '../../../../src/engines/check/proofStage.ts';
import { printProof, proofLatex, UNPRINTED } from '../../../../src/engines/proofs/print/latex.ts';
import { proveClaim } from '../../../../src/engines/proofs/prove.ts';
import { specFromJson } from '../../../../src/model/reader/json.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { byTier } from '../../../support/tiers.ts';
import { residualSizes } from '../print/printedSteps.ts';
import { DEVELOPMENT_SET } from './developmentSet.ts';
import { INDEPENDENT_SET } from './independentSet.ts';
import { NESTEROV_INVARIANT, type Statement, statementOf, variantOf } from './ordinaryTheorem.ts';

const ALL = { ...DEVELOPMENT_SET, ...INDEPENDENT_SET };

const read = (statement: Statement, invariant?: string) =>
  theorem({ ...specFromJson(statementOf(statement)), ...(invariant && { proof: { invariant } }) });

const stage = (statement: Statement, invariant?: string) => proofStage(read(statement, invariant), [0]);

function proved(statement: Statement, invariant?: string) {
  const defined = read(statement, invariant);
  const { proof = [], region = [] } = proveClaim(defined, defined.claims[0], {});
  const lines = printProof(defined, defined.claims[0], proof, region);
  return { defined, proof, lines, latex: proofLatex(lines) };
}

const sgd = (...where: string[]): Statement => ({
  method: 'x+ = x - eta*g(x)',
  assumes: ['L-smooth', 'bounded-below', 'unbiased', 'bounded-variance(sigma^2)'],
  where,
  claim: 'E[mean_{j<k} |∇f(x_j)|^2] <= 2*Delta/(eta*k) + L*eta*sigma^2',
});

describe('the search of check', { timeout: 60_000 }, () => {
  it.each(
    byTier({
      gate: ['sgd-pl-exponential', 'decaying-log', 'decaying-pl-max', 'usam-pl-joint', 'heavy-ball-nonconvex'],
      // The budget of check does not suffice for these two.
      robustness: Object.keys(ALL).filter((name) => !['error-feedback', 'compressed-differences-root'].includes(name)),
    }),
  )('proves %s', (name) => {
    expect(stage(ALL[name]).outcome).toBe('holds');
  });

  it.each(byTier({ gate: ['decaying-log'], robustness: Object.keys(ALL) }))(
    'does not prove the variant of %s',
    (name) => {
      expect(stage(variantOf(ALL[name])).records).toEqual([]);
    },
  );

  it.each([
    ['c > 0', 'eta <= min(1/L, c)'],
    ['M > 0', 'eta <= 1/max(L, M)'],
    ['eta > 0', 'rho >= 0', 'L*eta + L^2*rho^2 <= 1'],
    ['eta > 0', 'tau ∈ ℕ', 'eta*L + eta^2*L^2*tau*(tau - 1) <= 1'],
    ['0 < a < 1', 'eta <= 1/(L + L*sqrt((1 - a)/a))'],
  ])('proves the bound of SGD under %s, %s', (...where) => {
    expect(stage(sgd(...where)).outcome).toBe('holds');
  });

  it('uses a condition with a root in full', () => {
    const statement = {
      method: 'x+ = x - ∇f(x + rho*∇f(x))/L',
      assumes: ['L-smooth', 'bounded-below'],
      where: ['0 < a < 1', 'rho <= sqrt((1 - a)/(1 + a))/L'],
      claim: 'mean_{j<k} |∇f(x_j)|^2 <= (1 + a)*L*Delta/(a*k)',
    };
    expect(stage(statement).outcome).toBe('holds');
  });

  it('estimates the sum of the steps by an integral, with iterations that are counted from 1', () => {
    const method = 'x_{t+1} = x_t - c/sqrt(t)*g(x_t); t >= 1';
    const claim = 'min_{1<=t<=T} E[|∇f(x_t)|^2] <= (Delta + L*sigma^2*c^2*(1 + log(T)))/(c*(sqrt(T + 1) - 1))';
    expect(stage({ ...sgd('c <= 1/L'), method, claim }).outcome).toBe('holds');
  });

  it('names a hypothesis that it could not use, and does not blame the Lyapunov function', () => {
    const where = ['eta > 0', 'exp(eta) <= 2'];
    const defined = read({ method: 'x+ = x - eta*∇f(x)', assumes: ['smooth(1)'], where, claim: 'f(x) <= f(x0)' });
    expect(proveClaim(defined, defined.claims[0], { partial: false })).toMatchObject({
      failure: 'unsupported',
      why: 'the search could not use the hypothesis "exp(eta) <= 2" in full, and found no proof without it',
    });
  });
});

describe('an invariant without multipliers', { timeout: 60_000 }, () => {
  const potential = (weight: string) => `gap + ${weight}*sum_{j<k} |∇f(x_j)|^2 <= Delta + k*L*eta^2*sigma^2/2`;

  it('is completed by check, even for a claim that gets no search', () => {
    expect(proofStage(read(sgd('eta <= 1/L'), potential('eta/2')), []).outcome).toBe('holds');
  });

  it.each([
    ['is not kept by a step', potential('eta')],
    ['does not imply the claim', potential('eta/4')],
  ])('is rejected, and not replaced, if it %s', (_, invariant) => {
    expect(stage(sgd('eta <= 1/L'), invariant)).toMatchObject({
      outcome: 'violated',
      why: expect.stringContaining('no multipliers show that the invariant'),
    });
  });

  it('may compare norms, have its larger side first, and lead to a looser bound', () => {
    const method = 'x+ = x - ∇f(x)/L';
    const statement = {
      method,
      assumes: ['L-smooth', 'strongly-convex(mu)'],
      where: [],
      claim: '|x - x*| <= exp(-k*mu/L)*D',
    };
    const invariant = '(1 - mu/L)^k*D >= |x - x*|';
    expect(proved(statement, invariant).proof).toMatchObject([{ invariant, bound: '(1 - mu/L)^k*D' }]);
  });

  it('gives a proof for non-convex momentum that fits in a paper, and whose printed steps add up', async () => {
    const { defined, proof, lines, latex } = proved(ALL['nesterov-nonconvex'], NESTEROV_INVARIANT);
    expect(proof).toMatchObject([{ invariant: NESTEROV_INVARIANT }]);
    expect(Buffer.byteLength(latex)).toBeLessThan(6000);
    expect(residualSizes(defined, proof, lines.proof)).toEqual([0, 0, 0]);
    await expect(`${latex}\n`).toMatchFileSnapshot('../print/printed/nesterov-nonconvex.tex');
  });
});

describe('a found proof', { timeout: 60_000 }, () => {
  it('has the coefficients of the textbook, and no heading for a case that cannot occur', () => {
    const { latex } = proved(sgd('c > 0', 'eta <= min(1/L, c)'));
    expect(latex).toContain(String.raw`f(x_k) - f^\star + \frac{\eta}{2}\, \sum_{j < k} \|\nabla f(x_j)\|^{2}`);
    expect(latex).toContain(String.raw`The hypotheses exclude $\eta > \frac{1}{L}$`);
    expect(latex).not.toContain('Case');
  });

  it('has one induction for both regimes of a tuned step size', () => {
    const { proof, latex } = proved(ALL['sgd-tuned-min']);
    expect(proof).toMatchObject([{ bound: expect.stringContaining('2*Delta/(min(1/L, ') }]);
    expect(latex.match(/We show by induction/g)).toHaveLength(1);
  });

  it.each([
    ['sam-pl', String.raw`\xi_2`],
    ['decaying-log', 'the bound on a harmonic sum'],
  ])('is printed in full: %s', (name, text) => {
    const { latex } = proved(ALL[name]);
    expect(latex).toContain(text);
    expect(latex).not.toContain(UNPRINTED);
  });
});
