import { examine, type OptimizerRecording, type OptimizerVerdict } from './examine.js';
import { nameOf, type OptimizerSource, pythonRates, startedProgram } from './program.js';
import { settingsFor } from './settings.js';

interface AskOptions {
  /** Which optimizer it should be. */
  readonly as?: string;
  readonly settings?: Readonly<Record<string, number>>;
  /** The scheduler whose rates it should have, as an expression in Python. */
  readonly schedule?: string;
  readonly python?: string;
  /** Most time for one answer. */
  readonly seconds: number;
}

/** Starts an optimizer, asks it what it does, and ends it. */
export async function askOptimizer(
  source: OptimizerSource,
  { as, settings: given = {}, schedule: scheduler, python, seconds }: AskOptions,
): Promise<{ verdict: OptimizerVerdict; recording: OptimizerRecording }> {
  const isPython = typeof source === 'string';
  const settings = isPython ? settingsFor(source, given, as) : given;
  const { T, lr } = settingsFor('T, lr', given, as);
  const schedule =
    scheduler === undefined ? undefined : [...(await pythonRates(scheduler, T, { python, seconds }, lr))];
  const program = startedProgram(source, settings, { python, seconds });
  try {
    return await examine(program, { optimizer: nameOf(source), as, settings, schedule });
  } finally {
    program.close();
  }
}
