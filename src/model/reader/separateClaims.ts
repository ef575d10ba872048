/** Makes a theorem of each claim, so that no claim changes how another one is read or how well it is tested. */

import { firstAsymptoticIndex, type Theorem, type TheoremPart } from '../definitions/theorem.ts';
import { theorem, writtenSpecOf } from './theorem.ts';

/**
 * Reads each claim as if it were the only one. The known false claims are a last part, in the setting of the whole.
 * The ablations, and the mutants that may concern any claim, belong to no part.
 *
 * @returns No parts if there is nothing to separate.
 * @throws {@link BoundlabError} if a claim has no meaning without the others.
 */
export function separateClaims(whole: Theorem): TheoremPart[] {
  const spec = writtenSpecOf(whole);
  if (!spec) return [];
  const { claim, claims = {}, falseClaims, without: _, ...setting } = spec;
  const named = Object.entries(claims).map(([name, { without: __, ...fields }]) => ({ claims: { [name]: fields } }));
  const asserted = claim === undefined ? named : [{ claim }];
  if (asserted.length + (falseClaims ? 1 : 0) < 2) return [];
  const parts = asserted.map((fields) => withOwnMutants(theorem({ ...setting, ...fields })));
  return numbered(whole, falseClaims ? [...parts, onlyFalseClaims(whole)] : parts);
}

const withOwnMutants = (part: Theorem): Theorem => ({
  ...part,
  mutants: part.mutants.filter(({ anyClaim }) => !anyClaim),
});

const onlyFalseClaims = (whole: Theorem): Theorem => ({
  ...whole,
  claims: whole.claims.filter(({ expected }) => expected === 'violated'),
  worstCaseClaims: [],
  asymptoticClaims: [],
  mutants: [],
  ablations: [],
  reading: () => [],
});

function numbered(whole: Theorem, parts: readonly Theorem[]): TheoremPart[] {
  const next = { claims: 0, worstCaseClaims: whole.claims.length, asymptoticClaims: firstAsymptoticIndex(whole) };
  const kinds = ['claims', 'worstCaseClaims', 'asymptoticClaims'] as const;
  return parts.map((part) => ({ theorem: part, indices: kinds.flatMap((kind) => part[kind].map(() => next[kind]++)) }));
}
