import { apply, identityMatrix, product, type Rows, singularValues, sum, tabulate, transpose } from 'boundlab/math';

/**
 * A periodic directed graph that contains a ring. The link j -> i is active in round `turns_ij` of every B, with
 * indices modulo 4.
 */
export const directed = { B: '1..3', turns: '0..3^(4 x 4)', strengths: '[0.1, 1]^(4 x 4)' } as const;

interface Directed {
  readonly B: number;
  readonly turns: number[][];
  readonly strengths: number[][];
}

/**
 * Returns the column-stochastic matrices of T rounds and the push-sum weights before each round, with the smallest
 * weight `delta` and the largest contraction factor `rho` of B consecutive rounds in the weighted norm.
 */
export function runPushSum({ B, turns, strengths }: Directed, n: number, T: number) {
  const isActive = (i: number, j: number, t: number): boolean =>
    i === j || (i === (j + 1) % n ? turns[i % 4][j % 4] % B : turns[i % 4][j % 4]) === t;
  const normalized = (sent: readonly number[]): number[] => sent.map((weight) => weight / sum(sent));
  const rounds = tabulate(B, (t) =>
    transpose(tabulate(n, (j) => normalized(tabulate(n, (i) => (isActive(i, j, t) ? strengths[i % 4][j % 4] : 0))))),
  );
  const P = (k: number): Rows => rounds[k % B];
  const w = [tabulate(n, () => 1)];
  for (let k = 0; k < T + B; k++) w.push(apply(P(k), w[k]));
  const contractionFactor = (k: number): number => {
    const window = tabulate(B, (t) => P(k + t)).reduce(
      (earlier, mixing) => product(mixing, earlier),
      identityMatrix(n),
    );
    const scaled = window.map((row, i) => row.map((p, j) => (p - w[k + B][i] / n) * Math.sqrt(w[k][j] / w[k + B][i])));
    return Math.max(...singularValues(scaled));
  };
  return { P, w, delta: Math.min(...w.flat()), rho: Math.max(...tabulate(T, contractionFactor)) };
}

/** A circulant graph with equal weights. The links at distances 1, 2 and 3 are active in the given rounds. */
export const circulant = (B: number, ahead: readonly number[]): Directed => ({
  B,
  turns: tabulate(4, (i) => tabulate(4, (j) => [0, ...ahead][(i - j + 4) % 4])),
  strengths: tabulate(4, () => tabulate(4, () => 1)),
});

/** The symbols of periodic directed graphs. */
export const NETWORK = {
  B: 'number of rounds whose union is strongly connected',
  turns: 'round in which each link is active',
  strengths: 'unnormalized link weights',
  rho: '$\\rho$ contraction factor of the consensus error over B rounds [1]',
  delta: '$\\delta$ smallest push-sum weight [1]',
};
