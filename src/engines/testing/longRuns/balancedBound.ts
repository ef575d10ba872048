/**
 * Moves the parameters without a natural scale, such as a step size `eta > 0`, to where the bound is least.
 *
 * The bound Delta/(eta*T) + L*eta/2 + 2*sigma is attained for a huge eta, for a tiny one and for a small sigma, and a
 * race would climb to these plateaus. A wrong factor on sigma shows only where its term is the largest.
 */

import { countWork, WORK_PER_TEST_CASE } from '../../../common/work.ts';
import { compile, numeralValue } from '../../../language/ir/formula.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { ParameterRule } from '../../../model/definitions/theorem.ts';
import { minimizeBound } from '../../../model/simulation/cases/tuneBound.ts';
import { prepare } from '../../../model/simulation/run/prepareRuns.ts';
import { rowScope } from '../../../model/simulation/run/rowScope.ts';
import { requirementsOf } from '../../../model/simulation/setup/registry.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { float64 } from '../../../numerics/arithmetic.ts';
import { pow } from '../../../numerics/pow.ts';
import { seededStreams } from '../../../numerics/random.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { Positions } from './source.ts';

type Values = Readonly<Record<string, number>>;

/** The search may still vary each parameter, between its best value divided and multiplied by this factor. */
const SPREAD = 2;
/** Beyond this factor from the given value, a bound has no minimum. */
const FARTHEST = 1e9;

/**
 * Returns the test case with the parameters that minimize the bound, where it has a minimum. For the bound above, that
 * is eta = sqrt(2*Delta/(L*T)). The result may violate a hypothesis. It is undefined if the bound has a term for the
 * noise that makes up less than half of it, since a wrong factor of that term would stay hidden.
 *
 * @param underTest - The theorem with its hypotheses in place of its test ranges.
 */
export function withBalancedBound(
  underTest: TheoremUnderTest,
  { is, right }: Claim,
  testCase: TestCase,
  positions: Positions,
): TestCase | undefined {
  if (is !== '<=') return testCase;
  const { parameters: rules } = underTest.theorem;
  const { T, ...given } = testCase.parameters;
  // A bound may read values of the run, such as f(x_0). One iteration gives those.
  const short = { ...testCase, parameters: { ...given, T: 1 } };
  const { scope, rows } = prepare(underTest, short, 'float64').run(seededStreams('balance'), [1], true);
  const constants = { ...(rowScope(scope, rows[0], floatField) as unknown as Values), k: T, T };
  const bound = compile(right, float64);
  const minimize = (values: Values, fixed: Values) => minimizeBound(rules, values, bound, { fixed, digits: 2 });
  countWork(WORK_PER_TEST_CASE / 2);

  const fixed = Object.fromEntries(Object.entries(given).filter(([name]) => !isScaleFree(rules[name])));
  const least = minimize(constants, fixed)?.free ?? {};
  const parameters = { ...given };
  for (const [name, value] of Object.entries(least))
    if (!(name in fixed) && Math.abs(Math.log(value / given[name])) < Math.log(FARTHEST))
      parameters[name] = Number((value * pow(SPREAD, 2 * positions[name] - 1)).toPrecision(2));

  const silent = Object.fromEntries(noiseSizes(underTest).map((symbol) => [symbol, 0]));
  const whole = minimize(constants, parameters)?.value ?? 0;
  const rest = minimize({ ...constants, ...silent }, parameters)?.value ?? 0;
  const isNoiseHidden = rest < whole && rest > whole / 2;
  return isNoiseHidden ? undefined : { ...testCase, parameters: { ...parameters, T } };
}

const isScaleFree = (rule: ParameterRule): boolean =>
  rule.kind === 'range' && !rule.isInteger && numeralValue(rule.high) === Infinity;

/** Lists the constants that bound the noise from above. */
const noiseSizes = ({ library, theorem, id }: TheoremUnderTest): string[] =>
  requirementsOf(library, theorem, `theorem ${id}`).flatMap(({ requirement, assumption: { axis, constants } }) =>
    requirement.symbols.filter((_, i) => axis === 'noise' && constants?.[i]?.is === 'upper'),
  );
