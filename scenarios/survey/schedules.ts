/** Schedules: the theorems and experiments of this topic. */
import type { TopicRow } from '../../src/reader/surveyRow.js';

export default {
  name: 'Schedules',
  group: 'Training',
  rank: 350,
  theorems: [{ theorem: 'schedule/any-schedule-last-iterate-exact', after: 'zamani2023' }],
} satisfies TopicRow;
