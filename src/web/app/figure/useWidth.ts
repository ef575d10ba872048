import type { RefObject } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

/** The width of an element in pixels, as it changes: figures are drawn at their real size, so that text never shrinks. */
export function useWidth(): [RefObject<HTMLDivElement | null>, number] {
  const host = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(0);
  const [, setTimes] = useState(0);
  useLayoutEffect(() => {
    const element = host.current!;
    setWidth(element.clientWidth);
    const observer = new ResizeObserver(() => setWidth(element.clientWidth));
    observer.observe(element);
    // The lecture screen changes heights alone.
    const redraw = (): void => setTimes((times) => times + 1);
    addEventListener('resize', redraw);
    return () => {
      observer.disconnect();
      removeEventListener('resize', redraw);
    };
  }, []);
  return [host, width];
}
