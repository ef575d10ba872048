import type { Stream } from '../numerics/random.js';
import type { Scalar, Vector } from '../numerics/spaces/space.js';
import type { Oracle } from '../problems/oracle.js';
import type { OperatorLetter, Problem } from '../problems/problem.js';
import { scattered } from '../problems/samplePoints.js';
import type { Interpretation } from './interpret.js';

/** What is known at a point. */
interface Answers {
  /** Of f, then of its components. */
  readonly gradients: Vector[];
  readonly values: Scalar[];
  /** Of an operator without values of its own. */
  readonly operator: Vector | undefined;
}

/** Points that have another one close by: curvature is largest, and least, on short ways along some axis. */
const CLOSE = 6;

/** Points at which a condition is tried, and an oracle that is asked once for what f is at each of them. */
export class TriedPoints {
  private readonly answers = new Map<Vector, Answers>();

  /**
   * @param isInSet  whether only feasible points count
   * @param letter   of the operator that the condition is about, if it is about one
   */
  constructor(
    private readonly problem: Problem,
    private readonly world: Interpretation,
    private readonly stream: Stream,
    private readonly isInSet: boolean,
    private readonly letter: string,
  ) {}

  /** Random points, new ones each time; those drawn before are forgotten. */
  draw(count: number, isPaired: boolean): Vector[] {
    const { problem, stream, world, answers, isInSet } = this;
    const { start, minimizer = start } = problem;
    const size = Math.max(1e-3, ...start.map(Math.abs));
    const far = [...scattered(problem, minimizer, stream, count)];
    const close = far.slice(0, isPaired ? CLOSE : 0).map((x, number) => {
      const axis = number % x.length;
      return x.map((xi, i) => (i === axis ? xi + 1e-2 * size * stream.normal() : xi));
    });
    // What is far outside of a set ends at its corners.
    const outside = isInSet ? far.map((x) => x.map((xi) => xi + 10 * Math.max(1, size) * stream.normal())) : [];
    answers.clear();
    return [...far, ...close, ...outside].map((x) => {
      const at = world.place(Array.from(x));
      if (isInSet) world.oracle.project(at, at);
      answers.set(at, { gradients: [], values: [], operator: this.resolved(at) });
      return at;
    });
  }

  /** Of an operator that is known by its resolvent J, the value (x - J x)/t at J x, which becomes the point. */
  private resolved(x: Vector): Vector | undefined {
    const letter = this.letter as OperatorLetter;
    const { apply, resolvent } = this.problem.operators?.[letter] ?? {};
    if (apply || !resolvent) return undefined;
    const { space, oracle } = this.world;
    const { of } = space.scalar;
    const [value, t] = [space.zeros(), 10 ** (2 * this.stream.uniform() - 1)];
    space.copy(value, x);
    oracle.operator(letter).resolvent(x, of(t), x);
    space.mix(value, of(1 / t), x, of(-1 / t));
    return value;
  }

  get oracle(): Oracle {
    const { answers } = this;
    const { oracle, space } = this.world;
    /** @param i  0 of f, 1 of its first component */
    const gradient = (i: number, x: Vector, out: Vector, ask: (to: Vector) => void): void => {
      const here = answers.get(x)?.gradients;
      if (here && !here[i]) ask((here[i] = space.zeros()));
      if (here) space.copy(out, here[i]);
      else ask(out);
    };
    const value = (i: number, x: Vector, ask: () => Scalar): Scalar => {
      const here = answers.get(x)?.values;
      return here ? (here[i] ??= ask()) : ask();
    };
    const own: Partial<Oracle> = {
      gradient: (x, out) => gradient(0, x, out, (to) => oracle.gradient(x, to)),
      component: (i, x, out) => gradient(i + 1, x, out, (to) => oracle.component(i, x, to)),
      value: (x) => value(0, x, () => oracle.value(x)),
      componentValue: (i, x) => value(i + 1, x, () => oracle.componentValue(i, x)),
      operator(letter) {
        const { apply, resolvent } = oracle.operator(letter);
        return {
          resolvent,
          apply(x, out) {
            const known = answers.get(x)?.operator;
            if (known) space.copy(out, known);
            else apply(x, out);
          },
        };
      },
    };
    return Object.assign(Object.create(oracle), own);
  }
}
