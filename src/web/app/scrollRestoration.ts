import { useEffect } from 'preact/hooks';
import type { Route } from './route.js';

/** Milliseconds that a page gets until it is as long again as it was. */
const PATIENCE = 10_000;
const OWN_WILL = ['wheel', 'touchstart', 'pointerdown', 'keydown'] as const;

let isReturning = false;

/** Keeps in the browser's history how far down one is. */
function keep(): void {
  if (!isReturning) history.replaceState({ y: scrollY }, '');
}

/** A new page begins at its top; one that "back" leads to stands where it was left. */
export function useReturning({ view, id, query }: Route): void {
  useEffect(() => {
    history.scrollRestoration = 'manual';
    let timer: ReturnType<typeof setTimeout> | undefined;
    const soon = (): void => {
      clearTimeout(timer);
      timer = setTimeout(keep, 150);
    };
    addEventListener('scroll', soon, { passive: true });
    const rest = (): void => clearTimeout(timer);
    // Before a link leads away; what is still to be kept then belongs to no other page.
    addEventListener('click', keep, true);
    addEventListener('popstate', rest);
    return () => {
      removeEventListener('scroll', soon);
      removeEventListener('click', keep, true);
      removeEventListener('popstate', rest);
    };
  }, []);
  useEffect(() => {
    const { y } = (history.state ?? {}) as { readonly y?: number };
    if (!y) {
      if (!(view === 'front' && query.find)) scrollTo(0, 0);
      return;
    }
    isReturning = true;
    const since = performance.now();
    const timer = setInterval(() => {
      const isLong = document.documentElement.scrollHeight - innerHeight >= y;
      if (!isLong && performance.now() - since < PATIENCE) return;
      scrollTo(0, y);
      end();
    }, 50);
    const end = (): void => {
      isReturning = false;
      clearInterval(timer);
      for (const name of OWN_WILL) removeEventListener(name, end);
    };
    for (const name of OWN_WILL) addEventListener(name, end, { passive: true });
    return end;
  }, [view, id]);
}
