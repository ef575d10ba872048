/**
 * Tests whether a problem satisfies a condition that should hold at all points, by trying random ones.
 *
 * The condition is compiled to code that reads its variables from the slots of a frame, the memory of one run
 * (`compile/frame.ts`). Its quantified variables are points, directions, numbers, indices of components, rounds
 * (iterations) and draws of the noise.
 */

import { UnsupportedError } from '../../../common/errors.ts';
import { sharedArena } from '../../../numerics/arena.ts';
import { pow } from '../../../numerics/pow.ts';
import type { Stream } from '../../../numerics/random.ts';
import { floatsOf } from '../../../numerics/spaces/float64.ts';
import type { Scalar, Vector } from '../../../numerics/spaces/space.ts';
import type { AssumedCondition } from '../../problems/assumption.ts';
import { withTarget } from '../../problems/conditions/targets.ts';
import type { ProblemSetup } from '../../problems/problemSetup.ts';
import { CompiledCondition, DRAWS_SLOT } from '../compile/condition.ts';
import { COUNT_SLOT, frameOf, type RunFrame } from '../compile/frame.ts';
import { SCENARIO_ACCURACY } from '../tolerances.ts';
import { type Interpretation, interpretFloat } from './interpret.ts';
import { TestPoints } from './spotCheckPoints.ts';

/** The number of points to try, by the number of point variables in the condition. */
const POINTS = [0, 60, 12, 6];
const NUMBERS = [0.01, 0.3, 3, 100];
const ROUNDS = [...Array(24).keys()];
/** The number of points if the condition involves noise, followed by the numbers of samples at each. */
const NOISY_POINTS = 4;
const DRAWS_FOR_MEAN = 2000;
const DRAWS_FOR_ALL = 500;
/** A sample without the rare value of a noise would have a wrong mean, and no variance to explain it. */
const RARE_DRAWS = 30;
/**
 * The largest sample. Beyond the rarity 1,024 it could miss the rare value, so only the conditions on every draw are
 * tested then, and not those on a mean. The full sample for the rarity 8,192 would take over a minute.
 */
const MAX_DRAWS = 1024 * RARE_DRAWS;
/** At the iterates of a run, each sample may be a call to another process. */
const DRAWS_AT_GIVEN_POINTS = 200;

/**
 * Searches for a violation of a condition at random points of a problem.
 *
 * @param constants - The values of the condition's constants.
 * @param target - 'each' for every component, 'set' for feasible points only, or the name of an operator.
 * @returns A description of the violation, or undefined if none was found.
 */
export function findViolation(
  condition: AssumedCondition,
  constants: Readonly<Record<string, number>>,
  setup: ProblemSetup,
  stream: Stream,
  target: string,
): string | undefined {
  const code = codeOf(condition, target);
  const arena = sharedArena();
  return arena.during(() =>
    new ConditionSearch(code, constants, setup, interpretFloat(setup, arena), stream, target).from(0),
  );
}

const compiled = new WeakMap<AssumedCondition, Map<string, CompiledCondition>>();

function codeOf(condition: AssumedCondition, target: string): CompiledCondition {
  const byTarget = compiled.getOrInsertComputed(condition, () => new Map<string, CompiledCondition>());
  return byTarget.getOrInsertComputed(target, () => new CompiledCondition(withTarget(condition, target), true));
}

/** Enumerates values for each quantified variable in nested loops. */
class ConditionSearch {
  private readonly run: RunFrame;
  /** The values of the constants, and the current values of the quantified numbers. */
  private readonly values: Record<string, number>;
  /**
   * Whether the condition involves noise, and whether its expectation can be computed exactly as a mean over the
   * components.
   */
  private readonly isRandom: boolean;
  private readonly isExact: boolean;
  private readonly skipsMeans: boolean;
  private readonly samples: TestPoints;
  private points: readonly Vector[] = [];
  private readonly code: CompiledCondition;
  private readonly interpretation: Interpretation;
  private readonly stream: Stream;

  constructor(
    code: CompiledCondition,
    constants: Readonly<Record<string, number>>,
    { problem, noise, compressor }: ProblemSetup,
    interpretation: Interpretation,
    stream: Stream,
    target: string,
  ) {
    this.code = code;
    this.interpretation = interpretation;
    this.stream = stream;
    const { layout: room, minimizerSlot: star, quantifiers } = code;
    const { space, vectorFrom, oracle } = interpretation;
    this.isRandom = room.streams.length > 0;
    this.isExact = noise?.sampling !== undefined;
    // Assumptions on noise and on losses apply at feasible points only.
    const isOfSet =
      target === 'set' || this.isRandom || quantifiers.some(({ kind }) => kind === 'round') || code.usesProjection;
    this.samples = new TestPoints(problem!, interpretation, stream, isOfSet && problem!.proximal !== undefined, target);
    this.values = { ...constants };
    const names = [
      ...Object.keys(constants),
      ...quantifiers.flatMap(({ kind, name }) => (kind === 'number' ? [name] : [])),
    ];
    const given = Object.fromEntries(names.map((name) => [name, () => asScalar(this.values[name])]));
    const streams = { of: () => (this.isExact ? inTurn(stream) : stream) };
    const start = vectorFrom(problem!.start);
    this.run = frameOf(room, { space, oracle: this.samples.oracle, start, streams }, given);
    const usual = quantifiers.some(({ kind }) => kind === 'draw') ? DRAWS_FOR_ALL : DRAWS_FOR_MEAN;
    const rarity = Math.max(noise?.additive?.rarity ?? noise?.dependentRarity ?? 0, compressor?.rarity ?? 0);
    const needed = Math.ceil(RARE_DRAWS * rarity);
    this.skipsMeans = needed > MAX_DRAWS && !this.isExact;
    const forRareValue = this.skipsMeans ? 0 : needed;
    const draws = problem!.testPoints ? DRAWS_AT_GIVEN_POINTS : Math.max(usual, forRareValue);
    this.run.indices[DRAWS_SLOT] = this.isExact ? oracle.components : draws;
    if (room.isCounted) this.run.indices[COUNT_SLOT] = oracle.components;
    if (star === undefined) return;
    if (!problem!.minimizer) throw new UnsupportedError('the problem gives no minimizer');
    this.run.vectors[star] = vectorFrom(problem!.minimizer);
  }

  /** Searches over the quantifiers from number `depth` on, with the earlier variables fixed. */
  from(depth: number): string | undefined {
    const { code, run, values } = this;
    code.stages[depth](run);
    if (depth === code.quantifiers.length) return code.applies(run) ? this.violation() : undefined;
    const { kind: is, name, slot: at } = code.quantifiers[depth];
    for (const value of this.valuesOf(depth)) {
      if (is === 'round') run.k = value as number;
      else if (is === 'index') run.indices[at] = value as number;
      else if (is === 'number') values[name] = value as number;
      else if (is !== 'draw') run.vectors[at] = value as Vector;
      const found = this.from(depth + 1);
      if (found !== undefined) return found;
    }
    return undefined;
  }

  private valuesOf(depth: number): readonly (Vector | number)[] {
    const { interpretation, run, stream } = this;
    const { quantifiers } = this.code;
    switch (quantifiers[depth].kind) {
      case 'round':
        return ROUNDS;
      case 'index':
        return [...Array(interpretation.oracle.components).keys()];
      case 'number':
        return NUMBERS;
      case 'draw':
        return [...Array(run.indices[DRAWS_SLOT]).keys()];
      case 'direction':
        return directions(floatsOf(run.start).length, stream).map(interpretation.vectorFrom);
      case 'point': {
        // All point variables range over the same points.
        if (quantifiers[depth - 1]?.kind === 'point') return this.points;
        const pointCount = quantifiers.filter(({ kind }) => kind === 'point').length;
        this.points = this.samples.draw(
          this.isRandom && !this.isExact ? NOISY_POINTS : POINTS[pointCount],
          pointCount > 1,
        );
        return this.points;
      }
    }
  }

  /** Describes a violation at the current values that rounding and sampling errors cannot explain. */
  private violation(): string | undefined {
    const { code, run } = this;
    for (const { is, lesser, greater, roundingError: off, samplingErrors: errorSlots } of code.relations) {
      if (this.skipsMeans && errorSlots.length > 0) continue;
      const a = asNumber(lesser(run));
      const b = asNumber(greater(run));
      const over = is === 'equal to' ? Math.abs(a - b) : a - b;
      if (!Number.isFinite(over) || over < 0 || (over === 0 && is !== 'less than')) continue;
      const samplingError = this.isExact ? 0 : errorSlots.reduce((sum, at) => sum + asNumber(run.numbers[at]), 0);
      if (is !== 'less than' && over <= SCENARIO_ACCURACY * asNumber(off!(run)) + samplingError) continue;
      return `${this.location()}: ${is === 'apart' ? `the sides are ${a} apart` : `${a} is not ${is} ${b}`}`;
    }
    return undefined;
  }

  /** Formats the current points, such as ' at x = [1,0], y = [0,0]'. */
  private location(): string {
    const vectors = this.code.quantifiers.filter(({ kind }) => kind === 'point' || kind === 'direction');
    const all = vectors.map(({ name, slot: at }) => `${name} = ${JSON.stringify([...floatsOf(this.run.vectors[at])])}`);
    return all.length > 0 ? ` at ${all.join(', ')}` : '';
  }
}

const asScalar = (value: number): Scalar => value as unknown as Scalar;
const asNumber = (value: Scalar): number => value as unknown as number;

/** Returns test directions: one spike, equal magnitudes, a steep decay, and random ones. */
function directions(dim: number, stream: Stream): number[][] {
  const each = (entry: (i: number) => number): number[] => Array.from({ length: dim }, (_, i) => entry(i));
  return [
    each((i) => (i === 0 ? 1 : 0)),
    each(() => 1),
    each(() => stream.sign()),
    each((i) => stream.sign() * pow(2, -i)),
    each((i) => (i === 0 ? 1 : 1e-3 * stream.normal())),
    each(() => stream.normal()),
    each(() => pow(stream.normal(), 3)),
  ];
}

/** Returns a stream that cycles through the components, so that a mean over n draws is exact. */
function inTurn(stream: Stream): Stream {
  let next = 0;
  return Object.assign(Object.create(stream) as Stream, { index: (n: number) => next++ % n });
}
