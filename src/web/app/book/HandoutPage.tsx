/** A printable page of selected theorems. */

import { useEffect, useState } from 'preact/hooks';
import { firstClaim, type ReportData, type TheoremEntry } from '../../data/data.js';
import { theoremEntry } from '../assets.js';
import { Figure } from '../figure/Figure.js';
import { sidesOf } from '../figure/sides.js';
import { headline } from '../phrases.js';
import { hashOf, type Query } from '../route.js';
import { Claim } from '../theorem/Claim.js';
import { Credit } from '../theorem/Credit.js';
import { figureName, readingOf } from '../theorem/reading.js';
import { Idea, Why } from '../theorem/Why.js';

/** Shows the statement, the figure and the proof of each selected theorem. */
export function HandoutPage({ data, query }: { readonly data: ReportData; readonly query: Query }) {
  const ids = (query.of ?? '').split(',').filter((id) => data.theorems.some((theorem) => theorem.id === id));
  const [entries, setEntries] = useState<readonly TheoremEntry[]>([]);
  const [error, setError] = useState<string>();
  useEffect(() => {
    Promise.all(ids.map((id) => theoremEntry(id, data))).then(setEntries, ({ message }: Error) => setError(message));
  }, [query.of]);
  return (
    <main id="main" class="handout">
      <div class="chapter noprint">
        <h1>Handout</h1>
        <button type="button" disabled={entries.length === 0} onClick={() => print()}>
          Print
        </button>
      </div>
      {ids.length === 0 && (
        <p>
          Nothing is chosen yet. <a href={hashOf('known')}>Tick theorems in the book</a>
        </p>
      )}
      {error && <p>The theorems could not be loaded: {error}</p>}
      {entries.map((theorem) => (
        <Sheet key={theorem.id} theorem={theorem} />
      ))}
    </main>
  );
}

/** Shows one theorem. Its `opening` is the precomputed data of its initial figure, or { none } if it has no figure. */
function Sheet({ theorem }: { readonly theorem: TheoremEntry }) {
  const { opening, claims } = theorem;
  const chosen = firstClaim(claims);
  const { proof, why, idea } = claims[chosen];
  return (
    <article>
      <h2>{headline(theorem)}</h2>
      <Claim claim={claims[chosen]} drop={() => {}} />
      <Credit theorem={theorem} claim={chosen} />
      {!('none' in opening) && (
        <>
          <Figure
            sides={sidesOf(opening)}
            picture={opening.picture}
            isGap={false}
            ball={opening.series.at.length - 1}
            summary={figureName(opening)}
          />
          <p class="small">{readingOf(opening).summary}</p>
        </>
      )}
      {why && <Why why={why} />}
      {idea && <Idea idea={idea} />}
      {proof && (
        <div class="proof">
          {proof.lines.map((line, i) => (
            <p key={i} dangerouslySetInnerHTML={{ __html: line }} />
          ))}
        </div>
      )}
    </article>
  );
}
