/** Summarizes a theorem for `list`. */

import { mathText } from '../../common/mathText.ts';
import { claimsWithPep } from '../../engines/pep/evidence.ts';
import { targets } from '../../engines/testing/search/search.ts';
import { leavesOf, soleSymbol } from '../../language/ir/formula.ts';
import { claimExpression } from '../../language/print/claim.ts';
import type { Claim } from '../../model/definitions/claim.ts';
import { checkedForm } from '../../model/definitions/claim.ts';
import { type Standing, standingOf } from '../../model/definitions/standing.ts';
import { STAGES, type Stage, type Theorem } from '../../model/definitions/theorem.ts';
import { type Tier, tierOf } from '../../model/library/loadTheorem.ts';
import { textsOf } from '../../model/problems/assumption.ts';
import type { Library } from '../../model/simulation/setup/registry.ts';
import { theoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import {
  claimStatement,
  claimText,
  hasFalseClaim,
  methodParameterTexts,
} from '../../model/simulation/text/describe.ts';
import { nameOfMethod } from './findables.ts';

const MEAN = { kind: 'expectation', isOfBothSides: false } as const;

/** A theorem in the list. */
export interface ListEntry {
  readonly id: string;
  readonly title: string;
  /** Missing for a theorem outside the handbook. */
  readonly tier?: Tier;
  /** One sentence with the hypothesis and the result. */
  readonly summary?: string;
  /** The name of its method, if it has one. */
  readonly method?: string;
  /** The update rule of its method, unless that is written in code. */
  readonly rule?: string;
  /** Formulas for the parameters of the method. */
  readonly methodParameters: Readonly<Record<string, string>>;
  readonly claims: readonly ListedClaim[];
  /** The claims about the worst case, and those with an unspecified constant. */
  readonly otherClaims: readonly Pick<ListedClaim, 'text' | 'standing'>[];
  readonly assumptions: readonly string[];
  readonly quantifiers: readonly string[];
  readonly expected: 'holds' | 'violated';
  /** The stages of `check` that apply. */
  readonly stages: readonly Stage[];
}

interface ListedClaim {
  readonly text: string;
  /** The claim with its condition, and with `E[...]` or another quantifier. */
  readonly statement: string;
  /** It is 'violated' for a known false claim. */
  readonly expected: 'holds' | 'violated';
  /** Whether the theorem contains a proof for every k. */
  readonly proved: boolean;
  /** Missing for a known false claim, and optional outside the handbook. */
  readonly standing?: Standing;
}

export function listEntry(id: string, library: Library): ListEntry {
  const theorem = library.theorems[id];
  const { title, summary, assumptions, claims } = theorem;
  return {
    id,
    title,
    tier: tierOf(theorem),
    summary: summary && mathText(summary),
    method: nameOfMethod(theorem),
    rule: theorem.method?.rule,
    methodParameters: methodParameterTexts(theorem.methodArguments, theorem.notation),
    claims: claims.map((claim) => ({
      text: claimText(claim),
      statement: selfContainedStatement(claim, theorem),
      expected: claim.expected,
      proved: claim.proof !== undefined,
      standing: standingOf(claim, library.works),
    })),
    otherClaims: [...theorem.worstCaseClaims, ...theorem.asymptoticClaims].map((claim) => ({
      text: claim.text,
      standing: standingOf(claim, library.works),
    })),
    assumptions: textsOf(assumptions),
    quantifiers: [...new Set(claims.map(({ quantifier }) => quantifier.kind))],
    expected: hasFalseClaim(theorem) ? 'violated' : 'holds',
    stages: stagesOf(id, theorem, library),
  };
}

/**
 * Returns a claim as the author wrote it, unless that uses the theorem's own abbreviations, which a list does not
 * define. Those are then expanded.
 */
export function selfContainedStatement(claim: Claim, { symbolInfo, measures }: Theorem): string {
  const names = (text: string): string[] => text.match(/\p{L}[\p{L}\d_]*/gu) ?? [];
  const expanded = { ...claim, original: undefined };
  const expandedNames = names(claimStatement(expanded));
  const original = claimStatement(claim);
  if (!names(original).some((name) => Object.hasOwn(symbolInfo, name) && !expandedNames.includes(name)))
    return original;
  const isRandom = measures.some(({ symbol }) => leavesOf(claim.right).some((use) => use.variable.symbol === symbol));
  if (
    claim.quantifier.kind !== 'in-expectation' ||
    isRandom ||
    !measures.some(({ symbol }) => symbol === soleSymbol(claim.left))
  )
    return claimStatement(expanded);
  return claimStatement({
    ...expanded,
    left: claimExpression({ ...checkedForm(claim), sense: MEAN }).args[0],
    quantifier: { kind: 'every-run' },
  });
}

/** Predicts which stages of `check` apply, without running them. */
function stagesOf(id: string, theorem: Theorem, library: Library): Stage[] {
  const { claims, mutants, ablations } = theorem;
  const exact = claimsWithPep(theoremUnderTest(id, theorem, library));
  const applies: Partial<Record<Stage, boolean>> = {
    validation: true,
    units: true,
    randomTests: true,
    search: targets(claims).length > 0,
    mutation: mutants.length + ablations.length > 0,
    worstCase: exact.includes(true),
    certificate: claims.some(({ expected }, claim) => exact[claim] && expected === 'holds'),
    proof: claims.every(({ expected, proof }) => proof || expected === 'violated'),
  };
  return STAGES.filter((stage) => applies[stage]);
}
