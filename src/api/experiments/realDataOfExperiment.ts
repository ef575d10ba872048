/** Reads the options `data` and `model` of `reproduce`, and chooses the sweep of a claim on generalization. */

import { type Control, reporter } from '../../common/control.ts';
import { assumedParts, reject, type Subject } from '../../engines/reproduce/change/request.ts';
import type { DeclaredExperiment } from '../../engines/reproduce/experiment/experiment.ts';
import { population } from '../../engines/reproduce/problem/dataProblem.ts';
import { withScenario } from '../../engines/reproduce/problem/parts.ts';
import type { Reproduction } from '../../engines/reproduce/result/reproduction.ts';
import { resolveDeclaredCase } from '../../model/simulation/setup/declaredCase.ts';
import { loadFashionMnist } from '../node/fashionMnist.ts';
import type { Problem } from '../problem/problem.ts';
import { populationOfImages, problemOfFile, problemOfImages } from '../problem/realData.ts';
import type { ExperimentOptions } from './experimentOptions.ts';

interface OnData {
  readonly problem: Problem;
  readonly data: Omit<NonNullable<Reproduction['data']>, 'approximate'>;
}

/**
 * Returns undefined if the experiment does not run on data. A claim on generalization runs on the images by default.
 */
export function chooseData({ curve, own, options }: Subject<ExperimentOptions>, control?: Control): OnData | undefined {
  const training = curve.loaded?.theorem.training;
  const isOnImages = training && options.on === undefined && (!own || own.spec.model);
  const { data = isOnImages ? 'fashion-mnist' : undefined, model = 'logistic' } = options;
  if (options.model && data === undefined) reject('model', 'a model needs a data set', MODEL_ADVICE);
  if (data === undefined) return undefined;
  if (options.on !== undefined) reject('data', 'the problem is given twice', 'Omit either "on" or "data".');
  if (typeof data !== 'string') {
    if (options.model === 'logistic')
      reject('model', 'the linear model for a data file is set by --loss', 'Omit --model, or use --model mlp.');
    const problem = problemOfFile(data, { model: options.model }, control);
    const hasMinimizer = problem.minimizer !== undefined;
    const { name = 'data' } = data.input;
    return { problem, data: { name, model: options.model ?? data.loss, hasMinimizer, constants: 'certified' } };
  }
  if (data !== 'fashion-mnist') reject('data', `unknown data set "${data}"`, DATA_ADVICE);
  reporter(control)('computing the constants of the model');
  const images = loadFashionMnist();
  const hasMinimizer = assumedParts(curve).some(({ fact }) => fact === 'minimizer');
  const problem = training ? populationOfImages(images, model) : problemOfImages(images, model, hasMinimizer);
  const constants = model === 'logistic' ? 'certified' : training ? 'unknown' : 'estimated';
  return { problem, data: { name: data, model, ...(hasMinimizer && { hasMinimizer }), constants } };
}

const DATA_ADVICE =
  "Use fashion-mnist. For a file, write --data FILE --loss logistic, or on: Problem.fromData(FILE, { loss: 'logistic' }).";
const MODEL_ADVICE = 'Use --model with --data, or give it to Problem.fromData.';

/** Gives an experiment with a `model` the images as its population. Its sweep and its parameters are unchanged. */
export function moveToImages(experiment: DeclaredExperiment): DeclaredExperiment {
  if (!experiment.spec.model) return experiment;
  const objective = population(loadFashionMnist(), experiment.spec.model);
  const library = withScenario(experiment.underTest.library, objective.scenario.title, objective.scenario);
  const underTest = { ...experiment.underTest, library };
  const casesAt = (value: number) => [resolveDeclaredCase(underTest, { ...experiment.declaredAt(value), objective })];
  return { ...experiment, underTest, casesAt };
}
