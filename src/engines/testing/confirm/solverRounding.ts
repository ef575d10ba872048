/**
 * Measures whether rounding explains an excess of a solver, which cannot be repeated with more digits.
 *
 * Gradient descent on x^2/200 with L = 1 has the gap Delta*0.99^(2k). It exceeds 1000*Delta*0.99^(3k) from k = 688 on,
 * where both sides are a millionth of Delta. No threshold on that size separates this from a float32 solver that has
 * come to rest at 1e-14*Delta under a true bound. But repeat both runs with rounding errors that are a thousand times
 * as large (Monte Carlo arithmetic, at the oracles and the iterates): the first excess stays, and the second changes.
 *
 * Three other causes of a small excess are ruled out as well:
 *
 *     an epsilon or an absolute tolerance    the repeated runs use the same problem, enlarged by 2^30
 *     a relative tolerance                   an iteration in which the solver does not move is not compared
 *     cancellation in the problem's code     the last run evaluates f and its gradient with 60 digits
 */

import { maxOf } from '../../../common/arrays.ts';
import { mapMethod } from '../../../model/definitions/applyChange.ts';
import type { Method } from '../../../model/definitions/method.ts';
import type { Oracle } from '../../../model/problems/oracle.ts';
import type { Objective } from '../../../model/problems/problem.ts';
import type { ProblemSetup } from '../../../model/problems/problemSetup.ts';
import type { Similarity } from '../../../model/problems/rescaling.ts';
import { preciseField } from '../../../model/simulation/arithmetics.ts';
import {
  type ComparisonRecord,
  comparisonKey,
  comparisonRecords,
} from '../../../model/simulation/compare/comparisonRecords.ts';
import type { Started } from '../../../model/simulation/compile/method.ts';
import { ROW_STATES } from '../../../model/simulation/run/rowStates.ts';
import { TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { buildSetup } from '../../../model/simulation/setup/buildSetup.ts';
import { AMPLIFIED_ULPS, EXTERNAL_ULPS, FLOAT32_SPACING, UNDERFLOW } from '../../../model/simulation/tolerances.ts';
import { floatField, floatsOf } from '../../../numerics/spaces/float64.ts';
import type { Vector } from '../../../numerics/spaces/space.ts';
import { rescaled } from '../dimensions/rescaled.ts';
import { attemptFarOut } from '../proposals/attempt.ts';
import { type Comparing, type Doubt, EXPLAINED } from './doubt.ts';
import { hasExactSolution } from './inexactData.ts';

/** The smallest measured/bound that is examined. */
const CLEAR = 1.05;
/** The repeated runs may change a real excess by this fraction. */
const SAME_EXCESS = 0.05;
const REPETITIONS = 4;
/** Scales x by 2^30 and f by 2^60, so that L and mu do not change. Powers of 2 add no rounding error. */
const ENLARGEMENT: Similarity = { value: 2 ** 60, length: 2 ** 30 };

/** Keeps at most one comparison: the first whose excess stays the same with larger rounding errors. */
export const solverRounding: Doubt = {
  about: 'small excess of a solver',
  examine(comparing, records) {
    const measured = findMeasuredViolation(comparing, records);
    return (record) => (record === measured ? undefined : EXPLAINED);
  },
};

function findMeasuredViolation(
  { runner, claim, mode }: Comparing,
  records: readonly ComparisonRecord[],
): ComparisonRecord | undefined {
  const { underTest, seed, effort } = runner;
  const { method } = underTest.theorem;
  if (!method?.external || method.external.isRecorded || claim.is === '=') return undefined;
  let remaining = records.filter(
    ({ comparison: { outcome, ratio, left, right }, at }) =>
      outcome === 'violated' && ratio >= CLEAR && Math.min(left, right) > UNDERFLOW && at.k > 0,
  );
  if (remaining.length === 0) return undefined;
  const [{ entry, run }] = remaining;
  const { objective } = buildSetup(underTest, entry.testCase.instance).problem ?? {};
  if (!objective?.inArithmetic || !hasExactSolution(underTest, entry.testCase)) return undefined;

  function repeat(repetition: number, only: readonly ComparisonRecord[], isPrecise: boolean): ComparisonRecord[] {
    const repeated = attemptFarOut(() => {
      const { testCase, transform } = rescaled(underTest, entry.testCase, ENLARGEMENT);
      const theorem = mapMethod(underTest.theorem, (solver) => withAmplifiedRounding(solver, repetition));
      const amplified = new TestRunner({ ...underTest, theorem }, seed, effort, (setup) =>
        transform(isPrecise ? withPreciseOracles(setup) : setup),
      );
      // A solver that returns only its last iterate must show the one before, too.
      const predecessors = only.map((record) => ({ ...record, at: { ...record.at, k: record.at.k - 1 } }));
      return comparisonRecords(
        amplified,
        claim,
        { ...entry, testCase },
        { run, mode, only: [...predecessors, ...only] },
      );
    });
    const excesses = new Map(repeated?.map((record) => [comparisonKey(record), record.comparison.ratio - 1]));
    return only.filter((record) => {
      const change = (excesses.get(comparisonKey(record)) ?? 0) / (record.comparison.ratio - 1);
      return Math.abs(change - 1) < SAME_EXCESS;
    });
  }

  for (let repetition = 0; repetition < REPETITIONS && remaining.length > 0; repetition++)
    remaining = repeat(repetition, remaining, false);
  return remaining.length > 0 ? repeat(REPETITIONS, remaining.slice(0, 1), true).at(0) : undefined;
}

function withPreciseOracles(setup: ProblemSetup): ProblemSetup {
  const problem = setup.problem!;
  const objective = precisely(problem.objective!);
  return { ...setup, problem: { ...problem, objective, components: problem.components?.map(precisely) } };
}

function precisely(objective: Objective): Objective {
  const A = preciseField;
  const f = objective.inArithmetic?.(A);
  if (!f) return objective;
  const value = (x: Float64Array): number => A.toNumber(f.value(Array.from(x, A.of)));
  function gradient(x: Float64Array, out: Float64Array): void {
    const precise = Array.from(x, () => A.of(0));
    f!.gradient(Array.from(x, A.of), precise);
    out.set(precise.map(A.toNumber));
  }
  // With `ridges`, a faster evaluator in float64 would be used in place of these functions.
  return { ...objective, ridges: undefined, float64: () => ({ value, gradient }) };
}

const bits = new DataView(new ArrayBuffer(8));

/**
 * Returns a number between 1/2 and 1 in magnitude, which depends on all digits of a value. Like a rounding error, it is
 * the same whenever the value is, so a solver stays deterministic.
 */
function errorOf(value: number, repetition: number): number {
  bits.setFloat64(0, value);
  let mixed = Math.imul(bits.getInt32(0) ^ Math.imul(bits.getInt32(4) + repetition + 1, 0x9e3779b1), 0x85ebca6b);
  mixed = Math.imul(mixed ^ (mixed >>> 15), 0xc2b2ae35);
  return (mixed / 2 ** 31 + Math.sign(mixed)) / 2;
}

/** Returns a method that has larger rounding errors, and whose rows are unknown where it does not move. */
function withAmplifiedRounding(method: Method, repetition: number): Method {
  const external = method.external!;
  const blurred = (value: number, relative: number, absolute = 0): number =>
    value + (relative * Math.abs(value) + absolute) * errorOf(value, repetition);
  function blur(x: Vector, relative: number, absolute = 0): void {
    const entries = floatsOf(x);
    for (let j = 0; j < entries.length; j++) entries[j] = blurred(entries[j], relative, absolute);
  }

  const init: Method['init'] = (context, values): Started => {
    const { space, concrete } = context;
    // A solver in float64 may have its step sizes in float32.
    const ofResult = AMPLIFIED_ULPS.ofOracle * FLOAT32_SPACING;
    const point = space.zeros();
    function near(x: Vector): Vector {
      space.copy(point, x);
      const isFloat32 = floatsOf(x).every((entry) => Math.fround(entry) === entry);
      blur(point, AMPLIFIED_ULPS.ofOracle * (isFloat32 ? FLOAT32_SPACING : external.spacing()));
      return point;
    }
    const amplify = (oracle: Oracle): Oracle =>
      Object.assign(Object.create(oracle), {
        value: (x) => floatField.of(blurred(floatField.toNumber(oracle.value(near(x))), ofResult)),
        gradient(x, out) {
          oracle.gradient(near(x), out);
          blur(out, ofResult);
        },
        sample(x, out, stream) {
          oracle.sample(near(x), out, stream);
          blur(out, ofResult);
        },
        prox(x, step, out) {
          oracle.prox(near(x), step, out);
          blur(out, ofResult);
        },
      } satisfies Partial<Oracle>);
    const oracle = amplify(context.oracle);
    const started = method.init(
      { ...context, oracle, concrete: { ...concrete!, freeOracle: amplify(concrete!.freeOracle) } },
      values,
    );
    const inner: Started = typeof started === 'function' ? { step: started, views: {} } : started;

    // A solver may compute x_k as x_0 minus a sum, which then cancels.
    const sizeOfStart = maxOf(floatsOf(context.start).map(Math.abs));
    const previous = Float64Array.from(floatsOf(context.start));
    let wasKnown = true;
    let hasMoved = true;
    return {
      ...inner,
      step(x, k) {
        floatsOf(x).set(previous);
        inner.step(x, k);
        hasMoved = wasKnown && floatsOf(x).some((entry, j) => entry !== previous[j]);
        wasKnown = inner.rowState?.() !== ROW_STATES.unknown;
        previous.set(floatsOf(x));
        // Under momentum, each of the k errors so far acts on up to k later steps. So they can add up to k^2.
        const ulps = AMPLIFIED_ULPS.ofOracle + AMPLIFIED_ULPS.ofIterate * (k + 1) ** 2;
        blur(x, ulps * external.spacing(), EXTERNAL_ULPS * external.spacing() * sizeOfStart);
      },
      rowState: () => (hasMoved ? inner.rowState?.() : ROW_STATES.unknown),
    };
  };
  // Each run needs its own amplified oracles, so none is batched. Nor do these runs add to the report on the solver.
  const unbatched = Object.assign(Object.create(external), { together: () => undefined, excused: undefined });
  return Object.create(method, { init: { value: init }, external: { value: unbatched } });
}
