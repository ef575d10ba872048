/** Tests that degenerate claims and methods end in a verdict or a diagnostic, and not in an internal error. */
import { expect, it } from 'vitest';
import { boundlab } from './boundlab.ts';

const GD = 'x_{k+1} = x_k - ∇f(x_k)/L';
const SMOOTH = ['--assume', 'convex', 'L-smooth'];

it('checks an identity whose PEP has no interpolation points', async () => {
  const claim = '2/L*<∇f(x), x - u> <= |∇f(x)|^2/L^2 + |x - u|^2 - |x+ - u|^2';
  const result = await boundlab(['check', 'x+ = x - ∇f(x)/L', ...SMOOTH, '--where', 'u ∈ ℝ^d', '--claim', claim]);
  expect(result).toMatchObject({ status: 0 });
});

it('proves a claim that gives no term of a Lyapunov function', async () => {
  const result = await boundlab(['prove', GD, ...SMOOTH, 'lipschitz(G)', '--claim', '|∇f(x_0)|^2 <= G^2']);
  expect(result).toMatchObject({ status: 0 });
});

it.each([
  ['prove', GD, '|∇f(x_T)| <= eps', '|∇f(x_0)|^2 <= eps^2'],
  ['check', `${GD}; y_{k+1} = y_k - ∇f(y_k)/L`, 'x_0, y_0 ∈ ℝ^d', '|x_k - y_k|^2 <= |x_0 - y_0|^2/(k + 1)'],
])('has no internal error in %s %s where %s', async (command, method, where, claim) => {
  const { stdout, stderr } = await boundlab([command, method, ...SMOOTH, '--where', where, '--claim', claim]);
  expect(stdout + stderr).not.toContain('internal error');
});

it.each(['W_{ij,k}', 'W_{i,j+1}'])('rejects the mixing weight %s', async (weight) => {
  const method = `z_i+ = sum_j ${weight}*z_j - ∇f_i(z_i)/L; x+ = mean_i z_i+`;
  const assumptions = [...SMOOTH, 'doubly-stochastic', 'finite-sum(n)'];
  const result = await boundlab(['check', method, ...assumptions, '--claim', 'gap <= L*D^2']);
  expect(result).toMatchObject({ status: 2, stderr: expect.stringContaining('mixing matrix is out of range') });
});
