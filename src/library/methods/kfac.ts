import { method } from '../../simulation/method.js';

/**
 * x_{k+1} = x_k - eta_k d_k, where d_k solves (S tensor C + damping I) d = grad f(x_k) layer by layer, nearly: S and C are the
 * second moments of the slopes at a layer's outputs and of its inputs. One gradient and two solves for each layer per step.
 *
 * source  Martens & Grosse, Optimizing neural networks with Kronecker-factored approximate curvature, 2015
 */
export const kfac = method({
  title: 'K-FAC',
  latex: 'W_{k+1} = W_k - \\eta_k (S_k + \\lambda_S I)^{-1} \\nabla_W f\\, (C_k + \\lambda_C I)^{-1}',
  parameters: { eta: ['schedule', 'eta'], lam: ['scalar', 'lam'] },

  init({ space, oracle }, { eta: stepSize, lam: damping }) {
    const [grad, step] = [space.zeros(), space.zeros()];
    return (x, k) => {
      oracle.gradient(x, grad);
      oracle.kroneckerStep(x, grad, damping, step);
      space.subtractScaled(x, stepSize(k), step);
    };
  },
});
