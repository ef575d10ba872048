/**
 * Starts a user's optimizer, tests which published update rule it implements (see examine.ts), and stops it. The source
 * of the optimizer is a Python expression, a program, or a JavaScript function or module. Its settings are its
 * hyperparameters, such as `lr`.
 */

import { type Examination, examine } from './examine.js';
import { type JavaScriptSource, loadJavaScript } from './module.js';
import { nameOf, type OptimizerSource, pythonRates, startProgram } from './program.js';
import { availableSettings, settingsIn } from './settings.js';

interface AskOptions {
  /** The name of the expected optimizer. */
  readonly as?: string;
  readonly settings?: Readonly<Record<string, number>>;
  /** A Python expression for the scheduler whose learning rates the updates should have. */
  readonly schedule?: string;
  readonly python?: string;
  /** The time limit for one answer. */
  readonly seconds: number;
}

export async function askOptimizer(
  source: OptimizerSource | JavaScriptSource,
  { as, settings: given = {}, schedule: scheduler, python, seconds }: AskOptions,
): Promise<Examination> {
  const available = availableSettings(given, as);
  const schedule =
    scheduler === undefined
      ? undefined
      : [...(await pythonRates(scheduler, available.T, { python, seconds }, available.lr))];
  if (typeof source === 'function' || (typeof source === 'object' && 'module' in source)) {
    const { T, ...constants } = available;
    // Reading T announces a schedule, which copying all settings must not do.
    const offered = schedule ? available : { ...constants, ...given };
    const { name, implementation, usedSettings } = await loadJavaScript(source, offered, seconds);
    return examine(implementation, { optimizer: name, as, settings: { ...given, ...usedSettings }, schedule });
  }
  const settings = typeof source === 'string' ? settingsIn(source, available) : given;
  const program = startProgram(source, settings, { python, seconds });
  try {
    return await examine(program, { optimizer: nameOf(source), as, settings, schedule });
  } finally {
    program.close();
  }
}
