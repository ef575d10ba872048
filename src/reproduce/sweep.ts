/**
 * Runs the demonstration of a rate, and records the measured value and the bound at each value of the swept variable.
 *
 * Each such value is a point of the sweep. With the option `stepsTo`, the measured value is the number of iterations
 * until the left side of the claim has fallen by that factor.
 */
import { DefinitionError } from '../common/errors.js';
import { suggestKnown } from '../common/suggestions.js';
import { type Streams, seededStreams, watchedStreams } from '../numerics/random.js';
import type { Scalar } from '../numerics/spaces/space.js';
import { type Comparer, comparer, rowScope } from '../simulation/compare.js';
import {
  floatField,
  measuredSymbols,
  type Prepared,
  prepare,
  type TestCase,
  type TheoremUnderTest,
} from '../simulation/experiment.js';
import { exactTestCase, ruledOut } from '../simulation/userTestCase.js';
import { type Demo, logSpaced, testCasesAt } from './definition.js';
import type { Sample, Samples, Statistic } from './fit.js';

export interface SweepOptions {
  readonly seed: number;
  /** The number of runs, if the method turns out to be random. */
  readonly runs: number;
  /** Replaces the simulator's preparation of a test case. */
  readonly prepare?: (underTest: TheoremUnderTest, testCase: TestCase) => Prepared;
  /** Called before each run and during long ones, with the fraction of the runs that are finished. */
  readonly report: (message: string, fraction: number) => void;
}

/** The cap on iterations for `stepsTo`: this multiple of what the bound needs, and at most `MAX_STEPS`. */
const PATIENCE = 4;
const MAX_STEPS = 3_000_000;
/** The iterations at which `stepsTo` is tested, about 1% apart. A bound may need many more than a run is allowed. */
const GRID = [0, ...logSpaced(1, 1e12, 2800)];

type Scope = Readonly<Record<string, Scalar>>;
const toNumber = floatField.toNumber;

/** The points of a demonstration, computed on demand and at most once. */
export class Sweep {
  /** Whether a run has drawn a random number so far. */
  isRandom = false;
  private readonly test: Comparer;
  private readonly points: Samples[] = [];
  private readonly instances = new Map<string, TestCase['instance']>();

  constructor(
    readonly demo: Demo,
    private readonly options: SweepOptions,
  ) {
    this.test = comparer(demo.claim, floatField, demo.where, { measured: measuredSymbols(demo.underTest) });
  }

  /** Returns the first `count` points. */
  first(count: number): readonly Samples[] {
    const { swept, values } = this.demo;
    if (swept === 'k' && this.points.length < count) {
      const byPoint = this.sample(values.at(-1)!, 0, (prepared, streams, progress) =>
        this.observe(prepared, streams, values.slice(0, count), progress),
      );
      this.points.splice(0, this.points.length, ...byPoint);
    }
    for (let i = this.points.length; i < count; i++)
      this.points.push(
        ...this.sample(values[i], i, (prepared, streams, progress) => [
          this.demo.spec.stepsTo === undefined
            ? this.observeEnd(prepared, streams, values[i], progress)
            : this.countSteps(prepared, streams, values[i], progress),
        ]),
      );
    return this.points.slice(0, count);
  }

  /** The constants and parameters at the last point. */
  constants(): Record<string, number> {
    const { T, ...scope } = this.prepare(this.lastTestCase()).scope;
    // With stepsTo, the horizon is only the cap on the iterations.
    const entries = Object.entries(this.demo.spec.stepsTo || T === undefined ? scope : { ...scope, T });
    const numbers = entries.map(([name, value]) => [name, toNumber(value)] as const);
    return Object.fromEntries(numbers.filter(([name, value]) => !name.startsWith('@') && Number.isFinite(value)));
  }

  /**
   * The left side at the initial point: at k = 0, or at k = T = 1 for an average over the previous iterates.
   * It is undefined if the points so far had different problems.
   */
  initialValue(): number | undefined {
    if (this.instances.size > 1) return undefined;
    const testCase = this.lastTestCase();
    const prepared = this.prepare({ ...testCase, parameters: { ...testCase.parameters, T: 1 } });
    const { scope, rows } = prepared.run(seededStreams(this.options.seed), [0, 1], true);
    const scopes = rows
      .map((measurements) => rowScope(scope, measurements, floatField))
      .filter((all) => this.hasSymbols(all));
    return scopes.map((all) => toNumber(this.test.left(all))).find((left) => left > 0 && Number.isFinite(left));
  }

  /** How the runs at one point are combined. */
  statistic(): Statistic {
    const { claim, where } = this.demo;
    const { quantifier } = claim;
    if (quantifier.kind !== 'with-probability') return { kind: quantifier.kind === 'every-run' ? 'every-run' : 'mean' };
    const delta = comparer({ ...claim, left: quantifier.delta }, floatField, where).left;
    return { kind: 'quantile', failureProbability: toNumber(delta(this.prepare(this.lastTestCase()).scope)) };
  }

  lastTestCase(): TestCase {
    return this.testCases(this.demo.values.at(-1)!)[0];
  }

  /**
   * Tests whether a scope has all measured values that the claim uses. Those of the previous iteration are missing at k
   * = 0.
   */
  private hasSymbols(scope: Scope): boolean {
    const measured = measuredSymbols(this.demo.underTest);
    return [...this.demo.underTest.mentioned].every((symbol) => !measured.has(symbol) || symbol in scope);
  }

  /**
   * Returns the test cases at one point. Equal instances are the same object, so that each problem is built only once.
   */
  private testCases(value: number): TestCase[] {
    const { underTest, spec, swept, where } = this.demo;
    return testCasesAt(this.demo, value).map(({ instance, parameters }) => {
      const key = JSON.stringify(instance);
      const params = spec.stepsTo === undefined ? parameters : { ...parameters, T: MAX_STEPS };
      if (underTest.theorem.method && params.T === undefined)
        throw new DefinitionError({
          where,
          problem: 'the horizon T is missing',
          advice: 'Add { T: 1000 } to on(...).',
        });
      // `exactTestCase` validates the constants of an instance that is larger than its scenario's range.
      if (!this.instances.has(key))
        this.instances.set(key, exactTestCase(underTest, { instance, params, outside: true }).instance);
      const testCase = { instance: this.instances.get(key)!, parameters: params };
      const reason = ruledOut(underTest, testCase);
      if (reason !== undefined)
        throw new DefinitionError({ where, problem: `the hypotheses do not hold at ${swept} = ${value}: ${reason}` });
      return testCase;
    });
  }

  private prepare(testCase: TestCase): Prepared {
    return this.options.prepare?.(this.demo.underTest, testCase) ?? prepare(this.demo.underTest, testCase, 'float64');
  }

  /**
   * Repeats a measurement for each run, and returns the samples by point. If a point has several alternative test
   * cases, such as several step sizes, the best of them counts.
   */
  private sample(
    value: number,
    position: number,
    measure: (prepared: Prepared, streams: Streams, progress: () => void) => Sample[],
  ): Samples[] {
    const { swept, values } = this.demo;
    const { seed, runs, report } = this.options;
    const alternatives = this.testCases(value).map((testCase) => this.prepare(testCase));
    const byRun: Sample[][] = [];
    for (let run = 0; run < (this.isRandom ? runs : 1); run++) {
      const fraction = (position + run / runs) / (swept === 'k' ? 1 : values.length);
      const progress = (): void => report(`${swept} = ${Number(value.toPrecision(3))}, run ${run + 1}`, fraction);
      const results = alternatives.map((prepared, i) => {
        progress();
        const streams = seededStreams(seed, 'demo', position, run, i);
        const watched = this.isRandom ? streams : watchedStreams(streams, () => (this.isRandom = true));
        return measure(prepared, watched, progress);
      });
      byRun.push(results[0].map((_, point) => best(results.map((samples) => samples[point]))));
    }
    return byRun[0].map((_, point) => byRun.map((samples) => samples[point]));
  }

  private observe(prepared: Prepared, streams: Streams, at: readonly number[], progress: () => void): Sample[] {
    const { scope, rows } = prepared.run(streams, at, true, () => void progress());
    return at.map((k) =>
      this.worstOf(
        scope,
        rows.filter((measurements) => measurements.k === k),
        k,
      ),
    );
  }

  private observeEnd(prepared: Prepared, streams: Streams, value: number, progress: () => void): Sample {
    const horizon = prepared.scope.T === undefined ? 0 : toNumber(prepared.scope.T);
    // The earlier rows only give the caller a chance to cancel.
    const at = [...new Set([0.25, 0.5, 0.75, 1].map((fraction) => Math.ceil(fraction * horizon)))];
    const { scope, rows } = prepared.run(streams, at, true, () => void progress());
    // In a theorem about data, k is an input.
    const last = this.demo.underTest.theorem.checked?.isAboutData
      ? rows
      : rows.filter(({ k = horizon }) => k === horizon);
    return this.worstOf(scope, last, value);
  }

  /**
   * Returns the comparison with the largest excess. An iteration has several if the claim is about each worker, for
   * example.
   */
  private worstOf(scope: Scope, rows: readonly Readonly<Record<string, number | Scalar>>[], value: number): Sample {
    const scopes = rows
      .map((measurements) => rowScope(scope, measurements, floatField))
      .filter((all) => this.test.applies(all));
    if (scopes.length === 0) this.rejectInapplicable(value);
    return scopes.map((all) => this.compare(all, value)).reduce((a, b) => (b.excess > a.excess ? b : a));
  }

  private rejectInapplicable(value: number): never {
    throw new DefinitionError({
      where: this.demo.where,
      problem: `the claim does not apply at ${this.demo.swept} = ${value}`,
      advice: 'Check the condition after "when". For a claim about k == T, sweep T.',
    });
  }

  private compare(scope: Scope, swept: number): Sample {
    const [left, right] = [this.test.left(scope), this.test.right(scope)];
    const [value, bound] = [toNumber(left), toNumber(right)];
    const exceeds = this.test.compare(left, right, scope, 0).outcome === 'violated';
    return { x: this.abscissa(scope, swept), value, bound, excess: value - bound, exceeds };
  }

  private abscissa(scope: Scope, swept: number): number {
    const { spec, where } = this.demo;
    if (spec.against === undefined) return swept;
    if (Object.hasOwn(scope, spec.against)) return toNumber(scope[spec.against]);
    const advice = suggestKnown(
      spec.against,
      Object.keys(scope).filter((name) => !name.startsWith('@')),
    );
    throw new DefinitionError({ where, problem: `against names the unknown symbol "${spec.against}"`, advice });
  }

  /** Counts the iterations that the run and the bound need to reach the same target. */
  private countSteps(prepared: Prepared, streams: Streams, value: number, progress: () => void): Sample {
    const { test, demo } = this;
    const start = prepared.run(streams, [0], true);
    const initial = rowScope(start.scope, start.rows[0], floatField);
    const target = demo.spec.stepsTo! * toNumber(test.left(initial));
    const bound = GRID.find((k) => toNumber(test.right({ ...initial, k: floatField.of(k) })) <= target);
    if (!(target > 0) || bound === undefined)
      throw new DefinitionError({
        where: demo.where,
        problem: target > 0 ? `the bound never falls to ${target}` : 'the left side is not positive at k = 0',
        advice: 'stepsTo needs a bound that tends to 0 as k grows, and an initial point that is not optimal.',
      });
    if (!test.applies({ ...initial, k: floatField.of(bound) })) this.rejectInapplicable(value);
    // A run that stops before the bound's iteration counts with the left side 0 there, which cannot overstate the mean.
    let sample: Sample = {
      x: this.abscissa(initial, value),
      value: Number.NaN,
      bound,
      excess: -target,
      exceeds: false,
    };
    const at = GRID.filter((k) => k > 0 && k <= Math.min(MAX_STEPS, PATIENCE * bound));
    prepared.run(streams, at, true, (measurements) => {
      progress();
      const scope = rowScope(start.scope, measurements, floatField);
      const left = toNumber(test.left(scope));
      if (measurements.k === bound) {
        const { excess, exceeds } = this.compare(scope, value);
        sample = { ...sample, excess, exceeds };
      }
      if (left <= target) sample = { ...sample, value: measurements.k as number };
      return left <= target || !Number.isFinite(left);
    });
    return sample;
  }
}

/** The smallest value and the smallest bound. If every alternative satisfies its bound, so does this pair. */
function best(alternatives: readonly Sample[]): Sample {
  if (alternatives.length === 1) return alternatives[0];
  const value = Math.min(...alternatives.map((sample) => sample.value).filter((one) => !Number.isNaN(one)));
  const tightest = alternatives.reduce((a, b) => (b.bound < a.bound ? b : a));
  return { ...tightest, value };
}
