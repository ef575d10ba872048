import { useEffect } from 'preact/hooks';
import { fitFormulas, joinFormulas } from './fitted.js';

/** What may be wider than the page, and then scrolls by itself. */
const WIDE = '.line, .term, .symbols > div, .scroll, .formula, .proof p, .story p, .list small, .near small, pre';

/** Formulas fit their places; what scrolls sideways all the same can be reached, and scrolled, with the keyboard. */
function makeReachable(): void {
  fitFormulas();
  const all = [...document.querySelectorAll<HTMLElement>(WIDE)].filter((one) => !one.closest('details:not([open])'));
  const scrolls = all.map((element) => element.scrollWidth > element.clientWidth + 1);
  for (const [i, element] of all.entries())
    if (scrolls[i]) element.tabIndex = 0;
    else element.removeAttribute('tabindex');
}

const isWide = (node: Node): boolean =>
  node instanceof Element && (node.matches(`math, ${WIDE}`) || node.querySelector(`math, ${WIDE}`) !== null);

/** Does so whenever such things come into the page, a fold opens, or the page gets another width. */
export function useReachable(): void {
  useEffect(() => {
    const again = (): void => {
      makeReachable();
      // The pieces of formulas are no news.
      watcher.takeRecords();
    };
    const anew = (): void => {
      joinFormulas();
      again();
    };
    // For paper all folds open at once.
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
    addEventListener('resize', anew);
    again();
    return () => {
      watcher.disconnect();
      document.removeEventListener('toggle', soon, true);
      removeEventListener('resize', anew);
    };
  }, []);
}
