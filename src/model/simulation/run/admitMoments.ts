/**
 * Decides which runs may be made on moments. A wrong exact value would be confirmed as a violation, so whatever is not
 * known to be right is refused, and then enumerated or sampled.
 */

import { freeSymbols, initialKey, keysOfMeasure } from '../../../language/ir/formula.ts';
import { isUncertain, noMoments } from '../../../numerics/moments.ts';
import { averagedIn } from '../../definitions/claim.ts';
import type { Measure } from '../../definitions/measure.ts';
import type { Read } from '../../definitions/methodContext.ts';
import type { ProblemSetup } from '../../problems/problemSetup.ts';
import type { TestCase } from '../setup/testCase.ts';
import type { TheoremUnderTest } from '../setup/theoremUnderTest.ts';

/**
 * The built-in noises and compressors have no memory. A user's code may have one, as for sampling without replacement,
 * unless it declares additive noise with independent draws.
 *
 * @throws UnsupportedError if the test case is not admitted.
 */
export function expectMoments(
  { theorem, library }: TheoremUnderTest,
  { instance }: TestCase,
  setup: ProblemSetup,
): void {
  if (theorem.training !== undefined || theorem.method?.external) noMoments('there is a solver or a training set');
  const isOfUser = (name = ''): boolean =>
    [library.userScenarios, library.testedScenarios].some((names) => names?.includes(name));
  if (isOfUser(instance.compressor?.scenario)) noMoments('the compressor may have a memory');
  if (isOfUser(instance.noise?.scenario) && !setup.noise?.additive?.coordinates)
    noMoments('the noise may have a memory');
}

/**
 * Returns measures that refuse to be random where a claim takes no expectation of them: in its condition, on its right
 * side, and as initial values. On moments, `when gap <= 1` would otherwise be read as `when E[gap] <= 1`.
 */
export function guardedMeasures({ theorem, mentioned }: TheoremUnderTest, measures: readonly Measure[]): Measure[] {
  const outside = theorem.claims
    .filter(({ quantifier }) => quantifier.kind === 'in-expectation')
    .flatMap((claim) => [claim.when ?? [], averagedIn(claim).includes(claim.right) ? [] : claim.right].flat())
    .flatMap((formula) => freeSymbols(formula));
  return measures.map((measure) => {
    const [current, previous] = keysOfMeasure(measure.symbol);
    if (outside.includes(current) || outside.includes(previous)) return certainUntil(Infinity, measure);
    return mentioned.has(initialKey(measure.symbol)) ? certainUntil(0, measure) : measure;
  });
}

function certainUntil(last: number, measure: Measure): Measure {
  const start: Measure['start'] = (view) => {
    const started = measure.start(view);
    const observer = typeof started === 'function' ? { read: started } : started;
    const read: Read = (x, k) => {
      const value = observer.read(x, k);
      return k <= last && [value].flat().some(isUncertain) ? noMoments('a random value is outside E[...]') : value;
    };
    return { ...observer, read };
  };
  // Copying would evaluate the lazy fields of a measure.
  return Object.create(measure, { start: { value: start } });
}
