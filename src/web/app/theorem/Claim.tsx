/** Displays a claim of a theorem, and lets the reader choose among several. */

import { type ClaimEntry, inlineMath } from '../../data/data.ts';
import { Formula } from '../Math.tsx';
import { upper } from '../phrases.ts';
import { characterCount, type Removal, Statement } from './Statement.tsx';

interface Props {
  readonly claims: readonly ClaimEntry[];
  readonly chosen: number;
  readonly choose: (claim: number) => void;
}

/** A claim whose formula has more characters than this is labeled by its number. */
const SHORT = 28;

/** A statement with more characters than this fills the first screen of a phone. */
const LONG = 330;
const isLong = (claim: ClaimEntry): boolean =>
  characterCount(
    [
      ...claim.opening.map(({ html }) => html),
      ...claim.rule,
      inlineMath(claim),
      ...claim.where.map(({ math }) => math),
    ].join(''),
  ) > LONG;

interface ClaimProps extends Removal {
  readonly claim: ClaimEntry;
  /** Whether the figure refutes the claim without the removed assumption. */
  readonly isRefuted: boolean;
}

export function Claim({ claim, isRefuted, without, drop }: ClaimProps) {
  const isViolated = isRefuted && [...claim.opening, ...claim.premise].some((part) => part.without === without);
  return (
    <section
      class={['claim', isViolated && 'broken', claim.published && 'false-claim', isLong(claim) && 'long']
        .filter(Boolean)
        .join(' ')}
      aria-label="The theorem"
    >
      <Attribution claim={claim} />
      <Statement statement={claim} isFalse={claim.expected === 'violated'} without={without} drop={drop} />
    </section>
  );
}

/** Lets the reader choose among the claims of a theorem. */
export function Claims({ claims, chosen, choose }: Pick<Props, 'claims' | 'chosen' | 'choose'>) {
  if (claims.length === 1) return null;
  return (
    <fieldset class="chips small-chips">
      <legend class="sr">Claims</legend>
      {claims.map((claim, i) => (
        <label key={i}>
          <input type="radio" name="claim" checked={i === chosen} onChange={() => choose(i)} />
          <span>
            {claim.published
              ? `false: ${claim.published.quote ?? 'as published'}`
              : (claim.summary ?? nameOf(claim, i))}
          </span>
        </label>
      ))}
    </fieldset>
  );
}

/** Labels a claim that has no summary by its formula, if that is short. */
function nameOf(claim: ClaimEntry, index: number) {
  const math = inlineMath(claim);
  if (index > 0 && characterCount(math) <= SHORT)
    return (
      <>
        <span class="sr">claim {index + 1}:</span>
        <Formula text={math} />
      </>
    );
  return index === 0 ? 'the claim' : `claim ${index + 1}`;
}

/** Labels a known false claim, and says who made it. */
export function Attribution({ claim: { published } }: { readonly claim: ClaimEntry }) {
  if (!published) return null;
  const { by, quote } = published;
  return (
    <p class="lead">
      <b class="false-label">Known false claim:</b> {quote ? `“${upper(quote)}” (${by})` : `stated by ${by}`}
    </p>
  );
}
