import { describe, expect, it } from 'vitest';
import { theoremFromJson } from '../../../src/model/reader/json.ts';
import { verdictWithoutSearch } from '../../support/verdictWithoutSearch.ts';

const SUM = ['finite-sum(n)', 'strongly-convex(mu)@each', 'smooth(L)@each', 'variance-at-minimizer(sigma2)'];

describe('a method in the notation of its paper', () => {
  it.each<[string, string, string[], string, string]>([
    [
      'Nesterov',
      String.raw`y_k = x_k + \frac{k-1}{k+2}(x_k - x_{k-1}); x_{k+1} = y_k - \frac{1}{L} \nabla f(y_k)`,
      ['convex', 'smooth(L)'],
      'f(x) - f* <= 2*L*D^2/(k + 1)^2',
      'f(x) - f* <= L*D^2/(k + 1)^3',
    ],
    [
      'SAGA',
      't_i0 = ∇f_i(x0); i ~ 1..n; x+ = x - (∇f_i(x) - t_i + mean_j t_j)/(3*L); t_i+ = ∇f_i(x)',
      SUM,
      'E[|x - x*|^2] <= D^2 + 2*n/(3*L)*Delta',
      'E[|x - x*|^2] <= D^2/2^k',
    ],
    [
      'local steps',
      'y_i = x; 3 times: y_i = y_i - ∇f_i(y_i)/L; x+ = mean_i y_i',
      SUM,
      '|x - x*| <= D + 2*sqrt(sigma2)/mu',
      '|x - x*| <= D',
    ],
    [
      'Point-SAGA',
      'i ~ 1..n; z = x + (t_i - mean_j t_j)/L; x+ = prox(f_i/L, z); t_i+ = L*(z - x+); q+ = t_i+ - ∇f_i(x+)',
      [...SUM, 'minimizer'],
      '|q| <= 1e-9*(L*D + sqrt(sigma2))',
      'E[|x - x*|^2] <= D^2',
    ],
    [
      'an inexact gradient step',
      'any d: |d - ∇f(x)| <= eps*|∇f(x)|; x+ = x - d/L',
      ['smooth(L)', 'minimizer'],
      'gap+ <= gap',
      'gap+ <= gap - gradSquared/(2*L)',
    ],
    [
      'the same with a number for its error',
      'any d: |d - ∇f(x)| <= |∇f(x)|/2; x+ = x - d/L',
      ['smooth(L)', 'minimizer'],
      'gap+ <= gap - 0.375*gradSquared/L',
      'gap+ <= gap - 0.38*gradSquared/L',
    ],
  ])('%s can be checked', (_, method, assumes, holds, fails) => {
    const verdicts = [holds, fails].map((claim) => {
      const inline = theoremFromJson({ method, assumes, claim, parameters: { T: '1..3' } });
      return verdictWithoutSearch(inline);
    });
    expect(verdicts).toEqual(['holds', 'violated']);
  });
});
