import { inLine } from './inLine.js';

/** Browsers break no formula: one that is wider than its place is cut into pieces here, between which lines may break. */

/** Down to this share of its size a formula is rather made smaller than written in another way. */
const SMALLER = 0.75;
/** The smallest share of its size at which a formula that can't be cut is still read. */
const SMALLEST = 0.6;
/** Pixels that are kept for a sign behind a formula. */
const SPARE = 8;

/** Formulas as they were, by what holds their pieces. */
const uncut = new WeakMap<Element, Node>();

/** Makes all formulas whole again: the page has another width. */
export function joinFormulas(): void {
  for (const pieces of document.querySelectorAll('.cut')) pieces.replaceWith(uncut.get(pieces)!);
}

/** Cuts the formulas that are too wide, and makes smaller what is too wide after that. */
export function fitFormulas(): void {
  for (const math of document.querySelectorAll<MathMLElement>('math[style]')) math.removeAttribute('style');
  // All are measured before any is changed: each change costs a layout.
  let wide = tooWide([...document.querySelectorAll('math')].filter((math) => !math.closest('.small-chips')));
  for (const math of wide.filter((one) => !one.closest('.cut'))) {
    const pieces = Object.assign(document.createElement('span'), { className: 'cut' });
    uncut.set(pieces, math.cloneNode(true));
    math.replaceWith(pieces);
    pieces.append(math);
  }
  const whole: MathMLElement[] = [];
  while (wide.length > 0) {
    const pieces = wide.map(cut);
    whole.push(...wide.filter((_, i) => pieces[i].length === 0));
    wide = tooWide(pieces.flat());
  }
  const sizes = whole.map(
    (math) => Number.parseFloat(getComputedStyle(math).fontSize) * Math.max(SMALLEST, shareOf(math)),
  );
  for (const [i, math] of whole.entries()) math.style.fontSize = `${sizes[i]}px`;
}

function tooWide(all: readonly MathMLElement[]): MathMLElement[] {
  const known = new Map<Element, Edges>();
  return all.filter((math) => shareOf(math, known) < 1);
}

/** Where lines begin, and where they have to end for all boxes around them. */
type Edges = readonly [left: number, right: number];

/** @param known  of boxes that were measured since the last change */
function edgesOf(box: Element, known: Map<Element, Edges>): Edges {
  if (box === document.body) return [0, Number.POSITIVE_INFINITY];
  if (!known.has(box)) {
    const outer = edgesOf(box.parentElement!, known);
    const { display, paddingLeft, paddingRight } = getComputedStyle(box);
    if (display === 'inline' || display === 'contents') return outer;
    const { left, right } = box.getBoundingClientRect();
    known.set(box, [
      left + Number.parseFloat(paddingLeft),
      Math.min(outer[1], right - Number.parseFloat(paddingRight)),
    ]);
  }
  return known.get(box)!;
}

/** The room that a formula has in a line of its own, in units of its width. */
function shareOf(math: MathMLElement, known = new Map<Element, Edges>()): number {
  // To measure what is folded would lay it out.
  if (math.closest('details:not([open])')) return 1;
  const { width } = math.getBoundingClientRect();
  const [left, right] = edgesOf(math.parentElement!, known);
  return width === 0 || width <= right - left + 0.5 ? 1 : (right - left - SPARE) / width;
}

/** Puts pieces in the place of a formula, cut at its outermost signs; none where it has no such place. */
function cut(math: MathMLElement): MathMLElement[] {
  const isFar = shareOf(math) < SMALLER;
  const hasBreak = (): boolean => ranksOf([...math.children]).some(Number.isFinite);
  while (!hasBreak()) {
    const all = [...math.children];
    const widths = all.map((part) => part.getBoundingClientRect().width);
    const widest = all[widths.indexOf(Math.max(...widths))];
    const inner = isRow(widest) ? [...widest.children] : isFar ? inLine(widest) : undefined;
    if (!inner) return [];
    widest.replaceWith(...inner);
  }
  const parts = [...math.children];
  const ranks = ranksOf(parts);
  const best = Math.min(...ranks);
  const pieces: MathMLElement[] = [];
  for (const [i, part] of parts.entries()) {
    if (i === 0 || ranks[i] === best) pieces.push(math.cloneNode() as MathMLElement);
    // A sign that comes first would lose its spaces.
    if (ranks[i] === best && part.localName === 'mo')
      part.setAttribute('form', OPENS.test(part.textContent) ? 'prefix' : 'infix');
    pieces.at(-1)!.append(part);
  }
  math.replaceWith(...pieces);
  return pieces;
}

const isRow = ({ localName }: Element): boolean => localName === 'mrow' || localName === 'mstyle';

/** tr, log */
const isFunction = ({ children, textContent }: Element): boolean =>
  children.length === 0 && /^[a-z]{2,}$/.test(textContent);

const OPENS = /^[([{⟨]$/;
const CLOSES = /^[)\]}⟩]$/;
const RELATION = /^[=≤≥<>⟺⇔→∈]$/;

/** How bad a break before each part is: the deeper in brackets the worse, and between factors worse than between summands. */
function ranksOf(parts: readonly Element[]): number[] {
  const signOf = (part: Element | undefined): string => (part?.localName === 'mo' ? part.textContent : '');
  let depth = 0;
  return parts.map((part, i) => {
    const [before, sign] = [signOf(parts[i - 1]), signOf(part)];
    const isTall = isRow(part) || part.localName === 'mfrac' || part.localName === 'msqrt';
    const isFactor =
      (isTall && before === '' && parts[i - 1]?.localName !== 'mi') ||
      (OPENS.test(sign) && CLOSES.test(before)) ||
      (isFunction(part) && (before === '' || CLOSES.test(before)));
    const kind = [
      /^[,;]$/.test(before),
      RELATION.test(sign),
      /^[+−]$/.test(sign) && !OPENS.test(before) && !RELATION.test(before),
      isFactor,
    ].indexOf(true);
    const isFirst = parts.slice(0, i).every(({ textContent }) => textContent === '');
    const rank = kind < 0 || isFirst ? Number.POSITIVE_INFINITY : 4 * depth + kind;
    if (OPENS.test(sign)) depth++;
    // The last of a bracket may bear an exponent.
    if (CLOSES.test(sign || signOf(part.localName.startsWith('msu') ? part.children[0] : undefined))) depth--;
    return rank;
  });
}
