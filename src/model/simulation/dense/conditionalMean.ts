/**
 * Computes a conditional expectation in one run of a system, exactly.
 *
 * Every draw has a named stream. The past consists of the streams that are opened when the states of the condition are
 * evaluated. They keep their numbers, and the outcomes of all other streams are enumerated.
 */

import { type DenseValue, mapEntries, zipEntries } from '../../../numerics/denseValues.ts';
import type { Streams } from '../../../numerics/random.ts';
import type { Field } from '../../../numerics/spaces/space.ts';
import { enumeratePaths, type PathProbability, pathWeight } from '../enumerate.ts';

/** The largest number of outcomes in a conditional expectation. */
export const MAX_OUTCOMES = 256;
/** The same for one that is computed again in each outcome of another. */
const MAX_INNER_OUTCOMES = 32;

/** An iteration, and possibly a step of its inner loop. */
export interface Time {
  readonly k: number;
  readonly step?: number;
}

/** The part of an evaluation that conditioning needs. */
interface Forkable<E extends Forkable<E>> {
  readonly streams?: Streams;
  conditioning?: Conditioning<E>;
  /** Returns an evaluation with other streams. With `inherits`, it starts with the members of this one. */
  fork(streams: Streams, inherits: boolean): E;
}

/** Evaluates the states that a condition refers to. */
export interface States<E> {
  /** The index of the initial point. */
  readonly start: number;
  ofIteration(evaluation: E, k: number): void;
  ofInnerStep(evaluation: E, k: number, step: number): void;
}

/** An evaluation that holds only the members that are known at some time. */
interface Past<E> {
  readonly evaluation: E;
  /** Tests whether these members depend on a stream. */
  has(key: string): boolean;
  /** The last iteration whose states were evaluated. */
  k: number;
}

/** The conditional expectation of which an evaluation is one outcome. */
interface Enclosing<E extends Forkable<E>> {
  readonly conditioning: Conditioning<E>;
  readonly time: Time;
  readonly past: Past<E>;
}

const keyOf = (name: string, index = 0): string => `${name}#${index}`;

const isAtMost = (a: Time, b: Time): boolean =>
  a.k < b.k || (a.k === b.k && (a.step ?? -Infinity) <= (b.step ?? -Infinity));

/** A claim may be conditional on several iterations. Each has a past of its own, which grows with the run. */
const MAX_PASTS = 4;

export class Conditioning<E extends Forkable<E>> {
  private readonly pasts: Past<E>[] = [];
  /** The expectations inside the one that is being computed, if they are the same in all its outcomes. */
  private readonly invariants = new Map<string, DenseValue>();
  private latestInner?: Required<Time> & { readonly outer: Past<E>; readonly past: Past<E> };
  private readonly run: E;
  private readonly states: States<E>;
  private readonly enclosing?: Enclosing<E>;

  constructor(run: E, states: States<E>, enclosing?: Enclosing<E>) {
    this.run = run;
    this.states = states;
    this.enclosing = enclosing;
  }

  /**
   * Returns the mean of a value, given the run up to some time.
   *
   * @param name - Identifies the value, if only the values of indices are needed for that.
   * @throws TooManyPaths if the other draws have more than {@link MAX_OUTCOMES} outcomes.
   */
  mean(A: Field, compute: (evaluation: E) => DenseValue, time: Time, name?: string): DenseValue {
    const { enclosing } = this;
    if (enclosing && name !== undefined && isAtMost(time, enclosing.time))
      return enclosing.conditioning.invariant(name, () => enclosing.conditioning.enumerate(A, compute, time));
    this.invariants.clear();
    return this.enumerate(A, compute, time);
  }

  private invariant(name: string, compute: () => DenseValue): DenseValue {
    if (!this.invariants.has(name)) this.invariants.set(name, compute());
    return this.invariants.get(name)!;
  }

  private enumerate(A: Field, compute: (evaluation: E) => DenseValue, time: Time): DenseValue {
    const outer = this.pastAt(time.k);
    const past = time.step === undefined ? outer : this.innerPastAt(outer, time.k, time.step);
    let value: DenseValue;
    let mean: DenseValue | undefined;
    const run = (others: Streams): void => {
      const streams: Streams = {
        of: (name, index) => (past.has(keyOf(name, index)) ? this.run.streams! : others).of(name, index),
      };
      const outcome = past.evaluation.fork(streams, true);
      outcome.conditioning = new Conditioning(outcome, this.states, { conditioning: this, time, past: outer });
      value = compute(outcome);
    };
    const visit = (probability: PathProbability): void => {
      const weight = pathWeight(A, probability);
      const term = mapEntries(value, (entry) => A.mul(weight, entry));
      mean = mean === undefined ? term : zipEntries(mean, term, A.add);
    };
    enumeratePaths(this.enclosing ? MAX_INNER_OUTCOMES : MAX_OUTCOMES, run, visit);
    return mean!;
  }

  /** The terms of a sum over workers have the same past, which is computed only once. */
  private innerPastAt(outer: Past<E>, k: number, step: number): Past<E> {
    const latest = this.latestInner;
    if (latest?.outer === outer && latest.k === k && latest.step === step) return latest.past;
    const past = this.extended(outer);
    this.states.ofInnerStep(past.evaluation, k, step);
    this.latestInner = { outer, k, step, past };
    return past;
  }

  private pastAt(k: number): Past<E> {
    let [past] = this.pasts.filter((other) => other.k <= k).sort((a, b) => b.k - a.k);
    if (!past) {
      const outer = this.enclosing?.past;
      past = this.extended(outer && outer.k <= k ? outer : undefined);
      if (this.pasts.push(past) > MAX_PASTS) this.pasts.shift();
    }
    while (past.k < k) this.states.ofIteration(past.evaluation, ++past.k);
    return past;
  }

  /** Returns a past that starts as an earlier one, or else is empty. It records the streams that it opens. */
  private extended(earlier?: Past<E>): Past<E> {
    const keys = new Set<string>();
    const streams: Streams = {
      of: (name, index) => {
        keys.add(keyOf(name, index));
        return this.run.streams!.of(name, index);
      },
    };
    return {
      evaluation: (earlier?.evaluation ?? this.run).fork(streams, earlier !== undefined),
      has: (key) => keys.has(key) || (earlier?.has(key) ?? false),
      k: earlier?.k ?? this.states.start - 1,
    };
  }
}
