import { describe, expect, it } from 'vitest';
import { UnsupportedError } from '../../../src/common/errors.ts';
import { pose } from '../../../src/engines/pep/formulate.ts';
import { backtrackingGradientDescent } from '../../../src/model/library/methods/backtrackingGradientDescent.ts';
import { gradientDescent } from '../../../src/model/library/methods/gradientSteps.ts';
import { method } from '../../../src/model/simulation/define/defineMethod.ts';
import { theoremUnderTest } from '../../../src/model/simulation/setup/theoremUnderTest.ts';
import type { LinearForm } from '../../../src/numerics/sdp/sdp.ts';
import { expectClose } from '../../support/expectClose.ts';
import { library } from '../../support/library.ts';
import { stated, type TestText } from '../../support/stated.ts';

const handbook = (id: string) => theoremUnderTest(id, library.theorems[id], library);

/** The value of a form where the basis vectors are numbers. */
function valueAt({ constant, gram, free }: LinearForm, basis: readonly number[], values: readonly number[]): number {
  const inner = gram.reduce((sum, [i, j, weight]) => sum + weight * basis[i] * basis[j], constant);
  return free.reduce((sum, [m, weight]) => sum + weight * values[m], inner);
}

describe('pose', () => {
  it('gives the values of the worked example', () => {
    const descent = stated({
      assumes: ['convex', 'smooth(L)', 'minimizer'],
      method: 'x+ = x - ∇f(x)/L',
      claim: 'gap <= L*D^2/(4*k + 2)',
    });
    const { sdp, bound, functions } = pose(descent, { horizon: 1, symbols: { L: 1, D: 1 } });
    expect(functions.f!.points).toMatchObject([
      { name: 'f*', x: [], g: [] },
      { name: 'f1', x: [1], g: [0, 1] },
      { name: 'f2', x: [1, -1], g: [0, 0, 1] },
    ]);
    const text = ({ constant, gram, free }: LinearForm): string => {
      const basis = ['x_0', 'g_0', 'g_1'];
      const products = gram.map(([i, j, weight]) => `${weight} <${basis[i]}, ${basis[j]}>`);
      return [...free.map(([m, weight]) => `${weight} F_${m}`), ...products, ...(constant ? [constant] : [])].join(
        ' + ',
      );
    };
    expect([sdp.order, sdp.free, sdp.constraints.length, text(sdp.objective), bound]).toEqual([
      3,
      2,
      7,
      '1 F_1',
      1 / 6,
    ]);
    expect(Object.fromEntries(sdp.constraints.map(({ name, form }) => [name, text(form)]))).toMatchObject({
      start: '1 <x_0, x_0> + -1',
      'f*, f1': '1 F_0 + -1 <x_0, g_0> + 0.5 <g_0, g_0>',
      'f1, f2': '1 F_1 + -1 F_0 + 0.5 <g_0, g_0> + 0.5 <g_1, g_1>',
    });
  });

  it.each([1, 2, 5, 10])('writes a program for gradient descent that the Huber function of %i steps satisfies', (N) => {
    const { sdp, bound, heights } = pose(handbook('gd/convex-last-iterate-exact'), { horizon: N });
    // All iterates on the linear part of slope 1 / (2N + 1): x_k = 1 - k slope.
    const slope = 1 / (2 * N + 1);
    const basis = [1, ...new Array<number>(N + 1).fill(slope)];
    const values = Array.from({ length: N + 1 }, (_, k) => (slope * (1 - k * slope) - slope ** 2 / 2) / heights[k]);
    for (const { form, name } of sdp.constraints)
      expect(valueAt(form, basis, values), name).toBeLessThanOrEqual(4 * Number.EPSILON);
    expectClose(valueAt(sdp.objective, basis, values), bound, { scale: 1, ulps: 8 });
  });

  it('has a row for each gradient and a condition for each ordered pair of points', () => {
    const { sdp } = pose(handbook('gd/convex-last-iterate-exact'), { horizon: 4 });
    expect(sdp.order).toBe(6);
    expect(sdp.constraints.length).toBe(6 * 5 + 1);
  });
});

const base = {
  title: 'a theorem of the test',
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  parameters: { eta: '1/L' },
  claim: 'gap <= L*D^2 / (4*k + 2)',
};
const refused = (text: TestText, horizon = 2): string => {
  try {
    pose(stated(text), { horizon });
  } catch (error) {
    if (error instanceof UnsupportedError) return error.message;
    throw error;
  }
  return 'formulated';
};

describe('a PEP is rejected for', () => {
  it('a step that depends on function values', () => {
    const parameters = { s: '1/L', b: '1/2', c: '1/2' };
    expect(refused({ ...base, parameters, method: backtrackingGradientDescent })).toMatch(/a branch on/);
  });

  it('an iterate treated as a vector, which would depend on the origin', () => {
    const decayed = method({
      title: 'weight decay',
      latex: '',
      parameters: { stepSize: ['scalar', 'eta'] },
      init: ({ space, oracle }, { stepSize }) => {
        const grad = space.zeros();
        return (x) => {
          oracle.gradient(x, grad);
          space.scale(x, space.scalar.of(0.9));
          space.subtractScaled(x, stepSize, grad);
        };
      },
    });
    expect(refused({ ...base, method: decayed })).toMatch(/not invariant under translation/);
  });

  it('an assumption without an interpolation condition, naming the classes that have one', () => {
    const assumes = [...base.assumes, 'hessian-lipschitz(M)'];
    expect(refused({ ...base, assumes, method: gradientDescent })).toMatch(
      /hessian-lipschitz together have no known interpolation condition. Interpolation conditions are available for .*convex \+ smooth, /,
    );
  });

  it('a lower bound on a mean of functions that need not be bounded below', () => {
    const assumes = ['finite-sum(n)', 'smooth(L)@each', 'bounded-below'];
    const claim = 'gradSquared <= 2*L*Delta';
    expect(refused({ ...base, assumes, claim, method: gradientDescent })).toMatch(/an average of functions from below/);
  });

  it('a bound without an initial condition', () => {
    expect(refused({ ...base, method: gradientDescent, claim: 'gradNorm <= 1/eta' })).toMatch(/no initial condition/);
  });

  it('a measured bound at a step where it is infinite', () => {
    const text = { ...base, method: gradientDescent, claim: 'gap <= L*|x - x*|^2/(k - 1)' };
    expect(refused(text, 1)).toMatch(/not finite at this step/);
    expect(refused(text, 2)).toBe('formulated');
  });

  it('a horizon that is not a positive integer, or needs too much memory', () => {
    const underTest = handbook('gd/convex-last-iterate-exact');
    for (const horizon of [0, -1, 1.5, Number.NaN])
      expect(() => pose(underTest, { horizon })).toThrow(/a positive integer, not/);
    expect(() => pose(underTest, { horizon: 1e6 })).toThrow(/GB/);
  });

  it('symbols that the theorem does not have, and values outside its region', () => {
    const underTest = handbook('gd/convex-last-iterate-exact');
    expect(() => pose(underTest, { horizon: 2, symbols: { mu: 1 } })).toThrow(/can be set are L, D, h, eta/);
    expect(() => pose(underTest, { horizon: 2, symbols: { h: 1.5 } })).toThrow(/h = 1.5 is outside its range \(0, 1\]/);
  });
});

describe('noise that is modeled by its moments', () => {
  const assumes = [...base.assumes, 'unbiased', 'bounded-variance(sigma2)'];
  const poseSgd = (claim: string, horizon: number) =>
    pose(stated({ title: 'SGD', assumes, method: 'x+ = x - g(x)/L', claim }), { horizon });

  it.each([
    ['distSquared <= D^2 + k*sigma2/L^2', 'is about every run'],
    ['E[max_{j<=k} |x_j - x*|^2] <= D^2 + k*sigma2/L^2', 'needs an expected maximum or minimum'],
    ['E[min_{j<=k} |x_j - x*|^2] >= D^2/9', 'needs an expected maximum or minimum'],
    ['E[dist] <= 3*E[dist_{k-1}] when k >= 1', 'has an expected norm as its bound'],
  ])('does not decide %s', (claim, reason) => {
    expect(() => poseSgd(claim, 2)).toThrow(reason);
  });

  it.each([
    ['E[min_{j<=k} |x_j - x*|^2] <= D^2', 2],
    ['E[dist] <= sqrt(D^2 + k*sigma2/L^2)', 2],
    ['E[gradNorm] <= 3*gradNorm0', 2],
    ['E[dist] <= 3*E[dist_{k-1}] when k >= 1', 1],
  ])('gives an upper bound for %s after %i iterations', (claim, horizon) => {
    expect(poseSgd(claim, horizon).relaxed).toContain('in expectation');
  });
});

describe('a Polyak step', () => {
  const underTest = handbook('gd/polyak-step-doubled');

  it('is rejected if its size is neither given nor used in the claim', () => {
    expect(() => pose(underTest, { horizon: 1, claim: 0 })).toThrow(/set it as taken/);
  });

  it('has a size within the range of its class if the claim uses it', () => {
    const { taken, L, mu } = pose(underTest, { horizon: 1, claim: 1 }).symbols;
    expect(taken * L).toBeGreaterThan(1);
    expect(taken * mu).toBeLessThan(1);
  });

  it('is the only one of its run', () => {
    expect(() => pose(underTest, { horizon: 2, claim: 0, symbols: { taken: 1.5 } })).toThrow(
      /one step can be analyzed/,
    );
  });

  it('is rejected for a method that has none', () => {
    const other = handbook('gd/strongly-convex-distance');
    expect(() => pose(other, { horizon: 1, symbols: { taken: 1 } })).toThrow(/cannot set "taken"/);
  });
});
