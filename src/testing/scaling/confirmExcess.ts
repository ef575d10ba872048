/**
 * Decides whether a ratio measured/bound above 1, found on a large problem or in a long run, is a counterexample. As in
 * every other stage, it must be confirmed in high precision or by a statistical test.
 */
import { UnsupportedError } from '../../common/errors.js';
import { comparedRows } from '../../simulation/comparisonRecords.js';
import { buildSetup, scenarioLabel, type Trial } from '../../simulation/experiment.js';
import { type Entry, TestRunner } from '../../simulation/testRunner.js';
import { averagedIn, type Claim } from '../../simulation/theorem.js';
import { auditTrial } from '../../simulation/validateScenario.js';
import { type Decision, decide } from '../confirm.js';
import { attempt } from '../perturbTestCase.js';
import { testBySampling } from '../sampled.js';

/** The largest product of iterations and coordinates that is repeated in high precision, or sampled at every iteration. */
const MAX_SIZE = 300_000;
/**
 * The longest horizon for which the expectation of a random run is computed exactly, which takes time quadratic in it.
 */
const MAX_EXACT_HORIZON = 64;

/**
 * Tests whether a claim is violated in the last iteration of a test case. If the problem turns out to lack the
 * properties that its scenario declares, the result is `holds`.
 */
export function confirmExcess({ subject, seed, effort }: TestRunner, claim: Claim, testCase: Trial): Decision {
  const { T } = testCase.parameters;
  const entry: Entry = { trial: testCase, scenario: scenarioLabel(testCase.instance), origin: 'drawn' };
  if (T * buildSetup(subject, testCase.instance).objective!.dim > MAX_SIZE)
    return {
      outcome: 'unknown',
      reason: `the run of ${T} iterations on ${entry.scenario} is too long to be confirmed`,
    };
  const decision = attempt(() => {
    const found = confirm(new TestRunner(subject, seed, effort), claim, entry);
    if (found.outcome !== 'holds') auditTrial(subject, testCase);
    return found;
  });
  return decision ?? { outcome: 'holds' };
}

function confirm(runner: TestRunner, claim: Claim, entry: Entry): Decision {
  const { kind } = claim.quantifier;
  const { T: step } = entry.trial.parameters;
  const isRandom = runner.isRandom(entry.trial);
  const isExact = (): boolean =>
    (!isRandom || step <= MAX_EXACT_HORIZON) &&
    !(runner.exact(entry.trial, averagedIn(claim)) instanceof UnsupportedError);
  if (kind === 'with-probability' || (kind === 'in-expectation' && !isExact())) {
    const result = testBySampling(runner, claim, [entry], 1, true);
    if (result?.refuting) return { outcome: 'violated', refuting: result.refuting };
    return result?.isOff ? { outcome: 'unknown', reason: result.reason! } : { outcome: 'holds' };
  }
  const as = kind === 'in-expectation' ? 'expectation' : 'every-run';
  for (let run = 0; run < (isRandom && as === 'every-run' ? 4 * runner.effort.runs : 1); run++) {
    const rows = comparedRows(runner, claim, entry, { run, as, step });
    const suspects = rows.filter(({ comparison }) => ['violated', 'undefined'].includes(comparison.outcome));
    if (suspects.length > 0) return decide(runner, claim, suspects, as);
  }
  return { outcome: 'holds' };
}
