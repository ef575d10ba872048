/** Samples the points at which a condition is tested, and caches the oracle's answers there. */

import { maxOf } from '../../../common/arrays.ts';
import { pow } from '../../../numerics/pow.ts';
import type { Stream } from '../../../numerics/random.ts';
import type { Scalar, Vector } from '../../../numerics/spaces/space.ts';
import type { Oracle } from '../../problems/oracle.ts';
import type { OperatorName, Problem } from '../../problems/problem.ts';
import { samplePoints } from '../../problems/samplePoints.ts';
import type { Interpretation } from './interpret.ts';

/** The cached answers at one point. */
interface Answers {
  /** The gradient of f, followed by those of its components. */
  readonly gradients: Vector[];
  readonly values: Scalar[];
  /** The value of an operator that is given only by its resolvent. */
  readonly operator: Vector | undefined;
}

/** The number of points that get a close neighbor along an axis. Such pairs show the extreme curvatures. */
const CLOSE_PAIRS = 6;

/** Random points of a problem, with an oracle that caches its answers at them. */
export class TestPoints {
  private readonly answers = new Map<Vector, Answers>();
  private readonly problem: Problem;
  private readonly interpretation: Interpretation;
  private readonly stream: Stream;
  private readonly isInSet: boolean;
  private readonly operatorName: string;

  /**
   * @param isInSet - Whether to use feasible points only.
   * @param operatorName - The operator that the condition is about, if any.
   */
  constructor(
    problem: Problem,
    interpretation: Interpretation,
    stream: Stream,
    isInSet: boolean,
    operatorName: string,
  ) {
    this.problem = problem;
    this.interpretation = interpretation;
    this.stream = stream;
    this.isInSet = isInSet;
    this.operatorName = operatorName;
  }

  /** Samples new points, and clears the cache. */
  draw(count: number, isPaired: boolean): Vector[] {
    const { problem, stream, interpretation, answers, isInSet } = this;
    const { start, minimizer = start } = problem;
    const size = Math.max(1e-3, maxOf(start.map(Math.abs)));
    const far = [...samplePoints(problem, minimizer, stream, count)];
    const close = far.slice(0, isPaired ? CLOSE_PAIRS : 0).map((x, number) => {
      const axis = number % x.length;
      return x.map((xi, i) => (i === axis ? xi + 1e-2 * size * stream.normal() : xi));
    });
    // Distant points are projected onto the vertices of the set.
    const outside = isInSet ? far.map((x) => x.map((xi) => xi + 10 * Math.max(1, size) * stream.normal())) : [];
    answers.clear();
    return [...far, ...close, ...outside].map((x) => {
      const at = interpretation.vectorFrom(Array.from(x));
      if (isInSet) interpretation.oracle.project(at, at);
      answers.set(at, { gradients: [], values: [], operator: this.resolved(at) });
      return at;
    });
  }

  /** For an operator that is given by its resolvent J, replaces x by J x and returns the value (x - J x)/t there. */
  private resolved(x: Vector): Vector | undefined {
    const operatorName = this.operatorName as OperatorName;
    const { apply, resolvent } = this.problem.operators?.[operatorName] ?? {};
    if (apply || !resolvent) return undefined;
    const { space, oracle } = this.interpretation;
    const { of } = space.scalar;
    const value = space.zeros();
    const t = pow(10, 2 * this.stream.uniform() - 1);
    space.copy(value, x);
    oracle.operator(operatorName).resolvent(x, of(t), x);
    space.mix(value, of(1 / t), x, of(-1 / t));
    return value;
  }

  get oracle(): Oracle {
    const { answers } = this;
    const { oracle, space } = this.interpretation;
    /** @param i - 0 for f, and 1 for its first component. */
    const gradient = (i: number, x: Vector, out: Vector, compute: (to: Vector) => void): void => {
      const here = answers.get(x)?.gradients;
      if (here && !here[i]) compute((here[i] = space.zeros()));
      if (here) space.copy(out, here[i]);
      else compute(out);
    };
    const value = (i: number, x: Vector, compute: () => Scalar): Scalar => {
      const here = answers.get(x)?.values;
      return here ? (here[i] ??= compute()) : compute();
    };
    const overrides: Partial<Oracle> = {
      gradient: (x, out) => gradient(0, x, out, (to) => oracle.gradient(x, to)),
      component: (i, x, out) => gradient(i + 1, x, out, (to) => oracle.component(i, x, to)),
      value: (x) => value(0, x, () => oracle.value(x)),
      componentValue: (i, x) => value(i + 1, x, () => oracle.componentValue(i, x)),
      operator(operatorName) {
        const { apply, resolvent } = oracle.operator(operatorName);
        return {
          resolvent,
          apply(x, out) {
            const cached = answers.get(x)?.operator;
            if (cached) space.copy(out, cached);
            else apply(x, out);
          },
        };
      },
    };
    return Object.assign(Object.create(oracle), overrides);
  }
}
