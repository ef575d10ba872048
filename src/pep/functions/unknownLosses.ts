import { UnsupportedError } from '../../common/errors.js';
import type { Facts } from '../../problems/facts.js';
import { convex } from '../classes/convex.js';
import { convexLipschitz } from '../classes/convexLipschitz.js';
import { type Chosen, chosen } from '../classes/index.js';
import { Affine } from '../gram/affine.js';
import type { GramRow } from '../gram/gramRow.js';
import type { GramSpace } from '../gram/gramSpace.js';
import { UnknownFunction } from './unknownFunction.js';

/** What may be assumed of losses and of the set of decisions. */
const KNOWN = new Set(['online-losses', 'lipschitz-losses', 'bounded-set']);

/** The comparator: the point of reference of the Gram space, where a problem with one function has its minimizer. */
export const COMPARATOR: GramRow = [1];

/**
 * Losses that change from round to round, each known by its class only. The best fixed decision is any point of the set: the
 * worst case over it is that of the regret. A loss counts from its value there, since nothing else depends on a shift.
 */
export class UnknownLosses {
  private readonly rounds = new Map<number, UnknownFunction>();
  private compared?: number;

  constructor(
    private readonly space: GramSpace,
    private readonly of: Chosen,
  ) {}

  /** @throws Refusal if something is assumed that has no condition in terms of inner products */
  static from(facts: Facts, declared: readonly string[], space: GramSpace): UnknownLosses {
    const strange = declared.find((property) => !KNOWN.has(property));
    if (strange)
      throw new UnsupportedError(`the assumption ${strange} on the losses or decisions has no interpolation condition`);
    const { 'lipschitz-losses': lipschitz } = facts;
    return new UnknownLosses(
      space,
      lipschitz ? chosen(convexLipschitz, { convex: [], lipschitz }) : chosen(convex, facts),
    );
  }

  /** The loss of round t. */
  round(t: number): UnknownFunction {
    let loss = this.rounds.get(t);
    if (!loss) {
      loss = new UnknownFunction(`l[${t + 1}]`, this.of, this.space);
      loss.minimizedAt(this.space.fresh().slice(1));
      this.rounds.set(t, loss);
    }
    return loss;
  }

  /** The loss of the best fixed decision in the first rounds. */
  best(rounds: number): Affine {
    if (rounds > 0 && (this.compared ?? rounds) !== rounds)
      throw new UnsupportedError('the best decision in hindsight depends on the number of rounds');
    if (rounds > 0) this.compared = rounds;
    return new Affine();
  }

  get asked(): readonly UnknownFunction[] {
    return [...this.rounds.values()];
  }
}
