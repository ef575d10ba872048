/** Resolves the theorem of a client of `serve`, whose method may be the client's own code. */

import { externalMethod } from '../../diagnostics/optimizers/externalMethod.js';
import type { RunSegment } from '../../diagnostics/optimizers/program.js';
import type { LoadedTheorem, UserDefinitions } from '../handbook.js';
import { resolveJson, type TheoremJson } from '../theoremJson.js';

/** An optimizer that the other process runs. */
interface RemoteOptimizer {
  readonly name: string;
  /** A formula for each hyperparameter, such as { lr: '1/L' }. */
  readonly settings: Readonly<Record<string, string | number>>;
  /** Runs the optimizer on lists of gradients (segments), and returns the weights after each. One with a `start` begins a new run. */
  readonly follow: (segments: readonly RunSegment[]) => number[][][];
}

/** @throws {@link DefinitionError} if the id is unknown or the theorem is invalid. */
export function resolveClientTheorem(json: string | TheoremJson, definitions: UserDefinitions = {}): LoadedTheorem {
  const { name, settings, follow }: RemoteOptimizer = Object(Object(json).method);
  if (typeof follow !== 'function') return resolveJson(json, definitions);
  const method = externalMethod(name, settings, () => follow);
  return resolveJson({ ...(json as TheoremJson), method: undefined }, definitions, method);
}
