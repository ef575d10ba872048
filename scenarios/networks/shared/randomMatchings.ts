/** The random mixing matrices of MATCHA. */

import type { mixingMatrix } from 'boundlab/functions';
import type { Declared } from '../../../src/model/problems/declaredFacts.ts';
import type { Network } from '../../../src/model/problems/problem.ts';
import { optimizedMatchings } from '../../../src/numerics/matchings.ts';

/**
 * Builds the network of MATCHA on a graph. In each iteration, the matchings are active with a mean probability of at
 * most 1/m, and their links have `alpha` times their weights.
 *
 * Its contraction p is derived in theorems/derivations/derivations.md#random-matchings. The probabilities come from a
 * numerical optimizer, so no proof covers that lemma: the audit of `expected-mixing` tests it.
 */
export function withRandomMatchings(
  graph: ReturnType<typeof mixingMatrix>,
  m: number,
  alpha: number,
): Declared<Network> {
  const { nodes, weights, constants } = graph;
  const p = (2 * alpha * (1 - alpha) * Math.max(0, 1 - constants.rho)) / m;
  return {
    nodes,
    weights,
    matchings: optimizedMatchings(weights, m, alpha),
    constants: { p },
    extraConstants: { n: nodes },
  };
}
