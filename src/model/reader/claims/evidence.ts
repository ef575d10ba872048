/**
 * Reads the evidence that a theorem's tests can fail: mutants (false variants of a claim), tight test cases (on which a
 * bound is attained or nearly so), and ablations (variants without one hypothesis).
 */

import { append } from '../../../common/arrays.ts';
import { BoundlabError } from '../../../common/errors.ts';
import { withoutUndefined } from '../../../common/records.ts';
import { checkDefinition, checkFields } from '../../../common/validateFields.ts';
import type { DeclaredCase, Mutant, Theorem } from '../../definitions/theorem.ts';
import { type ClaimSpec, MUTANT_FIELDS, type Rules, TIGHTNESS_FIELDS } from '../fields/theoremSpec.ts';
import type { Setting } from '../hypotheses/hypotheses.ts';
import { readAblations } from './ablations.ts';
import { type CheckedTheorem, isExplicit, type NamedClaim } from './checkClaims.ts';
import { readTestCase, readTestCases } from './testCases.ts';

export type Evidence = Pick<Theorem, 'mutants' | 'tight' | 'ablations'>;

/** If a bound is attained, this multiple of it must be refuted. */
const ATTAINED_RATIO = 0.999;

/** @throws {@link BoundlabError} if a mutant has no meaning, or a test case does not fit the theorem. */
export function readEvidence(context: CheckedTheorem): Evidence {
  const { spec } = context;
  const claims = context.claims.filter(isExplicit);
  const hasNamedClaims = spec.claims !== undefined || context.claims.length > 1;
  const byClaim = claims.map((claim, index) => readClaimEvidence(context, claim, index));
  const mutants = byClaim.flatMap((evidence) => evidence.mutants);
  const tight = byClaim.flatMap((evidence) => evidence.tight);
  // With several claims, the theorem's own `tightness` and `without` are about any one of them.
  if (hasNamedClaims) {
    const shared = tightMutants(context, spec, context.at('tightness'), { anyClaim: true });
    append(mutants, shared);
    append(tight, shared.map(refutingCase));
  }
  append(tight, readTestCases(context, spec.examples, context.at('examples')));
  const ablations = claims.flatMap((claim, index) =>
    readAblations(context, claim, claim.spec, claim.where, tight, { claim: index }),
  );
  if (hasNamedClaims && claims.length > 0)
    append(ablations, readAblations(context, claims[0], spec, context.at(''), tight, { anyClaim: true }));
  return { mutants, tight, ablations };
}

/** Returns the mutants that multiply the bound by a factor, each with the test case that must refute it. */
function tightMutants(
  setting: Setting,
  { tightness = [] }: Pick<ClaimSpec<Rules>, 'tightness'>,
  where: string,
  target: Pick<Mutant, 'claim' | 'anyClaim'>,
): Mutant[] {
  return [tightness].flat().flatMap((entry) => {
    checkDefinition(entry, TIGHTNESS_FIELDS, ['ratio', 'on'], where);
    const [factor, reached] =
      entry.ratio === 1
        ? [ATTAINED_RATIO, 'the bound is attained']
        : [entry.ratio, `measured/bound is at least ${entry.ratio}`];
    const why = `${reached} on a test case`;
    return readTestCases(setting, entry.on, where).map((on) => ({ ...target, factor, on, why }));
  });
}

const refutingCase = (mutant: Mutant): DeclaredCase => mutant.on as DeclaredCase;

function readClaimEvidence(
  context: CheckedTheorem,
  claim: NamedClaim,
  index: number,
): { mutants: Mutant[]; tight: DeclaredCase[] } {
  const { where, spec } = claim;
  const scaledBounds = tightMutants(context, spec, `${where}.tightness`, { claim: index });
  const written = Object.entries(spec.mutants ?? {}).map(([text, mutant]): Mutant => {
    if (typeof mutant !== 'string') checkFields(mutant, MUTANT_FIELDS, `${where}.mutants`);
    const { reason, counterexample } =
      typeof mutant === 'string' ? { reason: mutant, counterexample: undefined } : mutant;
    const changes = withoutUndefined(context.reader.readVariant({ text, where: `${where}.mutants` }, claim));
    return {
      ...changes,
      claim: index,
      why: reason,
      ...(counterexample && { on: readTestCase(context, counterexample, `${where}.mutants`) }),
    };
  });
  // An equality has no smaller bound to refute.
  const isBound = claim.parts.is === '<=' || claim.parts.is === '>=';
  const mutants = isBound ? [...scaledBounds, ...written] : written;
  return { tight: scaledBounds.map(refutingCase), mutants };
}
