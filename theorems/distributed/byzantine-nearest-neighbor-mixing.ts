import { on, theorem } from 'boundlab';
import { rows } from 'boundlab/math';

const split = on({ x: rows('0.7; -3; -2.9; -3; -0.8; 3; -8.7'), f: 1 });

export default theorem({
  title: 'Nearest-neighbor mixing for Byzantine robustness',
  summary:
    'Nearest-neighbor mixing reduces the mean squared error of the honest vectors to $\\frac{8f}{n - f}$ times ' +
    'their variance, which gives the median a squared error of order $f/n$',
  setting:
    'Let $f < n/2$ of $n$ workers send whatever they like. Replace each vector by the mean of the $n - f$ nearest ' +
    'to it, itself among them.',
  notes:
    'Any rule whose squared error is at most kappa times the variance has 8 f (kappa + 1)/(n - f) after mixing. For ' +
    'the median of each coordinate kappa is n/(n - 2f). The paper’s constant 8 is generous. The order is f/n while ' +
    'that stays away from 1/2.',
  source: 'allouah2023',

  parameters: { d: '1..inf', n: '3..inf', f: '1..inf', x: '(-inf, inf)^(n x d)' },
  testRanges: { d: '1..3', n: '3..11', f: '1..3', x: '[-10, 10]^(n x d)' },
  when: '2*f < n',
  where: {
    h: 'n - f',
    mu: 'mean_{i<=h} x_i',
    V: 'mean_{i<=h} |x_i - mu|^2',
    q_ij: '|x_i - x_j|^2',
    r_ij: 'sum_{l<=n} (1 if q_il < q_ij or q_il = q_ij and l <= j else 0)',
    'y_{i<=n}': 'sum_{j<=n} (x_j if r_ij <= h else 0)/h',
    c: "y'",
    s_j: 'sort(c_j)',
    'm_{j<=d}': '(s_{j,floor((n + 1)/2)} + s_{j,ceil((n + 1)/2)})/2',
  },
  symbols: {
    d: 'dimension',
    n: 'number of workers',
    f: 'number of Byzantine workers',
    h: 'honest workers, the first ones',
    x: 'what all send',
    mu: '$\\mu$ honest mean',
    V: 'honest variance',
    q: 'squared distances',
    r: 'rank of j among the neighbors of i',
    y: 'mixed vectors',
    c: 'their coordinates',
    s: 'each of them sorted',
    m: 'their median',
  },
  claims: {
    mixing: {
      claim: 'mean_{i<=h} |y_i - mu|^2 <= 8*f/(n - f)*V',
      standing: 'conjectured: the constant of the median',
      summary: 'mixing alone leaves that much of the variance',
      mutants: { 'f/(n - f)*V/2': { counterexample: split, reason: 'a sixteenth of it' } },
    },
    median: {
      claim: '|m - mu|^2 <= 8*f/(n - f)*(n/(n - 2*f) + 1)*V',
      standing: 'conjectured',
      tightness: { 0.2: split },
      mutants: { 'f/(n - f)*V/2': 'less than any rule can promise' },
    },
  },
  proofIdea:
    'The $n - f$ nearest neighbors of an honest worker differ from the honest ones in at most $f$ members, by ' +
    'vectors that are no farther from it than those they replace. So by Cauchy-Schwarz its new vector is off the ' +
    'honest mean, in the square, by at most $4f/(n - f)$ times its mean squared distance to the honest ones. On ' +
    'average that distance is twice the variance.',
});
