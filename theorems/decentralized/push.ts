import { apply, identityMatrix, product, type Rows, singularValues, sum, tabulate, transpose } from 'boundlab/math';

/** Link j -> i of up to four nodes is up in the round `turns_ij` of every B, with some strength. Those of a ring always have a turn. */
export const directed = { B: '1..3', turns: '0..3^(4 x 4)', strengths: '[0.1, 1]^(4 x 4)' } as const;

interface Directed {
  readonly B: number;
  readonly turns: number[][];
  readonly strengths: number[][];
}

/**
 * T rounds in which each of n nodes shares out all that it has: their matrices, and the weights of push-sum before each. `delta` is the
 * least weight, and `rho` the most that B rounds in a row leave of the distance of the quotients from their mean, both weighed by the weights.
 */
export function pushed({ B, turns, strengths }: Directed, n: number, T: number) {
  const isUp = (i: number, j: number, t: number): boolean =>
    i === j || (i === (j + 1) % n ? turns[i][j] % B : turns[i][j]) === t;
  const shares = (sent: readonly number[]): number[] => sent.map((one) => one / sum(sent));
  const rounds = tabulate(B, (t) =>
    transpose(tabulate(n, (j) => shares(tabulate(n, (i) => (isUp(i, j, t) ? strengths[i][j] : 0))))),
  );
  const P = (k: number): Rows => rounds[k % B];
  const w = [tabulate(n, () => 1)];
  for (let k = 0; k < T + B; k++) w.push(apply(P(k), w[k]));
  const left = (k: number): number => {
    const window = tabulate(B, (t) => P(k + t)).reduce((all, one) => product(one, all), identityMatrix(n));
    const scaled = window.map((row, i) => row.map((p, j) => (p - w[k + B][i] / n) * Math.sqrt(w[k][j] / w[k + B][i])));
    return Math.max(...singularValues(scaled));
  };
  return { P, w, delta: Math.min(...w.flat()), rho: Math.max(...tabulate(T, left)) };
}

/** Equal strengths, and the links to the node 1, 2, 3 places ahead in these rounds. */
export const circulant = (B: number, ahead: readonly number[]): Directed => ({
  B,
  turns: tabulate(4, (i) => tabulate(4, (j) => [0, ...ahead][(i - j + 4) % 4])),
  strengths: tabulate(4, () => tabulate(4, () => 1)),
});

/** The letters of such networks. */
export const NETWORK = {
  B: 'rounds that together connect all nodes',
  turns: 'in which of them a link is up',
  strengths: 'in which proportions a node sends',
  rho: '$\\rho$ most that so many rounds leave of disagreement [1]',
  delta: '$\\delta$ least weight of a node [1]',
};
