/** Reads the user's data and a loss into a certified problem, for `analyze` and for the option `data` of other use cases. */

import { formatValue, InstanceError } from '../common/errors.js';
import { extensionOf } from '../common/lazy.js';
import { type CertifiedModel, certifyModel } from '../diagnostics/data/constants.js';
import { type CsvOptions, parseCsv } from '../diagnostics/data/csv.js';
import { type DataArrays, type Dataset, datasetFromArrays } from '../diagnostics/data/dataset.js';
import { isLibsvm, parseLibsvm } from '../diagnostics/data/libsvm.js';
import { buildModel, LOSS_NAMES, type ModelOptions } from '../diagnostics/data/model.js';
import {
  acceptsData,
  type DataScenarios,
  dataScenarios,
  instanceFor,
  unmetAssumptions,
} from '../diagnostics/data/scenarios.js';
import type { ComposedInstance } from '../simulation/experiment.js';
import type { Library } from '../simulation/registry.js';
import { type Control, reporter } from './control.js';
import type { LoadedTheorem } from './handbook.js';
import { validateOptions } from './optionFields.js';

/** The text of a CSV or LIBSVM file, or a matrix with labels. The name appears in messages. */
export type DataInput = { readonly name?: string } & ({ readonly text: string } | DataArrays);

export interface DataOptions extends ModelOptions, CsvOptions {}

/** The data together with its loss. */
export interface DataProblem extends DataOptions {
  readonly input: DataInput;
}

const CSV_FLAGS = {
  label: '--label',
  weights: '--weights',
  dropMissing: '--drop-missing',
  numbers: '--numbers',
  categories: '--categories',
  identifiers: '--identifiers',
} as const;
export const DATA_OPTIONS = ['loss', 'ridge', 'standardize', 'intercept', 'huberThreshold', ...Object.keys(CSV_FLAGS)];

export interface LoadedData {
  readonly certified: CertifiedModel;
  readonly data: DataScenarios;
  /** The given library with the scenarios of the data. */
  readonly library: Library;
}

/** @throws {@link InstanceError} if the data is malformed or too large, or an option does not apply to it. */
export function loadData(input: DataInput, options: DataOptions, base: Library, control?: Control): LoadedData {
  if (options.loss === undefined)
    throw new InstanceError({
      where: '--loss',
      problem: 'the loss is missing',
      advice: `Choose one of ${LOSS_NAMES.join(', ')}.`,
    });
  if (options.huberThreshold !== undefined && options.loss !== 'huber')
    throw new InstanceError({ where: '--huber-threshold', problem: 'this option requires --loss huber' });
  const report = reporter(control);
  const certified = certifyModel(buildModel(readDataset(input, options, report), options), report);
  const data = dataScenarios(certified);
  return {
    certified,
    data,
    library: { ...base, scenarios: Object.assign(extensionOf(base.scenarios), data.scenarios) },
  };
}

/** Like {@link loadData}, for the option `data` of a use case. */
export function loadProblem(problem: DataProblem, base: Library, control?: Control): LoadedData {
  if (typeof problem !== 'object')
    throw new InstanceError({ where: 'data', expected: '{ input, loss, ... }', received: formatValue(problem) });
  const { input, ...options } = problem;
  validateOptions(options, DATA_OPTIONS);
  return loadData(input, options, base, control);
}

function readDataset(input: DataInput, options: DataOptions, report: (message: string) => void): Dataset {
  if (typeof input !== 'object' || input === null)
    throw new InstanceError({
      where: 'data',
      expected: '{ text } or { features, labels }',
      received: formatValue(input),
    });
  const { name = 'data' } = input;
  report(`reading ${name}`);
  if (!('text' in input)) {
    rejectCsvOptions(name, options);
    return datasetFromArrays(name, input);
  }
  if (typeof input.text !== 'string' || input.text.includes('\0'))
    throw new InstanceError({
      where: name,
      problem: 'this is not text',
      advice: 'Give an uncompressed CSV or LIBSVM file.',
    });
  const text = input.text.replace(/^\uFEFF/, '');
  if (!isLibsvm(text)) return parseCsv(text, name, options, report);
  rejectCsvOptions(name, options);
  return parseLibsvm(text, name, report);
}

function rejectCsvOptions(name: string, options: CsvOptions): void {
  for (const [option, flag] of Object.entries(CSV_FLAGS))
    if (options[option as keyof CsvOptions])
      throw new InstanceError({ where: flag, problem: `this option is for CSV files, and ${name} is not one` });
}

/**
 * Prepares a theorem to run on the user's data. Stochastic gradients then come from sampled rows.
 *
 * @returns The theorem in a library that has the data as scenarios, and the option `instance` that selects them.
 * @throws {@link InstanceError} if the data is invalid, or an assumption of the theorem is not certified for it.
 */
export function theoremOnData(
  loaded: LoadedTheorem,
  problem: DataProblem,
  { ignoreAssumptions = false }: { readonly ignoreAssumptions?: boolean } = {},
  control?: Control,
): { loaded: LoadedTheorem; instance: ComposedInstance } {
  const { id, theorem } = loaded;
  const advice = 'With --all, `boundlab analyze` lists the theorems that apply.';
  if (!acceptsData(theorem))
    throw new InstanceError({
      where: '--data',
      problem: `${id} is not about a method on an arbitrary objective`,
      advice,
    });
  const { certified, data, library } = loadProblem(problem, loaded.library, control);
  const unmet = unmetAssumptions(theorem, library, data);
  if (unmet.length > 0 && !ignoreAssumptions)
    throw new InstanceError({
      where: '--data',
      problem: `${id} assumes ${unmet.join(', ')}, which is not certified for the ${data.instance.objective.scenario}`,
      advice: certified.constants.mu > 0 ? advice : `--ridge makes the loss strongly convex. ${advice}`,
    });
  return { loaded: { ...loaded, library }, instance: instanceFor(theorem, library, data) };
}
