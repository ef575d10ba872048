/** Describes the problem, the noise and the parameters of a sweep, so that its figure can be read alone. */

import { evaluate, freeSymbols } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { formulaText } from '../../../language/print/formula.ts';
import { parameterFormula } from '../../../model/definitions/method.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import { idOf } from '../../../model/library/loadTheorem.ts';
import type { Axis } from '../../../model/problems/assumption.ts';
import { buildSetup } from '../../../model/simulation/setup/buildSetup.ts';
import { isOfFamily } from '../../../model/simulation/setup/hypotheses.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { statedValues, symbolText } from '../../../model/simulation/text/describe.ts';
import { seededStreams } from '../../../numerics/random.ts';
import { arbitraryValues } from '../../testing/verdict/arbitraryChoices.ts';
import { isStepSize, underTestOf } from '../experiment/experiment.ts';
import { shortValue } from '../experiment/judgment.ts';
import { type Sweep, scopeAt } from '../record/sweep.ts';

export function describeSetting(sweep: Sweep): string[] {
  const { underTest, casesAt, values } = sweep.experiment;
  const { instance } = sweep.cases.at(-1)!;
  const { problem } = buildSetup(underTest, instance);
  const title = (axis: Axis) => instance[axis] && underTest.library.scenarios[instance[axis].scenario].title;
  const given = sweep.experiment.kind === 'given' ? sweep.experiment.given : undefined;
  const isNoiseSwept = given && describeNoise(sweep, 0) !== describeNoise(sweep);
  const lines = {
    Problem: [
      title('objective'),
      problem && `d = ${problem.dim}`,
      problem?.components &&
        `${underTest.theorem.training ? 'population of' : 'n ='} ${problem.components.length}${given?.isSplit ? ' workers' : ''}`,
      casesAt(values[0]).length > 1 && 'hardest scale at each point',
    ],
    Network: [title('network')],
    Compressor: [title('compressor')],
    Noise: [isNoiseSwept ? 'varies with the sweep' : describeNoise(sweep)],
    Steps: describeParameters(sweep),
    'Arbitrary values': [describeArbitraryValues(underTest, sweep.cases.at(-1)!)],
  };
  return Object.entries(lines).flatMap(([label, parts]) =>
    parts.some(Boolean) ? `${label}: ${parts.filter(Boolean).join(', ')}` : [],
  );
}

/** The number of iterations whose arbitrary values are listed, and the largest number of values. */
const LISTED = { steps: 8, values: 8 };

/** Lists the first values that a run of a system takes for its arbitrary variables, such as delays. */
export function describeArbitraryValues(underTest: TheoremUnderTest, testCase: TestCase): string | undefined {
  const { system, instance } = underTest.theorem;
  if (!system || !instance) return undefined;
  const steps = Math.min(LISTED.steps, testCase.parameters.T);
  const values = Object.entries(arbitraryValues(underTest, testCase, seededStreams(0), steps));
  const texts = values.map(([name, [first, ...others]]) =>
    others.length > 0 ? `${name} = (${shortValue(first)}, ...)` : `${name} = ${shortValue(first)}`,
  );
  return [...texts.slice(0, LISTED.values), '... (a periodic pattern, not the worst case)'].join(', ');
}

export function describeNoise(sweep: Sweep, point = -1): string {
  const testCase = sweep.cases.at(point)!;
  const underTest = underTestOf(sweep.experiment, testCase);
  const { instance } = testCase;
  const { noise } = buildSetup(underTest, instance);
  const title = instance.noise && underTest.library.scenarios[instance.noise.scenario].title;
  const variance = noise?.facts['bounded-variance']?.[0];
  const error = noise?.facts['absolute-error']?.[0];
  const parts = [
    title ?? (sweep.isRandom ? 'only random sampling' : 'none'),
    variance !== undefined && `variance ${shortValue(variance)}`,
    error !== undefined && `norm ${shortValue(error)}`,
  ];
  // The title of a noise that the user chose may end with its size already.
  return parts.filter((part, i) => part && (i === 0 || !title?.endsWith(part))).join(', ');
}

/** Returns the constants and parameters at the last point. */
export function constantsOf(sweep: Sweep): Record<string, number> {
  const { spec, underTest, kind, swept } = sweep.experiment;
  const { T, ...scope } = scopeAt(sweep);
  // With stepsTo, and in a run that its curve may end, the horizon is only the cap on the iterations.
  const isCap = spec.stepsTo || (kind === 'given' && swept === 'k' && !underTest.mentioned.has('T'));
  const entries = Object.entries(isCap ? scope : { ...scope, T });
  const isShown = (name: string): boolean => !/^[@#]/.test(name) && !isOfFamily(underTest.theorem, name);
  return Object.fromEntries(entries.filter(([name, value]) => isShown(name) && Number.isFinite(value)));
}

/** Selects the values of the author's parameters from a scope, with some terms of each sequence. */
export function parameterValues(theorem: Theorem, scope: Readonly<Record<string, number>>): Record<string, number> {
  const isParameter = (name: string): boolean => name in theorem.parameters || !(name in scope);
  const entries = Object.entries(statedValues(theorem, scope));
  return Object.fromEntries(entries.filter(([name, value]) => isParameter(name) && Number.isFinite(value)));
}

/** Lists the formulas of the parameters, and the values of the free ones from the first to the last point. */
function describeParameters(sweep: Sweep): string[] {
  const { experiment } = sweep;
  const { theorem } = experiment.underTest;
  const { method, notation } = theorem;
  const valuesAt = (point: number) => ({
    ...scopeAt(sweep, point),
    ...experiment.casesAt(experiment.values[point])[0].parameters,
  });
  const first = valuesAt(0);
  const last = valuesAt(experiment.values.length - 1);
  const print = (formula: Expr): string => {
    const symbols = freeSymbols(formula);
    if (!symbols.some((name) => isOfFamily(theorem, name))) return formulaText(formula, notation);
    if (!symbols.every((name) => name === 'k' || name in last)) return 'an admissible choice';
    const terms = [0, 1, last.T - 1].map((k) => shortValue(evaluate(formula, { ...last, k })));
    return new Set(terms).size === 1 ? terms[0] : `(${terms[0]}, ${terms[1]}, ..., ${terms[2]})`;
  };
  // The update rule has the other definitions. Only a step size and an arbitrary sequence are repeated here.
  const ofMethod = Object.keys(method?.parameters ?? {}).flatMap((name) => {
    const formula = parameterFormula({ method: method!, with: theorem.methodArguments }, name);
    const isShown = isStepSize(theorem, name) || freeSymbols(formula).some((symbol) => isOfFamily(theorem, symbol));
    const text = print(formula);
    return isShown && text !== symbolText(theorem, name) ? `${symbolText(theorem, name)} = ${text}` : [];
  });
  const ofTheorem = Object.entries(theorem.parameters).flatMap(([name, rule]) => {
    if (isOfFamily(theorem, name)) return [];
    const symbol = symbolText(theorem, name);
    const given = theorem.fixedValues?.[name];
    if (typeof given === 'string') return `${symbol} = ${given}`;
    if (rule.kind === 'formula' && given === undefined && name !== experiment.swept)
      return `${symbol} = ${print(rule.formula)}`;
    const from = shortValue(first[name]);
    const to = shortValue(last[name]);
    const isTuned = experiment.kind === 'planned' && name !== experiment.swept;
    return from === to ? `${symbol} = ${to}` : `${symbol} = ${from} to ${to}${isTuned ? ' (tuned)' : ''}`;
  });
  const all = [...ofMethod, ...ofTheorem];
  // Without any parameter, only the update rule shows the step size.
  return all.length > 0 || !method
    ? all
    : [idOf(experiment.original.theorem) ? method.title : (method.rule ?? method.title)];
}
