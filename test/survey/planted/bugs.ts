/**
 * Small edits that make a method or a scenario wrong. If a line moves, aim its edit at the new place, but keep the bug.
 */

export interface Bug {
  /** The row of the survey that it affects. */
  readonly row: string;
  readonly fault: string;
  readonly file: string;
  /** The text to replace, which occurs once in the file. */
  readonly correct: string;
  readonly wrong: string;
}

/** One bug for each method. They were written before the tests in test/survey, but by the same author. */
const OF_EACH_METHOD: readonly Bug[] = [
  {
    row: 'gd',
    fault: 'takes 90% of its step',
    file: 'src/model/library/methods/gradientSteps.ts',
    correct: "steps: 'x+ = x - eta*∇f(x)'",
    wrong: "steps: 'x+ = x - 0.9*eta*∇f(x)'",
  },
  {
    row: 'sgd',
    fault: 'uses the exact gradient',
    file: 'src/model/library/methods/gradientSteps.ts',
    correct: "steps: 'x+ = x - eta*g(x)'",
    wrong: "steps: 'x+ = x - eta*∇f(x)'",
  },
  {
    row: 'momentum',
    fault: 'divides by the old weight',
    file: 'src/model/library/methods/momentum.ts',
    correct: "eta*∇f(y)', 'y+ = x+ + (t - 1)/t+*",
    wrong: "eta*∇f(y)', 'y+ = x+ + (t - 1)/t*",
  },
  {
    row: 'adagrad',
    fault: 'adds epsilon outside the root',
    file: 'src/model/library/methods/adaptive.ts',
    correct: "g(x)/sqrt(eps + v+)'",
    wrong: "g(x)/(sqrt(eps) + sqrt(v+))'",
  },
  {
    row: 'rmsprop',
    fault: 'decays the new square too',
    file: 'src/model/library/methods/adaptive.ts',
    correct: "['v+ = beta2*v + g(x)^2'",
    wrong: "['v+ = beta2*(v + g(x)^2)'",
  },
  {
    row: 'adam',
    fault: 'corrects the bias one step ahead',
    file: 'src/model/library/methods/adaptive.ts',
    correct: "c1: '1 - beta1^(k + 1)'",
    wrong: "c1: '1 - beta1^(k + 2)'",
  },
  {
    row: 'newton',
    fault: 'keeps the first Hessian',
    file: 'src/model/library/methods/gradientSteps.ts',
    correct: "'x+ = x - ∇²f(x)^-1*∇f(x)'",
    wrong: "'x+ = x - ∇²f(x0)^-1*∇f(x)'",
  },
  {
    row: 'bfgs',
    fault: 'applies its pairs in reverse order',
    file: 'src/model/library/methods/exactBfgs.ts',
    correct: 'pairs.push(',
    wrong: 'pairs.unshift(',
  },
  {
    row: 'l-bfgs',
    fault: 'drops the newest pair, with SVRG',
    file: 'src/model/library/methods/stochasticLbfgs.ts',
    correct: 'pairs.shift()',
    wrong: 'pairs.pop()',
  },
  {
    row: 'sam',
    fault: 'perturbs downhill',
    file: 'src/model/library/methods/gradientSteps.ts',
    correct: "'x+ = x - eta*g(x + rho*",
    wrong: "'x+ = x - eta*g(x - rho*",
  },
  {
    row: 'entropy-sgd',
    fault: 'swaps the weights of its average',
    file: 'src/model/library/methods/smoothing.ts',
    correct: "z = (1 - alpha)*z + alpha*y'",
    wrong: "z = alpha*z + (1 - alpha)*y'",
  },
  {
    row: 'lpf-sgd',
    fault: 'shares one perturbation',
    file: 'src/model/library/methods/smoothing.ts',
    correct: "'u_i ~ normal', 'x+ = x - eta*mean_i g_i(x + s*u_i)'",
    wrong: "'u ~ normal', 'x+ = x - eta*mean_i g_i(x + s*u)'",
  },
  {
    row: 'smoothout',
    fault: 'perturbs by half the radius',
    file: 'src/model/library/methods/smoothing.ts',
    correct: "a*(2*u - 1))'",
    wrong: "a*(u - 1/2))'",
  },
  {
    row: 'downpour',
    fault: 'sends back the model before the update',
    file: 'src/model/library/methods/local.ts',
    correct: "'z_m+ = x+'",
    wrong: "'z_m+ = x'",
  },
  {
    row: 'easgd',
    fault: 'pulls the center to the new workers',
    file: 'src/model/library/methods/local.ts',
    correct: "g_i(x_i) - al*(x_i - x)', 'x+ = (1 - be)*x + be*mean_i x_i'",
    wrong: "g_i(x_i) - al*(x_i - x)', 'x+ = (1 - be)*x + be*mean_i x_i+'",
  },
  {
    row: 'leader-sgd',
    fault: 'pulls with half the strength',
    file: 'src/model/library/methods/local.ts',
    correct: "lambda*(x_i - x))'",
    wrong: "lambda/2*(x_i - x))'",
  },
  {
    row: 'grawa',
    fault: 'weights by the squared gradient norm',
    file: 'src/model/library/methods/grawa.ts',
    correct: 'weighting}|',
    wrong: 'weighting}|^2',
  },
  {
    row: 'local-sgd',
    fault: 'averages at the start of a round',
    file: 'src/model/library/methods/local.ts',
    correct: "g_i(x_i)', 'x+ = mean_i y_i', 'x_i+ = x+ if mod(k + 1, H)",
    wrong: "g_i(x_i)', 'x+ = mean_i y_i', 'x_i+ = x+ if mod(k, H)",
  },
  {
    row: 'd-psgd',
    fault: 'takes its gradients at the mean',
    file: 'src/model/library/methods/decentralized.ts',
    correct: "W_ij*x_j - eta*∇f_i(x_i; ξ_i)'",
    wrong: "W_ij*x_j - eta*∇f_i(x; ξ_i)'",
  },
  {
    row: 'matcha',
    fault: 'mixes with neighbors that have mixed',
    file: 'src/model/library/methods/changingLinks.ts',
    correct: "'x_i+ = sum_j W_{i,j,k}*y_j'",
    wrong: "'z_i = sum_j W_{i,j,k}*y_j', 'x_i+ = sum_j W_{i,j,k}*z_j'",
  },
  {
    row: 'al-dsgd',
    fault: 'compares neighbors on the first loss',
    file: 'src/model/library/methods/changingLinks.ts',
    correct: 'a_i = f_i(x_i)',
    wrong: 'a_i = f_1(x_i)',
  },
];

/** Bugs that a test of a bound alone can miss. */
const EASILY_MISSED: readonly Bug[] = [
  {
    row: 'adam',
    fault: 'ascends',
    file: 'src/model/library/methods/adaptive.ts',
    correct: "'x+ = x - alpha*sqrt(",
    wrong: "'x+ = x + alpha*sqrt(",
  },
  {
    row: 'rmsprop',
    fault: 'lacks its bias correction',
    file: 'theorems/adaptive/rmsprop-nonconvex.ts',
    correct: 'alpha*sqrt((1 - beta2^(k + 1))/(1 - beta2))',
    wrong: 'alpha*sqrt(1/(1 - beta2))',
  },
  {
    row: 'bfgs',
    fault: 'never stores a pair',
    file: 'src/model/library/methods/exactBfgs.ts',
    correct: 'compare(sy, of(0)) > 0',
    wrong: 'compare(sy, of(0)) < 0',
  },
  {
    row: 'cubic-newton',
    fault: 'doubles the cubic term',
    file: 'src/model/library/methods/cubicNewton.ts',
    correct: 'grad, regularization,',
    wrong: 'grad, space.scalar.add(regularization, regularization),',
  },
  {
    row: 'downpour',
    fault: 'has no delay in its stand-in',
    file: 'scenarios/survey/shared/workers.ts',
    correct: 'received[worker] ?? 1',
    wrong: 'x',
  },
  {
    row: 'matcha',
    fault: 'draws its matchings once',
    file: 'src/model/library/methods/changingLinks.ts',
    correct: 'const randomWeights = (stream: Stream) => drawMixingMatrix(',
    wrong: 'let drawn: Scalar[][];\n    const randomWeights = (stream: Stream) => drawn ??= drawMixingMatrix(',
  },
  {
    row: 'd-psgd',
    fault: 'has a W that is only row-stochastic',
    file: 'src/model/problems/functions/mixingMatrix.ts',
    correct: 'weight(Math.min(i, j), Math.max(i, j)) / GRAIN',
    wrong: 'weight(Math.min(i, j), Math.max(i, j)) / (i < j ? 1 : 2) / GRAIN',
  },
  {
    row: 'gd',
    fault: 'has a scenario with twice its PL constant',
    file: 'scenarios/pl/wavy-square.ts',
    correct: 'WAVY_MU * weight',
    wrong: '2 * WAVY_MU * weight',
  },
  {
    row: 'sgd',
    fault: 'has a noise with twice its variance',
    file: 'scenarios/noise/gaussian.ts',
    correct: 'Math.sqrt(variance)',
    wrong: 'Math.sqrt(2 * variance)',
  },
];

/** Bugs in shared code that make passing easier. Written without seeing the tests. */
const OF_SHARED_CODE: readonly Bug[] = [
  {
    row: 'sgd',
    fault: 'tests the mean excess against the standard deviation, not the standard error',
    file: 'src/engines/reproduce/experiment/statistics.ts',
    correct: 'Math.sqrt(variance(means) / (groups - 1))',
    wrong: 'Math.sqrt(variance(means))',
  },
  {
    row: 'gd',
    fault: 'counts a slower rate as faster in a decreasing sweep',
    file: 'src/engines/reproduce/rate/slopes.ts',
    correct: '(slope - other) * Math.sign(points.at(-1)!.x - points[0].x);',
    wrong: '(slope - other) * Math.sign(points.at(-1)!.x);',
  },
  {
    row: 'sgd',
    fault: 'shrinks the skewness correction by n instead of its root',
    file: 'src/engines/testing/statistics/limits.ts',
    correct: 'skewness / Math.sqrt(n);',
    wrong: 'skewness / n;',
  },
  {
    row: 'sgd',
    fault: 'excuses every undecided cell once one cell is decided',
    file: 'src/engines/testing/statistics/sequentialTest.ts',
    correct: '!(isNegligible && isAnyDecided)',
    wrong: '!(isNegligible || isAnyDecided)',
  },
  {
    row: 'sgd',
    fault: 'replaces earlier samples by zeros when the buffer grows',
    file: 'src/engines/testing/statistics/sampledMean.ts',
    correct: 'longer.set(this.stored);',
    wrong: 'longer.set(this.stored.subarray(0, 64));',
  },
  {
    row: 'sgd',
    fault: 'halves the sampled generalization gap by omitting the coupled term',
    file: 'src/model/library/measures/generalization.ts',
    correct: 'if (other) addGap(ghost.set, set, other(k));',
    wrong: 'if (other) addGap(ghost.set, ghost.set, other(k));',
  },
  {
    row: 'sgd',
    fault: 'measures the least squared gradient instead of the mean',
    file: 'src/model/library/measures/gradients.ts',
    correct: "is: 'mean_{j<k} |∇f(x_j)|^2'",
    wrong: "is: 'min_{j<k} |∇f(x_j)|^2'",
  },
  {
    row: 'gd',
    fault: 'skips a comparison if either side is below the rounding error',
    file: 'src/model/simulation/compare/compare.ts',
    correct: 'isBelowRounding(A, upper, roundingError) && isBelowRounding(A, lower, roundingError)',
    wrong: 'isBelowRounding(A, upper, roundingError) || isBelowRounding(A, lower, roundingError)',
  },
  {
    row: 'sgd',
    fault: 'overstates the second moment by adding norms instead of squares',
    file: 'scenarios/shared/functions/noiseBounds.ts',
    correct: 'Math.hypot(G, Math.sqrt(sigma2))',
    wrong: 'G + Math.sqrt(sigma2)',
  },
  {
    row: 'sgd',
    fault: 'sums the variance over the rows instead of averaging it',
    file: 'src/engines/data/constants.ts',
    correct: 'plainKernels.dot(slopes, slopes) / rows, rows',
    wrong: 'plainKernels.dot(slopes, slopes), rows',
  },
];

export const BUGS = [...OF_EACH_METHOD, ...EASILY_MISSED, ...OF_SHARED_CODE];
