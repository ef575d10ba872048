import { useEffect, useState } from 'preact/hooks';

/** Resolves when what was rendered is seen; a page that opens in the background has nothing to wait for. */
export function isPainted(): Promise<void> {
  return new Promise((done) => (document.hidden ? done() : requestAnimationFrame(() => setTimeout(done))));
}

let wasSeen = false;

/** Whether a first screen has been seen: what lies below it waits for that, once in a visit. */
export function useSeen(): boolean {
  const [isSeen, setSeen] = useState(wasSeen);
  useEffect(() => {
    // Effects run after the paint.
    wasSeen = true;
    setSeen(true);
  }, []);
  return isSeen;
}
