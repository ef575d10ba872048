import { InstanceError } from '../../../common/errors.js';
import { json, listsIn } from './json.js';
import { recordsOf } from './lines.js';
import type { LogFields, LogLine, LogRecord } from './record.js';
import { tableOf } from './table.js';

/** A text may be read in several ways, of which one finds learning rates. */
export interface LogReading {
  readonly records: readonly LogRecord[];
  /** What is said of the whole run. */
  readonly about: LogFields;
}

const SEPARATORS = [',', ';', '\t', '|', ' '];
/** An empty line, or one that is drawn. */
const RULE = /^[\s|+:=-]*$/;
/** Colours of a terminal. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: they begin with one
const COLOURS = /\u001b\[[\d;]*[A-Za-z]/g;

/** The ways to read a text, the strictest first: JSON, a table, a record a line. */
export function* readingsOf(text: string, where: string): Generator<LogReading> {
  const whole = json(text);
  if (typeof whole === 'object' && whole !== null) {
    yield* listsIn(whole);
    return;
  }
  const lines = text
    .replace(COLOURS, '')
    .split(/\r\n|\n|\r/)
    .flatMap((line, i): LogLine[] => (RULE.test(line) ? [] : [[i + 1, line.replace(/^#\s*/, '')]]));
  const about = new Map();
  for (const separator of SEPARATORS) {
    const records = tableOf(lines, separator);
    if (records) yield { records, about };
  }
  const records = recordsOf(lines);
  if (records.length === 0 && /^\s*[[{]/.test(text))
    throw new InstanceError({ where, problem: 'the JSON is incomplete' });
  yield { records, about };
}
