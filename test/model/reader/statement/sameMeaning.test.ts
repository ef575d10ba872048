/** A statement means the same under other letters, in a system, and with a definition in another place. */

import { expect, it } from 'vitest';
import { type TheoremJson, theoremFromJson } from '../../../../src/model/reader/json.ts';
import { verdictWithoutSearch } from '../../../support/verdictWithoutSearch.ts';

const read = (json: TheoremJson): string => theoremFromJson(json).reading().join('\n');
const loop = (step: string): string => `y_{k,0} = x_k; y_{k,j+1} = y_{k,j} - ${step}; x_{k+1} = y_{k,1}`;

it.each([
  ['g(y_{k,j})', false],
  ['∇f(y_{k,j}; ξ_{k,j})', true],
])('takes %s in a system to be unbiased: %s', (gradient, isUnbiased) => {
  const json = {
    method: loop(`eta*${gradient}`),
    assumes: ['convex', 'bounded-second-moment(G)'],
    where: ['eta > 0'],
    claim: 'E[|x_k - x*|^2] <= D^2 + k*eta^2*G^2',
  };
  expect(read(json).includes('unbiased')).toBe(isUnbiased);
});

it.each([
  ['x_{-1} = x_0', 'sum_{s<k} |∇f(x_s)|^2 = sum_{s=0}^{k-1} |∇f(x_s)|^2'],
  ['x_0 = x_1', 'sum_{s<=k} |∇f(x_s)|^2 = sum_{s=1}^{k} |∇f(x_s)|^2'],
])('starts a sum of a system with %s at the initial point', (start, claim) => {
  const method = `${start}; ${loop('∇f(y_{k,j})/L + (x_k - x_{k-1})/4')}`;
  expect(verdictWithoutSearch(theoremFromJson({ method, assumes: ['smooth(L)'], claim }))).toBe('holds');
});

it('reads a step size without an index alike in the method and under where', () => {
  const step = 'x_{t+1} = x_t - eta*∇f(x_t)';
  const size = 'eta = R/(G*sqrt(t))';
  const start = '|x_1 - x*| <= R';
  const rest = { assumes: ['convex', 'lipschitz(G)'], claim: 'f(1/t*sum_{s=1}^t x_s) - f* <= R*G/sqrt(t)' };
  const inMethod = read({ ...rest, method: `${size}; ${step}`, where: [start] });
  expect(inMethod).toBe(read({ ...rest, method: step, where: [start, size] }));
  expect(inMethod).toContain('sqrt(T)');
});

it.each<[string, TheoremJson, object]>([
  [
    'ℓ with a projection',
    { method: 'x_{t+1} = proj(x_t - ∇ℓ(x_t)/L)', assumes: ['convex'], claim: 'ℓ(x_{t+1}) <= ℓ(x_t)' },
    { counter: 't', objective: 'l' },
  ],
  [
    'the only function of a proximal step',
    { method: 'x+ = prox(eta*F, x)', assumes: ['convex'], claim: 'gap <= D^2/(4*eta*k)' },
    { objective: 'F' },
  ],
  [
    'a horizon next to the length of an inner loop',
    {
      method: 'y_{r,0} = w_r; y_{r,j+1} = y_{r,j} - ∇F(y_{r,j})/L; w_{r+1} = y_{r,H}',
      where: ['H ∈ 1..3'],
      claim: 'F(y_{N,H}) <= F(w_0)',
    },
    { counter: 'r', horizon: 'N', objective: 'F', iterate: 'w' },
  ],
  ...['V_N <= 1', 'gap_N <= 1', 'f(x_N) <= f(x_0)'].map((claim): [string, TheoremJson, object] => [
    `${claim} about a system`,
    { method: loop('∇f(y_{k,j})/L'), where: ['V_k = f(x_k) - f*'], claim },
    { horizon: 'N' },
  ]),
  [
    'a sum over the components of a system',
    { method: loop('∇f_{i_k}(y_{k,j})/L'), where: ['c = mean_{i=1}^m f_i^*'], claim: 'E[f(x_k)] >= c' },
    { horizon: 'T' },
  ],
  [
    'a horizon that is a parameter',
    { method: loop('∇f(y_{k,j})/L'), parameters: { K: '1..20' }, claim: 'f(x_K) <= f(x_0)' },
    { horizon: 'K' },
  ],
  [
    'a nonsmooth term with an assumption of its own',
    { method: loop('(y_{k,j} - prox(psi/L, y_{k,j} - ∇f(y_{k,j})/L))'), assumes: ['convex@psi'], claim: '|x_k| >= 0' },
    { regularizer: 'psi' },
  ],
])('finds the roles for %s', (_, json, roles) => {
  expect(theoremFromJson(json).notation).toMatchObject(roles);
});

it('reads the risk of any iterate as that of the population', () => {
  const json = (x: string) => ({
    method: `${x}_{t+1} = ${x}_t - mean_i ∇f_i(${x}_t)/L`,
    assumes: ['convex@each', 'smooth(L)@each'],
    claim: `E[R(${x}_T) - R^*] <= L*D^2/T`,
  });
  expect(read(json('w'))).toContain('excessRisk');
  expect(read(json('w')).replaceAll('w_', 'x_')).toBe(read(json('x')));
});

it('reads the lines of workers in any order', () => {
  const lines = ['x_{i,0} = x_0', 'x_{i,k+1} = x_k - ∇f_i(x_k)/L', 'x_{k+1} = mean_i x_{i,k+1}'];
  const json = { assumes: ['smooth(L)@each'], claim: 'f(x_{k+1}) <= f(x_k)' };
  expect(verdictWithoutSearch(theoremFromJson({ ...json, method: lines.toReversed() }))).toBe('holds');
});

it.each<[TheoremJson, string]>([
  [
    {
      method: 'x_{k+1} = x_k - eta*∇f(x_k)',
      assumes: ['f(y) <= f(x) + <∇f(x), y - x> + 1/2*sum_{i=1}^d L_i*(y_i - x_i)^2'],
      parameters: { eta: '1/|L|_1' },
    },
    'eta = 1/LTotal',
  ],
  [{ method: 'x(t+1) = x(t) - eta*∇f(x(t))', parameters: { eta: '|x(0) - x*|/G' } }, 'eta = |x_0 - x*|/G'],
])('reads a parameter in the notation of the statement: %j', (json, definition) => {
  expect(read({ ...json, claim: 'gap <= Delta' })).toContain(definition);
});

it.each(['x_{k+1} = x_k - (∇f(x_k) + mu*(x_k - x_0))/(L + mu)', loop('(∇f(y_{k,j}) + mu*(y_{k,j} - x_k))/(L + mu)')])(
  'takes the mu of a proximal term for a parameter in %s',
  (method) => {
    expect(read({ method, assumes: ['smooth(L)'], where: ['mu > 0'], claim: 'gap <= Delta' })).not.toContain('convex');
  },
);

it.each(['x_{k+1} = x_k - ∇f(x_k)/L', loop('∇f(y_{k,j})/L')])(
  'takes the last index of a random iterate for the horizon of %s',
  (method) => {
    expect(theoremFromJson({ method, where: ['s ~ 1..K'], claim: 'E[f(x_s)] <= f(x_0)' }).notation!.horizon).toBe('K');
  },
);
