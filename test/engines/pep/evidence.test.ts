import { describe, expect, it } from 'vitest';
import { check } from '../../../src/engines/check/check.ts';
import { verdictOf } from '../../../src/engines/pep/compareWithBound.ts';
import { exactEvidence } from '../../../src/engines/pep/evidence.ts';
import { worstCase } from '../../../src/engines/pep/worstCase.ts';
import { gradientDescent } from '../../../src/model/library/methods/gradientSteps.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';
import { theoremUnderTest } from '../../../src/model/simulation/setup/theoremUnderTest.ts';
import { library } from '../../support/library.ts';

/**
 * The exact worst case of gradient descent on smooth strongly convex functions, times a factor. A quadratic gives
 * 1 - (1 - h/kappa)^(2k + 1) of it only: with kappa >= 4 and few steps samples stay far below.
 *
 * source  Taylor, Hendrickx & Glineur, Smooth strongly convex interpolation and exact worst-case performance of
 *         first-order methods, 2017, Section 4.1 (conjecture)
 */
const stated = (factor: string) =>
  theorem({
    title: 'gradient descent, smooth strongly convex, gap from the distance',
    source: 'notes: Taylor, Hendrickx & Glineur 2017',
    assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
    method: gradientDescent,
    parameters: { T: '1..2', h: '[0.5, 1]', eta: 'h/L' },
    claim: `gap <= ${factor} * L*D^2/2 * 1/(1 + kappa*((1 - h/kappa)^(-2*k) - 1)) when kappa >= 4 and k >= 1`,
    mutants: { 'L*D^2 / 1000': 'a hundredth' },
  });

describe('the stage of exact worst cases', () => {
  it('refutes a bound that no sample refutes, and says where', () => {
    const text = stated('0.95');
    const sampled = check('test', text, library, { skip: ['worstCase', 'proof'] });
    expect(sampled.claims[0]).toMatchObject({ verdict: 'holds' });

    const verdict = check('test', text, library, { skip: ['proof'] });
    expect(verdict).toMatchObject({
      verdict: 'violated',
      stages: { randomTests: 'holds', search: 'not-applicable', worstCase: 'violated' },
    });
    expect(verdict.claims[0].reason).toMatch(
      /after 1 step, with .*the worst case over smooth strongly convex functions is/,
    );
    expect(verdict.worstCases[0].boundOverWorst).toBeCloseTo(0.95, 6);
  });

  const descent = { title: 'gradient descent', method: gradientDescent };

  it('is violated if a run on the worst-case function exceeds the bound', () => {
    const low = theorem({
      ...descent,
      assumes: ['smooth(L)', 'minimizer'],
      parameters: { eta: '2.5/L' },
      claim: 'gap <= L*D^2 / 10',
    });
    const [finding] = exactEvidence(theoremUnderTest('x', low, library), 'default');
    expect(finding).toMatchObject({ verdict: 'violated', worst: [{ horizon: 1 }, { horizon: 2 }] });
  });

  it('is inconclusive if the SDP seems unbounded and no function was run', () => {
    const free = theorem({
      ...descent,
      assumes: ['convex', 'minimizer'],
      parameters: { eta: '1' },
      claim: 'dist <= D',
    });
    const [finding] = exactEvidence(theoremUnderTest('x', free, library), 'default');
    expect(finding).toMatchObject({
      verdict: 'inconclusive',
      reason: expect.stringMatching(/seems unbounded, but no counterexample/),
    });
  });

  it('finds no worst case above the exact bound', () => {
    const [finding] = exactEvidence(theoremUnderTest('test', stated('1'), library), 'full');
    expect(finding).toMatchObject({ verdict: 'holds' });
    if ('worst' in finding)
      for (const { boundOverWorst } of finding.worst) expect(Math.abs(boundOverWorst - 1)).toBeLessThan(1e-6);
  });

  it.each(['sgd/convex-lipschitz-average-fixed-step', 'sgd/strongly-convex-additive-noise'])(
    'finds %s to hold from its conditions in expectation, in any units',
    (id) => {
      const underTest = theoremUnderTest(id, library.theorems[id], library);
      const units: Record<string, number> = id.includes('lipschitz') ? { G: 0.5, D: 2 } : { L: 0.5, sigma2: 4, D: 2 };
      for (const symbols of [{}, units])
        for (const horizon of [1, 2, 4])
          expect(verdictOf(worstCase(underTest, { horizon, symbols })), JSON.stringify(symbols)).toBe('holds');
    },
  );

  it('says why it does not apply', () => {
    const [finding] = exactEvidence(
      theoremUnderTest('x', library.theorems['online/exponentiated-gradient'], library),
      'default',
    );
    expect(finding).toEqual({ why: expect.stringMatching(/^it uses the dimension/) });
  });
});

describe('a worst case that is 0 but for rounding', () => {
  it('is not contradicted by the rounding of a run', () => {
    const twoForms = theorem({
      title: 'two ways to write momentum',
      source: 'folklore',
      assumes: ['smooth(L)', 'minimizer'],
      method: ['v+ = beta*v + ∇f(x)', 'x+ = x - eta*v+', 'y+ = y - eta*∇f(y) + beta*(y - y-)', 'y0 = x0'],
      parameters: { beta: '[0, 0.95]', h: '(0, 1]', eta: 'h/L', T: '1..20' },
      claim: '|x - y| <= 0.001*D',
    });
    const { exactness } = worstCase(theoremUnderTest('x', twoForms, library), { horizon: 20 }, { construct: 'rough' });
    expect(exactness).toBe('at most');
  });
});
