/** Prepares the page of a theorem for printing. */

import { useEffect } from 'preact/hooks';

/** Opens all collapsed sections while the page is printed. */
export function useOpenInPrint(): void {
  useEffect(() => {
    let closed: HTMLDetailsElement[] = [];
    const open = (): void => {
      closed = [...document.querySelectorAll<HTMLDetailsElement>('details:not([open])')];
      for (const fold of closed) fold.open = true;
    };
    const close = (): void => {
      for (const fold of closed) fold.open = false;
    };
    addEventListener('beforeprint', open);
    addEventListener('afterprint', close);
    return () => {
      removeEventListener('beforeprint', open);
      removeEventListener('afterprint', close);
    };
  }, []);
}
