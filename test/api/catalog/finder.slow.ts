/** Tests the search for theorems on queries as people type them. */

import { describe, expect, it } from 'vitest';
import { findables } from '../../../src/api/catalog/findables.ts';
import { Finder } from '../../../src/api/catalog/finder.ts';
import { toIndexEntry } from '../../../src/api/catalog/indexed.ts';
import { methodKey } from '../../../src/api/catalog/terms.ts';
import { isMethodRow, listPositions, selectRows, surveyRows } from '../../../src/api/survey/rows.ts';
import { library } from '../../support/library.ts';

/** Queries, each with a pattern for the id that should come first. */
type Asked = readonly (readonly [query: string, first: RegExp])[];

/** Queries that an earlier search mostly failed. */
const FAILED: Asked = [
  ['accelerated gradient', /^momentum\/nesterov-convex$/],
  ['weight decay', /^adam\/(adamw-sign-fixed-point|adamw-box)$/],
  ['gradient clipping', /^sgd\/gradient-norm-clipping$/],
  ['Reddi 2018', /^adam\/reddi-online-counterexample$/],
  ['Johnson Zhang 2013', /^variance-reduction\/svrg$/],
  ['last iterate SGD', /^sgd\/last-iterate-convex-sqrt-steps$/],
  ['smallest gradient norm nonconvex', /^gd\/nonconvex-min-gradient$/],
  ['heavy ball', /^momentum\/heavy-ball-strongly-convex$/],
  ['SGD', /^sgd\/((convex-lipschitz|smooth-convex)-average|nonconvex)-fixed-step$/],
  ['gradient descent', /^gd\/(convex-last-iterate-exact|strongly-convex-distance)$/],
  ['nesterov', /^momentum\/nesterov-convex$/],
  ['stochastic gradient descent nonconvex', /^sgd\/nonconvex-fixed-step$/],
  ['adam convergence', /^adam\/nonconvex-(momentum|epsilon)$/],
  ['PL inequality', /^gd\/pl-linear$/],
  ['Polyak-Lojasiewicz', /^gd\/pl-linear$/],
  ['largest stable learning rate', /^gd\/edge-of-stability-quadratic$/],
  ['OGM', /^momentum\/ogm$/],
  ['1407.0202', /^variance-reduction\/saga-/],
  ['(L0,L1)-smoothness', /^(gd\/l0l1-hard-clipping|gd\/l0l1-clipping-nonconvex)$/],
  ['cosine annealing', /^schedule\/cosine-against-linear$/],
  ['federated averaging non-iid', /^distributed\/(fedavg-fixed-point|local-s?gd-heterogeneous-convex)$/],
  ['lower bound for first-order methods', /^lower-bounds\/smooth-convex$/],
  ['gradient descent convex smooth O(1/k)', /^gd\/convex-last-iterate-exact$/],
  ['L D^2/(2k)', /^gd\/convex-last-iterate-exact$/],
  ['which batch size should I use', /^sgd\/critical-batch-size$/],
  ['why does Adam fail', /^adam\/reddi-(online|stochastic)-counterexample$/],
  ['nestrov', /^momentum\/nesterov-convex$/],
  // Theorems on SGD with a constant step and its noise floor.
  [
    'does SGD converge with constant step size?',
    /^sgd\/(nonconvex-fixed|pl-constant|(smooth-convex|convex-lipschitz)-average-fixed)-step$/,
  ],
];

/** Further queries, by kind. */
const OTHERS: Readonly<Record<string, Asked>> = {
  'authors, years and arXiv numbers': [
    ['arXiv:1412.6980v9', /^adam\/(reddi-.*|update-size)$/],
    ['Nesterov 1983', /^momentum\/nesterov-convex$/],
    ['Robbins Monro', /^sgd\/robbins-monro/],
    ['Karimi, Nutini, Schmidt', /^gd\/pl-linear$/],
    ['Ghadimi & Lan (2013)', /^sgd\/nonconvex-fixed-step$/],
    ['Défossez', /^adaptive\/(adagrad|rmsprop)-nonconvex$/],
    ['Polyak 1964', /^momentum\/heavy-ball-quadratic$/],
  ],
  assumptions: [
    ['strong growth condition', /^sgd\/strong-growth$/],
    ['Kurdyka-Łojasiewicz', /^gd\/(kl-inequality|gradient-flow-kl)$/],
    ['bounded variance', /^sgd\/(nonconvex|smooth-convex-average)-fixed-step$|liu-gao-yin-nonconvex$/],
    ['quadratic growth', /^gd\/quadratic-growth-convex$/],
    ['heavy-tailed noise', /heavy-tail/],
    ['overparameterized models SGD', /^sgd\/interpolation/],
  ],
  methods: [
    ['stochastic variance reduced gradient', /^variance-reduction\/svrg(-nonconvex-reddi)?$/],
    ['Frank-Wolfe', /^composite\/frank-wolfe$/],
    ['conjugate gradients', /^momentum\/conjugate-gradient-(convex|energy-norm|finite-termination|polak-ribiere)$/],
    ['sharpness aware minimization', /^sharpness\/sam-/],
    ['proximal point algorithm', /^composite\/proximal-point$/],
    ['FISTA', /^composite\/fista$/],
    ['mini-batch variance', /^sgd\/minibatch-variance$/],
    ["Newton's method quadratic convergence", /^second-order\/newton-local-quadratic$/],
  ],
  'methods that an identity or a counterexample also names': [
    ['Adam', /^adam\/unbounded-gradients$/],
    ['Muon', /^adaptive\/(lmo-stochastic-momentum|spectral-descent)$/],
    ['error feedback', /^compression\/ef-sgd-nonconvex$/],
    ['Shampoo', /^adaptive\/shampoo-regret$/],
    ['natural gradient', /^second-order\/natural-gradient-(overparametrized|softmax)$/],
    ['mirror descent', /^composite\/relative-smoothness$/],
    ['gradient tracking', /^decentralized\/gradient-tracking-linear-rate$/],
  ],
  formulas: [
    ['2L||x0-x*||^2/(k+1)^2', /^momentum\/nesterov-convex$/],
    ['\\frac{L R^2}{2 k}', /^gd\/convex-last-iterate-exact$/],
    ['LD²/(4k+2)', /^gd\/convex-(last-iterate-exact|exact-all-steps)$/],
    ['O(1/k^2)', /^momentum\/nesterov-convex$/],
    ['G D / sqrt(T)', /^(composite\/subgradient|gd\/polyak-step-lipschitz|schedule|sgd)/],
    ['D^2/(2 eta k) + eta G^2/2', /^(sgd\/convex-lipschitz-average-fixed-step|composite\/subgradient-fixed-step)$/],
  ],
  'questions in words': [
    ['is cosine better than linear decay?', /^schedule\/cosine-against-linear$/],
    ['why does warmup help', /^sharpness\/warmup-lowers-sharpness$/],
    ['what is double descent', /^generalization\/double-descent-least-squares$/],
    ['is weight decay the same as L2 regularization', /^regularization\/weight-decay-vs-l2$/],
    ['is dropout a regularizer', /^regularization\/dropout-linear-regression$/],
    ['when should I stop training early', /^regularization\/early-stopping-vs-ridge$/],
    ['how fast does gossip converge', /^decentralized\/gossip-linear-consensus$/],
    ['how large can the learning rate be', /^gd\/edge-of-stability-quadratic$/],
  ],
  misspellings: [
    ['nesterov acelerated gradiant', /^momentum\/nesterov-convex$/],
    ['polyak lojasiewiz', /^gd\/pl-linear$/],
    ['stocastic gradient decent', /^sgd\/((convex-lipschitz|smooth-convex)-average|nonconvex)-fixed-step$/],
    ['frank wolf', /^composite\/frank-wolfe$/],
    ['adagard', /^adaptive\/.*adagrad/],
    ['conjugat gradient', /^momentum\/conjugate-gradient-/],
  ],
};

const finder = new Finder(Object.keys(library.theorems).map(findables(library)).map(toIndexEntry));

const missed = (asked: Asked): string[] =>
  asked.flatMap(([query, first]) => {
    const [found = 'nothing'] = finder.find(query);
    return first.test(found) ? [] : [`${query}: ${found}`];
  });

describe('Finder', () => {
  it('ranks a matching theorem first for all but three difficult queries', () => {
    expect(missed(FAILED).length, missed(FAILED).join('\n')).toBeLessThanOrEqual(3);
  });

  it.each([
    ['Polyak-Lojasiewicz', 'gd/pl-linear'],
    ['cosine annealing', 'schedule/cosine-against-linear'],
    ['nestrov', 'momentum/nesterov-convex'],
    ['1608.04636', 'gd/pl-linear'],
    ['L D^2/(2k)', 'gd/convex-last-iterate-exact'],
    ['why does momentum help', 'momentum/nesterov-convex-simplified'],
    ['largest stable learning rate', 'gd/edge-of-stability-quadratic'],
  ])('finds for "%s" the theorem %s among the first three results', (query, id) => {
    expect(finder.find(query).slice(0, 3)).toContain(id);
  });

  const rows = selectRows([])
    .filter(isMethodRow)
    .flatMap((method) => surveyRows[method].name.split(', ').map((name) => [name, method]));
  it.each(rows)('ranks first a theorem on %s itself, or else one from its row in the survey', (name, method) => {
    const [first] = finder.find(name);
    if (methodKey(library.theorems[first].method?.title ?? '') === methodKey(name)) return;
    const setting = expect.not.stringMatching('generalization');
    expect(listPositions(), first).toContainEqual(expect.objectContaining({ id: first, method, setting }));
  });

  it.each([
    ['batch normalisation', 'batch normalization'],
    ['decentralised SGD', 'decentralized SGD'],
    ['optimised gradient method', 'optimized gradient method'],
    ['which optimiser generalises', 'which optimizer generalizes'],
    ['regularisers', 'regularizers'],
    ['neighbouring data sets', 'neighboring data sets'],
    ['centre variable', 'center variable'],
  ])('finds the same theorems for "%s" as for "%s"', (british, american) => {
    expect(finder.find(american)).not.toEqual([]);
    expect(finder.find(british)).toEqual(finder.find(american));
  });

  it.each(Object.entries(OTHERS))('finds by %s', (_, asked) => {
    expect(missed(asked)).toEqual([]);
  });
});
