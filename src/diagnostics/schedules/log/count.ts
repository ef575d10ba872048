import { numberIn, textIn } from './cells.js';
import type { LogColumn } from './entries.js';
import { ALL_EPOCHS, ALL_STEPS, AMOUNT, EPOCH, namesLike, STEP } from './names.js';
import { namesIn, UP_TO } from './record.js';

/** What a log counts where it names a rate. */
export interface LogCount {
  /** Epochs are counted, or measure the time: 0.05 is a moment in the first. An amount may be of tokens, or of lines. */
  readonly unit: 'steps' | 'epochs' | 'times' | 'amount';
  /** What the log calls it; nothing if its lines are counted. */
  readonly name: string;
  /** For each rate; NaN where the log says nothing. */
  readonly at: readonly number[];
  /** How far the run was planned to go. */
  readonly total?: number;
  /** The largest count in the log, also without a rate; 0 if it says none. */
  readonly reached: number;
  /** Steps of the whole run, if something else is counted and the log says it. */
  readonly steps?: number;
}

/** Of lines with a rate: a log may break off in a line. */
const NEARLY_ALL = 0.9;

/** What is counted in most of the places that name a rate: steps if they are, else epochs, samples or tokens, else the lines. */
export function countOf(column: LogColumn): LogCount {
  const names = namesIn(column.entries.map(({ fields }) => fields)).filter((name) => name !== column.name);
  const [steps, epochs] = [ALL_STEPS, ALL_EPOCHS].map((patterns) => saidOf(patterns, column));
  const counts = [
    ...namesLike(STEP, names).map((name) => counted('steps', name, column, steps)),
    ...namesLike(EPOCH, names).map((name) => ({ ...counted('epochs', name, column, epochs), steps })),
    ...namesLike(AMOUNT, names).map((name) => ({ ...counted('amount', name, column), steps })),
  ].filter((count) => rises(count) && (count.unit !== 'steps' || count.at.every(isWhole)));
  // Rates and nothing else are those of all steps.
  const unit = column.entries.every(({ fields }) => fields.size === 1) ? 'steps' : 'amount';
  const lines: LogCount = { unit, name: '', at: column.entries.map((_, i) => i), reached: 0, steps };
  const known = ({ at }: LogCount): number => at.filter(Number.isFinite).length;
  const most = counts.reduce((so, count) => Math.max(so, known(count)), column.entries.length / 2);
  const best = counts.find((count) => known(count) >= NEARLY_ALL * most);
  if (!best) return lines;
  const beside = counts.find(({ unit }) => unit === 'epochs');
  if (best.unit === 'steps' && beside) return throughEpochs(best, beside, column);
  // 'epoch': 1.0 is a time: the end of the first. Tables of pandas write 0.0 for the epoch 0.
  const isTime = column.entries.some(({ fields }) => textIn(fields.get(best.name)).includes('.'));
  return best.unit === 'epochs' && isTime && !(best.at[0] === 0 && best.at.every(isWhole))
    ? { ...best, unit: 'times' }
    : best;
}

const isWhole = (value: number): boolean => Number.isNaN(value) || Number.isSafeInteger(value);

/** A count may start again, and stay for some lines, but most of the time it rises. */
function rises({ at }: LogCount): boolean {
  const known = at.filter(Number.isFinite);
  const rising = known.filter((value, i) => value > known[i - 1]);
  const falling = known.filter((value, i) => value < known[i - 1]);
  return rising.length > falling.length;
}

/** The last number that a log gives for the whole run, among other things or by itself. */
function saidOf(patterns: readonly RegExp[], { records, about }: LogColumn): number | undefined {
  const all = [...records.map(({ fields }) => fields), about];
  const said = namesLike(patterns, namesIn(all)).map((name) =>
    all.flatMap((fields) => numberIn(fields.get(name)) ?? []).filter((total) => total > 0 && isWhole(total)),
  );
  return said.find((totals) => totals.length > 0)?.pop();
}

function counted(unit: LogCount['unit'], name: string, column: LogColumn, total?: number): LogCount {
  const { entries, records, about } = column;
  const [overall] = unit === 'steps' ? namesLike([STEP[0]], about.keys()) : [];
  const done = [...records.map(({ fields }) => fields.get(name)), about.get(overall ?? name)];
  return {
    unit,
    name,
    at: entries.map(({ fields }) => numberIn(fields.get(name)) ?? Number.NaN),
    total: numberIn(entries[entries.length - 1].fields.get(name + UP_TO)) ?? total,
    reached: done.reduce<number>((most, value) => Math.max(most, numberIn(value) || 0), 0),
  };
}

/** Steps that start again with each epoch are counted through. */
function throughEpochs(steps: LogCount, epochs: LogCount, { entries }: LogColumn): LogCount {
  let epoch = Number.NaN;
  // Some write it once, above its steps.
  const epochAt = epochs.at.map((one) => (epoch = Number.isNaN(one) ? epoch : one));
  const turns = epochAt.flatMap((one, i) => (one > epochAt[i - 1] ? [i] : []));
  const again = turns.filter((i) => steps.at[i] <= steps.at[i - 1]);
  if (2 * again.length <= turns.length) return steps;
  const known = steps.at.filter(Number.isFinite);
  const [least, most] = [known.reduce((a, b) => Math.min(a, b)), known.reduce((a, b) => Math.max(a, b))];
  const said = numberIn(entries[entries.length - 1].fields.get(steps.name + UP_TO)) ?? 0;
  const each = said >= most ? said : most + (least === 0 ? known[1] - known[0] : 0);
  const before = (at: number): number => (at - Math.min(epochAt[0], 1)) * each;
  return {
    ...steps,
    at: steps.at.map((step, i) => before(epochAt[i]) + step),
    total: epochs.total && epochs.total * each,
    reached: before(epoch + 1) - (least === 0 ? 1 : 0),
  };
}
