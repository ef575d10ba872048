/** The false theorems on which the search may be tuned. */

import { grawa, lbfgs, matcha } from '../../../../src/methods.ts';
import type { MethodContext } from '../../../../src/model/definitions/methodContext.ts';
import type { Oracle } from '../../../../src/model/problems/oracle.ts';
import { method } from '../../../../src/model/simulation/define/defineMethod.ts';
import { editRule, editText, type FalseTheorem, replaceMethod } from './falseTheorem.ts';

function withOracle(context: MethodContext, changes: Partial<Oracle>): MethodContext {
  return { ...context, oracle: Object.create(context.oracle, Object.getOwnPropertyDescriptors(changes)) };
}

/** A line search that sees a constant function and requires no decrease accepts the full step. */
const lbfgsWithoutLineSearch = method({
  ...lbfgs,
  init(context, parameters) {
    const zero = context.space.scalar.of(0);
    return lbfgs.init(withOracle(context, { value: () => zero }), { ...parameters, c: zero });
  },
});

const NO_SYNCHRONIZATION = { 'x+ if mod(k + 1, H) = 0 else y_i': 'y_i' };
const NO_SECOND_MOMENT = { 'beta2*v + g(x)^2': '(1 - beta2^(k + 1))/(1 - beta2)*g(x)^2' };

const ISOLATED_NODES =
  'With the losses f + x and f - x for an asymmetric parabola f, each isolated node reaches its own minimizer. ' +
  'Their mean is not x*, but the floor is O(eta^2).';
const SIGN_DESCENT =
  'This is sign descent. On a Huber function with the noise -1.5 (probability 0.6) or 2.25, the gradient stays 1. ' +
  'The bound tends to 0 with alpha and 1 - beta2.';

export const DEVELOPMENT_SET: readonly FalseTheorem[] = [
  {
    id: 'sgd/convex-lipschitz-average-fixed-step',
    claim: 'gaps',
    change: 'the gradient is one iteration old',
    edit: editRule({ 'g(x)': 'g(x-)' }),
    reason: 'On |x| from 0.01 with eta = 1, the old gradient overshoots: 0.99 against 0.5 at k = 3.',
  },
  {
    id: 'adaptive/adagrad-diagonal-regret',
    claim: 'general',
    change: 'the accumulator decays',
    edit: editRule({ 'v+ = v +': 'v+ = 0.99*v +' }),
    reason: 'The step size stops falling, so alternating losses cause linear regret.',
  },
  {
    id: 'second-order/lbfgs-strongly-convex',
    change: 'no line search',
    edit: replaceMethod(lbfgs, lbfgsWithoutLineSearch({ eps: 0 })),
    reason: 'On a Huber function plus a small ridge, the secant step ends above f(x_0).',
  },
  {
    id: 'distributed/leader-sgd-nonconvex',
    change: 'the worst worker leads',
    edit: editRule({ argmin_i: 'argmax_i' }),
    reason: 'On x^2/2 with eta = 1, the largest of four squared noises exceeds sigma2 on average.',
  },
  {
    id: 'stability/local-sgd-convex',
    claim: 'distance',
    change: 'the server adds the models',
    edit: editRule({ 'mean_i y_i': 'sum_i y_i if mod(k + 1, H) = 0 else mean_i y_i' }),
    reason: 'The distance doubles in each round: 14 against 6 at T = 3.',
  },
  {
    id: 'gd/convex-last-iterate-exact',
    claim: 'exact',
    change: 'step sizes up to 1.6/L',
    edit: editText('parameters', { '(0, 1]': '(0, 1.6]' }),
    reason: 'One step on x^2/2 leaves 0.18 against 0.119.',
  },
  {
    id: 'decentralized/al-dsgd',
    claim: 'nonconvex',
    change: 'no gossip, only the pull of the leaders',
    edit: editRule({ 'sum_j W_ij*y_j': 'y_i' }),
    reason: `Let omega = 0. ${ISOLATED_NODES}`,
  },
  {
    id: 'decentralized/matcha',
    claim: 'pl',
    change: 'no link is ever used',
    // The bound keeps its own alpha.
    edit: replaceMethod(matcha, matcha({ alpha: '0*alpha' })),
    reason: ISOLATED_NODES,
  },
  {
    id: 'distributed/local-sgd-identical-convex',
    claim: 'sharp',
    change: 'the workers never synchronize',
    edit: editRule(NO_SYNCHRONIZATION),
    reason: 'On an asymmetric parabola all workers have the same bias, but for H = 1 the floor falls like 1/M.',
  },
  {
    id: 'stability/smoothout-convex',
    claim: 'distance',
    change: 'momentum 0.9',
    edit: editRule({ 'x+ = x': 'x+ = x + 0.9*(x - x-)' }),
    reason: 'On linear losses the distance is 2.26 times the bound at T = 4.',
  },
  {
    id: 'distributed/easgd-nonconvex',
    change: 'no pull on the workers',
    edit: editRule({ 'y_i - alpha*(y_i - z)': 'y_i' }),
    reason: 'From a local maximum, two workers reach different wells. Their mean is not stationary.',
  },
  {
    id: 'adaptive/rmsprop-nonconvex',
    claim: 'rate',
    change: 'the second moment has no memory',
    edit: editRule(NO_SECOND_MOMENT),
    reason: SIGN_DESCENT,
  },
  {
    id: 'adam/nonconvex-momentum',
    claim: 'published',
    change: 'the moments have no memory',
    edit: editRule({ ...NO_SECOND_MOMENT, 'beta1*m + (1 - beta1)*g(x)': 'g(x)' }),
    reason: SIGN_DESCENT,
  },
  {
    id: 'distributed/fedavg-strongly-convex',
    change: 'the workers never synchronize',
    edit: editRule(NO_SYNCHRONIZATION),
    reason:
      'Let f = x^2/2 for x > 0 and x^2/20 otherwise. With the losses f + x and f - x and H = 1, the gap is 1.01 at ' +
      'k = 50,000, and the bound is 0.066.',
  },
  {
    id: 'distributed/grawa',
    claim: 'nonconvex',
    change: 'the pull has the wrong sign',
    edit: replaceMethod(grawa, grawa({ alpha: '-alpha' })),
    reason: 'On x^2/2 with 3 noisy workers, the left side is 7e12 after 60 iterations, and the bound is 1.8.',
  },
];
