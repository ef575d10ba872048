/** Definitions that witnesses.slow.ts and witnesses.release.ts share. */
import { BoundlabError } from '../../../../src/common/errors.ts';
import { WORK_PER_SECOND } from '../../../../src/common/work.ts';
import { proveClaim } from '../../../../src/engines/proofs/prove.ts';
import type { Theorem } from '../../../../src/model/definitions/theorem.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { CLASSES, type Claim, type Witness } from './witnesses.ts';

/** The limit is on counted work. It is enough for the true claims below. */
export const SEARCH = { work: 0.27 * WORK_PER_SECOND, simplify: false, partial: false };

export const pairsOf = <T>(items: readonly T[]): T[][] =>
  items.flatMap((first, i) => items.slice(i + 1).map((second) => [first, second]));

export const mentions = (text: string, name: string): boolean => text.split(/\W/).includes(name);

export function specOf(
  { radius, bias, where = [] }: Partial<Witness>,
  atoms: readonly string[],
  { left, right }: Claim,
) {
  const step = `x_k - a/L*${bias ? 'g' : '∇f'}(x_k)`;
  const classes = atoms.filter((atom) => CLASSES.some(([name]) => name === atom));
  const hypotheses = [...where, ...atoms].join();
  const undeclared = ['mu', 'G'].filter((name) => mentions(right, name) && !mentions(hypotheses, name));
  return {
    assumes: ['smooth(L)', ...classes],
    method: `x_{k+1} = ${radius ? `proj_X(${step})` : step}`,
    where: [
      ...(mentions(hypotheses, 'b') ? ['b ∈ ℝ'] : []),
      ...undeclared.map((name) => `${name} > 0`),
      ...where,
      ...atoms.filter((atom) => !classes.includes(atom)),
    ],
    claim: `${bias ? `E[${left}]` : left} <= ${right}`,
  };
}

export function define(spec: object): Theorem | undefined {
  try {
    return theorem(spec as never);
  } catch (error) {
    if (error instanceof BoundlabError) return undefined;
    throw error;
  }
}

export function outcomeOf(spec: object): string {
  const defined = define(spec);
  if (!defined) return 'refused';
  const { status, failure, solves } = proveClaim(defined, defined.claims[0], SEARCH);
  // A finished search has this failure too, if it had to leave out a hypothesis.
  return failure === 'unsupported' && solves === 0 ? failure : status;
}
