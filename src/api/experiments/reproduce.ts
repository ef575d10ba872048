/** The use case `reproduce` as a table: in the experiment that the theorem suggests, or on the user's problem. */

import type { Control } from '../../common/control.js';
import { DefinitionError } from '../../common/errors.js';
import { joinNotes, withValues } from '../../engines/reproduce/curves/curve.js';
import { captionOf, type ResultTable } from '../../engines/reproduce/resultTable.js';
import { validateOptions } from '../optionFields.js';
import { type Curves, caveatOf, listCurves } from './curves.js';
import type { DemoOptions } from './experimentOptions.js';
import { findObjection } from './objection.js';
import { rateCaveats, rateTable } from './rateTable.js';
import { reproduceTheorem, withObjection } from './reproduceTheorem.js';
import { LENGTH_OPTIONS } from './run.js';
import { onEachProblem, type Problems } from './severalProblems.js';
import { type SweepOnOptions, sweepOn } from './sweepOn.js';

/** The options of `reproduce`. A sweep, a length and a measure need `on`. */
export interface ReproduceOptions extends Omit<DemoOptions, 'data'>, Omit<SweepOnOptions, 'runs' | 'seed'> {
  /** Your problem, or several as in `run`. Default: the assumptions select the problem, and controls are run too. */
  readonly on?: Problems;
  /** Without `on`: trains the `model` on this built-in data set. */
  readonly data?: 'fashion-mnist';
}

const DEMO_OPTIONS = ['file', 'scenarios', 'assumptions', 'demoIndex', 'demo', 'seed', 'runs', 'data', 'model'];

export function measureRates(given: Curves, options: ReproduceOptions = {}, control?: Control): ResultTable {
  const { on, ...others } = options;
  if (on !== undefined) return onEachProblem(on, (problem) => sweepOn(problem, given, others, control));
  validateOptions(others, [...DEMO_OPTIONS, 'sweep', 'measure', ...LENGTH_OPTIONS]);
  const { file, scenarios, assumptions } = options;
  const [curve, second] = listCurves(given, { file, scenarios, assumptions });
  const ofProblem = (['sweep', 'measure', ...LENGTH_OPTIONS] as const).find((name) => options[name] !== undefined);
  const { name, loaded, values } = curve;
  if (second || ofProblem || !loaded) {
    const subject = second
      ? 'several curves need'
      : ofProblem
        ? `the option ${ofProblem} needs`
        : 'a method without a theorem needs';
    throw new DefinitionError({
      where: 'reproduce',
      problem: `${subject} a given problem`,
      advice: 'Give it as "on", or let reproduce choose the whole experiment for one theorem at a time.',
    });
  }
  const objection = findObjection(loaded, options.seed, control);
  const valued = withValues(loaded.theorem, values);
  // A declared experiment has its own parameters.
  const theorem = valued.fixedValues ? { ...valued, demo: undefined } : valued;
  const { demoIndex, demo, seed, runs, data, model } = options;
  const subject = { ...loaded, theorem, displayName: name, isUserTheorem: false };
  const rate = withObjection(
    reproduceTheorem(subject, { demoIndex, demo, seed, runs, data, model }, control),
    objection,
  );
  const setting = [...new Set([...rate.setting, ...(rate.note ? [rate.note] : [])])];
  const caveat = joinNotes(rate.caveat, caveatOf(curve)) ?? undefined;
  const table = rateTable({ ...rate, setting, caveat }, name);
  const warnings = rateCaveats({ ...rate, caveat });
  return { ...table, caption: captionOf(table.curves, [...warnings, ...setting]) };
}
