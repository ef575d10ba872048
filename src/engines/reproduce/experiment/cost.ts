/** Counts the cost of a run at the oracle: gradients of single examples, and rounds of communication. */

import type { Measure } from '../../../model/definitions/measure.ts';
import type { Method } from '../../../model/definitions/method.ts';
import type { Oracle } from '../../../model/problems/oracle.ts';
import type { Started } from '../../../model/simulation/compile/method.ts';
import type { Stream } from '../../../numerics/random.ts';
import { floatField, floatsOf } from '../../../numerics/spaces/float64.ts';
import type { Vector } from '../../../numerics/spaces/space.ts';

/** The units in which the length of a run can be given and plotted. */
export const COSTS = ['iterations', 'gradients', 'passes', 'rounds'] as const;
export type CostUnit = (typeof COSTS)[number];

/** The cost of a run up to an iteration. It is NaN in a unit that is not counted. */
export type Cost = Readonly<Record<CostUnit, number>>;

/** How many examples each kind of gradient reads. */
export interface OracleCosts {
  /** The full gradient, and so one pass. */
  readonly examples: number;
  /** A mini-batch. Other stochastic gradients cost as much as the exact one to which their noise is added. */
  readonly batch?: number;
  /** The gradient of each worker. Without workers, a component is one example. */
  readonly workers?: readonly number[];
  /** Whether g(x) is the gradient of a random component. */
  readonly samplesComponent: boolean;
  readonly countsRounds: boolean;
}

/**
 * Follows one run. An iteration is a round of communication unless two workers begin it at different points. In a
 * gossip method, every iteration is one.
 */
export class CostMeter {
  /** Whether the method has called these kinds of oracle. */
  readonly calls = { sample: false, prox: false, network: false };
  /** Called for each gradient. */
  onGradient?: () => void;
  private gradients = 0;
  private rounds = 0;
  private share: Started['share'];
  /** The first worker that has evaluated a gradient in this iteration, and whether the second was elsewhere. */
  private first?: number | Stream;
  private isApart?: boolean;
  private point?: Float64Array;
  /** The last points at which f, or the component of a worker, was differentiated at a cost. */
  private readonly lastPoints = new Map<number | 'f', Float64Array[]>();
  private readonly oracleCosts: OracleCosts;
  private readonly isGossip: boolean;

  /** @param isGossip - Set if the method is known to use a network. */
  constructor(oracleCosts: OracleCosts, isGossip: boolean) {
    this.oracleCosts = oracleCosts;
    this.isGossip = isGossip;
    this.clock = {
      title: 'cost',
      symbol: '@cost',
      dimension: '1',
      latex: '',
      start: () => ({ each: (_, k) => this.endIteration(k), read: () => floatField.of(0) }),
    };
  }

  /** Returns the same method, with oracles that count. */
  watch(method: Method): Method {
    const init: Method['init'] = (context, values) => {
      if (context.concrete?.isCoupled) return method.init(context, values);
      this.gradients = 0;
      this.rounds = 0;
      this.lastPoints.clear();
      const started = method.init({ ...context, oracle: this.counting(context.oracle) }, values);
      this.share = (started as Started).share;
      return started;
    };
    return { ...method, init };
  }

  /** A measure that tells the meter where the iterations end. */
  readonly clock: Measure;

  /** Returns the cost so far, after k iterations. */
  read(k: number): Cost {
    const { examples, countsRounds } = this.oracleCosts;
    const rounds = this.isGossip || this.calls.network ? k : this.rounds;
    const gradients = this.share ? Math.round(this.gradients * this.share(k)) : this.gradients;
    return { iterations: k, gradients, passes: gradients / examples, rounds: countsRounds ? rounds : Number.NaN };
  }

  private endIteration(k: number): void {
    if (k > 0 && !this.isApart) this.rounds++;
    this.first = undefined;
    this.isApart = undefined;
  }

  /** Tests for a gradient that an implementation would have stored, as in gradient tracking and L-BFGS. It is free. */
  private isRepeated(of: number | 'f', x: Vector): boolean {
    const coordinates = floatsOf(x);
    const points = this.lastPoints.get(of) ?? [];
    const others = points.filter((point) => point.some((entry, j) => entry !== coordinates[j]));
    const isRepeated = others.length < points.length;
    this.lastPoints.set(of, isRepeated ? others : [...points.slice(-1), coordinates.slice()]);
    return isRepeated;
  }

  /** Adds one gradient. A worker is identified by its component, or by its stream of samples. */
  private add(examplesRead: number, worker: number | Stream, x: Vector): void {
    this.onGradient?.();
    this.gradients += examplesRead;
    if (!this.oracleCosts.countsRounds || this.isApart !== undefined || worker === this.first) return;
    const coordinates = floatsOf(x);
    const point = (this.point ??= new Float64Array(coordinates.length));
    if (this.first !== undefined) this.isApart = point.some((entry, j) => !Object.is(entry, coordinates[j]));
    else {
      this.first = worker;
      point.set(coordinates);
    }
  }

  private counting(oracle: Oracle): Oracle {
    const { examples, batch, workers, samplesComponent } = this.oracleCosts;
    const ofComponent = (i: number): number => workers?.[i] ?? 1;
    const ofSample = batch ?? (samplesComponent ? examples / (workers?.length ?? examples) : examples);
    const counted: Partial<Oracle> = {
      gradient: (x, out) => {
        this.onGradient?.();
        if (!this.isRepeated('f', x)) this.gradients += examples;
        oracle.gradient(x, out);
      },
      inexactGradient: (x, out, stream) => {
        this.onGradient?.();
        this.gradients += examples;
        oracle.inexactGradient(x, out, stream);
      },
      randomWeights: (stream) => {
        this.calls.network = true;
        return oracle.randomWeights(stream);
      },
      sample: (x, out, stream) => {
        this.calls.sample = true;
        this.add(ofSample, stream, x);
        oracle.sample(x, out, stream);
      },
      newSample: () => {
        const sample = oracle.newSample();
        const count = (examplesRead: number): void => {
          this.calls.sample = true;
          this.onGradient?.();
          this.gradients += examplesRead;
        };
        return {
          ...sample,
          gradient(x, out) {
            count(ofSample);
            sample.gradient(x, out);
          },
          component(i, x, out) {
            count(batch ?? ofComponent(i));
            sample.component(i, x, out);
          },
        };
      },
      component: (i, x, out) => {
        const isOfWorker = workers !== undefined || this.isGossip || this.calls.network;
        this.add(isOfWorker && this.isRepeated(i, x) ? 0 : ofComponent(i), i, x);
        oracle.component(i, x, out);
      },
      componentSample: (i, x, out, stream) => {
        this.calls.sample = true;
        this.add(batch ?? ofComponent(i), i, x);
        oracle.componentSample(i, x, out, stream);
      },
    };
    const weights = (): Oracle['weights'] => {
      this.calls.network = true;
      return oracle.weights;
    };
    const watched = Object.create(oracle, { weights: { get: weights } });
    for (const name of ['prox', 'project', 'linearMinimizer'] as const)
      watched[name] = (...args: unknown[]) => {
        this.calls.prox = true;
        Reflect.apply(oracle[name], oracle, args);
      };
    return Object.assign(watched, counted);
  }
}

/** Averages the costs of the runs at one point, if they were counted. */
export function meanCost(runs: readonly { readonly cost?: Cost }[]): Cost | undefined {
  const costs = runs.flatMap(({ cost }) => cost ?? []);
  const [first] = costs;
  // Averaging the differences keeps a cost exact if it is not random.
  const mean = (unit: CostUnit): number =>
    first[unit] + costs.reduce((sum, cost) => sum + (cost[unit] - first[unit]), 0) / costs.length;
  return first && (Object.fromEntries(COSTS.map((unit) => [unit, mean(unit)])) as Cost);
}
