/** False theorems that were chosen without running a check. They measure power only if no search is tuned on them. */

import { projectedSgd } from '../../../../src/methods.ts';
import { editRule, editText, type FalseTheorem, replaceMethod } from './falseTheorem.ts';

export const HELD_OUT_SET: readonly FalseTheorem[] = [
  {
    id: 'sgd/strongly-convex-distance-1-over-t',
    claim: 'published',
    change: 'the step size overestimates mu fourfold',
    edit: replaceMethod(projectedSgd, projectedSgd({ eta: '1/(4*mu*(k + 1))' })),
    reason: 'On x^2/2 over [-1, 1] from 1, the squared distance falls like 1/sqrt(k): 0.066 against 0.04 at k = 100.',
  },
  {
    id: 'momentum/stochastic-pl',
    change: 'the momentum is a sum instead of an average',
    edit: editRule({ '(1 - beta)*g(x)': 'g(x)' }),
    reason: 'On x^2/2 with alpha = (1 - beta)/2, the gap stays above sigma2/8, but the floor is (1 - beta)*sigma2.',
  },
  {
    id: 'adam/amsgrad-regret',
    claim: 'momentum',
    change: 'the step size does not decay',
    edit: editRule({ 'x - alpha*': 'x - sqrt(k + 1)*alpha*' }),
    reason: 'The alternating losses x and -x cause linear regret, but the bound is O(sqrt(k*log(k))).',
  },
  {
    id: 'distributed/scaffold-nonconvex',
    change: 'no control variates',
    edit: editRule({ ' - ∇f_i(x) + ∇f(x)': '' }),
    reason:
      'On x^2/2 + x and x^2/4 - x with H = 2 and eta = 1/2, one round moves from x* = 0 to 1/16. Without noise the ' +
      'bound is 0.',
  },
  {
    id: 'distributed/delayed-sgd-nonconvex',
    change: 'the limit on the step size ignores the delay',
    edit: editText('where', { '1/(L*(tau + 1))': '1/L' }),
    reason: 'On x^2/2 with eta = 1 and tau = 2 the run diverges, since z^3 - z^2 + 1 has a root of modulus 1.15.',
  },
  {
    id: 'decentralized/gradient-tracking-linear-rate',
    change: 'the trackers are not mixed',
    edit: editRule({ 'sum_j W_ij*y_j': 'y_i' }),
    reason:
      'This is decentralized gradient descent. On x^2/2 + x and x^2/4 - x, the mean of its fixed point is not x*, ' +
      'but the bound tends to 0.',
  },
  {
    id: 'compression/ef-sgd-nonconvex',
    claim: 'rate',
    change: 'the error is not fed back',
    edit: editRule({ 'eta*g(x) + e': 'eta*g(x)' }),
    reason:
      'With C(p) = p/4, this is gradient descent with the step size eta/4. For eta -> 0 and a large fixed eta*k on a ' +
      'Huber function, the left side is about 4*Delta/(eta*k), and the bound is half of that.',
  },
  {
    id: 'compression/diana',
    change: 'the gradient is compressed instead of its difference to the shift',
    edit: editRule({ 'C_i(∇f_i(x) - v_i)': 'C_i(∇f_i(x)) - v_i' }),
    reason:
      'The shifts cancel in the step. On x^2/2 + x and x^2/2 - x, the variance of the compressed gradients is ' +
      'positive everywhere, so the distance has a floor. The bound tends to 0.',
  },
  {
    id: 'variance-reduction/saga-strongly-convex',
    change: 'the table of gradients is never updated',
    edit: editRule({ 't_i+ = ∇f_i(x)': 't_i+ = t_i' }),
    reason:
      'On x^2/2 and x^2/4 from 1, the estimate of the gradient at x* is 1/4 or -1/4, so the distance has a floor. ' +
      'The bound tends to 0.',
  },
  {
    id: 'sharpness/smoothout',
    claim: 'pl',
    change: 'the perturbation is not removed after the step',
    edit: editRule({ 'x+ = x': 'x+ = x + a*(2*u - 1)' }),
    reason: 'On x^2/2 without noise, the gap tends to (1 - eta)^2/(eta*(2 - eta)) times the floor: 4.3 for eta = 0.1.',
  },
];
