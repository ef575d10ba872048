import { nameOfMethod } from '../api/catalog/findables.js';
import { analysable } from '../pep/evidence.js';
import { claimText, isErratum } from '../simulation/describe.js';
import { subject } from '../simulation/experiment.js';
import type { Library } from '../simulation/registry.js';
import { RUNGS, type Rung, type Theorem } from '../simulation/theorem.js';
import { targets } from '../testing/search.js';

/** A theorem in the list. */
export interface ListEntry {
  readonly id: string;
  readonly title: string;
  /** One sentence for readers in a hurry. */
  readonly says?: string;
  /** The method by its name, if it has one. */
  readonly method?: string;
  /** Formulas for letters of the method. */
  readonly with: Readonly<Record<string, string>>;
  readonly claims: readonly ListedClaim[];
  readonly assumptions: readonly string[];
  readonly quantifiers: readonly string[];
  readonly expected: 'holds' | 'violated';
  /** Those that are meant to apply. */
  readonly rungs: readonly Rung[];
}

interface ListedClaim {
  readonly text: string;
  /** A published claim that is false is there to be violated. */
  readonly expected: 'holds' | 'violated';
  /** Whether the theorem brings a proof for every k. */
  readonly proved: boolean;
}

export function listEntry(id: string, library: Library): ListEntry {
  const theorem = library.theorems[id];
  const { title, says, assumptions, claims } = theorem;
  return {
    ...{ id, title, says, method: nameOfMethod(theorem), with: theorem.with },
    claims: claims.map((claim) => ({
      text: claimText(claim),
      expected: claim.expected,
      proved: claim.proof !== undefined,
    })),
    assumptions,
    quantifiers: [...new Set(claims.map(({ quantifier }) => quantifier.kind))],
    expected: isErratum(theorem) ? 'violated' : 'holds',
    rungs: rungsOf(id, theorem, library),
  };
}

/** The rungs that are meant to apply; a check says whether they did. */
function rungsOf(id: string, theorem: Theorem, library: Library): Rung[] {
  const { claims, mutants, counterexamples } = theorem;
  const exact = analysable(subject(id, theorem, library));
  const applies: Partial<Record<Rung, boolean>> = {
    'well-formed': true,
    dimensions: true,
    simulated: true,
    searched: targets(claims).length > 0,
    sensitive: mutants.length + counterexamples.length > 0,
    exact: exact.includes(true),
    certified: claims.some(({ expected }, claim) => exact[claim] && expected === 'holds'),
    proved: claims.every(({ expected, proof }) => proof || expected === 'violated'),
  };
  return RUNGS.filter((rung) => applies[rung]);
}
