import { experiment, theorem } from 'boundlab';
import { diagonal, flatten, flow, plusRows, product, rows, singularValues, tabulate, transpose } from 'boundlab/math';

/** Gradient flow on |X X' - M|^2/4, with M in its eigenvectors and of a rank that is lower than that of X by `spare`. */
const factorization = experiment({
  instance: { d: '2..3', r: '2..3', X: '[-1, 1]^(d x r)', values: '[0.1, 1]^d' },
  only: { 'independent columns': ({ X }) => X[0].length <= X.length && singularValues(X).at(-1)! > 0.1 },
  variant: { spare: 1 },
  run({ X, values }, { variant: { spare } }) {
    const r = X[0].length;
    const M = diagonal(values.map((value, i) => (i < r - spare ? value : 0)));
    const shaped = (w: readonly number[]) => tabulate(X.length, (i) => w.slice(i * r, (i + 1) * r));
    const missing = (W: number[][]) => plusRows(M, -1, product(W, transpose(W)));
    const at = [0, 0.3, 1, 3, 10];
    const run = flow((w) => flatten([product(missing(shaped(w)), shaped(w))]), X.flat(), at);
    const s = singularValues(X).at(-1)!;
    return run.slice(1).map((w, i) => ({ t: at[i + 1], s, error: singularValues(missing(shaped(w)))[0] }));
  },
});
/** The first column is right already. */
const right = factorization({ X: rows('1 0; 0 0.5'), values: [1, 1] });

export default theorem({
  title: 'Overparameterized symmetric factorization: sublinear rate',
  summary:
    'If $X$ has a larger rank than the target $M$, gradient flow satisfies $\\|XX^\\top - M\\|_2 \\ge ' +
    '\\frac{1}{s^{-2} + 2t}$, where $s$ is the smallest initial singular value',
  setting:
    'Let gradient flow on $\\|XX^T - M\\|_F^2/4$ start at an $X$ with independent columns, more of them than the ' +
    'rank of $M$.',
  notes:
    'Gradient flow on |X X^T - M|^2/4, in any dimension, from any X with independent columns, for any positive ' +
    'semidefinite M of lower rank. So the loss falls like 1/t^2 at best. The source has this for gradient descent from ' +
    'small random starts.',
  source: 'xiong2023',

  experiment: factorization,
  symbols: {
    t: 'time',
    s: 'least singular value of X at the start',
    error: '$\\|X X^T - M\\|_2$ spectral norm of the error',
  },
  claim: 'error >= 1/(1/s^2 + 2*t)',
  standing: 'conjectured',
  proofIdea:
    'As $X$ has the higher rank, some $w$ makes $v = Xw$ a unit vector with $Mv = 0$. Let $w$ move by $X^T v$: then ' +
    '$Xw$ stays $v$, and $\\|w\\|^2$ grows by 2 in unit time, from at most $1/s^2$. By Cauchy-Schwarz the error ' +
    'along $v$, which is $\\|X^T v\\|^2$, is at least $1/\\|w\\|^2$.',

  attainedAt: right,
  mutants: { '1/(1/s^2 + t)': 'half the pace' },
  without: {
    'an overestimated rank': { variant: { spare: 0 }, reason: 'with the rank of the target the rate is linear' },
  },
});
