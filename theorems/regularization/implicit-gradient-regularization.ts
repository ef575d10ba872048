import { computation, theorem } from 'boundlab/define';
import { addScaled, flow, norm } from 'boundlab/math';
import { wavy, wavyLoss } from '../sharpness/shared/wavyLoss.ts';

/** Compares one gradient step from 0 with the gradient flow of f + weight eta |grad f|^2 over the time eta. */
const step = computation({
  instance: { d: '1..3', ...wavy, h: '[0.01, 1]' },
  only: { 'a slope and a curvature': (loss) => norm(loss.t) > 0.1 && wavyLoss(loss).L > 0.1 },
  variant: { weight: 1 / 4 },
  run(loss, { variant: { weight } }) {
    const { gradient, curved, L, M } = wavyLoss(loss);
    const eta = loss.h / L;
    const start = loss.t.map(() => 0);
    const velocity = (x: readonly number[]): number[] => {
      const g = gradient(x);
      return addScaled(g, 2 * weight * eta, curved(x, g)).map((v) => -v);
    };
    const end = flow(velocity, start, [0, eta], 1e-13)[1];
    return { eta, L, M, G: norm(gradient(start)), apart: norm(addScaled(end, eta, gradient(start))) };
  },
});
const scalarQuadratic = step({ half: [[0.5]], t: [1], c: 0, b: [0], p: 0, h: 0.01 });
/** A large gradient at an inflection point, where the curvature is 0 and changes fastest. */
const inflectionPoint = step({ half: [[0]], t: [3], c: 0.03, b: [2], p: Math.PI / 2, h: 0.01 });

export default theorem({
  title: 'Implicit gradient regularization',
  summary:
    'A gradient step follows the gradient flow of $f + \\frac{\\eta}{4}\\|\\nabla f\\|^2$ up to an error of $O(\\eta^3)$',

  setting:
    'Let $x_1$ be one gradient step on a loss with a Lipschitz gradient and Hessian, and $y_t$ the flow on ' +
    '$f + \\eta\\|\\nabla f\\|^2/4$ from the same start.',
  computation: step,
  symbols: {
    L: 'Lipschitz constant of the gradient [F/X^2]',
    M: 'that of the Hessian [F/X^3]',
    G: 'length of the gradient at the start [F/X]',
    eta: 'step size [X^2/F]',
    apart: '$\\|x_1 - y_\\eta\\|$ distance of the step from the flow at the time eta [X]',
  },
  claim: 'apart <= eta^3*(L^2*G/3 + M*G^2/12)*exp(5*eta*L/2)',

  source: 'barrett2021, Theorem 3.1',
  provenance: {
    derived:
      'Let g and H be the gradient and the Hessian along the flow, whose velocity is -g - eta H g/2. The derivative of g is -H g - eta H^2 g/2, so |g| <= K = G exp(eta L) up to the time eta. Integrating twice, y_eta - x_1 is the integral of (eta/2 - t) H g + eta (eta - t) H^2 g/2 over [0, eta]. The second term contributes at most eta^3 L^2 K/4. In the first, subtract the value of H g at eta/2: it contributes at most eta^3/12 times the Lipschitz constant of H g in t, which is at most (M K + L^2) K (1 + eta L/2). Use 1 + eta L/2 <= exp(eta L/2).',
  },

  proofIdea:
    'In the time $\\eta$ the flow on $f$ moves by $-\\eta\\nabla f + \\eta^2 H\\nabla f/2$, up to third order. A ' +
    'step lacks the second term. That is $\\eta$ times the gradient of $\\eta\\|\\nabla f\\|^2/4$, so the flow with ' +
    'this penalty lacks it too. The rest is Taylor’s remainder, along which the gradient grows by $e^{\\eta L}$ at ' +
    'most.',

  tightness: [
    { ratio: 0.95, on: scalarQuadratic },
    { ratio: 0.85, on: inflectionPoint },
  ],
  mutants: {
    'eta^3*L^2*G/3*exp(5*eta*L/2)': 'omits the term of the Lipschitz constant M of the Hessian',
    'eta^4*L*(L^2*G/3 + M*G^2/12)*exp(5*eta*L/2)': 'claims an error of order eta^4 instead of eta^3',
  },
  without: {
    'the penalty': { variant: { weight: 0 }, reason: 'the flow on the unmodified loss has an error of order eta^2' },
    'the coefficient 1/4': { variant: { weight: 1 / 2 }, reason: 'twice the penalty leaves an error of order eta^2' },
  },

  notes:
    'For any loss with a Lipschitz gradient and Hessian. The flow on the loss alone is off by the second power: ' +
    'finite steps act as a penalty on steep slopes.',
});
