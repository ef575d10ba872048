import type { ReadingOrder } from '../src/simulation/readingOrder.js';

/**
 * The results of two surveys, by bibliography key. The surveys' full text was not available, so the lists are reconstructed from
 * their abstracts and from the methods' own papers.
 * Tables of the pros and cons of optimizers have no row: they are opinions, which no run can refute. What each optimizer is known to do is in `book.ts`.
 */
export const surveys: Readonly<Record<string, ReadingOrder>> = {
  wang2025: {
    chapters: {
      'First-order methods': {
        'Gradient descent: convex, strongly convex, non-convex': [
          'gd/convex-last-iterate-exact',
          'gd/strongly-convex-distance',
          'gd/nonconvex-min-gradient',
        ],
        'Gradient descent under the Polyak-Lojasiewicz inequality': ['gd/pl-linear'],
        'SGD, convex losses': [
          'sgd/convex-lipschitz-average-fixed-step',
          'sgd/convex-any-schedule-weighted',
          'sgd/smooth-convex-average-fixed-step',
        ],
        'SGD, strongly convex losses': ['sgd/strongly-convex-distance-1-over-t', 'sgd/bottou-curtis-nocedal-decaying'],
        'SGD, non-convex losses': ['sgd/nonconvex-fixed-step'],
        'SGD with momentum, heavy ball and Nesterov in one, convex': ['momentum/unified-convex'],
        'SGD with momentum, heavy ball and Nesterov in one, non-convex': ['momentum/unified-nonconvex'],
        'Nesterov’s method': ['momentum/nesterov-convex', 'momentum/nesterov-strongly-convex'],
        'Heavy ball: fast on quadratics, and not beyond': [
          'momentum/heavy-ball-quadratic',
          'momentum/heavy-ball-counterexample',
          'momentum/heavy-ball-cycles',
        ],
        'Variance reduction: SVRG, SAG, SAGA, SARAH, SPIDER': [
          'vr/svrg',
          'vr/sag',
          'vr/saga-strongly-convex',
          'vr/sarah',
          'vr/spider',
        ],
      },
      'Adaptive methods': {
        'AdaGrad: regret, and non-convex losses': ['adaptive/adagrad-diagonal-regret', 'adaptive/adagrad-nonconvex'],
        'RMSProp, non-convex losses': ['adaptive/rmsprop-nonconvex'],
        'Adam, non-convex losses': ['adam/nonconvex-momentum', 'adam/nonconvex-epsilon'],
        'Adam: where it fails': ['adam/reddi-online-counterexample', 'adam/reddi-stochastic-counterexample'],
        'AMSGrad: regret, and non-convex losses': ['adam/amsgrad-regret', 'adam/amsgrad-nonconvex'],
        AdamW: {
          theorems: ['adam/adamw-box', 'adam/adamw-sign-fixed-point', 'adam/adamw-noise-equilibrium'],
          but: 'where it stays and settles; a rate only without its averages',
        },
      },
      'Second-order methods': {
        'Newton’s method: near the minimizer, damped, with a cubic term': [
          'newton/local-quadratic',
          'newton/self-concordant-damped',
          'newton/cubic-regularization-convex',
        ],
        'BFGS: superlinear near the minimizer': [
          'quasi-newton/superlinear-jin-mokhtari',
          'quasi-newton/superlinear-rodomanov-nesterov',
        ],
        'BFGS and L-BFGS from anywhere': {
          theorems: ['quasi-newton/bfgs-global', 'quasi-newton/lbfgs-bounded', 'quasi-newton/angle-linear-rate'],
          but: 'with exact line search, not with Wolfe’s',
        },
        'Stochastic quasi-Newton methods': ['quasi-newton/stochastic-metric'],
        'Natural gradient and K-FAC': {
          theorems: [
            'natural-gradient/invariance',
            'natural-gradient/kfac-exactness',
            'natural-gradient/overparametrized',
          ],
          but: 'a rate where the Jacobian hardly changes; for K-FAC, on deep linear networks',
        },
        Shampoo: ['adaptive/shampoo-regret', 'shampoo/one-step-is-muon'],
      },
      'Methods for flat minima': {
        'Entropy-SGD: local entropy is smoother than the loss': {
          theorems: ['landscape/local-entropy-curvature', 'landscape/local-entropy-sandwich'],
          but: 'in valleys; it can sharpen hilltops',
        },
        'Entropy-SGD: more stable than SGD': {
          theorems: ['landscape/local-entropy-curvature'],
          but: 'no theorem: the published one assumes a gap in the curvatures, which a loss that is bounded below has everywhere only if it is strongly convex',
        },
        'LPF-SGD: the smoothed loss': ['landscape/lpf-sgd-estimator', 'landscape/gaussian-smoothing-nonsmooth'],
        'LPF-SGD: stability and generalization': ['stability/lpf-sgd'],
        'SAM: generalization': ['pac-bayes/gaussian-perturbation-flatness'],
        'SAM: convergence': [
          'landscape/sam-unnormalized-nonconvex',
          'landscape/sam-normalized-nonconvex',
          'landscape/sam-stochastic-nonconvex',
          'landscape/sam-pl-linear',
        ],
        ASAM: { theorems: ['landscape/asam-scale-invariance'], but: 'its invariance; no bound on generalization' },
        'Stochastic weight averaging': { theorems: ['landscape/swa-variance'], but: 'its error on quadratics' },
      },
      'Distributed methods with a center': {
        'Data-parallel SGD': ['sync/minibatch-sgd-convex', 'sync/minibatch-sgd-nonconvex'],
        'Elastic averaging SGD': [
          'elastic/easgd-strongly-convex',
          'elastic/easgd-sync-stability',
          'elastic/easgd-round-robin-stability',
          'elastic/easgd-center-variance',
          'elastic/easgd-double-averaging',
        ],
        'Leader SGD': [
          'elastic/lsgd-one-step',
          'elastic/lsgd-floor',
          'elastic/lsgd-nonconvex',
          'elastic/symmetric-trap-easgd-vs-leader',
        ],
        GRAWA: {
          theorems: ['elastic/grawa-quadratic'],
          but: 'on quadratics only',
        },
        'Local SGD, convex losses': ['local/local-sgd-identical-convex', 'local/local-gd-heterogeneous-convex'],
        'Local SGD, non-convex losses': ['local/nonconvex-identical', 'local/nonconvex-different'],
        'SCAFFOLD and FedProx': ['local/scaffold-nonconvex', 'local/fedprox-nonconvex'],
        'Asynchronous SGD: Hogwild, Downpour': [
          'async/asgd-arbitrary-delay-convex',
          'async/delayed-sgd-nonconvex',
          'async/hogwild-sparse',
          'async/round-robin-downpour',
        ],
        'Compressed gradients and error feedback': [
          'compress/qsgd-variance',
          'compress/ef-sgd-nonconvex',
          'compress/ef21-nonconvex',
          'compress/diana',
        ],
      },
      'Decentralized methods': {
        'Decentralized SGD, non-convex losses': ['decentralized/d-psgd'],
        'Decentralized gradient descent, convex losses': ['decentralized/dgd-convex'],
        'MATCHA: random matchings': {
          theorems: ['decentralized/matcha-nonconvex', 'gossip/matcha'],
          but: 'training with all links up at once, in random steps; single matchings for gossip only',
        },
        'Stochastic gradient push, and AD-PSGD': {
          theorems: [
            'decentralized/sgp-nonconvex',
            'decentralized/ad-psgd-nonconvex',
            'decentralized/sgp-mean-dynamics',
          ],
          but: 'bounded gradients, and no delays',
        },
        'Adjacent leaders (AL-DSGD)': {
          theorems: ['elastic/lsgd-one-step'],
          but: 'a worker with fixed leaders; no rate on a network',
        },
        'Gradient tracking, EXTRA, D2, NIDS': [
          'decentralized/gradient-tracking-linear-rate',
          'decentralized/extra-convex',
          'decentralized/d2-linear-rate',
          'decentralized/d2',
          'decentralized/nids-linear-rate',
        ],
      },
      Generalization: {
        'Uniform stability of SGD': [
          'stability/sgd-convex-uniform',
          'stability/sgd-strongly-convex',
          'stability/sgd-nonconvex-decaying-step',
        ],
        'Stability of SGD with momentum': { theorems: ['stability/sgd-momentum'], but: 'on strongly convex losses' },
        'Stability of decentralized SGD': {
          theorems: ['stability/decentralized-sgd-convex'],
          but: 'on smooth convex losses',
        },
        'Complexity, PAC-Bayes and information': [
          'uniform/rademacher-linear-l2',
          'uniform/vc-uniform-deviation',
          'uniform/margin-bound-linear',
          'pac-bayes/catoni',
          'information/xu-raginsky-selection',
        ],
      },
    },
  },
  sun2019: {
    chapters: {
      'Convergence of gradient descent': {
        'The descent lemma': ['gd/descent-lemma'],
        'Limit points are stationary; how small gradients get': {
          theorems: ['gd/nonconvex-min-gradient'],
          but: 'as a rate; that limit points are stationary follows from the descent lemma',
        },
      },
      'Tricks for training': {
        'A product of weights: gradients explode and vanish': ['landscape/product-cliff'],
        'A product of weights: time exponential in depth': ['landscape/scalar-depth-slowdown'],
        'Initialization: LeCun, Xavier, Kaiming': [
          'init/xavier-linear-forward-backward',
          'init/he-forward-variance',
          'init/relu-backward-variance',
        ],
        'Orthogonal starts, dynamical isometry, mean-field theory': [
          'init/orthogonal-dynamical-isometry',
          'meanfield/correlation-depth-scale',
        ],
        'From an orthogonal start the width need not grow with the depth': {
          theorems: ['init/orthogonal-start-speed', 'landscape/deep-linear-flow-rate'],
          but: 'for whitened data',
        },
        'Batch normalization': {
          theorems: ['normalization/batch-gradient'],
          but: 'what it does to the gradient; no bound on the curvature',
        },
        'Normalization separates length and direction': {
          theorems: ['normalization/weight-normalization-gradient', 'normalization/auto-rate-tuning-gd'],
          but: 'a rate for stationary points; not the linear one on least squares',
        },
        'Residual networks without normalization': ['init/resnet-depth-scaling', 'depth/residual-branch-learning-rate'],
      },
      'Algorithms for training': {
        'SGD with a constant step under interpolation': ['sgd/interpolation-convex', 'sgd/strong-growth'],
        'Accelerated SGD, and where momentum can’t help': {
          theorems: ['momentum/accelerated-sgd-strong-growth', 'momentum/two-point-least-squares'],
          but: 'the limit is shown for the heavy ball, not for Nesterov’s momentum',
        },
        'AdaGrad, RMSProp, Adam, AMSGrad': [
          'adaptive/adagrad-nonconvex',
          'adaptive/rmsprop-nonconvex',
          'adam/nonconvex-momentum',
          'adam/amsgrad-regret',
          'adam/reddi-online-counterexample',
        ],
        'Large batches and LARS': [
          'batch/sgd-stationary-variance-linear-scaling',
          'batch/gradient-noise-scale',
          'sync/lars-layerwise',
        ],
        'Second order, Barzilai-Borwein steps, conjugate gradients': [
          'newton/local-quadratic',
          'gd/barzilai-borwein-quadratic',
          'cg/energy-norm',
        ],
      },
      'The landscape of neural networks': {
        'Mode connectivity': ['landscape/dropout-stable-mode-connectivity'],
        'Lottery tickets': ['lottery/subset-sum-approximation', 'lottery/untrained-network'],
        'Deep linear networks': {
          theorems: ['landscape/two-layer-linear-strict-saddles', 'landscape/three-layers-not-strict'],
          but: 'no bad minimum for two layers; for more, curvature does not tell every saddle from a minimum',
        },
        'Wide networks have no bad valley': ['landscape/wide-network-no-bad-valley'],
        'Bad local minima exist all the same': {
          theorems: ['landscape/smooth-bad-minimum', 'landscape/linear-fit-trap', 'landscape/dead-relu-flat-minimum'],
          but: 'at any width; for smooth units with one input',
        },
        'One extra unit removes bad local minima': ['landscape/extra-exponential-unit'],
        'The tangent kernel': {
          theorems: ['ntk/two-layer-linear-rate-and-lazy-distance', 'ntk/deep-relu-kernel'],
          but: 'a rate for two layers; for more, the kernel at the start',
        },
        'Mean-field limits of training': {
          theorems: ['meanfield/quadratic-units-training'],
          but: 'quadratic units, whose limit is one matrix; in general it is a law of weights',
        },
        'Shallow networks on Gaussian inputs': {
          theorems: ['landscape/one-relu-unit'],
          but: 'one unit, from a start nearby; not two layers',
        },
      },
    },
  },
};
