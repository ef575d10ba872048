/**
 * Displays a claim: its hypotheses, its formula, and the explanation of its symbols.
 *
 * The reader can click on a hypothesis to remove it, if the theorem has an ablation for it: a counterexample to the
 * claim without that hypothesis.
 */

import { useEffect, useRef, useState } from 'preact/hooks';
import type { ClaimEntry, SymbolEntry } from '../../data/data.js';
import { Formula } from '../Math.js';
import { upper } from '../phrases.js';

interface Props {
  readonly claims: readonly ClaimEntry[];
  readonly chosen: number;
  readonly choose: (claim: number) => void;
}

interface StatedProps {
  readonly claim: ClaimEntry;
  /** The index of the ablation that the figure shows. */
  readonly without?: number;
  /** Selects an ablation, or restores the theorem. */
  readonly drop: (counterexample: number | undefined) => void;
}

/** A claim whose formula has more characters than this is labeled by its number. */
const SHORT = 28;
/** A symbol with more characters than this has its description below it. */
const LONG_SYMBOL = 16;

const characterCount = (math: string): number => math.replace(/<[^>]*>/g, '').length;
const mathOf = ({ terms }: ClaimEntry): string => terms.map(({ math }) => math).join('');

/** A statement with more characters than this fills the first screen of a phone. */
const LONG = 330;
const isLong = (claim: ClaimEntry): boolean =>
  characterCount(
    [
      ...claim.sentence.map(({ html }) => html),
      mathOf(claim),
      ...claim.symbols.map(({ description, meaning = '' }) => description + meaning),
    ].join(''),
  ) > LONG;

/** Shows the sentence, the formula and the symbols of a claim. */
export function Claim({ claim, without, drop }: StatedProps) {
  const formula = useRef<HTMLElement>(null);
  const [highlighted, highlight] = useState('');
  const isViolated = without !== undefined && claim.sentence.some((part) => part.without === without);
  const terms = claim.terms.map(({ math, summary }, i) => (
    <span key={i} class={summary ? 'term named' : 'term'}>
      <Formula text={math} />
      {summary && <small>{summary}</small>}
    </span>
  ));
  useEffect(() => {
    for (const node of formula.current!.querySelectorAll('mi'))
      node.classList.toggle('lit', node.textContent === highlighted);
  }, [highlighted, claim]);
  const highlightTarget = (event: PointerEvent): void =>
    highlight(firstCharacter((event.target as Element).closest('mi')?.textContent));
  return (
    <section
      class={['claim', isViolated && 'broken', claim.published && 'false-claim', isLong(claim) && 'long']
        .filter(Boolean)
        .join(' ')}
      aria-label="The theorem"
    >
      <Attribution claim={claim} />
      <Sentence claim={claim} without={without} drop={drop} />
      <section
        ref={formula}
        class="formula"
        aria-label="Formula"
        onPointerOver={highlightTarget}
        onPointerLeave={() => highlight('')}
      >
        {claim.expected === 'violated' ? <s>{terms}</s> : terms}
      </section>
      <div class="notes">
        <Qualified claim={claim} />
        {claim.symbols.length > 0 && (
          <dl class="symbols">
            {claim.symbols.map((symbol) => (
              <SymbolDefinition key={symbol.symbol} symbol={symbol} highlighted={highlighted} highlight={highlight} />
            ))}
          </dl>
        )}
      </div>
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

/** Shows the sentence before the formula. A hypothesis that has an ablation can be switched off. */
function Sentence({ claim: { sentence }, without, drop }: StatedProps) {
  if (sentence.length === 0) return null;
  return (
    <p class="sentence">
      {sentence.map(({ html, without: ablation }, i) =>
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
            onClick={() => drop(ablation === without ? undefined : ablation)}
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

/** Labels a claim that has no summary by its formula, if that is short. */
function nameOf(claim: ClaimEntry, index: number) {
  const math = mathOf(claim);
  if (index > 0 && characterCount(math) <= SHORT)
    return (
      <>
        <span class="sr">claim {index + 1}:</span>
        <Formula text={math.replaceAll(' display="block"', '')} />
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

/** The quantifiers that the formula itself shows. */
const IN_FORMULA = new Set(['every-run', 'in-expectation', 'with-probability', 'limit']);

/** Shows the quantifier and the conditions that are not part of the formula. */
function Qualified({ claim: { quantifier, when } }: { readonly claim: ClaimEntry }) {
  const isInFormula = IN_FORMULA.has(quantifier.kind);
  if (isInFormula && when.length === 0) return null;
  return (
    <p class="qualified">
      {!isInFormula && quantifier.text}
      {when.length > 0 && (
        <>
          {!isInFormula && ', '}for{' '}
          {when.map((condition, i) => (
            <>
              {i > 0 && ' and '}
              <Formula text={condition} />
            </>
          ))}
        </>
      )}
    </p>
  );
}

interface SymbolDefinitionProps {
  readonly symbol: SymbolEntry;
  readonly highlighted: string;
  readonly highlight: (symbol: string) => void;
}

function SymbolDefinition({ symbol: { math, description, meaning }, highlighted, highlight }: SymbolDefinitionProps) {
  const symbol = firstCharacter(math.replace(/<[^>]*>/g, ''));
  const classes = [
    highlighted && symbol === highlighted ? 'lit' : '',
    characterCount(math) > LONG_SYMBOL ? 'stacked' : '',
  ];
  return (
    <div class={classes.join(' ')} onPointerEnter={() => highlight(symbol)} onPointerLeave={() => highlight('')}>
      <dt>
        <Formula text={math} />
      </dt>
      <dd>
        {description}
        {meaning && (
          <>
            {description && (meaning.includes('∈') ? ' ' : ', ')}
            <Formula text={meaning} />
          </>
        )}
      </dd>
    </div>
  );
}

/** Returns the character that is highlighted for a symbol, such as σ for 'σ²'. */
const firstCharacter = (text: string | null | undefined): string => /\p{L}/u.exec(text ?? '')?.[0] ?? '';
