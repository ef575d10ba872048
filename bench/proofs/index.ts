/** Times the check of the handbook's proofs, and the search for some of them. */
import { inProcess } from '../shared/inProcess.ts';
import { table } from '../shared/table.ts';
import type { Measured } from './timed.ts';

/** The claims whose proofs are searched for, with their time budgets in seconds. */
const SEARCHES = { 'gd/convex-last-iterate-exact 0': 20, 'momentum/nesterov-convex-simplified 1': 60 };

export const proofsBench = (): Promise<string> =>
  inProcess<Measured[]>('proofs/timed.ts', (run) => {
    const seconds = (value: number): string => value.toFixed(2);
    const checks = run('check').map(({ name }) => run('check', name));
    const searches = Object.entries(SEARCHES).map(([name, most]) => ({ most, ...run('search', name)[0] }));
    return [
      'A check is to take 0.2 s at most, as in a check of the handbook, whose process is warm. In one that has just begun most of the time is compilation; processor time counts all threads',
      table(
        ['check of', 'status', 'wall s', 'CPU s', 'first: wall s'],
        checks.map(([first, { name, status, cpu, wall }]) => [
          name,
          status,
          seconds(wall),
          seconds(cpu),
          seconds(first.wall),
        ]),
      ),
      table(
        ['search for', 'status', 'CPU s', 'wall s', 'at most'],
        searches.map(({ name, status, cpu, wall, most }) => [name, status, seconds(cpu), seconds(wall), String(most)]),
      ),
    ].join('\n\n');
  });
