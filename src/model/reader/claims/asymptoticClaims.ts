/**
 * Prepares a claim with an unspecified constant, such as `gap = O(L*D^2/T)`, for testing.
 *
 * The result has the claim with the constant 1, one claim for each summand of the bound, and a function that inserts
 * any constant. A claim with an `accuracy` eps instead bounds the number of iterations, as in O(1/eps).
 */

import { DefinitionError } from '../../../common/errors.ts';
import type { CheckedClaim } from '../../../language/check/claim.ts';
import { apply, literal, NOW } from '../../../language/ir/build.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { substitute, summands } from '../../../language/ir/traverse.ts';
import type { AsymptoticClaim, Claim } from '../../definitions/claim.ts';
import { declaredStanding } from '../../definitions/standing.ts';
import type { Requirement } from '../../problems/assumption.ts';
import { CLAIM_FIELDS, type ClaimSpec, type Rules } from '../fields/theoremSpec.ts';
import type { ClaimReader } from './claims.ts';

/** What a claim with an unspecified constant needs of its theorem. */
export interface AsymptoticContext {
  readonly reader: ClaimReader;
  /** The assumptions of this claim in addition to the theorem's. */
  readonly assumes: readonly Requirement[];
  readonly where: string;
}

const SUPPORTED_FIELDS: readonly string[] = ['claim', 'summary', 'provenance', 'assumes', 'mutants'];

/** @throws {@link DefinitionError} for a field that needs an explicit constant, or a mutant that has one. */
export function asymptoticClaim(
  checked: CheckedClaim,
  spec: ClaimSpec<Rules>,
  context: AsymptoticContext,
): AsymptoticClaim {
  const { reader, assumes, where } = context;
  const unsupported = Object.entries(spec).find(
    ([field, value]) => value !== undefined && field in CLAIM_FIELDS && !SUPPORTED_FIELDS.includes(field),
  );
  if (unsupported)
    throw new DefinitionError({
      where,
      problem: `a claim with an unspecified constant cannot have the field "${unsupported[0]}"`,
      advice: 'Add a second claim with an explicit constant, and give the field to that one.',
    });
  const { notation, accuracy } = checked.asymptotic!;
  const explicit = (changes: Partial<CheckedClaim>): Claim => ({
    ...reader.convert({ ...checked, asymptotic: undefined, ...changes }).parts,
    assumes,
    expected: 'holds',
    nonNegative: false,
  });
  // A run that has the error eps after k steps shows that more than k steps may be needed for any smaller error.
  const inequality = (constant: Expr): Partial<CheckedClaim> =>
    accuracy
      ? {
          sense: { kind: 'always' },
          left: NOW,
          right: apply('multiply', [
            constant,
            apply('add', [literal(1), substitute(checked.right, accuracy, checked.left)]),
          ]),
        }
      : { right: apply('multiply', [constant, checked.right]) };
  return {
    text: spec.claim,
    summary: spec.summary,
    standing: declaredStanding(spec.provenance),
    notation,
    accuracy: accuracy?.symbol,
    claim: explicit({}),
    terms: (accuracy ? [checked.right] : summands(checked.right)).map((right) => explicit({ right })),
    withConstant: (constant) => explicit(inequality(literal(constant))),
    mutants: Object.entries(spec.mutants ?? {}).map(([text, reason]) => {
      const mutant = reader.read(reader.parse({ text, where: `${where}.mutants` })).checked;
      if (!mutant.asymptotic || typeof reason !== 'string')
        throw new DefinitionError({
          where: `${where}.mutants`,
          problem: 'a mutant of an asymptotic claim must be an asymptotic claim with a reason',
          advice: "Write { 'gap = O(L*D^2/T^2)': 'the accelerated rate' }.",
        });
      return { reason, claim: asymptoticClaim(mutant, { claim: text }, context) };
    }),
  };
}
