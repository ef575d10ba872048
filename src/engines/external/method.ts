/**
 * Defines `program` of `boundlab/external`, which uses real optimizer code as the method of a theorem.
 *
 * It is not exported from 'boundlab', which has no access to processes and also runs in a browser.
 */
import { formatValue } from '../../common/errors.ts';
import { ExternalError } from './error.ts';
import { externalMethod } from './externalMethod.ts';
import { isExpression, type OptimizerSource } from './program.ts';
import { connectSync } from './syncProcess.ts';

/** The options of {@link program}. @experimental */
export interface ProgramOptions {
  /** The Python interpreter. Default: the environment variable BOUNDLAB_PYTHON, or python3 (python on Windows). */
  readonly python?: string;
  /** The time limit for one answer. Default 120. */
  readonly seconds?: number;
}

const DEFAULT_TIMEOUT = 120;

/**
 * Wraps an optimizer from another program as the method of a theorem. The program receives gradients, with noise if the
 * theorem assumes it, and returns its weights as the iterate. It starts when the first run needs it.
 *
 * @experimental
 * @param code - A Python expression, or the command of a program that reads lines such as `start 1 -2`, `set lr 0.1`
 *   and `step 0.3 0.1`.
 * @param settings - A number or a formula for each hyperparameter. The formula for `lr` may depend on k.
 * @throws {@link BoundlabError} if `code` is empty, or a setting would have no effect.
 * @example
 * program('torch.optim.SGD(params, lr=lr)', { lr: '1/L' });
 */
export function program(
  code: string,
  settings: Readonly<Record<string, string | number>> = {},
  { python, seconds = DEFAULT_TIMEOUT }: ProgramOptions = {},
) {
  const source = sourceOf(code, Object.keys(settings));
  return externalMethod(code, settings, () => connectSync(source, { python, seconds }));
}

/** @throws ExternalError if the code is empty, or is an expression that does not use one of the hyperparameters. */
function sourceOf(code: string, names: readonly string[]): OptimizerSource {
  if (typeof code !== 'string' || code.trim() === '')
    throw new ExternalError({
      where: 'program(...)',
      expected: "an expression such as 'torch.optim.SGD(params, lr=lr)', or a command",
      received: formatValue(code),
    });
  if (!isExpression(code)) return { program: code };
  const unused = names.find((name) => !usesName(code, name));
  if (unused === undefined) return code;
  throw new ExternalError({
    where: code,
    problem: `the expression does not use the hyperparameter "${unused}"`,
    advice: `Write ${unused}=${unused} in it.`,
  });
}

/** Returns whether a name is used as a value. The first lr of lr=lr is not. */
const usesName = (expression: string, name: string): boolean =>
  new RegExp(`(?<![\\w.])${name}(?!\\w|\\s*=[^=])`).test(expression);
