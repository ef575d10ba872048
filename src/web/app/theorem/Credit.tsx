import { useState } from 'preact/hooks';
import type { TheoremEntry } from '../../../api/report/data.js';
import { CopyButton } from '../CopyButton.js';

interface Props {
  readonly theorem: TheoremEntry;
  readonly claim: number;
}

/** Who showed it, and the theorem to take along. */
export function Credit({ theorem: { sources, claims }, claim }: Props) {
  const [isOpen, open] = useState(false);
  const { cited, latex, proof, published } = claims[claim];
  const bibtex = sources.flatMap((source) => source.bibtex ?? []).join('\n\n');
  return (
    <div class="credit">
      <p>
        {published && 'Sources of the true claims: '}
        {sources.map(({ text, short, link }, i) => (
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
        {sources.length > 0 && '. '}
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
            <CopyButton text={latex}>Copy LaTeX</CopyButton>
            {proof && <CopyButton text={`${cited}\n${proof.latex}`}>Copy with proof</CopyButton>}
            {bibtex && <CopyButton text={bibtex}>Copy BibTeX</CopyButton>}
          </div>
        </>
      )}
    </div>
  );
}
