/**
 * The editor in which the reader shapes a learning-rate schedule by dragging its knots, which are evenly spaced control
 * points.
 */

import { useRef } from 'preact/hooks';
import { lineThrough, type PixelPoint } from '../figure/paths.js';
import { linear } from '../figure/scale.js';
import { useWidth } from '../figure/useWidth.js';
import { KNOTS } from './rates.js';

interface Props {
  readonly rates: readonly number[];
  readonly knots: readonly number[];
  readonly set: (knot: number, value: number) => void;
}

const [LEFT, RIGHT, TOP] = [54, 14, 16];
const KEY_STEP = 0.05;
/** The largest number of points on the curve. */
const POINTS = 500;

/** Plots the learning rate. Each knot is also a slider for the keyboard. */
export function Editor({ rates, knots, set }: Props) {
  const [host, width] = useWidth();
  const dragged = useRef<number | undefined>(undefined);
  const height = width < 520 ? 190 : Math.min(280, innerHeight * 0.31);
  const x = linear({ from: 0, to: 1, low: LEFT, high: width - RIGHT }, 4);
  const y = linear({ from: 0, to: 1, low: height - TOP, high: TOP }, 2);
  const every = Math.ceil(rates.length / POINTS);
  const path = rates.flatMap((rate, k): PixelPoint[] => (k % every === 0 ? [[x(k / rates.length), y(rate)]] : []));
  const all: PixelPoint[] = [...path, [x(1), y(knots[KNOTS - 1])]];
  const move = (event: PointerEvent): void => {
    const bounds = host.current!.getBoundingClientRect();
    const value = 1 - (event.clientY - bounds.top - TOP) / (height - 2 * TOP);
    if (dragged.current !== undefined) set(dragged.current, clamped(value));
  };
  const startDrag = (event: PointerEvent): void => {
    const bounds = host.current!.getBoundingClientRect();
    const isKnot = (event.target as Element).closest('[data-knot]') !== null;
    // A touch that misses the knots scrolls the page.
    if (event.pointerType === 'touch' && !isKnot) return;
    const fraction = (event.clientX - bounds.left - LEFT) / (width - LEFT - RIGHT);
    dragged.current = Math.max(0, Math.min(KNOTS - 1, Math.round(fraction * (KNOTS - 1))));
    host.current!.setPointerCapture(event.pointerId);
    event.preventDefault();
    move(event);
  };
  const onKey = (event: KeyboardEvent, knot: number): void => {
    const by = { ArrowUp: KEY_STEP, ArrowDown: -KEY_STEP, PageUp: 4 * KEY_STEP, PageDown: -4 * KEY_STEP }[event.key];
    const next = { ArrowLeft: knot - 1, ArrowRight: knot + 1 }[event.key];
    if (by !== undefined) set(knot, clamped(knots[knot] + by));
    else if (next !== undefined)
      host.current!.querySelector<SVGElement>(`circle[data-knot="${next}"][tabindex]`)?.focus();
    else return;
    event.preventDefault();
  };
  return (
    <div
      ref={host}
      class="editor"
      onPointerDown={startDrag}
      onPointerMove={move}
      onPointerUp={() => {
        dragged.current = undefined;
      }}
    >
      {width > 0 && (
        <svg viewBox={`0 0 ${width} ${height}`} width={width} height={height} role="presentation">
          <path class="grid" d={`M${LEFT} ${y(1)}H${width - RIGHT}M${LEFT} ${y(0.5)}H${width - RIGHT}`} />
          <path class="axis" d={`M${LEFT} ${y(0)}H${width - RIGHT}`} />
          <text x={LEFT - 15} y={y(0) + 5} text-anchor="end">
            0
          </text>
          <text x={LEFT - 15} y={y(1) + 5} text-anchor="end">
            peak
          </text>
          <path class="other" d={`M${x(0)} ${y(1)}L${x(1)} ${y(0)}`} />
          <path class="band" d={`${lineThrough(all)}L${x(1)} ${y(0)}L${x(0)} ${y(0)}Z`} />
          <path class="run" d={lineThrough(all)} />
          {knots.map((value, i) => {
            const position = { cx: x(i / (KNOTS - 1)), cy: y(value), 'data-knot': i };
            return (
              <g key={i}>
                <circle {...position} r={17} class="grip" />
                <circle
                  {...position}
                  r={7.5}
                  class="knot"
                  tabindex={0}
                  role="slider"
                  aria-orientation="vertical"
                  aria-valuemin={0}
                  aria-valuemax={100}
                  aria-valuenow={Math.round(value * 100)}
                  aria-valuetext={`${Math.round(value * 100)} % of the peak`}
                  aria-label={`after ${i * 10} % of the run`}
                  onKeyDown={(event) => onKey(event, i)}
                />
              </g>
            );
          })}
        </svg>
      )}
    </div>
  );
}

const clamped = (value: number): number => Math.max(0, Math.min(1, value));
