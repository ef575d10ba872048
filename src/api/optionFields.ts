import { type Check, calls, code, either, flag, number, record, recordOf, text } from '../common/validateFields.js';
import { LEVELS } from '../simulation/effort.js';

const whole =
  (least: number): Check =>
  (value) =>
    Number.isSafeInteger(value) && (value as number) >= least ? undefined : `a whole number >= ${least}`;
const oneOf =
  (...known: readonly unknown[]): Check =>
  (value) =>
    known.includes(value) ? undefined : known.join(' or ');
const numbers = recordOf(number, 'a number');
const leaves = recordOf(code, 'one of those that boundlab makes');
const anything: Check = () => undefined;

/** What the functions of the handbook may be told, for those who write without a compiler. */
export const OPTION_FIELDS: Readonly<Record<string, Check>> = {
  // Whose theorem it is
  file: text,
  scenarios: leaves,
  assumptions: leaves,
  called: text,
  // Where it is tried
  instance: anything,
  scenario: text,
  params: record,
  horizon: whole(0),
  symbols: numbers,
  outside: flag,
  at: either(numbers, calls, 'an index by each letter, or a function'),
  x: record,
  y: record,
  // How hard
  seed: whole(0),
  level: oneOf(...Object.keys(LEVELS)),
  runs: whole(1),
  falseAlarm: number,
  isNew: flag,
  most: number,
  faint: whole(0),
  accuracy: number,
  // What of it
  claim: whole(0),
  run: whole(0),
  counterexample: whole(0),
  proof: flag,
  valueOnly: flag,
  lowDimension: flag,
  report: calls,
  silent: oneOf(0, 1),
  draw: numbers,
  // What the engine is handed
  exact: calls,
  prove: calls,
  extremes: calls,
  now: calls,
};
