/** Describes the problem and the parameters of runs, for the setting of a result. */

import { maxOf } from '../../../common/arrays.ts';
import { formatNumber } from '../../../common/layout.ts';
import { symbolText } from '../../../model/simulation/text/describe.ts';
import { shortValue } from '../experiment/judgment.ts';
import { methodSymbols } from '../plan/planRun.ts';
import { describePart, type RunnableProblem } from '../problem/parts.ts';
import type { MeasuredCurve } from '../result/resultTable.ts';
import { describeArbitraryValues } from '../result/setting.ts';
import type { Curve } from './curve.ts';
import { type Outcome, OWN_SAMPLING, OWN_TRAINING_SET } from './runCurves.ts';
import { sizesOf } from './trainingRuns.ts';

const ORIGINS = { scenario: 'certified', data: 'certified', function: 'declared', 'pilot run': 'estimated' };
const CONSTANTS = ['L', 'Lmax', 'mu', 'sigma2'];

const isTrained = ({ noise }: MeasuredCurve): boolean => noise === OWN_TRAINING_SET;

/**
 * Says where the constants and the optimum of a problem come from.
 *
 * @param values - The constants that a run has used. Default: those of the problem.
 */
export function describeOrigin(on: RunnableProblem, values = on.constants): string[] {
  const { accuracy, details = [], source, warnings = [] } = on.parts;
  const constants = CONSTANTS.flatMap((name) =>
    Number.isFinite(values[name]) ? `${name} = ${formatNumber(values[name], 3)}` : [],
  );
  return [
    [`d = ${on.dimension}`, ...details].join(', '),
    constants.length > 0 && `${ORIGINS[source]} ${constants.join(', ')}`,
    values.L > on.constants.L &&
      `this L holds for each component, and their mean has ${formatNumber(on.constants.L, 3)}`,
    !on.minimizer && on.minimum !== undefined && `f* is the lower bound ${shortValue(on.minimum)}`,
    accuracy && `f* is ${accuracy.isCertified ? 'certified' : 'estimated'} to ${formatNumber(accuracy.value, 2)}`,
    ...warnings.map((warning) => `warning: ${warning}`),
  ].filter((text) => typeof text === 'string');
}

export function describeProblem(on: RunnableProblem, curves: readonly MeasuredCurve[], seed: number): string[] {
  const parts = on.parts;
  const runs = maxOf(curves.map((curve) => curve.runs));
  const ignoring = curves
    .filter(({ noise }) => on.noise !== 'none' && ['none', OWN_SAMPLING].includes(noise))
    .map(({ name }) => name);
  const sampling = curves.filter(({ noise }) => noise === OWN_SAMPLING).map(({ name }) => name);
  const lines = {
    Problem: describeOrigin(on),
    Input: [parts.format],
    Scenario: [parts.source === 'scenario' && describePart(parts, 'objective')],
    Network: [describePart(parts, 'network')],
    Compressor: [describePart(parts, 'compressor')],
    Noise: [
      !curves.every(isTrained) && on.noise,
      curves.some(isTrained) && OWN_TRAINING_SET,
      ignoring.length > 0 && `not used by ${ignoring.join(' and ')}`,
      sampling.length > 0 && `separate sampling in ${sampling.join(' and ')}`,
      runs > 1 && `mean of ${runs} runs with its 95% interval, seed ${seed}`,
    ],
  };
  return Object.entries(lines).flatMap(([label, texts]) =>
    texts.some(Boolean) ? `${label}: ${texts.filter(Boolean).join('; ')}` : [],
  );
}

/** States the size of the training set, if the runs draw one. */
function describeTraining({ plan }: Outcome): string | undefined {
  if (!plan.underTest.theorem.training) return undefined;
  const { n, m } = sizesOf(plan);
  return `each run draws ${n * m} training examples`;
}

/** Lists the parameters of a curve, and marks those that the user did not give. */
export function describeParameters(curve: Curve, outcome: Outcome, on: RunnableProblem): string[] {
  const values = outcome.standalone ? ofMethod(curve, outcome) : ofTheorem(curve, outcome, on);
  const parts = [...values, describeTraining(outcome)].filter(Boolean);
  const arbitrary = describeArbitraryValues(outcome.plan.underTest, outcome.plan.testCase);
  return [
    ...(parts.length > 0 ? [`${curve.name}: ${parts.join('; ')}`] : []),
    ...(arbitrary ? [`Arbitrary values of ${curve.name}: ${arbitrary}`] : []),
  ];
}

function ofMethod({ named, values: given }: Curve, { standalone, parameters }: Outcome): string[] {
  const { values } = standalone!;
  const text = (name: string): string => {
    const number = name in parameters ? [shortValue(parameters[name])] : [];
    return [name, ...(typeof values[name] === 'string' ? [values[name]] : []), ...number].join(' = ');
  };
  const names = Object.keys(values).filter((name) => !named.includes(name));
  return byOrigin(names, Object.keys(given), text, 'by default');
}

/** Returns one text for the values that the user gave, and one for the others. */
function byOrigin(names: string[], given: string[], text: (name: string) => string, origin: string): string[] {
  const chosen = names.filter((name) => given.includes(name)).map(text);
  const others = names.filter((name) => !given.includes(name)).map(text);
  return [chosen.join(', '), others.length > 0 ? `${origin} ${others.join(', ')}` : ''];
}

function ofTheorem({ named, loaded }: Curve, { plan, parameters, scope }: Outcome, on: RunnableProblem): string[] {
  const { theorem } = loaded!;
  const given = Object.keys(plan.underTest.theorem.fixedValues ?? {});
  const symbols = [...new Set([...given, ...methodSymbols(theorem)])];
  const names = symbols.filter((symbol) => !named.includes(symbol) && symbol in parameters);
  const text = (symbol: string): string => `${symbolText(theorem, symbol)} = ${shortValue(parameters[symbol])}`;
  // A theorem on a finite sum calls the constant of the components L.
  const own = CONSTANTS.filter(
    (name) =>
      name in scope && name in on.constants && !(name in theorem.parameters) && scope[name] !== on.constants[name],
  );
  const constants = own.map((name) => `${name} = ${shortValue(scope[name])}`).join(', ');
  return [...byOrigin(names, given, text, 'from the theorem'), constants && `its assumptions hold with ${constants}`];
}
