/** The restart rules never apply on a convex function, so they are tested on a sum of cosines. */
import { expect, it } from 'vitest';
import { auditedExperiment } from '../../../../src/api/experiments/declaredExperiments.ts';
import { on } from '../../../../src/index.ts';
import { addScaled, dot, norm, sum } from '../../../../src/math.ts';
import { cosineWaves, dentedParabola } from '../../../../src/scenarios.ts';
import { iteratesOf } from '../../../engines/reproduce/runClass.ts';

const weights = [1, 1, 0.7, 0.2];
const problem = cosineWaves({ weights, start: [0.6, 3.1, 2.1, 1.2] });
const value = (x: number[]): number => sum(x.map((entry, i) => weights[i] * (1 - Math.cos(entry))));
const gradient = (x: number[]): number[] => x.map((entry, i) => weights[i] * Math.sin(entry));

type Limit = (step: { s: number[]; y: number[]; decrease: number }) => number;
const ofQuasiNewton: Limit = ({ s, y }) => dot(s, y);
const ofPolakRibiere: Limit = ({ decrease }) => 2 * decrease;

it.each([
  ['second-order/bfgs-wolfe', { c1: 0.1, c2: 0.9 }, ofQuasiNewton],
  ['second-order/lbfgs-one-pair', { c1: 0.1, c2: 0.9 }, ofQuasiNewton],
  ['momentum/conjugate-gradient-polak-ribiere', {}, ofPolakRibiere],
])('takes a gradient step in %s exactly when |y|^2 has exceeded its limit', (theorem, parameters, limit) => {
  const spec = { theorem, claim: 'nonconvex', on: on(problem, { ...parameters, M: 1 }), xLabel: '', yLabel: '' };
  const experiment = auditedExperiment({ ...spec, sweep: { k: [1, 8] } });
  const x = iteratesOf(experiment, experiment.casesAt(8)[0], weights.length).map((iterate) => [...iterate]);
  const steps = x.slice(1).map((next, k) => ({
    s: addScaled(next, -1, x[k]),
    y: addScaled(gradient(next), -1, gradient(x[k])),
    decrease: value(x[k]) - value(next),
  }));
  const restarts = steps.slice(0, -1).map((step) => dot(step.y, step.y) > limit(step));
  const cosines = steps.map(({ s }, k) => -dot(s, gradient(x[k])) / (norm(s) * norm(gradient(x[k]))));
  expect(new Set(restarts)).toEqual(new Set([true, false]));
  expect(cosines.slice(1).map((cosine) => cosine > 1 - 1e-12)).toEqual(restarts);
});

it('keeps the Polak-Ribière method at a minimizer that its search has found up to rounding', () => {
  const dented = dentedParabola({ L: 10, concavity: 0.1, kink: 0.1521036497312574, theta: 0.5, start: 5 });
  const spec = { theorem: 'momentum/conjugate-gradient-polak-ribiere', claim: 'pl', xLabel: '', yLabel: '' };
  const experiment = auditedExperiment({ ...spec, on: on(dented, { M: 10 }), sweep: { k: [1, 8] } });
  const distances = iteratesOf(experiment, experiment.casesAt(8)[0], 1).map(([x]) => Math.abs(x));
  expect(Math.max(...distances.slice(1))).toBeLessThan(1e-12);
});
