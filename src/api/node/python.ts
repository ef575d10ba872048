/** Reads learning rates from a PyTorch or Optax scheduler. This needs Node and Python. */

import { isExpression, pythonRates } from '../../diagnostics/optimizers/program.js';

export interface PythonOptions {
  /** The Python interpreter. Default: $BOUNDLAB_PYTHON, otherwise python3. */
  readonly python?: string;
  /** The time limit for one answer of the external program, in seconds. Default 120. */
  readonly timeout?: number;
}

export const DEFAULT_TIMEOUT = 120;

/** Returns whether a text is a Python call or lambda rather than a name or a path. */
export const isPythonExpression = (text: string): boolean => isExpression(text);

/**
 * Runs a scheduler in Python and returns its learning rate at each iteration.
 *
 * @throws {@link BoundlabError} if Python does not start or the expression fails.
 * @example
 * await schedulerRates('optax.cosine_decay_schedule(1, T)', 1000);
 */
export function schedulerRates(expression: string, steps: number, options: PythonOptions = {}): Promise<Float64Array> {
  return pythonRates(expression, steps, { python: options.python, seconds: options.timeout ?? DEFAULT_TIMEOUT });
}
