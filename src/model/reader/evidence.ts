/**
 * Reads the evidence that a theorem's tests can fail: mutants (false variants of a claim), tight test cases (on which a
 * bound is attained or nearly so), and ablations (variants without one hypothesis).
 */

import { BoundlabError, DefinitionError } from '../../common/errors.js';
import { withoutUndefined } from '../../common/records.js';
import { checkFields } from '../../common/validateFields.js';
import type { DeclaredCase, Mutant, Theorem } from '../definitions/theorem.js';
import { readAblations } from './ablations.js';
import { type CheckedTheorem, isExplicit, type NamedClaim } from './checkClaims.js';
import type { Setting } from './hypotheses.js';
import { readTestCase, readTestCases } from './testCases.js';
import { MUTANT_FIELDS, type Rules, type TestCases } from './theoremSpec.js';

export type Evidence = Pick<Theorem, 'mutants' | 'tight' | 'ablations'>;

/** `attainedAt` promises that this multiple of the bound is refuted. */
const ATTAINED_RATIO = 0.999;

/** @throws {@link BoundlabError} if a mutant has no meaning, or a test case does not fit the theorem. */
export function readEvidence(context: CheckedTheorem): Evidence {
  const { spec } = context;
  const claims = context.claims.filter(isExplicit);
  const hasNamedClaims = spec.claims !== undefined || context.claims.length > 1;
  const byClaim = claims.map((claim, index) => readClaimEvidence(context, claim, index));
  const mutants = byClaim.flatMap((evidence) => evidence.mutants);
  const tight = byClaim.flatMap((evidence) => evidence.tight);
  // With several claims, the theorem's own `attainedAt` and `without` are about any one of them.
  if (hasNamedClaims) {
    const shared = tightMutants(context, spec.attainedAt, ATTAINED_RATIO, context.at('attainedAt'), { anyClaim: true });
    mutants.push(...shared);
    tight.push(...shared.map(refutingCase));
  }
  tight.push(...readTestCases(context, spec.examples, context.at('examples')));
  const ablations = claims.flatMap((claim, index) =>
    readAblations(context, claim, claim.spec, claim.where, tight, { claim: index }),
  );
  if (hasNamedClaims && claims.length > 0)
    ablations.push(...readAblations(context, claims[0], spec, context.at(''), tight, { anyClaim: true }));
  return { mutants, tight, ablations };
}

/** Returns the mutants that multiply the bound by a factor, each with the test case that must refute it. */
function tightMutants(
  setting: Setting,
  input: TestCases<Rules> | undefined,
  factor: number,
  where: string,
  target: Pick<Mutant, 'claim' | 'anyClaim'>,
): Mutant[] {
  const why =
    factor === ATTAINED_RATIO
      ? 'the bound is attained on a test case'
      : `measured/bound is at least ${factor} on a test case`;
  return readTestCases(setting, input, where).map((on) => ({ ...target, factor, on, why }));
}

const refutingCase = (mutant: Mutant): DeclaredCase => mutant.on as DeclaredCase;

function readClaimEvidence(
  context: CheckedTheorem,
  claim: NamedClaim,
  index: number,
): { mutants: Mutant[]; tight: DeclaredCase[] } {
  const { where, spec } = claim;
  const nearlyTight = Object.entries(spec.tightness ?? {}).flatMap(([ratio, input]) => {
    if (!(Number(ratio) > 0 && Number(ratio) < 1))
      throw new DefinitionError({
        where: `${where}.tightness`,
        problem: `the ratio ${ratio} is not between 0 and 1`,
        advice: 'For the ratio 1 use `attainedAt`.',
      });
    return tightMutants(context, input, Number(ratio), `${where}.tightness`, { claim: index });
  });
  const attained = tightMutants(context, spec.attainedAt, ATTAINED_RATIO, `${where}.attainedAt`, { claim: index });
  const scaledBounds = [...attained, ...nearlyTight];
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
