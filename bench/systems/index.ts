/** Compares systems of indexed equations with update rules of the same methods. */

import { inProcess } from '../shared/inProcess.ts';
import { table } from '../shared/table.ts';
import type { Measured } from './timed.ts';

export const systemsBench = (): Promise<string> =>
  inProcess<Measured[]>('systems/timed.ts', (run) =>
    [
      'One outer step in dimension 100 with 8 components or nodes. Each processor time is the least of several, taken in turns in one process. The memory is what a run of the system holds in its last iteration',
      table(
        ['method', 'system, us', 'update rule, us', 'ratio', 'MB at T = 200', 'MB at T = 3,200'],
        run().map(({ name, microseconds: [system, rule], megabytes }) => [
          name,
          system.toFixed(0),
          rule.toFixed(0),
          (system / rule).toFixed(1),
          ...megabytes.map((size) => size.toFixed(1)),
        ]),
      ),
    ].join('\n\n'),
  );
