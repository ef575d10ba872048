/** Tracks the width of an element, so that figures are drawn at their real size and text is never scaled. */

import type { RefObject } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

/** Returns a ref for the element, and its width in pixels. */
export function useWidth(): [RefObject<HTMLDivElement | null>, number] {
  const host = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(0);
  const [, setRedrawCount] = useState(0);
  useLayoutEffect(() => {
    const element = host.current!;
    setWidth(element.clientWidth);
    const observer = new ResizeObserver(() => setWidth(element.clientWidth));
    observer.observe(element);
    // The height of a figure depends on that of the window, so a resize redraws it even if its width stays.
    const redraw = (): void => setRedrawCount((count) => count + 1);
    addEventListener('resize', redraw);
    return () => {
      observer.disconnect();
      removeEventListener('resize', redraw);
    };
  }, []);
  return [host, width];
}
