/** Tests the coverage, the sizes and the formulas of products. `survey/scenarios.slow.ts` audits their constants. */

import { describe, expect, it } from 'vitest';
import { products } from '../../scenarios/products/products.ts';
import { requirement } from '../../src/model/problems/assumption.ts';
import { sample } from '../../src/model/problems/generators.ts';
import { candidates } from '../../src/model/simulation/setup/registry.ts';
import { plainKernels } from '../../src/numerics/kernels.ts';
import { library } from '../support/library.ts';
import { CELLS, findGaps } from './combinations.ts';

describe('the grid of ordinary assumptions', () => {
  it('has gaps only for online problems', () => {
    const { empty, special, unscaled } = findGaps(library);
    expect(CELLS).not.toHaveLength(0);
    expect(empty.length).toBeLessThanOrEqual(8);
    expect(unscaled.length).toBeLessThanOrEqual(8);
    expect(special).toEqual([]);
    expect([...empty, ...unscaled].filter((name) => !name.includes('online'))).toEqual([]);
  });
});

describe('a product', () => {
  const productsFor = (...assumptions: string[]): string[] =>
    candidates(library, { assumptions: assumptions.map(requirement), claims: [] }, 'test', 'all')[0]
      .scenarios.map(([name]) => name)
      .filter((name) => name in products);

  it('is a sum or has a term only if the assumptions mention that', () => {
    expect(productsFor('convex', 'smooth')).toEqual(['products/parabola-single-free', 'products/huber-single-free']);
    expect(productsFor('smooth@each', 'composite')).toContain('products/dent-weighted-l1');
  });

  it('keeps its properties if it starts at the minimizer', () => {
    for (const [name, product] of Object.entries(products)) {
      const { start, minimizer, facts } = product.build({ ...sample(product.instance, 1), D: 0 });
      expect(start, name).toEqual(minimizer);
      expect(Object.keys(facts), name).toEqual(product.properties);
      expect(Object.values(facts).flat().every(Number.isFinite), name).toBe(true);
    }
  });

  it('has a log-spaced spectrum in any dimension', () => {
    const d = 1001;
    const { objective } = products['products/parabola-single-free'].build({ d, flattest: 1e-10 });
    const gradient = new Float64Array(d);
    objective!.float64(plainKernels).gradient(new Float64Array(d).fill(1), gradient);
    for (const j of [0, 1, 500, 1000]) expect(Math.log10(gradient[j])).toBeCloseTo(-j / 100, 10);
  });

  it('has at most the condition number kappa', () => {
    const instance = { d: 3, kappa: 100, asymmetry: 4, weight: 5, flattest: 1e-6 };
    const { facts } = products['products/parabola-weighted-free'].build(instance);
    expect(facts['smooth@each'][0] / facts['strongly-convex@each'][0]).toBeCloseTo(100, 10);
  });

  it('has the values that its formula gives by hand', () => {
    const product = products['products/huber-weighted-l1'];
    const instance = { d: 2, flattest: 0.25, asymmetry: 2, n: 3, share: 0.1, tilt: 3, weight: 0.5, pull: 4, offset: 2 };
    expect(product.formula).toBe(
      'f_i(x) = w_i*sum_j c_j*phi(u_j) + b_i*u_1 + s*x_1, u = x - center*e_1, h(x) = penalty*sum_j |x_j|',
    );
    expect(product.formulaData?.(instance)).toEqual({
      c: [1, 0.25],
      w: [0.5, 1, 1],
      b: [2, -1, -1],
      s: -4,
      center: 1,
      penalty: 4,
      'phi(u)': '0.125 - 0.5*(u + 0.5) if u <= -0.5, else u^2/2 if u <= 1, else 0.5 + (u - 1)',
    });
    const { value } = product.build(instance).components![0].float64(plainKernels);
    expect(value(Float64Array.of(3, -1))).toBe(0.5 * (1.5 + 0.25 * 0.375) + 2 * 2 - 4 * 3);
  });
});
