/** The problems that several rows use. The problem for a column of the grid lies in no smaller class. */
import { on } from 'boundlab';
import {
  complete,
  coordinateSigns,
  linearOnBox,
  lopsidedSquare,
  ripples,
  squaredOnInterval,
  tiltedRipples,
  uniformRing,
} from 'boundlab/scenarios';
import { products } from '../../products/products.js';

type Fields = Readonly<Record<string, number>>;

const D = 8;
/** The number of nodes of a ring. On larger ones, the term 1/√(nT) leads only in far longer runs. */
const NODES = 4;

/** All coordinates start at the same distance from the minimizer. The `knot` is a fraction of that distance. */
function instanceOf(shape: string, { d = D, knot = 0.5, ...given }: Fields = {}): Fields {
  const usual = { scale: 1, D: 1, flattest: 0.5, kappa: 1e16, asymmetry: 1, tail: 0.8, pull: 0.1, offset: 1.1 };
  const ofSums = { n: NODES, share: 1 / NODES, tilt: 1, weight: 2 };
  const derived = { d, startRatio: 1 / Math.max(1, d - 1), knot: knot / Math.sqrt(d) };
  const fields: Fields = { ...usual, ...ofSums, ...derived, ...given };
  return Object.fromEntries(Object.keys(products[`products/${shape}`].scaling!).map((name) => [name, fields[name]]));
}

export const product = (name: string, fields?: Fields) => products[`products/${name}`](instanceOf(name, fields));

/** With a `tilt`, the problem is a finite sum in which one component pulls against the others. */
const withFamily = (piece: string, fields?: Fields): string => `${piece}-${fields?.tilt ? 'tilted' : 'single'}-free`;
const ofClass = (piece: string, usual?: Fields) => (fields?: Fields) =>
  product(withFamily(piece, fields), { ...usual, ...fields });

/** It is not quadratic: the run starts on the flatter of two half parabolas. */
export const stronglyConvex = ofClass('parabola', { asymmetry: 0.5, flattest: 1 });
/** The run starts where the function is linear. */
export const convex = ofClass('huber');
/** The run crosses concave parts from its start to its floor. */
export const pl = (fields?: Fields) =>
  (fields?.tilt ? tiltedRipples : ripples)(instanceOf(withFamily('dent', fields), { tail: 0.9, ...fields }));
/** The run starts on a flat shoulder, where no PL inequality holds, and crosses a concave part. */
export const nonConvex = ofClass('shoulder');

/** Bounded noise with the standard deviation `sigma`. */
export const noise = (sigma: number, d = D) => coordinateSigns({ size: sigma / Math.sqrt(d) });
/** This noise leaves room for five decades of linear convergence above its floor. */
export const faintNoise = noise(0.003);
export const ring = uniformRing({ n: NODES });
/** A complete graph whose spectral gap is 1/2 for any number of nodes. */
export const lazyClique = (n: number) => complete({ nodes: n, self: 0.5 + 0.5 / n });
/** One of n workers pulls against the others. Their mean loss is the same for every n. */
export const unequal = (n: number): Fields => ({ n, share: 1 / n, tilt: 0.3 });

/** The slopes do not cancel, so a method at rest has linear regret. */
export const alternatingSlopes = linearOnBox({
  radius: 1,
  slopes: [
    [2, -1],
    [-1, 2],
  ],
  start: [-1, -1],
});

export const alternatingTargets = squaredOnInterval({ mu: 1, radius: 1, targets: [-1, -1, 1, 1, 1], start: 1 });

/** Without curvatures close to 0, the average iterate has the rate 1/T. */
export const wideConvex = convex({ d: 64, flattest: 1e-4 });

/** The mean of the nodes' minimizers is not the minimizer, so nodes that do not communicate end above the bound. */
export const LOPSIDED = { tilt: 0.02, asymmetry: 0.5, flattest: 1 };

/** On a quadratic, workers that never communicate would have the same mean as workers that do. */
export const noisyLopsidedSquare = (low: number) =>
  on(lopsidedSquare({ curvature: 1, low, start: [0, 0, 0, 0] }), coordinateSigns({ size: 0.5 }));
