import { useEffect, useRef, useState } from 'preact/hooks';
import type { Curve } from '../../../api/interactive/picture.js';
import type { Frame, Front } from '../../../api/report/data.js';
import { Figure } from '../figure/Figure.js';
import { numberText } from '../figure/scale.js';
import type { PlottedSides } from '../figure/sides.js';
import { Legend } from '../Legend.js';
import { Formula } from '../Math.js';
import { isStill, stepTime, useMotion } from '../motion.js';
import { beyondText, stepsText } from '../phrases.js';
import { hashOf } from '../route.js';
import { Slider, thumbAt } from '../Slider.js';

/** Where the slider begins, and where "Break it" takes it. */
const START = 1;
const BREAK = 1.9;
/** Milliseconds of the way there. */
const SLIDE = 900;

interface Props {
  readonly front: Front;
  readonly h: number | undefined;
  readonly keep: (h: number) => void;
}

/** Break a theorem: one slider, the worst function there is for its step size, and the bound on one axis with it. */
export function Hero({ front, h: remembered, keep }: Props) {
  const { frames } = front;
  const nearest = (h: number): Frame => frames.reduce((a, b) => (Math.abs(b.h - h) < Math.abs(a.h - h) ? b : a));
  const [goal, setGoal] = useState(() => nearest(remembered ?? START));
  const [shown, setShown] = useState<Frame>(goal);
  const [ball, setBall] = useState(() => (isStill() ? worstStep(goal) : 0));
  const motion = useMotion();
  const current = useRef(shown);
  current.current = shown;

  const roll = (frame: Frame): void => {
    const end = worstStep(frame);
    if (isStill()) {
      setBall(end);
      return;
    }
    motion.run((elapsed) => {
      const k = Math.min(end, elapsed / stepTime(10));
      setBall(k);
      return k < end;
    });
  };
  /** The function bends into the one that is worst for this step size. */
  const settle = (frame: Frame, then?: () => void): void => {
    setGoal(frame);
    setBall(worstStep(frame));
    if (isStill()) {
      setShown(frame);
      return;
    }
    motion.run(() => {
      const isNear = distance(current.current, frame) < 0.004;
      setShown(isNear ? frame : blended(current.current, frame, 0.25));
      if (isNear) then?.();
      return !isNear;
    });
  };
  const slideTo = (h: number): void => {
    const from = goal.h;
    const end = nearest(h);
    keep(end.h);
    if (isStill()) {
      settle(end);
      return;
    }
    motion.run((elapsed) => {
      const part = Math.min(1, elapsed / SLIDE);
      const frame = nearest(from + (h - from) * part * part * (3 - 2 * part));
      setGoal(frame);
      setBall(worstStep(frame));
      setShown(blended(current.current, frame, 0.3));
      if (part === 1) settle(end, () => roll(end));
      return part < 1;
    });
  };
  useEffect(() => roll(goal), []);

  const isBroken = goal.zone === 'broken';
  const { word, says } = reading(goal);
  const share = (h: number): number => (h - frames[0].h) / (frames[frames.length - 1].h - frames[0].h);
  const zoneEnd = (zones: readonly string[]): number =>
    share(Math.max(...frames.filter(({ zone }) => zones.includes(zone)).map(({ h }) => h)));
  const zones = [zoneEnd(['proved']), zoneEnd(['proved', 'still true'])] as const;
  return (
    <section class="hero" aria-labelledby="title">
      <div class="two head">
        <h1 id="title">Break a theorem</h1>
        <p class="lead">
          <strong>Gradient descent guarantees:</strong> after <i>k</i> steps, at most this far above the minimum of any
          smooth convex function. Increase the step size to violate the bound.
        </p>
      </div>
      <div class="two caption">
        <p>{isBroken ? 'A counterexample' : 'The worst-case function'}, and the steps on it</p>
        <div>
          <a class="claimed" href={hashOf('theorem', front.id)}>
            <span class="sr">The theorem:</span>
            <Formula text={front.math} />
          </a>
          <Legend run="this run" />
        </div>
      </div>
      <Figure
        sides={sidesOf(shown, isBroken)}
        picture={shown.picture}
        isGap
        ball={ball}
        pick={(k) => {
          motion.stop();
          setShown(goal);
          setBall(k);
        }}
        says={says}
        small={[112, 148]}
      />
      <div class="two control">
        <div class={isBroken ? 'verdict broken' : 'verdict'} role="status">
          <b>{word}</b>
          <p>{says}</p>
        </div>
        <div class="pull">
          <button type="button" class="main" onClick={() => slideTo(isBroken ? START : BREAK)}>
            {isBroken ? 'Reset' : 'Break it'}
          </button>
          <Slider
            label="Step size"
            value={goal.h}
            min={frames[0].h}
            max={frames[frames.length - 1].h}
            step={0.05}
            shown={
              <>
                <i>h</i> = {goal.h.toFixed(2)}
              </>
            }
            spoken={`h = ${goal.h.toFixed(2)}, ${goal.zone}`}
            zones={zones}
            isBroken={isBroken}
            set={(h) => {
              const frame = nearest(h);
              settle(frame);
              keep(frame.h);
            }}
            rest={() => settle(goal, () => roll(goal))}
          />
          <div class="zones" aria-hidden="true">
            <span style={{ left: 0 }}>proved</span>
            <span style={{ left: thumbAt(zones[0]) }}>still true</span>
            <span style={{ left: thumbAt(zones[1]) }}>broken</span>
          </div>
          <p class={isBroken ? 'short broken' : 'short'} aria-hidden="true">
            <b>{word}.</b> {says}
          </p>
        </div>
      </div>
    </section>
  );
}

function sidesOf({ gaps, bounds }: Frame, isBroken: boolean): PlottedSides {
  return {
    at: gaps.map((_, k) => k),
    measured: gaps,
    bound: bounds,
    broken: gaps.map((gap, k) => gap > bounds[k] * (1 + 1e-6)),
    runs: [],
    is: '<=',
    index: 'steps k',
    isIndexLog: false,
    never: isBroken ? undefined : 'excluded by the bound',
  };
}

/** The step that comes closest to the bound, or is furthest beyond it; the first of equals. */
function worstStep({ gaps, bounds }: Frame): number {
  const ratio = (k: number): number => gaps[k] / bounds[k];
  return gaps.reduce((best, _, k) => (k > 0 && (best === 0 || ratio(k) > ratio(best) * (1 + 1e-6)) ? k : best), 0);
}

function reading(frame: Frame): { word: string; says: string } {
  const { gaps, bounds, zone, h } = frame;
  const k = worstStep(frame);
  if (zone === 'broken')
    return {
      word: 'Violated',
      says: `After ${stepsText(k)} the gap is ${beyondText(gaps[k] / bounds[k])} the bound${h >= 2 ? ', and it does not converge' : ''}.`,
    };
  if (zone === 'still true')
    return {
      word: 'Still true',
      says: 'The theorem assumes h ≤ 1. The formula remains valid for somewhat larger step sizes.',
    };
  return {
    word: 'It holds, and is attained',
    says: `After ${stepsText(k)} the gap is ${numberText(gaps[k])}, exactly what the bound allows. No smooth convex function does worse.`,
  };
}

type Numbers = readonly (number | null)[];

function mixed(a: Numbers, b: Numbers, part: number): number[] {
  return b.map((value, i) => (a[i] ?? value ?? 0) + ((value ?? 0) - (a[i] ?? value ?? 0)) * part);
}

/** A picture on the way from one frame to another; only what one sees at rest was run. */
function blended(a: Frame, b: Frame, part: number): Frame {
  const [one, other] = [a.picture, b.picture];
  const between = (x: number, y: number): number => x + (y - x) * part;
  const picture: Curve = {
    ...other,
    from: between(one.from, other.from),
    to: between(one.to, other.to),
    values: mixed(one.values, other.values, part),
    runs: [mixed(one.runs[0], other.runs[0], part)],
    heights: mixed(one.heights, other.heights, part),
  };
  return { ...b, picture, gaps: mixed(a.gaps, b.gaps, part), bounds: mixed(a.bounds, b.bounds, part) };
}

function distance(a: Frame, b: Frame): number {
  return Math.max(...b.gaps.map((gap, k) => Math.abs(gap - a.gaps[k]) / Math.max(...b.gaps)));
}
