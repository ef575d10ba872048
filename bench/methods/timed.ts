/** The timed program of bench/methods/index.ts. It prints JSON. */

import type { MethodContext, Step } from '../../src/model/definitions/methodContext.ts';
import { method } from '../../src/model/simulation/define/defineMethod.ts';
import type { Scalar } from '../../src/numerics/spaces/space.ts';
import { type Init, type Run, runOf } from './methodsProblem.ts';

/**
 * Nanoseconds per step in a long run, and microseconds for `init` and ten steps. Each is given for the update rule and
 * for the hand-written method.
 */
export interface Measured {
  readonly name: string;
  readonly d: number;
  readonly step: readonly [lines: number, program: number];
  readonly tenSteps: readonly [lines: number, program: number];
}

type Schedules = Readonly<Record<string, (k: number) => Scalar>>;
interface Case {
  readonly lines: readonly string[];
  readonly parameters: Readonly<Record<string, number | ((k: number) => number)>>;
  /** The hand-written method. */
  program(context: MethodContext, given: Schedules): Step;
}

const eta = 0.1;
const beta1 = 0.9;
const beta2 = 0.99;
const eps = 1e-8;
const beta = (k: number): number => k / (k + 3);
/** Adam's bias corrections, computed once as the engine does. */
const corrections = Array.from({ length: 2000 }, (_, k) => [1 - beta1 ** (k + 1), 1 - beta2 ** (k + 1)]);

const cases: Readonly<Record<string, Case>> = {
  'gradient descent': {
    lines: ['x+ = x - eta*∇f(x)'],
    parameters: { eta },
    program({ space, oracle }, { eta }) {
      const grad = space.zeros();
      return (x, k) => {
        oracle.gradient(x, grad);
        space.subtractScaled(x, eta(k), grad);
      };
    },
  },
  Nesterov: {
    lines: ['x+ = y - eta*∇f(y)', 'y+ = x+ + beta*(x+ - x)'],
    parameters: { eta, beta },
    program({ space, oracle, start }, { eta, beta }) {
      const { scalar } = space;
      const grad = space.zeros();
      const search = space.zeros();
      const previous = space.zeros();
      space.copy(search, start);
      return (x, k) => {
        space.copy(previous, x);
        space.copy(x, search);
        oracle.gradient(x, grad);
        space.subtractScaled(x, eta(k), grad);
        const by = beta(k);
        space.copy(search, x);
        space.mix(search, scalar.add(scalar.of(1), by), previous, scalar.neg(by));
      };
    },
  },
  Adam: {
    lines: [
      'm+ = beta1*m + (1 - beta1)*g(x)',
      'v+ = beta2*v + (1 - beta2)*g(x)^2',
      'x+ = x - eta*(m+/(1 - beta1^(k + 1)))/(sqrt(v+/(1 - beta2^(k + 1))) + eps)',
    ],
    parameters: { eta, beta1, beta2, eps, k: (k) => k },
    program({ space, oracle, streams }, { eta }) {
      const { scalar, coordinates } = space;
      const [grad, mean, square, scaled] = Array.from({ length: 4 }, space.zeros);
      const first = scalar.of(beta1);
      const second = scalar.of(beta2);
      const firstShare = scalar.of(1 - beta1);
      const secondShare = scalar.of(1 - beta2);
      const shift = scalar.of(eps);
      const stream = streams.of('sample');
      return (x, k) => {
        oracle.sample(x, grad, stream);
        space.mix(mean, first, grad, firstShare);
        space.scale(square, second);
        coordinates.addSquares(square, secondShare, grad);
        space.copy(scaled, square);
        space.scale(scaled, scalar.of(1 / corrections[k][1]));
        coordinates.subtractQuotient(x, scalar.div(eta(k), scalar.of(corrections[k][0])), mean, scaled, shift);
      };
    },
  },
  SAGA: {
    lines: ['i ~ 1..n', 'x+ = x - eta*(∇f_i(x) - t_i + mean_j t_j)', 't_i+ = ∇f_i(x)'],
    parameters: { eta },
    program({ space, oracle, streams }) {
      const n = oracle.components;
      const one = space.scalar.of(1);
      const share = space.scalar.of(1 / n);
      const length = space.scalar.of(eta);
      const grad = space.zeros();
      const change = space.zeros();
      const mean = space.zeros();
      const table = Array.from({ length: n }, space.zeros);
      const stream = streams.of('index');
      return (x) => {
        const i = stream.index(n);
        oracle.component(i, x, grad);
        space.copy(change, grad);
        space.subtractScaled(change, one, table[i]);
        space.subtractScaled(x, length, change);
        space.subtractScaled(x, length, mean);
        space.addScaled(mean, share, change);
        space.copy(table[i], grad);
      };
    },
  },
};

/** Returns the compiled and the hand-written version of a method. */
function bothOf({ lines, parameters, program }: Case): Init[] {
  const { init } = method({ title: 'lines', steps: lines });
  const given = Object.fromEntries(
    Object.entries(parameters).map(([name, value]) => [name, typeof value === 'number' ? () => value : value]),
  ) as unknown as Schedules;
  return [(context) => (init(context, given as never) as { step: Step }).step, (context) => program(context, given)];
}

/** Times the runs in alternation, and returns the best time of each in nanoseconds. */
function compared(runs: readonly Run[], steps: number, windows: number, times: number): number[] {
  const best = runs.map(() => Number.POSITIVE_INFINITY);
  for (let window = 0; window < windows; window++)
    for (const [i, run] of runs.entries()) {
      const from = process.hrtime.bigint();
      for (let time = 0; time < times; time++) run(steps);
      best[i] = Math.min(best[i], Number(process.hrtime.bigint() - from) / times);
    }
  return best;
}

/** The hand-written methods run in the engine of another checkout if the command line names its bundle. */
const engines: (typeof runOf)[] = [runOf, process.argv[2] ? (await import(process.argv[2])).runOf : runOf];

const STEPS = 1000;
const SHORT = 10;
const all = [5, 20, 100].flatMap((d) =>
  Object.entries(cases).map(([name, benchmark]) => ({
    name,
    d,
    runs: bothOf(benchmark).map((init, i) => engines[i](init, d)),
  })),
);
for (const { name, d, runs } of all) {
  const [a, b] = runs.map((run) => run(20));
  if (a.some((ai, i) => Math.abs(ai - b[i]) > 1e-9 * Math.abs(b[i])))
    throw new Error(`${name}, d = ${d}: ${a} and ${b}`);
}
// All methods run first, so that the JIT compiler sees the same mix of types as in a real check.
for (let turn = 0; turn < 3; turn++)
  for (const { runs } of all) {
    compared(runs, STEPS, 20, 1);
    compared(runs, SHORT, 20, 20);
  }
const measured = all.map(({ name, d, runs }): Measured => {
  const [lines, program] = compared(runs, STEPS, 200, 1).map((time) => time / STEPS);
  const [short, shortProgram] = compared(runs, SHORT, 100, 20).map((time) => time / 1000);
  return { name, d, step: [lines, program], tenSteps: [short, shortProgram] };
});
process.stdout.write(JSON.stringify(measured));
