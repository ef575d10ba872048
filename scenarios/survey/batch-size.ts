/** Batch size: the theorems and experiments of this topic. */

import { on, type TopicRow } from 'boundlab/define';
import { coordinateSigns, spectralDented } from 'boundlab/scenarios';

const NOISE_SCALE = 16;

export default {
  name: 'Batch size',
  alsoCalled: ['critical batch size'],
  group: 'Training',
  rank: 340,
  theorems: [{ theorem: 'sgd/critical-batch-size' }],
  findings: [
    {
      headline: 'Far beyond the noise scale, a larger batch gains little',
      theorem: 'sgd/critical-batch-size',
      claim: 'best',
      label: 'one step of SGD',
      on: ({ B }) => on({ B, A: [[1]], G: [[-3], [5]], eta: 1 / (1 + NOISE_SCALE / B) }),
      sweep: { B: [4, 256] },
      points: 5,
      runs: 200,
      xLabel: 'batch size',
      yLabel: 'decrease of the loss',
      note: 'One step on a parabola, with the best step size for each batch size. The gradients have the mean 1 and the variance 16, so the noise scale is 16. The bound is attained in expectation.',
      caveat: 'The figure is about a single step. The noise scale grows during training, as the gradient shrinks.',
    },
  ],
  sweeps: [
    {
      theorem: 'distributed/local-sgd-identical-nonconvex',
      on: on(spectralDented({ d: 100, spread: 4, start: 0 }), coordinateSigns({ size: 0.1 }), {
        H: 1,
        eta: '1/(L*H)',
        T: 100,
      }),
      sweep: { M: [1, 1000] },
      xLabel: 'batch size',
      yLabel: 'noise floor of the squared gradient norm',
      note: 'With H = 1 this is minibatch SGD. The runs start at the minimizer, so they measure only the noise floor.',
    },
  ],
} satisfies TopicRow;
