/** Early stopping: the theorems and experiments of this topic. */
import type { TopicRow } from '../../src/reader/surveyRow.js';

export default {
  name: 'Early stopping',
  group: 'Training',
  rank: 360,
  theorems: [{ theorem: 'regularization/early-stopping-vs-ridge' }],
} satisfies TopicRow;
