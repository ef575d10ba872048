import { Affine } from '../gram/affine.js';
import { minus } from '../gram/gramRow.js';
import type { InterpolationPoint } from './functionClass.js';

/** (mu ||dx||^2 + beta ||dg||^2) - <dg, dx> for the differences of two points and of the operator's values there. */
export function coercivity(a: InterpolationPoint, b: InterpolationPoint, mu: number, beta = 0): Affine {
  const [step, turn] = differences(a, b);
  const form = new Affine().plusInner(-1, turn, step);
  if (mu !== 0) form.plusInner(mu, step, step);
  return beta === 0 ? form : form.plusInner(beta, turn, turn);
}

/** ||dg + mu dx||^2 - L^2 ||dx||^2, where mu times the point was taken from the values. */
export function steepness(a: InterpolationPoint, b: InterpolationPoint, L: number, mu = 0): Affine {
  const [step, turn] = differences(a, b);
  const form = new Affine().plusInner(1, turn, turn).plusInner(-(L - mu) * (L + mu), step, step);
  return mu === 0 ? form : form.plusInner(2 * mu, turn, step);
}

function differences(a: InterpolationPoint, b: InterpolationPoint): [step: number[], turn: number[]] {
  return [minus(a.x, b.x), minus(a.g, b.g)];
}
