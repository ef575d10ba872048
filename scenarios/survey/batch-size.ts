/** Batch size: the theorems and experiments of this topic. */

import { on } from 'boundlab';
import { coordinateSigns, spectralDented } from 'boundlab/scenarios';
import type { TopicRow } from '../../src/reader/surveyRow.js';

export default {
  name: 'Batch size',
  group: 'Training',
  rank: 340,
  theorems: [{ theorem: 'sgd/critical-batch-size' }],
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
