/** Rejects numbers that were found in a file but are not a schedule, such as the settings of a configuration. */

import { formatValue, InstanceError } from '../../../common/errors.js';
import type { LogCount } from './count.js';
import type { LogColumn } from './entries.js';
import { isNamedRate } from './names.js';
import { namesIn, UNNAMED } from './record.js';

/** The largest fraction of its values at which a schedule without a clear name may change direction. */
const MAX_TURNS = 1 / 4;

/** Fewer named rates without steps may be the settings for the parts of a model. */
const MIN_RATES = 10;

/**
 * Accepts a column that is named like a learning rate and is logged against a counter. Any other column needs further evidence.
 *
 * @throws {@link InstanceError} with the reason otherwise.
 */
export function expectSchedule(column: LogColumn, count: LogCount, where: string): void {
  const reason = objection(column, count.name !== '');
  if (reason === undefined) return;
  const { name, entries } = column;
  throw new InstanceError({
    where,
    problem: `the ${entries.length} numbers ${name === UNNAMED ? 'in this file' : `called ${formatValue(name)}`} do not look like a learning-rate schedule: ${reason}`,
    advice: `Give a log with steps and learning rates. To evaluate these numbers anyway, add --column ${formatValue(name)}.`,
  });
}

function objection({ name, entries, records, about }: LogColumn, hasCounter: boolean): string | undefined {
  if (isNamedRate(name) && hasCounter) return undefined;
  if (!hasCounter && !isNamedRate(name) && name !== UNNAMED) return 'they have no steps, so they may be settings';
  // A log repeats a few names many times, and a configuration has many names.
  const otherNames = namesIn([about, ...records.map(({ fields }) => fields)]).length - 1;
  if (!hasCounter && otherNames >= entries.length) return 'they have no steps, and the file looks like a configuration';
  if (!hasCounter && name !== UNNAMED && entries.length < MIN_RATES)
    return 'they are few and have no steps, so they may be settings';
  const rates = entries.map(({ rate }) => rate);
  const directions = rates
    .slice(1)
    .map((rate, i) => Math.sign(rate - rates[i]))
    .filter(Boolean);
  const turns = directions.filter((direction, i) => i > 0 && direction !== directions[i - 1]).length;
  // One turn is the end of a warmup.
  return turns > Math.max(1, MAX_TURNS * rates.length) ? 'they jump up and down' : undefined;
}
