/** Tests that an error in an assumption names its field, and quotes what the user wrote. */
import { expect, it } from 'vitest';
import { theorem } from '../../../../src/model/reader/theorem.ts';

it('names the claim that has a malformed assumption', () => {
  const read = () =>
    theorem({
      assumes: ['convex', 'smooth(L)'],
      method: 'x+ = x - ∇f(x)/L',
      // @ts-expect-error The closing parenthesis is missing.
      claims: { bounded: { claim: '|∇f(x)| <= G', assumes: ['lipschitz(G'] } },
    });
  expect(read).toThrow(/claims\.bounded\.assumes: .*"lipschitz\(G"/);
});

it('refuses a condition on another function in a claim about stability', () => {
  const read = () =>
    theorem({
      assumes: ['convex@each', 'smooth(L)@each', 'lipschitz(G)@each', '|∇p(x)| <= B*|x|'],
      method: 'x+ = x - g(x)/L',
      claim: 'E[argStability] <= 2*G*k/(L*n)',
    });
  expect(read).toThrow('need not hold for the empirical risk');
});

it.each(['E[f(x) - f*] <= L*D^2/(4*k + 2)', 'P[f(x) - f* > L*D^2] <= 1/2'])(
  'does not read g(x) as the exact gradient in the claim %s',
  (claim) => {
    const spec = { method: 'x+ = x - g(x)/L', claim };
    expect(() => theorem({ ...spec, assumes: ['convex', 'smooth(L)'] })).toThrow('nothing is assumed about them');
    expect(() => theorem({ ...spec, assumes: ['convex', 'smooth(L)', 'unbiased'] })).not.toThrow();
  },
);
