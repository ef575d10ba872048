import { compareSchedules, schedule as evaluate, type ScheduleResult } from '../../../api/schedule.js';
import type { Questions } from '../protocol.js';
import { short } from './named.js';

const THEOREM = 'schedule/any-schedule-last-iterate-exact';

/** What a learning-rate schedule costs against the best one; all named ones where none is asked about. */
export function schedule({ name, rates, floor, ...shape }: Questions['schedule']): Readonly<Record<string, unknown>> {
  const about = { timesTheBest: 'exact worst case over that of the best schedule, linear decay', theorem: THEOREM };
  if (rates) return { ...about, ...shown(evaluate({ name: 'these rates', rates })) };
  if (name !== undefined) return { ...about, ...shown(evaluate(name, { ...shape, finalLrFraction: floor })) };
  const all = compareSchedules({ steps: shape.steps });
  return {
    ...about,
    schedules: all.map((one) => ({ schedule: one.name, factor: short(one.factor), is: one.description })),
  };
}

function shown({ name, steps, factor, bestPeak, improvements }: ScheduleResult): object {
  return {
    schedule: name,
    steps,
    factor: short(factor),
    bestPeakOverThatOfLinearDecay: short(bestPeak),
    wouldHelpMost: improvements.map((part) => ({
      steps: [part.from + 1, part.to],
      multiplyRatesBy: short(part.scale),
      factorThen: short(part.factor),
    })),
  };
}
