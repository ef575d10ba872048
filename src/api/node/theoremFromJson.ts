/** Defines a theorem that arrives as JSON from another process. */

import { DefinitionError, formatValue } from '../../common/errors.js';
import { externalMethod } from '../../diagnostics/optimizers/externalMethod.js';
import type { RunSegment } from '../../diagnostics/optimizers/program.js';
import * as methods from '../../library/methods/index.generated.js';
import { theorem as defineTheorem } from '../../theorem/theorem.js';
import { type LoadedTheorem, resolveTheorem, type UserDefinitions } from '../handbook.js';
import { builtinMethodNames, inlineTheorem } from '../inlineTheorem.js';

export interface DefinedTheorem extends LoadedTheorem {
  /** The assumptions and parameter ranges that were inferred. */
  readonly inferred: readonly string[];
}

/** An optimizer that the other process runs. */
interface RemoteOptimizer {
  readonly name: string;
  /** A formula for each hyperparameter, such as { lr: '1/L' }. */
  readonly settings: Readonly<Record<string, string | number>>;
  /** Runs the optimizer on lists of gradients (segments), and returns the weights after each. One with a `start` begins a new run. */
  readonly follow: (segments: readonly RunSegment[]) => number[][][];
}

type Fields = Readonly<Record<string, unknown>>;

/** The command line has none of these fields. Its inference of assumptions would miss the symbols that they introduce. */
const DEFINING_FIELDS = ['symbols', 'notation', 'claims', 'falseClaims'];

const isText = (value: unknown): value is string => typeof value === 'string';
const isTexts = (value: unknown): value is string[] => Array.isArray(value) && value.every(isText);

/**
 * Resolves a handbook id, or the fields of `theorem({...})`, in which `method` may also be the name of a
 * built-in method, or an optimizer that the other process runs.
 *
 * A definition that the command line could express gets the same inferred assumptions and random test cases as there.
 *
 * @throws {@link DefinitionError} if the id is unknown or the definition is invalid.
 */
export function theoremFromJson(json: string | Fields, definitions: UserDefinitions = {}): DefinedTheorem {
  if (isText(json)) return { ...resolveTheorem(json, definitions, []), inferred: [] };
  if (Object(json) !== json)
    throw new DefinitionError({ where: 'theorem', expected: 'an id or an object', received: formatValue(json) });
  const { theorem, inferred } = define(json);
  // The id determines the random test cases, and the command line calls an untitled theorem my-bound.
  const file = json.title === undefined ? './my-bound.ts' : undefined;
  return { ...resolveTheorem(theorem, { file, ...definitions }, []), inferred };
}

function define(fields: Fields): Pick<DefinedTheorem, 'theorem' | 'inferred'> {
  const { title, assumes = [], method, parameters = {}, where = [], claim, ...others } = fields;
  const lines = [method ?? []].flat();
  const fitsCommandLine = !DEFINING_FIELDS.some((name) => name in fields);
  const isRecord = Object(parameters) === parameters && !Array.isArray(parameters);
  if (fitsCommandLine && isRecord && isTexts(lines) && isTexts(assumes) && isTexts(where) && isText(claim)) {
    const ranges = Object.entries(parameters as Fields).map(([name, rule]) => [name, String(rule)]);
    const parts = {
      assumes,
      method: lines.join('\n') || undefined,
      parameters: Object.fromEntries(ranges),
      where,
      claim,
    };
    return inlineTheorem({ ...parts, title: title as string | undefined }, undefined, others);
  }
  const theorem = defineTheorem({ ...fields, method: resolveMethod(method) } as Fields);
  return { theorem, inferred: theorem.inferred };
}

function resolveMethod(method: unknown): unknown {
  if (isText(method) && builtinMethodNames().includes(method)) return (methods as Fields)[method];
  const { name, settings, follow } = Object(method) as RemoteOptimizer;
  return typeof follow === 'function' ? externalMethod(name, settings, () => follow) : method;
}
