import { useEffect, useRef, useState } from 'preact/hooks';
import type { ClaimEntry, SymbolEntry } from '../../../api/report/data.js';
import { Formula } from '../Math.js';
import { upper } from '../phrases.js';

interface Props {
  readonly claims: readonly ClaimEntry[];
  readonly chosen: number;
  readonly choose: (claim: number) => void;
}

interface StatedProps {
  readonly claim: ClaimEntry;
  /** The counterexample that the figure shows, if it shows one. */
  readonly without?: number;
  /** Does without a piece of the sentence, or takes it back. */
  readonly drop: (counterexample: number | undefined) => void;
}

/** Names of claims longer than this, in signs, are numbers. */
const SHORT = 28;
/** Letters that are whole formulas, in signs: what they mean stands below them. */
const LONG_LETTER = 16;

const signs = (math: string): number => math.replace(/<[^>]*>/g, '').length;
const mathOf = ({ terms }: ClaimEntry): string => terms.map(({ math }) => math).join('');

/** Signs of a statement from which on it fills the first screen of a phone. */
const LONG = 330;
const isLong = (claim: ClaimEntry): boolean =>
  signs(
    [
      ...claim.sentence.map(({ html }) => html),
      mathOf(claim),
      ...claim.symbols.map(({ words, meaning = '' }) => words + meaning),
    ].join(''),
  ) > LONG;

/** The whole theorem: what is assumed, the method, the formula, and what is left to explain of it. */
export function Claim({ claim, without, drop }: StatedProps) {
  const formula = useRef<HTMLElement>(null);
  const [lit, light] = useState('');
  const isBroken = without !== undefined && claim.sentence.some((part) => part.without === without);
  const shown = claim.terms.map(({ math, says }, i) => (
    <span key={i} class={says ? 'term named' : 'term'}>
      <Formula text={math} />
      {says && <small>{says}</small>}
    </span>
  ));
  useEffect(() => {
    for (const node of formula.current!.querySelectorAll('mi')) node.classList.toggle('lit', node.textContent === lit);
  }, [lit, claim]);
  const lightOne = (event: PointerEvent): void => light(letterOf((event.target as Element).closest('mi')?.textContent));
  return (
    <section
      class={['claim', isBroken && 'broken', claim.published && 'false-claim', isLong(claim) && 'long']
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
        onPointerOver={lightOne}
        onPointerLeave={() => light('')}
      >
        {claim.expected === 'violated' ? <s>{shown}</s> : shown}
      </section>
      <div class="notes">
        <Qualified claim={claim} />
        {claim.symbols.length > 0 && (
          <dl class="symbols">
            {claim.symbols.map((symbol) => (
              <Key key={symbol.symbol} symbol={symbol} lit={lit} light={light} />
            ))}
          </dl>
        )}
      </div>
    </section>
  );
}

/** Which of several claims is shown. */
export function Claims({ claims, chosen, choose }: Pick<Props, 'claims' | 'chosen' | 'choose'>) {
  if (claims.length === 1) return null;
  return (
    <fieldset class="chips small-chips">
      <legend class="sr">Claims</legend>
      {claims.map((one, i) => (
        <label key={i}>
          <input type="radio" name="claim" checked={i === chosen} onChange={() => choose(i)} />
          <span>
            {one.published ? `false: ${one.published.quote ?? 'as published'}` : (one.says ?? nameOf(one, i))}
          </span>
        </label>
      ))}
    </fieldset>
  );
}

/** 'Let f be convex and L-smooth. Then ... satisfies': what a counterexample does without is a switch. */
function Sentence({ claim: { sentence }, without, drop }: StatedProps) {
  if (sentence.length === 0) return null;
  return (
    <p class="sentence">
      {sentence.map(({ html, without: own }, i) =>
        own === undefined ? (
          <span key={i} dangerouslySetInnerHTML={{ __html: html }} />
        ) : (
          // biome-ignore lint/a11y/useSemanticElements: a button is one box, and can't go on in the next line of its sentence
          <span
            key={i}
            role="button"
            tabIndex={0}
            class="switch"
            aria-pressed={own !== without}
            title={own === without ? 'Restore this assumption' : 'Remove this assumption'}
            onClick={() => drop(own === without ? undefined : own)}
            onKeyDown={press}
            dangerouslySetInnerHTML={{ __html: html }}
          />
        ),
      )}
    </p>
  );
}

/** What keys do to a button. */
function press(event: KeyboardEvent): void {
  if (event.key !== 'Enter' && event.key !== ' ') return;
  event.preventDefault();
  (event.currentTarget as HTMLElement).click();
}

/** A claim without a name of its own: its formula, where that is short. */
function nameOf(claim: ClaimEntry, index: number) {
  const math = mathOf(claim);
  if (index > 0 && signs(math) <= SHORT)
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

/** Kinds of claims whose formula says how often they hold. */
const IN_FORMULA = new Set(['every-run', 'in-expectation', 'with-probability', 'limit', 'rate']);

/** What the formula leaves to words: how often it holds, and for which rows. */
function Qualified({ claim: { quantifier, when } }: { readonly claim: ClaimEntry }) {
  const isSaid = IN_FORMULA.has(quantifier.kind);
  if (isSaid && when.length === 0) return null;
  return (
    <p class="qualified">
      {!isSaid && quantifier.text}
      {when.length > 0 && (
        <>
          {!isSaid && ', '}for{' '}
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

interface KeyProps {
  readonly symbol: SymbolEntry;
  readonly lit: string;
  readonly light: (letter: string) => void;
}

function Key({ symbol: { math, words, meaning }, lit, light }: KeyProps) {
  const letter = letterOf(math.replace(/<[^>]*>/g, ''));
  const look = [lit && letter === lit ? 'lit' : '', signs(math) > LONG_LETTER ? 'stacked' : ''];
  return (
    <div class={look.join(' ')} onPointerEnter={() => light(letter)} onPointerLeave={() => light('')}>
      <dt>
        <Formula text={math} />
      </dt>
      <dd>
        {words}
        {meaning && (
          <>
            {words && (meaning.includes('∈') ? ' ' : ', ')}
            <Formula text={meaning} />
          </>
        )}
      </dd>
    </div>
  );
}

/** The one letter that is lit in a formula: of 'σ²' the σ. */
const letterOf = (text: string | null | undefined): string => /\p{L}/u.exec(text ?? '')?.[0] ?? '';
