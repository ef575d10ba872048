/**
 * Searches for violations of a theorem about data at sizes beyond its test ranges, such as d = 1000 for `d: '1..inf'`.
 *
 * A theorem about data is an inequality on given arrays, without a method. The random tests use only small arrays. Here
 * the sizes are doubled, and the arrays are filled with simple patterns, such as all ones or the identity, and with
 * a piecewise geometric sequence that a local search tunes. A test case that gives no comparison, as after an overflow,
 * is skipped and counted.
 */
import { maxOf } from '../../../common/arrays.ts';
import { abortingAfter, isOutOfWork, workDone } from '../../../common/work.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { GeneratorForm } from '../../../model/problems/generators.ts';
import { SEGMENT_FIELDS, segmentSequence } from '../../../model/problems/segments.ts';
import { chooseParameters } from '../../../model/simulation/cases/generateTestCase.ts';
import { prepare } from '../../../model/simulation/run/prepareRuns.ts';
import type { TestRunner } from '../../../model/simulation/run/testRunner.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { pow } from '../../../numerics/pow.ts';
import { hash, type Stream, seededStreams, stream } from '../../../numerics/random.ts';
import { attempt } from '../proposals/attempt.ts';
import { ascend } from '../search/ascent.ts';
import { PILOT_SAMPLE } from '../search/candidateFilter.ts';
import { SearchObjective } from '../search/searchObjective.ts';
import type { FarSearchResult } from './explicitBound.ts';

type RecordForm = Extract<GeneratorForm, { kind: 'record' }>;
/** Describes a piecewise geometric sequence at every size: each of its fields is the size to this power. */
type SegmentExponents = Readonly<Record<string, number>>;
type Sizes = Readonly<Record<string, number>>;

/** Returns an entry of an array relative to the largest allowed value, from its indices (from 0) and the lengths. */
type Pattern = (indices: readonly number[], lengths: readonly number[], random: Stream) => number;

/** The patterns at which inequalities are usually tight. Values outside the range of an array are clipped. */
const PATTERNS: readonly Pattern[] = [
  () => 0,
  () => 1,
  () => -1,
  (indices) => Number(indices.every((i) => i === 0)),
  (indices, lengths) => Number(indices.every((i, axis) => i === lengths[axis] - 1)),
  // The identity matrix, or alternating signs.
  ([i, j]) => (j === undefined ? pow(-1, i) : Number(i === j)),
  (indices) => 1 / Math.sqrt(1 + maxOf(indices)),
  (indices) => 1 / (1 + maxOf(indices)),
  (_, [length]) => 1 / length,
  ([i], [length]) => (i + 1) / length,
  (_, __, random) => random.sign(),
  (_, __, random) => 2 * random.uniform() - 1,
];

/** Limits on one test case: an integer, the entries of all arrays, and the work of one evaluation. */
const MAX = { integer: 2 ** 16, entries: 2 ** 14, length: 2 ** 12, work: 2 ** 22 };
/**
 * A mixture gives each array a random pattern. At each size, mixtures are limited in their total work and their
 * number.
 */
const MIXTURES = { work: 2 ** 21, count: 24 };
/** The sizes at which the best test case is improved by gradient ascent, and the budget of each ascent. */
const ASCENT = { sizes: [32, 128], work: 2 ** 25, evaluations: 1200 };
/** The budget for tuning a piecewise geometric sequence at each size, and the step lengths, which are used in turn. */
const TUNING = { work: 2 ** 23, evaluations: 60, steps: [0.15, 0.7] };
/** The work that decides how many excesses are repeated in high precision, and how long a sampled claim is tested. */
const WORK = 200;

/** Returns the test case of one choice of patterns at a given size. */
type Family = (size: number) => TestCase | undefined;

/**
 * Searches for a violation of one claim. Returns undefined unless the theorem is claimed for larger integers than its
 * test ranges have.
 */
export function searchLargeData(runner: TestRunner, claim: Claim): FarSearchResult | undefined {
  const { instance } = runner.underTest.theorem;
  const tested = instance?.form;
  const claimed = instance?.hypothesis?.().form;
  if (tested?.kind !== 'record' || claimed?.kind !== 'record') return undefined;
  const search = new LargeDataSearch(runner, claim, tested, integerRanges(claimed));
  return search.growing.length > 0 ? search.run() : undefined;
}

/** Returns the ranges of the sizes of arrays, and of the other integers. */
function integerRanges({ fields, sizes }: RecordForm): RecordForm['sizes'] {
  const integers = Object.entries(fields).flatMap(([name, { form }]) =>
    form.kind === 'number' && form.isInteger ? [[name, [form.min, form.max]] as const] : [],
  );
  return { ...sizes, ...Object.fromEntries(integers) };
}

class LargeDataSearch {
  readonly growing: readonly string[];
  private readonly underTest: TheoremUnderTest;
  private readonly testRanges: RecordForm['sizes'];
  private readonly random: Stream;
  private objective: SearchObjective;
  private readonly maxIntegers: Record<string, number> = {};
  private evaluations = 0;
  private skipped = 0;
  private maxRatio?: number;
  private bestSegments: SegmentExponents = Object.fromEntries(Object.keys(SEGMENT_FIELDS).map((name) => [name, 0]));
  private readonly runner: TestRunner;
  private readonly claim: Claim;
  private readonly form: RecordForm;
  private readonly hypotheses: RecordForm['sizes'];

  constructor(runner: TestRunner, claim: Claim, form: RecordForm, hypotheses: RecordForm['sizes']) {
    this.runner = runner;
    this.claim = claim;
    this.form = form;
    this.hypotheses = hypotheses;
    this.underTest = runner.underTest;
    this.testRanges = integerRanges(form);
    this.growing = Object.keys(hypotheses).filter((name) => hypotheses[name][1] > this.testRanges[name][1]);
    this.random = stream(hash(runner.seed, 'large data'), this.underTest.seedName);
    this.objective = this.newObjective();
  }

  run(): FarSearchResult {
    const { growing, maxIntegers } = this;
    // A claim may fail only if one size is much larger than another.
    const groups = growing.length > 1 ? [growing, ...growing.map((name) => [name])] : [growing];
    for (const names of groups) attempt(() => this.grow(names));
    this.objective.testCandidates(WORK);
    return {
      violation: this.objective.refuted.get(0),
      whyUndecided: this.objective.open.get(0),
      brokenRuns: this.objective.brokenRuns.get(0),
      lateRatio: 0,
      maxRatio: this.maxRatio,
      evaluations: this.evaluations - this.skipped,
      skipped: this.skipped,
      sizes: { maxIterations: 0, maxIntegers },
    };
  }

  private newObjective(): SearchObjective {
    const options = { work: WORK, middle: Infinity, samples: true, random: this.random };
    return new SearchObjective(this.runner, [{ index: 0, claim: this.claim }], options);
  }

  private get isRefuted(): boolean {
    return this.objective.refuted.size > 0;
  }

  /** Doubles some sizes together, until a test case is too expensive or the sizes reach the ends of their ranges. */
  private grow(names: readonly string[]): void {
    const largest = Math.min(MAX.integer, maxOf(names.map((name) => this.hypotheses[name][1])));
    const uniform = PATTERNS.map((pattern) => this.family(names, pattern));
    const hasArrays = Object.values(this.form.fields).some(({ form }) => form.kind === 'list');
    for (let size = 8; size < 2 * largest && !this.isRefuted && !isOutOfWork(); size *= 2) {
      const work = this.workAt(uniform.toReversed(), size);
      if (work > MAX.work) return;
      const mixtures = Array.from({ length: Math.min(MIXTURES.count, MIXTURES.work / work) }, () => this.family(names));
      let best: { testCase: TestCase; ratio: number } | undefined;
      for (const family of [...uniform, ...mixtures]) {
        if (isOutOfWork()) return;
        const testCase = family(size);
        const ratio = testCase && this.measure(testCase);
        if (this.isRefuted) {
          this.bisect(family, size / 2, size);
          return;
        }
        if (ratio !== undefined && !(best && best.ratio >= ratio)) best = { testCase: testCase!, ratio };
      }
      if (hasArrays) this.tuneSegments(names, size, work);
      if (this.isRefuted) return;
      if (best && ASCENT.sizes.includes(size) && !this.runner.isRandom(best.testCase))
        this.improve(best.testCase, work);
    }
  }

  /** Tunes a sequence along the first index of all arrays, starting from the best sequence of the previous size. */
  private tuneSegments(names: readonly string[], size: number, work: number): void {
    const evaluations = Math.min(TUNING.evaluations, TUNING.work / work);
    let highest = Number.NEGATIVE_INFINITY;
    for (let i = 0; i < evaluations && !isOutOfWork(); i++) {
      const step = i === 0 ? 0 : TUNING.steps[i % TUNING.steps.length];
      const exponents = perturbSegments(this.bestSegments, step, this.random);
      const family = this.family(names, segmentPattern(exponents, size));
      const testCase = family(size);
      const ratio = testCase && this.measure(testCase);
      if (this.isRefuted) {
        this.bisect(family, size / 2, size);
        return;
      }
      if (ratio !== undefined && ratio >= highest) {
        highest = ratio;
        this.bestSegments = exponents;
      }
    }
  }

  private improve(start: TestCase, work: number): void {
    const end = this.evaluations + Math.min(ASCENT.evaluations, ASCENT.work / work);
    const canAfford = (evaluations: number): boolean =>
      !this.isRefuted && this.evaluations + evaluations < end && !isOutOfWork();
    ascend(this.underTest, start, { ratioOf: (testCase) => this.measure(testCase), canAfford });
  }

  /** Finds the smallest size at which a family violates the claim. */
  private bisect(family: Family, passing: number, failing: number): void {
    if (failing - passing <= 1 || isOutOfWork()) return;
    const middle = Math.floor((passing + failing) / 2);
    const previous = this.objective;
    const testCase = family(middle);
    this.objective = this.newObjective();
    if (testCase) this.measure(testCase);
    const isViolated = this.isRefuted;
    if (!isViolated) this.objective = previous;
    this.bisect(family, isViolated ? passing : middle, isViolated ? middle : failing);
  }

  /** Returns measured/bound, or undefined if the claim does not apply. */
  private measure(testCase: TestCase): number | undefined {
    this.evaluations++;
    const [result] = this.objective.measure(testCase);
    if (!result && !this.isRefuted) this.skipped++;
    const { theorem } = this.underTest;
    for (const [name, value] of Object.entries(
      result && theorem.kind === 'data' ? theorem.counts(testCase.instance.own) : {},
    ))
      this.maxIntegers[name] = Math.max(value, this.maxIntegers[name] ?? value);
    // The objective returns no ratio for an excess.
    if (result && !result.isSampled && Number.isFinite(result.ratio))
      this.maxRatio = Math.max(result.ratio, this.maxRatio ?? result.ratio);
    return result?.ratio;
  }

  /** Returns the work of evaluating the first admissible test case, or infinity if that exceeds the limit. */
  private workAt(families: readonly Family[], size: number): number {
    for (const family of families) {
      const testCase = family(size);
      if (!testCase) continue;
      const prepared = prepare(this.underTest, testCase, 'float64');
      const before = workDone();
      if (!abortingAfter(MAX.work, () => attempt(() => prepared.run(seededStreams('count', this.underTest.seedName)))))
        break;
      const work = workDone() - before;
      return attempt(() => this.runner.isRandom(testCase)) ? work * PILOT_SAMPLE : work;
    }
    return Number.POSITIVE_INFINITY;
  }

  /** Returns a family with one pattern in all arrays. Without a pattern, each array gets a random one. */
  private family(names: readonly string[], pattern?: Pattern): Family {
    const seed = this.random.index(2 ** 30);
    return (size) => {
      const random = stream(seed, 'family');
      const integers = Object.entries(this.testRanges).map(([name, [low, high]]) => [
        name,
        names.includes(name)
          ? Math.min(Math.max(low, size), this.hypotheses[name][1])
          : low + random.index(high - low + 1),
      ]);
      const sizes: Sizes = Object.fromEntries(integers);
      const fields = Object.entries(this.form.fields);
      const shapes = fields.map(([, { form }]) => lengthsOf(form, sizes));
      const entries = shapes.reduce((sum, lengths) => sum + lengths.reduce((a, b) => a * b, 1), 0);
      if (entries > MAX.entries * fields.length || shapes.flat().some((length) => length > MAX.length))
        return undefined;
      const data = fields.map(([name, { form }], i) => {
        const entry = pattern ?? PATTERNS[random.index(PATTERNS.length)];
        return [name, sizes[name] ?? filled(form, shapes[i], (indices) => entry(indices, shapes[i], random))];
      });
      const instance = { own: Object.fromEntries(data) };
      const parameters = attempt(() => chooseParameters(this.underTest, instance, seed, {}));
      return parameters && { instance, parameters };
    };
  }
}

/** Moves about a quarter of the exponents by Gaussian steps, within their ranges. */
function perturbSegments(exponents: SegmentExponents, step: number, random: Stream): SegmentExponents {
  const entries = Object.entries(SEGMENT_FIELDS).map(([name, [low, high]]) => {
    const change = random.index(4) === 0 ? step * random.normal() : 0;
    return [name, Math.min(high, Math.max(low, exponents[name] + change))];
  });
  return Object.fromEntries(entries);
}

function segmentPattern(exponents: SegmentExponents, size: number): Pattern {
  const fields = Object.fromEntries(Object.entries(exponents).map(([name, exponent]) => [name, pow(size, exponent)]));
  const sequencesByLength: Record<number, number[]> = {};
  return ([i = 0], [length = 1]) => {
    sequencesByLength[length] ??= segmentSequence(fields, length);
    return sequencesByLength[length][i];
  };
}

const lengthsOf = (form: GeneratorForm, sizes: Sizes): number[] =>
  form.kind === 'list' ? [sizes[form.size], ...lengthsOf(form.item.form, sizes)] : [];

/** An entry that the open end of a range excludes is moved inside by this fraction of the range. */
const INSIDE = 1e-6;

/** Builds an array from entries in [-1, 1], which are scaled to the range of its items. */
function filled(
  form: GeneratorForm,
  lengths: readonly number[],
  entryAt: (indices: readonly number[]) => number,
  indices: readonly number[] = [],
  isValid: (value: number) => boolean = () => true,
): unknown {
  if (form.kind === 'list') {
    const accepts = (value: number): boolean => attempt(() => form.item.check(value, '', {}) ?? true) === true;
    return Array.from({ length: lengths[indices.length] }, (_, i) =>
      filled(form.item.form, lengths, entryAt, [...indices, i], accepts),
    );
  }
  const entry = entryAt(indices);
  if (form.kind === 'choice') return form.options[Math.round(((entry + 1) / 2) * (form.options.length - 1))];
  const { min, max, isInteger } = form as Extract<GeneratorForm, { kind: 'number' }>;
  const scaled = entry * (max > 0 ? Math.max(max, -min) : min);
  const value = Math.min(max, Math.max(min, isInteger ? Math.round(scaled) : scaled)) + 0;
  return isValid(value) ? value : value + (value === min ? INSIDE : -INSIDE) * (max - min);
}
