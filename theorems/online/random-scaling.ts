import { computation, on, theorem } from 'boundlab/define';
import { addScaled, dot, norm } from 'boundlab/math';
import { absoluteValues } from 'boundlab/scenarios';
import { objectiveOf } from '../stability/shared/examples.ts';
import { means } from './shared/quadrature.ts';

/** For s ~ Exp(1), the means of f(x + s v) - f(x) and of <∇f(x + s v), v>. */
const step = computation({
  instance: { direction: '[-3, 3]^3' },
  variant: { density: (s: number) => Math.exp(-s) },
  run({ direction }, { setup, machine, number, variant: { density } }) {
    const { loss: f, slope: gradient } = objectiveOf(machine);
    const x = setup.problem!.start;
    const v = x.map((_, j) => direction[j % 3]);
    const before = f(x);
    const [change, slope] = means(
      (s) => f(addScaled(x, s, v)) - before,
      (s) => dot(gradient(addScaled(x, s, v)), v),
      density,
      1e-9 * number('G') * norm(v) + 1e-12 * Math.abs(before),
    );
    return { way: norm(v), change, slope };
  },
});
const absoluteValue = on(absoluteValues({ weights: [1], center: [0], start: [1] }), step({ direction: [-1, 0, 0] }));

export default theorem({
  title: 'Exponentially distributed step lengths',
  summary:
    'If $s$ is exponential with mean 1, then $\\mathbb{E}[f(x + s v) - f(x)] = \\mathbb{E}\\langle \\nabla f(x + s ' +
    'v), v \\rangle$ for a Lipschitz function',

  setting: 'Let a step go from $x$ to $x + sv$, where $s$ is exponentially distributed with mean 1.',
  assumes: ['lipschitz(G)'],
  computation: step,
  symbols: {
    way: '$\\|v\\|$ mean length of the step [X]',
    change: '$\\mathbb{E}[f(x + s v) - f(x)]$ mean change of the loss [F]',
    slope: '$\\mathbb{E}[\\langle \\nabla f(x + s v), v \\rangle]$ mean slope at the end of the step [F]',
  },
  claim: 'change = slope',
  scale: 'G*way',
  // The error of the quadrature.
  tolerance: 1e-5,

  source: 'zhang2024scaling',
  provenance: { published: 'zhang2024scaling' },

  proofIdea:
    'The change is the integral of the slope, weighted by the probability that the step gets so far. For the ' +
    'exponential distribution that probability is the density itself.',

  mutants: { '1.001*slope': { counterexample: absoluteValue, reason: 'multiplies the right side by 1.001' } },
  without: {
    'exponential lengths': {
      variant: { density: (s) => (s < 2 ? 1 / 2 : 0) },
      counterexample: absoluteValue,
      reason: 'the identity fails for uniformly distributed step lengths',
    },
  },
  examples: absoluteValue,

  notes: 'So a regret bound on these inner products bounds the expected change of a nonsmooth, non-convex function.',
});
