/** Tests the use cases `worstCase`, `ask`, `prove`, `bestRate` and `verify` as the built package exports them. */
import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import { bestRate } from '../../src/api/bestRate.ts';
import type * as Entry from '../../src/index.ts';
import { solveSdp } from '../../src/numerics/sdp/solve.ts';
import { fromSdpa } from '../support/fromSdpa.ts';

const { ask, InstanceError, prove, theorem, UnsupportedError, verify, worstCase }: typeof Entry = await import(
  pathToFileURL(createRequire(import.meta.url).resolve('boundlab')).href
);

const ID = 'gd/convex-last-iterate-exact';
/**
 * L D^2 / (4 N + 2) at L = D = 1: Drori & Teboulle, Performance of first-order methods for smooth convex minimization,
 * 2014.
 */
const steps = 3;
const EXACT = 1 / 14;
/** The relative accuracy of values and certificates. */
const ACCURACY = 1e-6;
const close = (value: number): boolean => Math.abs(value / EXACT - 1) <= ACCURACY;

const descent = (claim: string) =>
  theorem({ title: 'Mine', assumes: ['convex', 'smooth(L)', 'minimizer'], method: 'x+ = x - ∇f(x)/L', claim });

describe('worstCase', () => {
  it('computes the worst case and a function that attains it', () => {
    const { status, value, worstFunction } = worstCase(ID, { steps });
    expect(status).toBe('solved');
    expect([value, worstFunction?.simulated ?? 0].map(close)).toEqual([true, true]);
  });

  it('refutes a bound only with a run that violates it', () => {
    const tooSmall = descent('gap <= L*D^2/100');
    expect(worstCase(tooSmall, { steps })).toMatchObject({ verdict: 'violated', outcome: 'failed' });
    expect(worstCase(tooSmall, { steps, valueOnly: true })).toMatchObject({ verdict: 'inconclusive' });
  });

  it.each([
    ['gap >= Delta/2', 'violated'],
    ['gap >= -Delta/2', 'holds'],
  ])('compares the lower bound %s with the smallest value', (claim, verdict) => {
    expect(worstCase(descent(claim), { steps: 1 }).verdict).toBe(verdict);
  });

  it('exports the SDP for other solvers', () => {
    expect(close(solveSdp(fromSdpa(worstCase(ID, { steps, export: true }).files!.sdpa!)).value)).toBe(true);
  });

  it('finds the best constant step size', () => {
    // Both branches of the worst case of one step, 1/(4 h + 2) and (1 - h)^2 / 2, are equal at h = 3/2.
    const { minimized, value } = worstCase('gd/convex-exact-all-steps', { steps: 1, minimize: 'h' });
    expect(Math.abs(minimized!.best / 1.5 - 1)).toBeLessThan(ACCURACY);
    expect(value).toBeCloseTo(1 / 8, 6);
  });

  it('rejects invalid options and theorems without a PEP', () => {
    expect(() => worstCase(ID, { steps: 0 })).toThrow(InstanceError);
    expect(() => worstCase(ID, { horizon: 2 } as never)).toThrow(/unknown field "horizon"/);
    expect(() => worstCase('adaptive/adagrad-diagonal-regret', { steps: 2 })).toThrow(UnsupportedError);
  });
});

describe('ask', () => {
  it('finds the formula for every horizon', () => {
    const [answer] = ask(ID, { proof: false });
    expect(answer).toMatchObject({ result: 'gap <= L*D^2/(4*k*h + 2)', status: 'certified' });
  });

  it('does not refute a bound that only a relaxation exceeds', () => {
    const relaxed = theorem({
      assumes: ['smooth(L)', 'pl(mu)'],
      method: 'x+ = x - ∇f(x)/L',
      claim: 'gap <= (1 - mu/L)^k*Delta/100',
    });
    const [{ relaxationReason, published, outcome }] = ask(relaxed, { proof: false, set: { mu: 0.1 } });
    expect(relaxationReason).toBeDefined();
    expect([published?.verdict, outcome]).toEqual(['inconclusive', 'inconclusive']);
  });
});

describe('prove', () => {
  it('exports a proof to LaTeX and Lean', () => {
    const { status, files } = prove(ID, { latex: true, lean: true });
    expect(status).toBe('proved');
    expect(files).toEqual({
      latex: expect.stringContaining('\\|\\nabla f(x_k) - \\nabla f(x_{k+1})\\|^{2}'),
      lean: expect.stringContaining('#print axioms'),
    });
  });

  it('keeps the expectation in the statement', () => {
    expect(prove('sgd/strongly-convex-additive-noise').statement).toMatch(/^E\[/);
  });

  it('computes the best linear rate', () => {
    // (1 - eta*mu)^2
    expect(bestRate('gd/strongly-convex-distance', { set: { L: 4, mu: 1, eta: 0.25 } }).rate).toBeCloseTo(0.5625, 6);
  });
});

describe('verify', () => {
  it('accepts a certificate, and rejects it with a smaller bound', () => {
    const { certificate, files } = worstCase(ID, { steps, certify: true });
    if (certificate?.status !== 'verified') throw new Error(certificate?.why);
    expect(close(certificate.decimal)).toBe(true);
    expect(verify(files!.certificate!)).toMatchObject({ status: 'verified', matchesTheorem: true });
    expect(verify({ ...files!.certificate!, upper: '1/15' })).toMatchObject({ status: 'not verified' });
  });

  it("compares a file with a user's theorem only if that theorem is given", () => {
    const mine = descent('gap <= L*D^2/(4*k + 2)');
    const { certificate } = worstCase(mine, { steps: 1, certify: true }).files!;
    const proof = prove(mine, { proofFile: true }).files!.proof!;
    expect(verify(certificate!)).toMatchObject({ status: 'verified', matchesTheorem: false });
    expect(verify(proof)).toMatchObject({ status: 'verified', matchesTheorem: false });
    expect(() => verify(JSON.stringify({ ...JSON.parse(proof), definition: undefined }))).toThrow(
      'Pass the file of that theorem as well',
    );
    for (const file of [certificate!, proof])
      expect(verify(file, { theorem: mine })).toMatchObject({ status: 'verified', matchesTheorem: true });
  });
});

it.each([worstCase, ask, prove])('%o reports progress and stops when it is cancelled', (useCase) => {
  const controller = new AbortController();
  const messages: string[] = [];
  const onProgress = ({ message }: { message: string }): void => {
    messages.push(message);
    controller.abort(new Error('cancelled'));
  };
  const control = { onProgress, signal: controller.signal };
  expect(() => useCase(descent('gap <= L*D^2/(4*k + 2)'), {}, control)).toThrow('cancelled');
  expect(messages).toHaveLength(1);
});
