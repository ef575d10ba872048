/** Runs the animations of figures. */

import { useEffect, useRef } from 'preact/hooks';

/** Tests whether the reader prefers reduced motion. Figures then show their final state at once. */
export function isStill(): boolean {
  return matchMedia('(prefers-reduced-motion: reduce)').matches;
}

export interface Motion {
  /** Calls `tick` on every frame with the milliseconds since the start, until it returns false. */
  run(tick: (elapsed: number) => boolean): void;
  /** Moves a marker from the iteration 0 to `end`, at the speed for a run of that many `steps`. */
  play(end: number, move: (k: number) => void, steps?: number): void;
  stop(): void;
}

/** Runs one animation at a time. A new one stops the previous one. */
export function useMotion(): Motion {
  const motion = useRef<Motion | undefined>(undefined);
  motion.current ??= newMotion();
  useEffect(() => () => motion.current!.stop(), []);
  return motion.current;
}

function newMotion(): Motion {
  let frame = 0;
  const stop = (): void => cancelAnimationFrame(frame);
  return {
    stop,
    play(end, move, steps = end) {
      this.run((elapsed) => {
        const k = isStill() ? end : Math.min(end, elapsed / stepTime(steps));
        move(k);
        return k < end;
      });
    },
    run(tick) {
      stop();
      let began: number | undefined;
      const next = (now: number): void => {
        began ??= now;
        if (tick(now - began)) frame = requestAnimationFrame(next);
      };
      frame = requestAnimationFrame(next);
    },
  };
}

/** Returns the milliseconds per iteration, so that short runs can be followed and long ones end soon. */
function stepTime(steps: number): number {
  return Math.max(30, Math.min(230, 2600 / Math.max(1, steps)));
}
