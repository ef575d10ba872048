/** The optimizers of fmin and TensorFlow.js as solvers. The first import installs both from npm into a cache. */
import { execSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Solver, SolverProblem } from '../../src/index.ts';

const PACKAGES = ['fmin@0.0.4', '@tensorflow/tfjs-core@4.22.0', '@tensorflow/tfjs-backend-cpu@4.22.0'];

/** Returns `require` for a folder that has the packages. Other versions get another folder. */
function install(): NodeJS.Require {
  const name = PACKAGES.join('+').replaceAll('/', '-');
  const folder = new URL(`../../node_modules/.cache/other-libraries/${name}/`, import.meta.url);
  const done = new URL('installed', folder);
  if (!existsSync(done)) {
    mkdirSync(folder, { recursive: true });
    const flags = '--prefix . --save-exact --ignore-scripts --no-audit --no-fund --loglevel error';
    execSync(`npm install ${flags} ${PACKAGES.join(' ')}`, { cwd: fileURLToPath(folder) });
    writeFileSync(done, '');
  }
  return createRequire(done);
}

const load = install();

/** Returns f(x), and writes the gradient into its second argument. */
type FminObjective = (x: number[], gradient: number[]) => number;
type FminOptimizer = (
  f: FminObjective,
  start: number[],
  settings: { maxIterations: number; learnRate?: number; history?: { x: number[] }[] },
) => { x: number[] };

// Its bundle is declared an ES module, but exports nothing and sets a global variable.
await import(pathToFileURL(load.resolve('fmin')).href);
const fmin: Record<'gradientDescent' | 'conjugateGradient', FminOptimizer> = Reflect.get(globalThis, 'fmin');

const fminObjective =
  (gradient: (x: number[]) => number[], { value }: SolverProblem): FminObjective =>
  (x, out) => {
    Object.assign(out, gradient(x));
    return value(x);
  };

/** Has the step size `eta`, and returns its last iterate. It stops at a gradient norm of 1e-5. */
export const fminGradientDescent: Solver = (gradient, start, steps, problem) =>
  fmin.gradientDescent(fminObjective(gradient, problem), start, { maxIterations: steps, learnRate: problem.eta }).x;

/** The Polak-Ribière method with a Wolfe line search. It lists x_1, x_2, ... up to a gradient norm of 1e-5. */
export const fminConjugateGradient: Solver = (gradient, start, steps, problem) => {
  const history: { x: number[] }[] = [];
  fmin.conjugateGradient(fminObjective(gradient, problem), start, { maxIterations: steps, history });
  return history.slice(1).map(({ x }) => x);
};

interface Tensor {
  readonly name: string;
  arraySync(): number[];
  dispose(): void;
}

interface Optimizer {
  applyGradients(gradients: Record<string, Tensor>): void;
  dispose(): void;
}

/** The part of `tf.train` that the tests use. */
interface Train {
  sgd(learningRate: number): Optimizer;
  momentum(learningRate: number, momentum: number, useNesterov?: boolean): Optimizer;
  adagrad(learningRate: number, initialAccumulatorValue: number): Optimizer;
  adam(learningRate: number, beta1: number, beta2: number, epsilon: number): Optimizer;
  rmsprop(learningRate: number, decay: number, momentum: number, epsilon: number, centered: boolean): Optimizer;
  adadelta(learningRate: number, rho: number, epsilon: number): Optimizer;
}

const tf: {
  readonly train: Train;
  setBackend(name: string): Promise<boolean>;
  enableProdMode(): void;
  tensor1d(values: number[]): Tensor;
  variable(initial: Tensor): Tensor;
  tidy<T>(compute: () => T): T;
} = load('@tensorflow/tfjs-core');
load('@tensorflow/tfjs-backend-cpu');
// Otherwise it prints an advertisement of its backend for Node.js.
tf.enableProdMode();
await tf.setBackend('cpu');

/**
 * Wraps an optimizer of TensorFlow.js, which computes in float32. The solver lists its iterates.
 *
 * @example
 * tensorFlow((train, { eta }) => train.sgd(eta));
 */
export const tensorFlow =
  (create: (train: Train, problem: SolverProblem) => Optimizer): Solver =>
  (gradient, start, steps, problem) => {
    const optimizer = create(tf.train, problem);
    const x = tf.tidy(() => tf.variable(tf.tensor1d(start)));
    try {
      return Array.from({ length: steps }, () => {
        tf.tidy(() => optimizer.applyGradients({ [x.name]: tf.tensor1d(gradient(x.arraySync())) }));
        return x.arraySync();
      });
    } finally {
      optimizer.dispose();
      x.dispose();
    }
  };
