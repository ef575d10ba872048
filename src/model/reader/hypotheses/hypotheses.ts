/** Checks the hypotheses on the parameters of a theorem, and finds the ranges that tests draw them from. */

import type { Expr } from '../../../language/ir/nodes.ts';
import { userName } from '../../../language/ir/symbols.ts';
import { checkRule, ruleOf } from '../../definitions/parameterRules.ts';
import type { ParameterRule, Theorem } from '../../definitions/theorem.ts';
import type { CompleteSpec, Rules } from '../fields/theoremSpec.ts';
import { type RunLimits, runFormulas } from '../runs/formulas.ts';
import { DEFAULT_HORIZON, isPositive, parseHorizons } from '../sorting/testRanges.ts';
import { convexFunctions } from '../subjects/compositeFunctions.ts';
import { checkScalar, type TheoremSubject } from '../subjects/subject.ts';
import { type Names, withTestedRanges } from './names.ts';
import { NumericalHypotheses } from './numericalHypotheses.ts';

/** A theorem whose claims have not been type-checked yet. */
export interface Setting extends Names {
  readonly numbers: NumericalHypotheses;
  /** The theorem, with the ranges that tests draw from as its `parameters`. */
  readonly spec: CompleteSpec;
  /** The wider ranges for which it is claimed. */
  readonly hypotheses: Rules;
  /** The parsed range or formula of each parameter, by its symbol. */
  readonly rules: Theorem['parameters'];
}

/** @throws {@link BoundlabError} if a hypothesis has no meaning, or no test could satisfy it. */
export function checkHypotheses(names: Names): Setting {
  const { definition, run, data, ownFunction, at } = names;
  // These are drawn with the theorem's own function, as part of the problem instance.
  const functionParameters = ownFunction ? [...ownFunction.instanceNames, 'x0', 'd'] : [];
  const numbers = new NumericalHypotheses(definition, {
    ...names,
    ofInstance: data?.names ?? functionParameters,
    constants: names.assumedConstants,
  });
  const hypotheses = numbers.ranges;
  const spec = withTestedRanges(definition, hypotheses, numbers.testRanges, at);
  const tested = spec.parameters!;
  data?.restrict(tested, hypotheses, numbers.filtersByText());
  ownFunction?.restrict(tested, hypotheses);
  const runs = run && runFormulas(run, runLimits(names, numbers));
  const subject = runs ?? names.subject;
  const rules = Object.entries(data?.rules ?? tested)
    .filter(([name]) => name !== 'T' && !functionParameters.includes(name))
    .map(([name, range]) => {
      const where = at(`parameters.${name}`);
      const rule = readRule(subject, range, where);
      const isNarrowed = spec.testRanges?.[name] !== undefined;
      return [
        names.symbolOf(name),
        isNarrowed ? { ...rule, hypothesis: readRule(subject, hypotheses[name], where) } : rule,
      ];
    });
  return { ...names, subject, runs, numbers, spec, hypotheses, rules: Object.fromEntries(rules) };
}

/** Collects the consequences of the hypotheses that the conversion of claims needs: the horizons, and known signs. */
function runLimits(names: Names, numbers: NumericalHypotheses): RunLimits {
  const { ranges } = numbers;
  const positive = new Set([
    ...names.assumes.flatMap(({ symbols }) => symbols).map(userName),
    ...Object.keys(ranges).filter((name) => name !== 'T' && isPositive(ranges[name], names.at(`parameters.${name}`))),
  ]);
  const [minHorizon, maxHorizon] = parseHorizons(ranges.T ?? '1..inf', names.at('parameters.T'));
  return {
    hasFixedHorizon: minHorizon > 1 || maxHorizon < Infinity || numbers.usesHorizon,
    leastHorizon: minHorizon,
    signs: { convex: convexFunctions(names.assumes, names.functions, positive), positive },
    families: numbers.families,
  };
}

export const constantFormula = ({ subject }: Pick<Names, 'subject'>, text: string, where: string): Expr =>
  subject.constantFormula(checkScalar(subject, { text, where }));

export const readRule = (subject: TheoremSubject, range: string | number, where: string): ParameterRule =>
  checkRule(ruleOf(range, where), (text) => constantFormula({ subject }, text, where));

export const parameterNames = ({ rules }: Setting): string[] => [...Object.keys(rules), 'T'];

/**
 * The horizon of claims about one step, which fail early if at all. All histories of a coin flip in each iteration can
 * be enumerated.
 */
const ONE_STEP_CLAIM_HORIZON = 6;

/** @param isAboutOneStep - Whether the claims have conditional expectations. */
export function testedHorizons(setting: Setting, isAboutOneStep = false): [number, number] {
  const [low, high] = parseHorizons(
    setting.spec.parameters?.T ?? setting.hypotheses.T ?? '1..inf',
    setting.at('parameters.T'),
  );
  const defaultHorizon = isAboutOneStep ? ONE_STEP_CLAIM_HORIZON : DEFAULT_HORIZON;
  return [low, Number.isFinite(high) ? high : Math.max(defaultHorizon, 2 * low)];
}
