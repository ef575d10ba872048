import { DefinitionError } from '../common/errors.js';
import {
  type Check,
  calls,
  checkFields,
  code,
  either,
  flag,
  number,
  record,
  recordOf,
  text,
} from '../common/validateFields.js';
import { LEVELS } from '../simulation/effort.js';

const whole =
  (least: number): Check =>
  (value) =>
    Number.isSafeInteger(value) && (value as number) >= least ? undefined : `a whole number >= ${least}`;
const oneOf =
  (...known: readonly unknown[]): Check =>
  (value) =>
    known.includes(value) ? undefined : known.join(' or ');
const positive: Check = (value) => (Number.isFinite(value) && (value as number) > 0 ? undefined : 'a number > 0');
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
  theorem: code,
  library: code,
  path: text,
  // Where it is tried
  instance: anything,
  scenario: text,
  set: numbers,
  steps: whole(0),
  ignoreAssumptions: flag,
  at: either(numbers, calls, 'an index by each letter, or a function'),
  x: record,
  y: record,
  // How hard
  seed: whole(0),
  level: oneOf(...Object.keys(LEVELS)),
  runs: whole(1),
  alpha: number,
  quick: flag,
  budget: positive,
  evaluations: whole(1),
  round: whole(0),
  before: record,
  faint: whole(0),
  tolerance: number,
  subdivide: whole(1),
  // What of it
  claim: whole(0),
  run: whole(0),
  claimIndex: whole(0),
  ablation: whole(0),
  proof: flag,
  valueOnly: flag,
  lowDimension: flag,
  minimize: text,
  // Additional results
  certify: flag,
  export: flag,
  latex: flag,
  lean: flag,
  proofFile: flag,
  // What the engine is handed
  exact: calls,
  prove: calls,
  extremes: calls,
  now: calls,
  cache: (value) => (calls(Object(value).get) || calls(Object(value).set) ? 'a Map' : undefined),
};

/** Options of version 0.1 and their replacements. */
const RENAMED: Readonly<Record<string, string>> = {
  horizon: 'steps',
  params: 'set',
  symbols: 'set',
  accuracy: 'tolerance',
  outside: 'ignoreAssumptions',
  falseAlarm: 'alpha',
  isNew: 'quick',
  claim: 'claimIndex',
  counterexample: 'ablation',
};

/**
 * Checks that an object has only the given options, each with a value of the right type.
 *
 * @throws {@link DefinitionError} otherwise; an old name gets a hint with its replacement.
 */
export function validateOptions(options: object, names: readonly string[]): void {
  const old = Object.keys(options ?? {}).find((name) => !names.includes(name) && names.includes(RENAMED[name]));
  if (old !== undefined)
    throw new DefinitionError({
      where: 'options',
      expected: `fields among ${names.join(', ')}`,
      received: `"${old}"`,
      advice: `Did you mean "${RENAMED[old]}"?`,
    });
  const fields = Object.fromEntries(names.map((name) => [name, OPTION_FIELDS[name]]));
  checkFields(options, fields, 'options', 'an object of options');
}
