/**
 * Shows the sources of a claim and its standing (published, proved by machine, derived or conjectured), with buttons
 * that copy the claim as LaTeX.
 */

import { useState } from 'preact/hooks';
import type { TheoremEntry } from '../../data/data.ts';
import { CopyButton } from '../CopyButton.tsx';
import { upper } from '../phrases.ts';

interface Props {
  readonly theorem: TheoremEntry;
  readonly claim: number;
}

export function Credit({ theorem: { sources, claims }, claim }: Props) {
  const [isOpen, open] = useState(false);
  const { cited, latex, published, standing } = claims[claim];
  const bibtex = sources.flatMap((source) => source.bibtex ?? []).join('\n\n');
  const others = sources.filter(({ short }) => !standing?.includes(short));
  return (
    <div class="credit">
      <p>
        {standing && <span class="standing">{upper(standing)}. </span>}
        {others.length > 0 && (published || standing) && 'See '}
        {others.map(({ text, short, link }, i) => (
          <span key={text}>
            {i > 0 && '; '}
            {link ? (
              <a href={link} title={text}>
                {short}
              </a>
            ) : (
              short
            )}
          </span>
        ))}
        {others.length > 0 && '. '}
        <button type="button" class="link noprint" aria-expanded={isOpen} onClick={() => open(!isOpen)}>
          Cite it
        </button>
      </p>
      {isOpen && (
        <>
          <pre class="wrap">{cited}</pre>
          <div class="tools">
            <CopyButton text={cited} isMain>
              Copy theorem
            </CopyButton>
            <CopyButton text={latex}>Copy only the formula</CopyButton>
            {bibtex && <CopyButton text={bibtex}>Copy BibTeX</CopyButton>}
          </div>
        </>
      )}
    </div>
  );
}
