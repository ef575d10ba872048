/** Validates the options that distribute a problem among workers. */

import {
  anything,
  type Check,
  either,
  integer,
  listOf,
  oneOf,
  record,
  vector,
} from '../../../common/validateFields.ts';
import { GRAPH_NAMES } from './graph.ts';

export const WORKER_FIELDS: Readonly<Record<string, Check>> = {
  network: either(
    record,
    either(oneOf(...GRAPH_NAMES), listOf(anything, ''), ''),
    `${GRAPH_NAMES.join(', ')}, a matrix or { scenario }`,
  ),
  workers: integer(1),
  split: either(oneOf('random', 'label'), vector, "'random', 'label' or the worker of each row"),
};
