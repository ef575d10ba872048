/** Decides what to evaluate if a log covers only a part of its run. */

import { expectLength, type LoggedSchedule } from './log.js';

/**
 * Continues the log of an unfinished run with linear decay to 0 at the planned end, and explains what is evaluated.
 * The last logged iterate is not the result of the run, so its worst case would be misleading.
 */
export function completeRun(log: LoggedSchedule, where: string): LoggedSchedule {
  if (!log.partial) return log;
  const { rates, notes, partial } = log;
  const { first, last, planned = last, resumed, unfinished } = partial;
  const remaining = unfinished ? Math.round((rates.length * (planned - last)) / (last - first + 1)) : 0;
  expectLength(rates.length + remaining, where);
  const all = new Float64Array(rates.length + remaining);
  all.set(rates);
  for (let k = 1; k <= remaining; k++) all[rates.length + k - 1] = rates[rates.length - 1] * (1 - k / (remaining + 1));
  const assumptions = [
    ...(resumed ? ['This is a resumed run. It is evaluated as a new run that starts from its checkpoint.'] : []),
    ...(unfinished
      ? ['This is a checkpoint from the middle of a run. The rest is assumed to decay linearly to 0.']
      : []),
  ];
  return { ...log, rates: all, notes: [...notes, ...assumptions] };
}
