/** Reads the hypotheses on the parameters and the horizon of a theorem, which may be wider than the ranges that tests draw from. */
import type { TheoremUnderTest } from './experiment.js';
import type { ParameterRule, Theorem } from './theorem.js';

/** The hypothesis on a parameter: its test range, unless the theorem states a wider one. */
export const hypothesisOf = (rule: ParameterRule): ParameterRule => rule.hypothesis ?? rule;

/** The hypotheses on all parameters, in the order in which they depend on each other. */
export function hypothesesOf({ parameters }: Pick<Theorem, 'parameters'>): Theorem['parameters'] {
  if (!Object.values(parameters).some(({ hypothesis }) => hypothesis)) return parameters;
  return Object.fromEntries(Object.entries(parameters).map(([name, rule]) => [name, hypothesisOf(rule)]));
}

/** Returns a theorem under test whose parameters range over their whole hypotheses. */
export const withHypothesesAsRanges = (underTest: TheoremUnderTest): TheoremUnderTest => ({
  ...underTest,
  theorem: { ...underTest.theorem, parameters: hypothesesOf(underTest.theorem) },
});

/** The smallest and the largest horizon for which a theorem makes its claims. The largest may be infinite. */
export const claimedHorizons = ({
  horizon,
  horizonHypothesis,
}: Pick<Theorem, 'horizon' | 'horizonHypothesis'>): readonly [number, number] =>
  horizonHypothesis ?? [Math.min(1, horizon[0]), Number.POSITIVE_INFINITY];
