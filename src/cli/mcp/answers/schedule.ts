import { type ScheduleCost, scheduleCost } from '../../../diagnostics/schedules/cost.js';
import { learningRates, SHAPES } from '../../../diagnostics/schedules/shapes.js';
import { named } from '../../commands/schedule.js';
import type { Questions } from '../protocol.js';
import { short } from './named.js';

const THEOREM = 'schedule/any-schedule-last-iterate-exact';

/** What a learning-rate schedule costs against the best one; all named ones where none is asked about. */
export function schedule({ name, rates, ...shape }: Questions['schedule']): Readonly<Record<string, unknown>> {
  const about = { timesTheBest: 'exact worst case over that of the best schedule, linear decay', theorem: THEOREM };
  if (rates) return { ...about, ...shown('these rates', scheduleCost(rates)) };
  if (name !== undefined) return { ...about, ...shown(name, scheduleCost(named(name, shape))) };
  const all = Object.keys(SHAPES).map((one) => ({ name: one, cost: scheduleCost(learningRates(one, shape.steps)) }));
  all.sort((a, b) => a.cost.factor - b.cost.factor);
  return {
    ...about,
    schedules: all.map(({ name: one, cost }) => ({ schedule: one, factor: short(cost.factor), is: SHAPES[one].says })),
  };
}

/** Gains below a thousandth are none. */
const NOTICED = 1 - 1e-3;

function shown(schedule: string, { steps, factor, bestPeak, parts }: ScheduleCost): object {
  const better = parts.filter((part) => part.factor < factor * NOTICED).sort((a, b) => a.factor - b.factor);
  return {
    schedule,
    steps,
    factor: short(factor),
    bestPeakOverThatOfLinearDecay: short(bestPeak),
    wouldHelpMost: better.slice(0, 3).map((part) => ({
      steps: [part.from + 1, part.to],
      multiplyRatesBy: short(part.scale),
      factorThen: short(part.factor),
    })),
  };
}
