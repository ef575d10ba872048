/** Gossip over random matchings, and decentralized SGD with leaders. */
import { eigenvalues, mean, plusRows, product, type RealVector, type Rows, sum, tabulate } from 'boundlab/math';

/** A matching lists the partner of each node. A node without a link is its own partner. */
export interface RandomMatchings {
  readonly matchings: Rows;
  readonly probabilities: RealVector;
  /** The weight of an active link. */
  readonly alpha: number;
}

/** Averages over the active matchings once. */
export function gossipRound(
  { matchings, alpha }: RandomMatchings,
  isActive: readonly boolean[],
  x: RealVector,
): number[] {
  const active = matchings.filter((_, l) => isActive[l]);
  return x.map((value, i) => value + alpha * sum(active.map((partners) => x[partners[i]] - value)));
}

export function squaredConsensusError(x: RealVector): number {
  const average = mean(x);
  return sum(x.map((value) => (value - average) ** 2));
}

/** Computes |M - J|, with M = (I - alpha A)^2 + 2 alpha^2 V from the claim `exact` of decentralized/gossip-matcha. */
export function contractionFactor({ matchings, probabilities, alpha }: RandomMatchings): number {
  const n = matchings[0].length;
  const matrix = (entry: (i: number, j: number) => number) => tabulate(n, (i) => tabulate(n, (j) => entry(i, j)));
  const laplacian = (weights: RealVector) =>
    matrix((i, j) => sum(matchings.map((partners, l) => weights[l] * (Number(i === j) - Number(partners[i] === j)))));
  const meanRound = plusRows(
    matrix((i, j) => Number(i === j) - 1 / n),
    -alpha,
    laplacian(probabilities),
  );
  const variance = laplacian(probabilities.map((p) => p * (1 - p)));
  return Math.max(...eigenvalues(plusRows(product(meanRound, meanRound), 2 * alpha ** 2, variance)));
}

/** Node i has the loss |x - centers_i|^2/2. */
export interface LeaderSetting {
  readonly weights: Rows;
  readonly centers: Rows;
  readonly eta: number;
  /** The total weight of the two leaders, which share it equally. */
  readonly omega: number;
  /** Draws one coordinate of the gradient noise. */
  readonly noise: () => number;
}

/** Yields the nodes of AL-DSGD after each iteration, from 0. In a tie for leader, a node prefers itself. */
export function* adjacentLeaderNodes({ weights, centers, eta, omega, noise }: LeaderSetting): Generator<Rows, never> {
  const neighborhoods = weights.map((row, i) => [i, ...[...row.keys()].filter((j) => j !== i && row[j] > 0)]);
  const leaders = (scores: RealVector): number[] =>
    neighborhoods.map((candidates) => candidates.reduce((leader, j) => (scores[j] > scores[leader] ? j : leader)));
  const hubs = leaders(neighborhoods.map((neighbors) => neighbors.length));
  let nodes: Rows = centers.map((center) => center.map(() => 0));
  for (;;) {
    const best = leaders(nodes.map((x, i) => -sum(x.map((xc, c) => (xc - centers[i][c]) ** 2))));
    const stepped = nodes.map((x, i) => x.map((xc, c) => xc - eta * (xc - centers[i][c] + noise())));
    nodes = stepped.map((y, i) =>
      y.map((_, c) => {
        let average = 0;
        for (const j of neighborhoods[i]) average += weights[i][j] * stepped[j][c];
        return (1 - omega) * average + (omega / 2) * (stepped[best[i]][c] + stepped[hubs[i]][c]);
      }),
    );
    yield nodes;
  }
}
