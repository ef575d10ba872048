/**
 * The oracles of online learning. The fields `coordinates` and `worstCase` implement an oracle for simulated runs and
 * for performance estimation; see ../oracleDefinition.ts.
 */

import type { Field, Scalar, Vector } from '../../../numerics/spaces/space.ts';
import { defineOracle } from '../oracleDefinition.ts';
import { part } from '../problemPart.ts';

/** A sequence of convex losses, round t = 0, 1, ...; the best fixed decision in hindsight is known. */
export interface Losses {
  value(A: Field, t: number, x: readonly Scalar[]): Scalar;
  gradient(A: Field, t: number, x: readonly Scalar[], out: Scalar[]): void;
  /** min over decisions u of sum_{s < rounds} loss_s(u). */
  best(A: Field, rounds: number): Scalar;
}

/** Declares the problem's optional field `losses`, with the units of each function's arguments and result. */
export const losses = part<Losses>({
  value: ['fixed', 'point', 'F'],
  gradient: ['fixed', 'point', 'gradient'],
  best: ['fixed', 'F'],
});

const title = 'losses that change from round to round';

/** out = gradient of the loss of round t. */
export const loss = defineOracle<(t: number, x: Vector, out: Vector) => void>({
  title,
  coordinates({ A, items, part }) {
    const all = part(losses);
    return all && ((t, x, out) => all.gradient(A, t, items(x), items(out)));
  },
  worstCase: ({ losses }) => losses && ((t, x, out) => losses.round(t).gradient(x, out)),
});

export const lossValue = defineOracle<(t: number, x: Vector) => Scalar>({
  title,
  coordinates({ A, items, part }) {
    const all = part(losses);
    return all && ((t, x) => all.value(A, t, items(x)));
  },
  worstCase: ({ losses }) => losses && ((t, x) => losses.round(t).value(x)),
});

/** The total loss of the best fixed decision in the first rounds. */
export const bestLoss = defineOracle<(rounds: number) => Scalar>({
  title,
  coordinates({ A, part }) {
    const all = part(losses);
    return all && ((rounds) => all.best(A, rounds));
  },
  worstCase: ({ losses }) => losses && ((rounds) => losses.best(rounds)),
});
