/** Schedules: the theorems and experiments of this topic. */

import { on, type TopicRow } from 'boundlab/define';
import { worstCaseInstanceFor } from 'boundlab/scenarios';

export default {
  name: 'Schedules',
  alsoCalled: ['learning rate schedule', 'warmup'],
  group: 'Training',
  rank: 350,
  theorems: [
    { theorem: 'schedule/any-schedule-last-iterate-exact', after: 'zamani2023' },
    { theorem: 'sgd/epoch-gd-step-decay' },
    { theorem: 'sharpness/warmup-lowers-sharpness', after: 'lewkowycz2020' },
  ],
  findings: [
    {
      headline: 'With linear decay, the last iterate has the rate 1/√T',
      theorem: 'schedule/any-schedule-last-iterate-exact',
      label: 'linear decay',
      on: ({ T }) => on(worstCaseInstanceFor('(1 - (k + 1)/(T + 1))/sqrt(T + 1)', { T }), { c: 1, p: 1, b: 0 }),
      sweep: { T: [4, 200] },
      xLabel: 'length of the run',
      yLabel: 'gap of the last iterate',
      note: 'The subgradient method with step sizes that fall linearly to 0. Each run is on the worst convex Lipschitz function for its length, so it attains the bound.',
      caveat: 'The length of the run must be known in advance. On one fixed function, the gap can fall faster.',
    },
  ],
} satisfies TopicRow;
