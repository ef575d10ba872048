/**
 * Keeps wide content readable: formulas are broken to fit, and elements that still scroll can be focused with the
 * keyboard.
 */

import { useEffect } from 'preact/hooks';
import { fitFormulas, joinFormulas } from './fitted.ts';

/** The elements that may be wider than the page. */
const WIDE = '.line, .term, .symbols > div, .scroll, .formula, .proof p, .list small, .near small, pre';

/** Firefox makes the box of a formula with a large operator too narrow, which would cut off its last symbols. */
function widenTerms(): void {
  const terms = [...document.querySelectorAll<HTMLElement>('.term')];
  for (const term of terms) term.style.removeProperty('width');
  const needed = terms.map(({ scrollWidth, clientWidth }) => (scrollWidth > clientWidth + 1 ? scrollWidth : 0));
  for (const [i, term] of terms.entries()) if (needed[i] > 0) term.style.width = `${needed[i]}px`;
}

function makeReachable(): void {
  fitFormulas();
  widenTerms();
  const all = [...document.querySelectorAll<HTMLElement>(WIDE)].filter(
    (element) => !element.closest('details:not([open])'),
  );
  const scrolls = all.map((element) => element.scrollWidth > element.clientWidth + 1);
  for (const [i, element] of all.entries())
    if (scrolls[i]) element.tabIndex = 0;
    else element.removeAttribute('tabindex');
}

const isWide = (node: Node): boolean =>
  node instanceof Element && (node.matches(`math, ${WIDE}`) || node.querySelector(`math, ${WIDE}`) !== null);

/** Updates the page when wide elements are added, a section opens, or the window is resized. */
export function useReachable(): void {
  useEffect(() => {
    const again = (): void => {
      makeReachable();
      // Ignore the mutations that breaking the formulas has caused.
      watcher.takeRecords();
    };
    const refit = (): void => {
      joinFormulas();
      again();
    };
    // Printing opens all sections at once, so their events are batched.
    let frame = 0;
    const soon = (): void => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(again);
    };
    const watcher = new MutationObserver((changes) => {
      if (changes.some(({ addedNodes }) => [...addedNodes].some(isWide))) again();
    });
    watcher.observe(document.body, { childList: true, subtree: true });
    document.addEventListener('toggle', soon, true);
    addEventListener('resize', refit);
    again();
    return () => {
      watcher.disconnect();
      document.removeEventListener('toggle', soon, true);
      removeEventListener('resize', refit);
    };
  }, []);
}
