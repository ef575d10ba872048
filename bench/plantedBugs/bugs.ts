/** Small edits that make a method or a scenario wrong. If a line moves, aim its edit at the new place, but keep the bug. */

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
    correct: 'sqrt(space.dot(gradient, gradient))',
    wrong: 'space.dot(gradient, gradient)',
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
    correct: 'space.copy(term, stepped[j])',
    wrong: 'space.copy(term, nodes[j])',
  },
  {
    row: 'al-dsgd',
    fault: 'compares neighbors on the first loss',
    file: 'src/model/library/methods/changingLinks.ts',
    correct: 'componentValue(i, node)',
    wrong: 'componentValue(0, node)',
  },
];

/** In version 0.4.0, `npm test` or the survey missed these. */
const ONCE_MISSED: readonly Bug[] = [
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
    row: 'newton',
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
    correct: 'return stepThenMix(context, eta, (nodes) => {\n      const isActive =',
    wrong: 'let isActive: boolean[];\n    return stepThenMix(context, eta, (nodes) => {\n      isActive ??=',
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

export const BUGS = [...OF_EACH_METHOD, ...ONCE_MISSED];
