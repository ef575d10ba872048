/** Shows for each scaling cell a broken version of its method that fails it. */
import { expect, it } from 'vitest';
import { cellExperiment } from '../../src/api/experiments/declaredExperiments.ts';
import { runExperiment } from '../../src/api/experiments/reproduceTheorem.ts';
import { listCells } from '../../src/api/survey/rows.ts';
import type { Experiment } from '../../src/engines/reproduce/experiment/experiment.ts';
import * as methods from '../../src/methods.ts';
import { applyChange } from '../../src/model/definitions/applyChange.ts';
import { bindMethod, type Method } from '../../src/model/definitions/method.ts';
import type { Theorem } from '../../src/model/definitions/theorem.ts';
import { selectedRows } from '../support/selection.ts';

type Break = (experiment: Experiment) => Experiment;

const changed = (experiment: Experiment, fields: Partial<Theorem>): Experiment => ({
  ...experiment,
  underTest: { ...experiment.underTest, theorem: { ...experiment.underTest.theorem, ...fields } },
});

/** The method gets other parameters than the bound assumes, or is replaced. */
const running =
  (formulas: Record<string, string>, other?: Method): Break =>
  (experiment) => {
    const bound = bindMethod(other ?? experiment.original.theorem.method!, formulas);
    return changed(experiment, { method: bound.method, methodArguments: bound.with });
  };

/** Applies an entry of the theorem's field `without`. */
const without =
  (part: string): Break =>
  (experiment) => {
    const { theorem } = experiment.original;
    const ablated = applyChange(theorem, theorem.ablations.find(({ name, drops }) => name === part || drops === part)!);
    return changed(experiment, {
      method: ablated.method,
      methodArguments: ablated.methodArguments,
      computation: ablated.computation,
    });
  };

const EXCEEDS = /but the bound is|misses the target/;
const DEVIATES = /the measured exponent is/;

const BROKEN: Readonly<Record<string, readonly [defect: string, Break, RegExp]>> = {
  gd: [
    'with momentum',
    running({ beta: '(sqrt(kappa) - 1)/(sqrt(kappa) + 1)' }, methods.nesterovWithMomentum),
    DEVIATES,
  ],
  sgd: ['with one sample of each batch', running({ b: '1' }), EXCEEDS],
  'heavy-ball': ['without momentum', running({ eta: '2/(L + mu)', beta: '0' }), EXCEEDS],
  momentum: ['with a fixed momentum', running({ beta: '0.9' }), EXCEEDS],
  'variance-reduction': ['with full gradients', running({}, methods.gradientDescent), DEVIATES],
  'conjugate-gradient': ['without conjugate directions', without('conjugate directions'), EXCEEDS],
  adagrad: ['with one step size', without('coordinateSteps'), EXCEEDS],
  rmsprop: ['without forgetting', without('forgetting'), EXCEEDS],
  newton: ['without the Hessian', without('hessian'), EXCEEDS],
  bfgs: ['without updates', without('updates'), EXCEEDS],
  'l-bfgs': ['without memory', without('memory'), EXCEEDS],
  'natural-gradient': ['without the Fisher matrix', without('the Fisher matrix'), EXCEEDS],
  sam: ['with a fixed, tiny radius', running({ rho: '1e-6' }), DEVIATES],
  easgd: ['without the pull', without('pull'), EXCEEDS],
  'local-sgd': ['without averaging', without('synchronization'), EXCEEDS],
  'd-psgd': ['without gossip', without('gossip'), EXCEEDS],
  matcha: ['with links that are always active', running({ m: '1' }), DEVIATES],
  'al-dsgd': ['without leaders', running({ omega1: '0' }), /the measured value is 0 /],
};

const cells = listCells(selectedRows).filter(({ setting, rate }) => rate && setting === 'scaling');

for (const cell of cells) {
  const [defect, broken, symptom] = BROKEN[cell.method] ?? [];
  it(`fails the scaling cell of ${cell.method} ${defect}`, () => {
    expect(broken, 'Add a broken version of the method to this file.').toBeDefined();
    const { status, reason } = runExperiment({ ...broken(cellExperiment(cell)), ablation: undefined }, {});
    expect(['bound exceeded', 'slower', 'inconclusive']).toContain(status);
    expect(reason).toMatch(symptom);
  });
}
