/** The piecewise linear path that joins two ReLU networks through their dropout networks. */
import { addScaled, flatten, type Rows, tabulate, unflatten } from 'boundlab/math';

export type Net = readonly Rows[];

/** Drops the second half of the units in the hidden layers from i on, and doubles the output of the first half. */
const dropped = (net: Net, i: number): Net =>
  net.map((W, l) => (l > i ? W.map((row) => row.map((w, j) => (j < row.length / 2 ? 2 * w : 0))) : W));

/** Connects two networks that agree below layer i and use half of their units from there on, via the unused half. */
function handedOver(from: Net, to: Net, i: number): Net[] {
  const last = from.length - 1;
  const swapped = <T>(all: readonly T[]): T[] => [...all.slice(all.length / 2), ...all.slice(0, all.length / 2)];
  const copy = to.map((W, l) => (l > i ? W.map(swapped) : W)).map((W, l) => (l >= i && l < last ? swapped(W) : W));
  const beside = (first: Net, output: Net): Net =>
    first.map((W, l) => (l === last ? output[l] : W.map((row, j) => (l >= i && j >= W.length / 2 ? copy[l][j] : row))));
  return [beside(from, from), beside(from, copy), beside(to, copy), beside(to, to), to];
}

/** Returns A, its dropout networks, the dropout networks of B, and B. */
export function stopsBetween(A: Net, B: Net): Net[] {
  const halved = (net: Net): Net[] => tabulate(net.length, (j) => dropped(net, net.length - 1 - j));
  return [...halved(A), ...halved(B).reverse()];
}

/** The corners of the piecewise linear path of the theorem. */
export function pathThrough(stops: readonly Net[]): Net[] {
  const depth = stops[0].length - 1;
  return [stops[0], ...stops.slice(1).flatMap((to, j) => handedOver(stops[j], to, Math.abs(depth - j)))];
}

export const between = (from: Net, to: Net, s: number): Net =>
  unflatten(from, addScaled(flatten(from), s, addScaled(flatten(to), -1, flatten(from))));
