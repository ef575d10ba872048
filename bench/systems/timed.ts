/** Measures three systems and their update rules for systems.ts, and prints the result as JSON. */

import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { library } from '../../src/api/handbook.ts';
import { chooseProblems } from '../../src/engines/reproduce/plan/problems.ts';
import type { MethodText } from '../../src/model/definitions/method.ts';
import { svrg } from '../../src/model/library/methods/varianceReduction.ts';
import { specOf, theorem } from '../../src/model/reader/theorem.ts';
import { prepare } from '../../src/model/simulation/run/prepareRuns.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../../src/model/simulation/setup/theoremUnderTest.ts';
import { seededStreams } from '../../src/numerics/random.ts';

export interface Measured {
  readonly name: string;
  /** Of the system and of the update rule. */
  readonly microseconds: readonly number[];
  /** At the short and at the long horizon. */
  readonly megabytes: readonly number[];
}

interface Compared {
  readonly name: string;
  readonly id: string;
  readonly parameters: Readonly<Record<string, number>>;
  readonly rule: MethodText;
  readonly claim: string;
}

const METHODS: readonly Compared[] = [
  {
    name: 'SVRG, m = 40',
    id: 'variance-reduction/svrg-inner-loop',
    parameters: { eta: 0.01, m: 40 },
    rule: svrg,
    claim: 'E[gap] <= Delta',
  },
  {
    name: 'FedAvg, H = 5',
    id: 'distributed/fedavg-constant-step',
    parameters: { eta: 0.01, H: 5 },
    rule: ['y_i = x', 'H times: y_i = y_i - eta*∇f_i(y_i; ξ_i)', 'x+ = mean_i y_i'],
    claim: 'E[dist^2] <= D^2',
  },
  {
    name: 'decentralized SGD',
    id: 'decentralized/dsgd-identical-nonconvex',
    parameters: { eta: 0.01 },
    rule: ['y_i = x_i - eta*g_i(x_i)', 'x_i+ = sum_j W_{j,i}*y_j', 'x+ = mean_i x_i+'],
    claim: 'E[meanGradSquared] <= L*Delta when k >= 1',
  },
];
const SIZES = { d: 100, n: 8 };
const TIMED = { steps: 1000, repetitions: 12 };
const HORIZONS = [200, 3200];

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

function usedMegabytes(): number {
  collectGarbage();
  return process.memoryUsage().heapUsed / 2 ** 20;
}

const measured = METHODS.map(({ name, id, parameters, rule, claim }): Measured => {
  const system = theoremUnderTest(id, library.theorems[id], library);
  const { assumes } = specOf(system.theorem)!;
  const where = Object.keys(parameters).map((symbol) => (symbol === 'eta' ? 'eta > 0' : `${symbol} ∈ ℕ`));
  const ofRule = theoremUnderTest(id, theorem({ assumes, method: rule, where, claim }), library);
  if (ofRule.theorem.system) throw new Error(`the update rule of ${name} is read as a system`);
  const instance = chooseProblems(system).at(SIZES);
  const run = (underTest: TheoremUnderTest, T: number, atEnd?: () => undefined): void => {
    const prepared = prepare(underTest, { instance, parameters: { ...parameters, T } }, 'float64');
    prepared.run(seededStreams('bench'), [T], true, atEnd);
  };
  const microseconds = [Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY];
  for (let repetition = 0; repetition < TIMED.repetitions; repetition++)
    for (const [i, underTest] of [system, ofRule].entries()) {
      const started = process.cpuUsage();
      run(underTest, TIMED.steps);
      // The kernel only estimates each of the two times, but their sum is exact.
      const { user, system: kernel } = process.cpuUsage(started);
      microseconds[i] = Math.min(microseconds[i], (user + kernel) / TIMED.steps);
    }
  const megabytes = HORIZONS.map((T) => {
    const before = usedMegabytes();
    let held = Number.NaN;
    run(system, T, () => void (held = usedMegabytes() - before));
    return held;
  });
  return { name, microseconds, megabytes };
});

console.log(JSON.stringify(measured));
