import { describe, expect, it } from 'vitest';
import { certify } from '../../../src/engines/pep/certificate/certify.ts';
import { verdictOf } from '../../../src/engines/pep/compareWithBound.ts';
import { exactEvidence } from '../../../src/engines/pep/evidence.ts';
import { exactnessOf } from '../../../src/engines/pep/exactness.ts';
import { answer, worstCase } from '../../../src/engines/pep/worstCase.ts';
import { operation } from '../../../src/language/ir/formula.ts';
import {
  gradientDescent,
  proximalPoint,
  stochasticGradientDescent,
} from '../../../src/model/library/methods/gradientSteps.ts';
import { inexactGradientDescent } from '../../../src/model/library/methods/inexact.ts';
import { method } from '../../../src/model/simulation/define/defineMethod.ts';
import { theoremUnderTest } from '../../../src/model/simulation/setup/theoremUnderTest.ts';
import { library } from '../../support/library.ts';
import { stated, type TestText } from '../../support/stated.ts';

const descent = (text: TestText) =>
  stated({
    assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
    method: gradientDescent,
    parameters: { eta: '1/L' },
    claim: 'gap <= Delta',
    ...text,
  });
const handbook = (id: string) => theoremUnderTest(id, library.theorems[id], library);

const closer = 'distSquared <= distSquared_{k-1} when k >= 1';
/** x_{k+1} = T x_k */
const iteration = method({
  title: 'fixed-point iteration',
  latex: '',
  parameters: {},
  init({ space, oracle }) {
    const image = space.zeros();
    return (x) => {
      oracle.operator('T').apply(x, image);
      space.copy(x, image);
    };
  },
});
const projection = method({
  title: 'projection',
  latex: '',
  parameters: {},
  init({ space, oracle }) {
    const inside = space.zeros();
    return (x) => {
      oracle.project(x, inside);
      space.copy(x, inside);
    };
  },
});
const decayed = (lambda: number) =>
  method({
    title: 'weight decay',
    latex: '',
    parameters: { stepSize: ['scalar', 'eta'] },
    init({ space, oracle }, { stepSize }) {
      const grad = space.zeros();
      return (x) => {
        oracle.gradient(x, grad);
        space.addScaled(grad, space.scalar.of(lambda), x);
        space.subtractScaled(x, stepSize, grad);
      };
    },
  });

describe('a measured right side', () => {
  it('fails for a constant step size with noise, or with an absolute error', () => {
    const noisy = {
      assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
      method: stochasticGradientDescent,
      claim: 'E[distSquared] <= distSquared_{k-1} when k >= 1',
    };
    const wrong = {
      assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'absolute-error(delta)'],
      method: inexactGradientDescent,
      claim: closer,
    };
    for (const about of [noisy, wrong]) expect(verdictOf(worstCase(descent(about), { horizon: 1 }))).not.toBe('holds');
  });

  it('still holds without them', () => {
    const { value } = worstCase(descent({ claim: closer }), { horizon: 1 });
    expect(Math.abs(value - 0.81)).toBeLessThan(1e-7);
  });

  it('is compared by the difference where both sides may be negative', () => {
    const verdict = (claim: string) => verdictOf(worstCase(descent({ claim }), { horizon: 1 }));
    expect(verdict('-gap_{k-1} <= -gap when k >= 1')).toBe('holds');
    expect(verdict('-gap <= -gap_{k-1} when k >= 1')).toBe('violated');
  });

  it('is compared by the difference where it is on the left, and 0 on the right', () => {
    const verdict = (claim: string) => verdictOf(worstCase(descent({ claim }), { horizon: 1 }));
    expect(verdict('gap - gap_{k-1} <= 0 when k >= 1')).toBe('holds');
    expect(verdict('gap_{k-1} - gap <= 0 when k >= 1')).toBe('violated');
  });

  it('of the Frank-Wolfe gap is attained on small and on large sets', () => {
    for (const diam of [Math.SQRT2, 1e-6]) {
      const worst = worstCase(handbook('composite/frank-wolfe'), { horizon: 3, claim: 2, symbols: { L: 0.1, diam } });
      expect(Math.abs(worst.value - 1)).toBeLessThan(1e-6);
    }
  });
});

describe('the formulation of a PEP', () => {
  it('does not reuse the subgradient of a proximal step if the oracle may return another', () => {
    const assumes = ['convex', 'lipschitz(G)', 'minimizer', 'proximable'];
    const underTest = descent({
      assumes,
      method: proximalPoint,
      parameters: { eta: '10*D/G' },
      claim: 'gradNorm <= G*D/D',
    });
    expect(Math.abs(worstCase(underTest, { horizon: 1 }).value - 1)).toBeLessThan(1e-6);
  });

  it('names the number of components if the theorem has no symbol for it', () => {
    const assumes = ['finite-sum', 'convex@each', 'smooth(L)@each', 'minimizer'];
    const underTest = descent({ assumes });
    expect(worstCase(underTest, { horizon: 1 }).symbols.n).toBe(2);
    expect(worstCase(underTest, { horizon: 1, symbols: { n: 4 } }).symbols.n).toBe(4);
  });

  it('rejects weight decay, however small', () => {
    for (const lambda of [1e-2, 5e-10, 1e-15, 1e-30])
      expect(() => worstCase(descent({ method: decayed(lambda) }), { horizon: 2 }), String(lambda)).toThrow(
        /translation/,
      );
  });

  it('constrains the values of a map, not its displacements', () => {
    const underTest = descent({
      assumes: ['lipschitz-operator(L)@T', 'fixed-point'],
      method: iteration,
      parameters: {},
      claim: 'dist <= L^k*D',
    });
    for (const L of [0.5, 2]) {
      const { value } = worstCase(underTest, { horizon: 2, symbols: { L } });
      expect(Math.abs(value / L ** 2 - 1)).toBeLessThan(1e-6);
    }
  });
});

describe('a set', () => {
  it('contains the zero of an operator, so a projection never moves away from it', () => {
    const underTest = descent({
      assumes: ['monotone@A', 'zero', 'constrained'],
      method: projection,
      parameters: {},
      claim: 'dist <= D',
    });
    expect(Math.abs(worstCase(underTest, { horizon: 1 }).value - 1)).toBeLessThan(1e-6);
  });
});

describe('symbols', () => {
  it.each([
    ['composite/frank-wolfe', { diam: -1 }, 'diam >= 0'],
    ['gd/convex-last-iterate-exact', { D: -1 }, 'D >= 0'],
    ['gd/convex-last-iterate-exact', { D: 1e-320 }, 'D with a magnitude between'],
    ['variance-reduction/saga-potential', { n: 2.5 }, 'an integer n >= 1'],
  ])('of %s are refused where they mean nothing: %j', (id, symbols, expected) => {
    expect(() => worstCase(handbook(id), { horizon: 1, symbols })).toThrow(expected);
  });
});

describe('units', () => {
  it('change neither a worst case nor its certificate', () => {
    const underTest = handbook('gd/strongly-convex-distance');
    for (const share of [1e-9, 0.1, 1 - 1e-5, 1 - 1e-9]) {
      const at = (L: number) => answer(underTest, { horizon: 5, symbols: { L, mu: share * L, eta: 0.1 / L } });
      const usual = at(1);
      for (const L of [1e-12, 3e-5, 7e8, 1e12]) {
        const found = at(L);
        expect(Math.abs(found.worst.value / usual.worst.value - 1), `L = ${L}, mu = ${share} L`).toBeLessThan(1e-9);
        expect(certify(underTest, found)).toMatchObject({ status: 'verified', claim: { proved: true } });
      }
    }
  });
});

describe('a worst case', () => {
  const underTest = handbook('gd/convex-last-iterate-exact');
  const worst = worstCase(underTest, { horizon: 2 }, { construct: true });

  it('is exact if a run attains its upper bound, and otherwise one-sided', () => {
    expect(worst).toMatchObject({ exactness: 'exact', boundedBy: 'bracket' });
    expect(worstCase(underTest, { horizon: 2 })).toMatchObject({ exactness: 'at most' });
    expect(exactnessOf({ ...worst, upper: Number.POSITIVE_INFINITY, status: 'inconclusive' })).toEqual({
      exactness: 'at least',
    });
    expect(exactnessOf(worst, worst.value)).toMatchObject({ exactness: 'exact', boundedBy: 'certificate' });
  });

  it('is a contradiction where a run exceeds a proved bound', () => {
    expect(exactnessOf(worst, 0.99 * worst.value)).toMatchObject({
      exactness: 'contradiction',
      boundedBy: 'certificate',
    });
  });

  it('whose relaxation exceeds the bound is reported as inconclusive', () => {
    const { theorem, ...others } = handbook('gd/pl-linear');
    const [claim] = theorem.claims;
    const lower = { ...theorem, claims: [{ ...claim, right: operation('multiply', 0.8, claim.right) }] };
    const [finding] = exactEvidence({ ...others, theorem: lower }, 'default');
    expect(finding).toMatchObject({
      verdict: 'inconclusive',
      reason: expect.stringMatching(/^a relaxation allows up to 1\.\d+ times the bound/),
    });
  });

  it('is correct for step sizes near zero', () => {
    const claimed = stated({
      assumes: ['convex', 'lipschitz(G)', 'minimizer'],
      method: ['x+ = x - step*∇f(x)'],
      parameters: { a: '[0, 1]', T: '2' },
      where: { step: 'a if k = 0 else 1/10' },
      claim: 'gap <= G*D',
    } as never);
    for (const a of [1e-4, 1e-8, 1e-9, 1e-10, 5.3e-11, 1e-11, 1e-13, 0]) {
      const { status, value } = worstCase(claimed, { horizon: 2, symbols: { a } });
      // On |x|, both steps reduce the distance.
      expect(status).toBe('solved');
      expect(value).toBeCloseTo(0.9 - a, 7);
    }
  });
});
