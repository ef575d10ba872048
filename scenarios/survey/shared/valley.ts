/** The experiment of the methods that seek flat minima. */
import { type LabeledExperiment, on } from 'boundlab/define';
import { logGrid } from './sweeps.ts';

/** The three methods with perturbed gradients share the problem, the sweep and the axes. */
export function inValley(size: Readonly<Record<string, number>>, perturbation: string): LabeledExperiment {
  return {
    without: 'perturbation',
    on: on({ eta: 0.5, x0: [0, 0.1], ...size }),
    sweep: { k: [10, 1e4] },
    runs: 8,
    xLabel: 'iterations',
    yLabel: 'sharpness',
    note: `The valley exp(u)·v²/2 from (0, 0.1), whose minima v = 0 have the sharpness exp(u). The step size is 0.5, and ${perturbation}.`,
  };
}

export const VALLEY_ABLATION = {
  ablation: 'no perturbation',
  caveat:
    'The theorem is about this one function, and says nothing about test error. Gradient descent with an unstable step size jumps to a flat minimum at once.',
  retune: { eta: logGrid(0.1, 10) },
};
