/**
 * Tests a claimed speedup with very many workers that have equal losses, exact gradients and a complete graph.
 *
 * Such workers do just what one would do, so a bound may fall with their number n only through the step size. If it has
 * the term 4*Delta/sqrt(n*T), and a run attains Delta/sqrt(T), then measured/bound is 0.35 for n = 2 and 0.71 for n =
 * 8. These runs are cheap, and predict 2 for n = 64. The search maximizes that prediction, and only then adds workers.
 */

import * as fc from 'fast-check';
import { countWork, WORK_PER_TEST_CASE, withBudget, workLeft } from '../../../common/work.js';
import type { Claim } from '../../../model/definitions/claim.js';
import type { TheoremUnderTest } from '../../../model/simulation/prepareTestCase.js';
import { pow } from '../../../numerics/pow.js';
import { stream } from '../../../numerics/random.js';
import { confirmationLimit } from '../budget.js';
import { attemptFarOut } from '../perturbTestCase.js';
import { Corners } from './corners.js';
import type { RaceOptions } from './race.js';
import { movePositions, type Positions, positionsArbitrary, type TestCaseSource } from './source.js';
import { meanRatio, Screen, type Trial } from './trial.js';

const WORKERS = { few: 2, more: 8, predicted: 64, most: 1024 };
const EXTRAPOLATION = Math.log2(WORKERS.predicted / WORKERS.more) / Math.log2(WORKERS.more / WORKERS.few);
const DRAWS = 64;
/** Workers are added as long as twice as many raise the ratio by this factor. */
const GROWTH = 1.05;

/** Returns the run with the most workers that was worth trying. It is a suspect if its ratio is above 1. */
export function addEqualWorkers(
  underTest: TheoremUnderTest,
  claim: Claim,
  { seed, effort }: RaceOptions,
): Trial | undefined {
  const work = workLeft();
  const source = Corners.ofEqualWorkers(underTest, claim);
  if (!source) return undefined;
  const screen = new Screen(underTest, [claim], seed);
  const run = (positions: Positions, workers: number, limit = work / 10): Trial | undefined => {
    countWork(WORK_PER_TEST_CASE);
    const testCase = attemptFarOut(() => source.build(positions, workers));
    return testCase && screen.start(testCase, limit);
  };

  const best = withBudget(0.75 * work, () => maximizePrediction(source, run, seed)).value;
  if (!best) return undefined;

  let { trial } = best;
  const limit = best.prediction > 1 ? confirmationLimit(effort, false) : work / 6;
  for (let workers = 2 * WORKERS.more; workers <= WORKERS.most && meanRatio(trial, 0) < GROWTH; workers *= 2) {
    const next = run(best.positions, workers, limit);
    if (!next || !(meanRatio(next, 0) > GROWTH * meanRatio(trial, 0))) break;
    trial = next;
  }
  return trial;
}

function maximizePrediction(
  source: TestCaseSource,
  run: (positions: Positions, workers: number) => Trial | undefined,
  seed: number,
) {
  const draws = fc.sample(positionsArbitrary(source), { seed, numRuns: DRAWS, examples: [] });
  const random = stream(seed, 'equal workers');
  let best: { positions: Positions; trial: Trial; prediction: number } | undefined;
  while (workLeft() > 0 && (best || draws.length > 0)) {
    const positions = draws.pop() ?? movePositions(best!.positions, random);
    const few = run(positions, WORKERS.few);
    // The limits of the long runs search a method that draws its own random numbers.
    if (few?.isRandom) return undefined;
    // Even a linear speedup would not let this test case take the lead.
    if (!few || !((WORKERS.predicted / WORKERS.few) * meanRatio(few, 0) > (best?.prediction ?? 0))) continue;
    const trial = run(positions, WORKERS.more);
    const growth = trial ? meanRatio(trial, 0) / meanRatio(few, 0) : 0;
    if (!trial || !(growth > GROWTH)) continue;
    const prediction = meanRatio(trial, 0) * pow(growth, EXTRAPOLATION);
    if (prediction > (best?.prediction ?? 0)) best = { positions, trial, prediction };
  }
  return best;
}
