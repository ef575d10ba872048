/** Breaks formulas that are too wide into pieces, because browsers do not break MathML across lines. */
import { append, maxOf, minOf } from '../../common/arrays.ts';
import { inLine } from './inLine.ts';

/** A formula is scaled down to this fraction before it is rewritten in inline form. */
const MIN_SCALE_BEFORE_INLINE = 0.75;
/** The smallest scale of a formula that cannot be broken. */
const MIN_SCALE = 0.6;
/** The pixels reserved for punctuation after a formula. */
const PUNCTUATION_WIDTH = 8;

/** The original formulas, by the element that holds their pieces. */
const uncut = new WeakMap<Element, Node>();

/** Restores all formulas, for example after the page was resized. */
export function joinFormulas(): void {
  for (const pieces of document.querySelectorAll('.cut')) pieces.replaceWith(uncut.get(pieces)!);
}

/** Breaks the formulas that are too wide, and scales down the pieces that are still too wide. */
export function fitFormulas(): void {
  for (const math of document.querySelectorAll<MathMLElement>('math[style]')) math.removeAttribute('style');
  // All formulas are measured before any is changed, since each change forces a layout.
  let wide = tooWide([...document.querySelectorAll('math')].filter((math) => !math.closest('.small-chips')));
  for (const math of wide.filter((element) => !element.closest('.cut'))) {
    const pieces = Object.assign(document.createElement('span'), { className: 'cut' });
    uncut.set(pieces, math.cloneNode(true));
    math.replaceWith(pieces);
    pieces.append(math);
  }
  const unbreakable: MathMLElement[] = [];
  while (wide.length > 0) {
    const pieces = wide.map(cut);
    append(
      unbreakable,
      wide.filter((_, i) => pieces[i].length === 0),
    );
    wide = tooWide(pieces.flat());
  }
  const sizes = unbreakable.map(
    (math) => Number.parseFloat(getComputedStyle(math).fontSize) * Math.max(MIN_SCALE, fitRatio(math)),
  );
  for (const [i, math] of unbreakable.entries()) math.style.fontSize = `${sizes[i]}px`;
}

function tooWide(all: readonly MathMLElement[]): MathMLElement[] {
  const cache = new Map<Element, Edges>();
  return all.filter((math) => fitRatio(math, cache) < 1);
}

/** The left and right limits of a line, within all enclosing boxes. */
type Edges = readonly [left: number, right: number];

/** @param cache - The edges of the boxes that were measured since the last change. */
function edgesOf(box: Element, cache: Map<Element, Edges>): Edges {
  if (box === document.body) return [0, Number.POSITIVE_INFINITY];
  if (!cache.has(box)) {
    const outer = edgesOf(box.parentElement!, cache);
    const { display, paddingLeft, paddingRight } = getComputedStyle(box);
    if (display === 'inline' || display === 'contents') return outer;
    const { left, right } = box.getBoundingClientRect();
    cache.set(box, [
      left + Number.parseFloat(paddingLeft),
      Math.min(outer[1], right - Number.parseFloat(paddingRight)),
    ]);
  }
  return cache.get(box)!;
}

/** Returns the available width divided by the width of a formula, at most 1. */
function fitRatio(math: MathMLElement, cache = new Map<Element, Edges>()): number {
  // Measuring a collapsed section would force its layout.
  if (math.closest('details:not([open])')) return 1;
  const { width } = math.getBoundingClientRect();
  const [left, right] = edgesOf(math.parentElement!, cache);
  return width === 0 || width <= right - left + 0.5 ? 1 : (right - left - PUNCTUATION_WIDTH) / width;
}

/** Replaces a formula by pieces, broken at its outermost operators. Returns no pieces if it cannot be broken. */
function cut(math: MathMLElement): MathMLElement[] {
  const isMuchTooWide = fitRatio(math) < MIN_SCALE_BEFORE_INLINE;
  const hasBreak = (): boolean => breakPenalties([...math.children]).some(Number.isFinite);
  while (!hasBreak()) {
    const all = [...math.children];
    const widths = all.map((part) => part.getBoundingClientRect().width);
    const widest = all[widths.indexOf(maxOf(widths))];
    const inner = isRow(widest) ? [...widest.children] : isMuchTooWide ? inLine(widest) : undefined;
    if (!inner) return [];
    widest.replaceWith(...inner);
  }
  const parts = [...math.children];
  const penalties = breakPenalties(parts);
  const best = minOf(penalties);
  const pieces: MathMLElement[] = [];
  for (const [i, part] of parts.entries()) {
    if (i === 0 || penalties[i] === best) pieces.push(math.cloneNode() as MathMLElement);
    // An operator at the start of a piece would lose its spacing.
    if (penalties[i] === best && part.localName === 'mo')
      part.setAttribute('form', OPENS.test(part.textContent) ? 'prefix' : 'infix');
    pieces.at(-1)!.append(part);
  }
  // Firefox does not break a line between two formulas that touch.
  math.replaceWith(...pieces.flatMap((piece, i) => (i > 0 ? [document.createElement('wbr'), piece] : piece)));
  return pieces;
}

const isRow = ({ localName }: Element): boolean => localName === 'mrow' || localName === 'mstyle';

/** Tests whether an element is the name of a function, such as tr or log. */
const isFunction = ({ children, textContent }: Element): boolean =>
  children.length === 0 && /^[a-z]{2,}$/.test(textContent);

const OPENS = /^[([{⟨]$/;
const CLOSES = /^[)\]}⟩]$/;
const RELATION = /^[=≤≥<>⟺⇔→∈]$/;

/**
 * Returns the penalty for a break before each part. It grows with the depth in brackets, and is higher between factors
 * than between summands.
 */
function breakPenalties(parts: readonly Element[]): number[] {
  const signOf = (part: Element | undefined): string => (part?.localName === 'mo' ? part.textContent : '');
  let depth = 0;
  return parts.map((part, i) => {
    const before = signOf(parts[i - 1]);
    const sign = signOf(part);
    const isTall = isRow(part) || part.localName === 'mfrac' || part.localName === 'msqrt';
    const isFactor =
      (isTall && before === '' && parts[i - 1]?.localName !== 'mi') ||
      (OPENS.test(sign) && CLOSES.test(before)) ||
      (isFunction(part) && (before === '' || CLOSES.test(before)));
    const isAfterWord = parts[i - 1]?.localName === 'mtext' && /\S\s$/.test(parts[i - 1].textContent);
    const kind = [
      /^[,;]$/.test(before),
      RELATION.test(sign),
      /^[+−]$/.test(sign) && !OPENS.test(before) && !RELATION.test(before),
      isFactor || isAfterWord,
    ].indexOf(true);
    const isFirst = parts.slice(0, i).every(({ textContent }) => textContent === '');
    const penalty = kind < 0 || isFirst ? Number.POSITIVE_INFINITY : 4 * depth + kind;
    if (OPENS.test(sign)) depth++;
    // A closing bracket may have an exponent.
    if (CLOSES.test(sign || signOf(part.localName.startsWith('msu') ? part.children[0] : undefined))) depth--;
    return penalty;
  });
}
