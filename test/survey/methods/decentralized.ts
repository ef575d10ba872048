/** The pseudocode of gossip and of decentralized methods. The points of all nodes are compared. */
import { addScaled } from '../../../src/math.ts';
import * as methods from '../../../src/methods.ts';
import { combine, compress, lossGradient, minus, type Point, randomOf, START, sample, W, ZERO } from './problem.ts';
import { pseudocodeOfNodes } from './pseudocode.ts';

const gossip = (nodes: Point[]): Point[] => W.map((row) => combine(row, nodes));
const lazyGossip = (nodes: Point[]): Point[] => combineNodes([0.5, 0.5], [nodes, gossip(nodes)]);
const gradients = (nodes: Point[]): Point[] => nodes.map((x, i) => lossGradient(i, x));

/** A linear combination of lists that have one point for each node. */
const combineNodes = (weights: number[], lists: Point[][]): Point[] =>
  W.map((_, i) =>
    combine(
      weights,
      lists.map((list) => list[i]),
    ),
  );

const descend = (nodes: Point[], eta: number): Point[] => combineNodes([1, -eta], [nodes, gradients(nodes)]);

const INITIAL = W.map(() => START);

/** Returns a round of CHOCO-Gossip. The neighbors of a node know only its public copy. */
function chocoRound(gamma: number, initialCopy: Point): (nodes: Point[]) => Point[] {
  const streams = W.map((_, i) => randomOf(i));
  let copies = W.map(() => initialCopy);
  return (nodes) => {
    const messages = nodes.map((x, i) => compress(minus(x, copies[i]), streams[i]));
    copies = combineNodes([1, 1], [copies, messages]);
    return combineNodes([1, gamma, -gamma], [nodes, gossip(copies), copies]);
  };
}

export const DECENTRALIZED = [
  pseudocodeOfNodes(
    methods.gossipAveraging,
    { eta: 0.3 },
    ({ eta }) =>
      (nodes, k) =>
        gossip(k === 0 ? descend(nodes, eta) : nodes),
  ),

  // The nodes are T_k(W/rho)*x_0/T_k(1/rho), where T_k is the Chebyshev polynomial.
  pseudocodeOfNodes(methods.chebyshevGossip, { eta: 0.3, rho: 0.85 }, ({ eta, rho }) => {
    const terms = [descend(INITIAL, eta)];
    terms.push(combineNodes([1 / rho], [gossip(terms[0])]));
    return (_nodes, k) => {
      terms.push(combineNodes([2 / rho, -1], [gossip(terms[k + 1]), terms[k]]));
      return combineNodes([1 / Math.cosh((k + 1) * Math.acosh(1 / rho))], [terms[k + 1]]);
    };
  }),

  pseudocodeOfNodes(
    methods.decentralizedGradientDescent,
    { eta: 0.1 },
    ({ eta }) =>
      (nodes) =>
        combineNodes([1, -eta], [gossip(nodes), gradients(nodes)]),
  ),

  pseudocodeOfNodes(methods.gradientTracking, { eta: 0.1 }, ({ eta }) => {
    let trackers = gradients(INITIAL);
    return (nodes) => {
      const next = combineNodes([1, -eta], [gossip(nodes), trackers]);
      trackers = combineNodes([1, 1, -1], [gossip(trackers), gradients(next), gradients(nodes)]);
      return next;
    };
  }),

  // The paper's recursion over two steps, with the second mixing matrix (I + W)/2.
  pseudocodeOfNodes(methods.extra, { eta: 0.1 }, ({ eta }) => {
    const history: Point[][] = [];
    return (nodes, k) => {
      history.push(nodes);
      if (k === 0) return combineNodes([1, -eta], [gossip(nodes), gradients(nodes)]);
      const previous = history[k - 1];
      const change = combineNodes([1, -1], [gradients(nodes), gradients(previous)]);
      return combineNodes([1, 1, -1, -eta], [nodes, gossip(nodes), lazyGossip(previous), change]);
    };
  }),

  pseudocodeOfNodes(methods.exactDiffusion, { eta: 0.1 }, ({ eta }) => {
    let adapted = INITIAL;
    return (nodes) => {
      const previous = adapted;
      adapted = descend(nodes, eta);
      const corrected = combineNodes([1, 1, -1], [adapted, nodes, previous]);
      return lazyGossip(corrected);
    };
  }),

  pseudocodeOfNodes(methods.dSquared, { eta: 0.1 }, ({ eta }) => {
    const history: Point[][] = [];
    return (nodes, k) => {
      history.push(nodes);
      if (k === 0) return gossip(descend(nodes, eta));
      const previous = history[k - 1];
      return gossip(combineNodes([2, -1, -eta, eta], [nodes, previous, gradients(nodes), gradients(previous)]));
    };
  }),

  pseudocodeOfNodes(methods.chocoGossip, { eta: 0.3, gamma: 0.4 }, ({ eta, gamma }) => {
    const communicate = chocoRound(gamma, ZERO);
    return (nodes, k) => communicate(k === 0 ? descend(nodes, eta) : nodes);
  }),

  // The public copies start at x_0, but in the paper they start at 0.
  pseudocodeOfNodes(methods.warmStartChocoSgd, { eta: 0.1, gamma: 0.4 }, ({ eta, gamma }) => {
    const communicate = chocoRound(gamma, START);
    const streams = W.map((_, i) => randomOf(i));
    return (nodes) => communicate(nodes.map((x, i) => addScaled(x, -eta, sample(x, streams[i], i))));
  }),
];
