/** Models the losses of online convex optimization in a performance estimation problem. */

import { UnsupportedError } from '../../../common/errors.ts';
import type { Facts } from '../../../model/problems/facts.ts';
import { convex, convexLipschitz } from '../classes/functions.ts';
import { type Chosen, chosen } from '../classes/index.ts';
import { Affine } from '../gram/affine.ts';
import type { GramSpace } from '../gram/gramSpace.ts';
import type { GramVector } from '../gram/gramVector.ts';
import { UnknownFunction } from './unknownFunction.ts';

/** The supported assumptions on the losses and on the feasible set. */
const SUPPORTED = new Set(['online-losses', 'lipschitz-losses', 'bounded-set']);

/**
 * The comparator is the fixed decision against which regret is measured. It takes the role of x*, so as a symbolic
 * vector it has the coefficient 1 for x* and no others.
 */
export const COMPARATOR: GramVector = [1];

/**
 * One unknown function for each round. The comparator is any feasible point, so the worst case over it is the
 * worst-case regret. Each loss is measured relative to its value there.
 */
export class UnknownLosses {
  private readonly rounds = new Map<number, UnknownFunction>();
  private compared?: number;
  private readonly space: GramSpace;
  private readonly of: Chosen;

  constructor(space: GramSpace, of: Chosen) {
    this.space = space;
    this.of = of;
  }

  /** @throws {@link UnsupportedError} if an assumption has no interpolation condition. */
  static from(facts: Facts, declared: readonly string[], space: GramSpace): UnknownLosses {
    const unsupported = declared.find((property) => !SUPPORTED.has(property));
    if (unsupported)
      throw new UnsupportedError(
        `the assumption ${unsupported} on the losses or decisions has no interpolation condition`,
      );
    const { 'lipschitz-losses': lipschitz } = facts;
    return new UnknownLosses(
      space,
      lipschitz ? chosen(convexLipschitz, { convex: [], lipschitz }) : chosen(convex, facts),
    );
  }

  /** Returns the loss of round t. */
  round(t: number): UnknownFunction {
    let loss = this.rounds.get(t);
    if (!loss) {
      loss = new UnknownFunction(`l[${t + 1}]`, this.of, this.space);
      loss.minimizedAt(this.space.fresh().slice(1));
      this.rounds.set(t, loss);
    }
    return loss;
  }

  /** Returns the total loss of the best fixed decision in the first rounds, which is 0 by the normalization. */
  best(rounds: number): Affine {
    if (rounds > 0 && (this.compared ?? rounds) !== rounds)
      throw new UnsupportedError('the best decision in hindsight depends on the number of rounds');
    if (rounds > 0) this.compared = rounds;
    return new Affine();
  }

  get all(): readonly UnknownFunction[] {
    return [...this.rounds.values()];
  }
}
