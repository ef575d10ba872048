import { composite } from './composite.ts';
import type { Family } from './example.ts';
import { fixedPoints } from './fixedPoints.ts';
import { inclusions } from './inclusions.ts';
import { nonconvex } from './nonconvex.ts';
import { unconstrained } from './unconstrained.ts';

/** Two convex sets that meet in x*. */
const twoSets = ['convex@p', 'p(x) = 0', 'convex@q', 'q(x) = 0', 'minimizer'];
const where = { 'f(x)': 'p(x) + q(x)' };

export const lowDimension: Family = {
  alternate_projections: {
    where,
    assumes: twoSets,
    method: 'x+ = prox(q, prox(p, x))',
    claim: '|x - prox(p, x)|^2 <= |x0 - x*|^2',
    steps: 4,
    published: 10,
    found: 0.049087,
    dimension: 2,
  },
  averaged_projections: {
    where,
    assumes: twoSets,
    method: 'x+ = (prox(p, x) + prox(q, x))/2',
    claim: '|prox(q, x) - prox(p, x)|^2 <= |x0 - x*|^2',
    steps: 4,
    published: 10,
    found: 0.154968,
    dimension: 2,
  },
  dykstra: {
    where,
    assumes: twoSets,
    method: ['y = prox(p, x + a)', 'a+ = x + a - y', 'x+ = prox(q, y + b)', 'b+ = y + b - x+'],
    claim: '|x - prox(p, x)|^2 <= |x0 - x*|^2',
    steps: 4,
    published: 10,
    found: 0.0655032,
    dimension: 3,
  },
  inexact_gradient: {
    assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
    method: ['any d: |d - ∇f(x)| <= eps*|∇f(x)|', 'x+ = x - 2/((1 + eps)*L + (1 - eps)*mu)*d'],
    claim: 'f(x) - f* <= (((1 + eps)*L - (1 - eps)*mu)/((1 + eps)*L + (1 - eps)*mu))^(2*k)*(f(x0) - f*)',
    steps: 6,
    at: { L: 1, mu: 0.1, eps: 0.1 },
    dimension: 1,
  },
  frank_wolfe: { ...composite.frank_wolfe, dimension: 6 },
  gradient_descent: { ...nonconvex.gradient_descent, dimension: 1 },
  halpern_iteration: { ...fixedPoints.halpern_iteration, published: 10, dimension: 1 },
  optimized_gradient: { ...unconstrained.optimized_gradient, dimension: 1 },
  proximal_point: { ...inclusions.proximal_point, parameters: { eta: '2.2' }, steps: 11, dimension: 2 },
};
