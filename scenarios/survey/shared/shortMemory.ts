/**
 * The counterexample of Reddi et al. It has no momentum and no bias correction, so it is about RMSProp as well as Adam.
 */

import { on, type SurveyCell } from 'boundlab';
import { reddiLosses } from 'boundlab/scenarios';

export const shortMemory: SurveyCell = {
  theorem: 'adam/reddi-online-counterexample',
  claim: 'regret',
  order: 'can fail',
  restriction: 'small β₂',
  variant: 'online',
  note:
    'the average of the squared gradients has a decay factor β₂ below 0.2; the average regret does not tend to 0, ' +
    'for any of the step sizes α/√k that the theorem allows',
  rate: {
    on: on(reddiLosses({ C: 3, slope: 1, radius: 1 }), { alpha: 0.5 }),
    sweep: { k: [30, 3000] },
    points: 12,
    xScale: 'linear',
    xLabel: 'iterations',
    yLabel: 'average regret',
  },
};
