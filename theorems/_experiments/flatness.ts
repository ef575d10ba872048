/** The experiments for the methods that seek flat minima. */
import { on } from 'boundlab';
import type { DemoSpec } from '../../src/reader/demoSpec.js';
import type { SurveyExperiment } from '../../src/reader/surveyExperiment.js';
import { localEntropyCurvature } from './standIns/localEntropy.js';

/** The three methods with perturbed gradients share the problem, the sweep and the axes. */
function inValley(size: Readonly<Record<string, number>>, perturbation: string): DemoSpec {
  return {
    without: 'the perturbation',
    on: on({ eta: 0.5, x0: [0, 0.1], ...size }),
    sweep: { k: [10, 1e4] },
    runs: 8,
    xLabel: 'iterations',
    yLabel: 'sharpness',
    note: `The valley exp(u)·v²/2 from (0, 0.1), whose minima v = 0 have the sharpness exp(u). The step size is 0.5, and ${perturbation}.`,
  };
}

const VALLEY_TEXTS = {
  ablation: 'no perturbation',
  caveat: 'The theorem is about this one function, and says nothing about test error.',
  retuning: 'Gradient descent with a large, unstable step size also jumps to a flat minimum.',
};

export const sam: SurveyExperiment = {
  row: 'sam',
  headline: 'SAM keeps moving to flatter minima',
  theorem: 'sharpness/sam-valley',
  label: 'SAM',
  demo: inValley({ rho: 0.3 }, 'the radius is 0.3'),
  ...VALLEY_TEXTS,
};

export const lpfSgd: SurveyExperiment = {
  row: 'lpf-sgd',
  headline: 'Gaussian noise in the weights finds flatter minima',
  theorem: 'sharpness/lpf-sgd-valley',
  ruleOf: 'sharpness/lpf-sgd',
  label: 'LPF-SGD',
  demo: inValley({ s: 0.3 }, 'each step uses one Gaussian perturbation with standard deviation 0.3'),
  ...VALLEY_TEXTS,
};

export const smoothOut: SurveyExperiment = {
  row: 'smoothout',
  headline: 'Uniform noise in the weights finds flatter minima',
  theorem: 'sharpness/smoothout-valley',
  ruleOf: 'sharpness/smoothout',
  label: 'SmoothOut',
  demo: inValley({ s: 0.3 }, 'each step uses one uniform perturbation with standard deviation 0.3'),
  ...VALLEY_TEXTS,
};

export const entropySgd: SurveyExperiment = {
  row: 'entropy-sgd',
  headline: 'Local entropy caps the curvature at γ',
  theorem: 'sharpness/local-entropy-curvature',
  label: 'local entropy',
  ablation: 'the loss itself',
  demo: {
    claim: 'valleys',
    observe(curvatures, { bound }) {
      const [gamma, inverseTemperature] = [1, 100];
      const loss = (L: number) => (x: number) => Math.log(Math.cosh(L * x)) / L;
      return {
        method: curvatures.map((L) => localEntropyCurvature(loss(L), gamma, inverseTemperature)),
        bound: curvatures.map((L) => bound({ L, gamma })),
        ablation: curvatures,
      };
    },
    sweep: { L: [0.1, 100] },
    runs: 1,
    xLabel: 'curvature of the loss',
    yLabel: 'curvature of the objective',
    note: 'The loss log(cosh(Lx))/L at its minimizer, with the scope γ = 1 and the inverse temperature 100. The local entropy is computed by quadrature.',
  },
  caveat: 'The bound is about the objective of Entropy-SGD. No bound that we know favors the algorithm over SGD.',
  retuning: 'Retuning has no meaning here, because the loss has no parameter.',
};
