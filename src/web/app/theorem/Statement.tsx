/**
 * Displays a typeset theorem: its hypotheses, its method, its formula, and the definitions of its symbols.
 *
 * The reader can click on a hypothesis to remove it, if the theorem has an ablation for it: a counterexample to the
 * claim without that hypothesis.
 */

import { useEffect, useRef, useState } from 'preact/hooks';
import type { SentenceEntry, StatementEntry, SymbolEntry } from '../../data/data.ts';
import { Formula } from '../Math.tsx';

export interface Removal {
  /** The index of the ablation that the figure shows. */
  readonly without?: number;
  /** Selects an ablation, or restores the theorem. */
  readonly drop?: (counterexample: number | undefined) => void;
}

interface Props extends Removal {
  readonly statement: StatementEntry;
  readonly isFalse?: boolean;
}

export const characterCount = (math: string): number => math.replace(/<[^>]*>/g, '').length;

export function Statement({ statement, isFalse, ...removal }: Props) {
  const { opening, rule, premise, closing, where, remarks, limits } = statement;
  const formula = useRef<HTMLElement>(null);
  const [highlighted, highlight] = useState('');
  const terms = statement.terms.map(({ math, summary }, i) => (
    <span key={i} class={summary ? 'term named' : 'term'}>
      <Formula text={math} />
      {summary && <small>{summary}</small>}
    </span>
  ));
  useEffect(() => {
    for (const node of formula.current!.querySelectorAll('mi'))
      node.classList.toggle('lit', node.textContent === highlighted);
  }, [highlighted, statement]);
  const highlightTarget = (event: PointerEvent): void =>
    highlight(firstCharacter((event.target as Element).closest('mi')?.textContent));
  return (
    <>
      <Sentence pieces={rule.length > 0 ? opening : [...opening, ...premise]} {...removal} />
      {rule.length > 0 && (
        <>
          <ul class="lines" aria-label="Method">
            {rule.map((line, i) => (
              <li key={i} dangerouslySetInnerHTML={{ __html: line }} />
            ))}
          </ul>
          <Sentence pieces={premise} {...removal} />
        </>
      )}
      <section
        ref={formula}
        class="formula"
        aria-label="Formula"
        onPointerOver={highlightTarget}
        onPointerLeave={() => highlight('')}
      >
        {isFalse ? <s>{terms}</s> : terms}
      </section>
      <div class="notes">
        {closing && <p class="qualified" dangerouslySetInnerHTML={{ __html: closing }} />}
        {where.length > 0 && (
          <dl class="symbols">
            {where.map((symbol) => (
              <SymbolDefinition key={symbol.math} symbol={symbol} highlighted={highlighted} highlight={highlight} />
            ))}
          </dl>
        )}
      </div>
      {remarks && <p class="small" dangerouslySetInnerHTML={{ __html: remarks }} />}
      {limits && <p class="small limits" dangerouslySetInnerHTML={{ __html: limits }} />}
    </>
  );
}

/** A hypothesis that has an ablation can be switched off. */
function Sentence({ pieces, without, drop }: { readonly pieces: readonly SentenceEntry[] } & Removal) {
  if (pieces.length === 0) return null;
  return (
    <p class="sentence">
      {pieces.map(({ html, without: ablation }, i) =>
        ablation === undefined ? (
          <span key={i} dangerouslySetInnerHTML={{ __html: html }} />
        ) : (
          // biome-ignore lint/a11y/useSemanticElements: a button is one box, and can't go on in the next line of its sentence
          <span
            key={i}
            role="button"
            tabIndex={0}
            class="switch"
            aria-pressed={ablation !== without}
            title={ablation === without ? 'Restore this assumption' : 'Remove this assumption'}
            onClick={() => drop?.(ablation === without ? undefined : ablation)}
            onKeyDown={press}
            dangerouslySetInnerHTML={{ __html: html }}
          />
        ),
      )}
    </p>
  );
}

/** Makes Enter and the space bar act as on a button. */
function press(event: KeyboardEvent): void {
  if (event.key !== 'Enter' && event.key !== ' ') return;
  event.preventDefault();
  (event.currentTarget as HTMLElement).click();
}

interface SymbolDefinitionProps {
  readonly symbol: SymbolEntry;
  readonly highlighted: string;
  readonly highlight: (symbol: string) => void;
}

function SymbolDefinition({ symbol: { math, description }, highlighted, highlight }: SymbolDefinitionProps) {
  const symbol = firstCharacter(math.replace(/<[^>]*>/g, ''));
  return (
    <div
      class={highlighted && symbol === highlighted ? 'lit' : ''}
      onPointerEnter={() => highlight(symbol)}
      onPointerLeave={() => highlight('')}
    >
      <dt>
        <Formula text={math} />
      </dt>
      <dd dangerouslySetInnerHTML={{ __html: description }} />
    </div>
  );
}

/** Returns the character that is highlighted for a symbol, such as σ for 'σ²'. */
const firstCharacter = (text: string | null | undefined): string => /\p{L}/u.exec(text ?? '')?.[0] ?? '';
