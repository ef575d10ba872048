/** The boxes that set a theorem's known false claims apart from its true ones. */
import type { ClaimEntry } from '../../data/data.ts';
import { Formula } from '../Math.tsx';
import { Attribution } from './Claim.tsx';

interface Props {
  readonly claims: readonly ClaimEntry[];
  /** The claim that the page is showing; it needs no box. */
  readonly chosen: number;
  readonly choose: (claim: number) => void;
}

export function FalseClaims({ claims, chosen, choose }: Props) {
  const showCounterexample = (claim: number): void => {
    choose(claim);
    scrollTo(0, 0);
  };
  return (
    <>
      {claims.map(
        (claim, i) =>
          claim.expected === 'violated' &&
          i !== chosen && (
            <div key={i} class="false-claim">
              <Attribution claim={claim} />
              <div class="formula">
                <s>
                  {claim.terms.map(({ math }, j) => (
                    <Formula key={j} text={math} />
                  ))}
                </s>
              </div>
              <button type="button" class="link noprint" onClick={() => showCounterexample(i)}>
                Show the counterexample
              </button>
            </div>
          ),
      )}
    </>
  );
}
