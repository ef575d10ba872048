/** Plots the measured quantity and its bound against the iterations. */

import { AxisTitle } from './AxisTitle.tsx';
import { crossAt, lineThrough, type PixelPoint, smoothThrough, stepsThrough } from './paths.ts';
import { type AxisScale, finite, numberText } from './scale.ts';
import type { PlottedSides } from './sides.ts';

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly w: number;
  readonly h: number;
}

interface Props {
  readonly box: Box;
  readonly sides: PlottedSides;
  readonly x: AxisScale;
  readonly y: AxisScale;
  /** The position of the marker as an index into `sides.at`. It is fractional during an animation. */
  readonly markerIndex: number;
  /** Whether to dim the points that the marker has not reached yet. A plot against a parameter dims nothing. */
  readonly dimsLaterPoints: boolean;
  /** Whether all violations lie outside the theorem's hypotheses. */
  readonly isOutsideOnly?: boolean;
  readonly em: number;
  readonly clip: string;
}

/** With more points than this, the dots would overlap. */
const MAX_DOTS = 60;
/** A run that is closer than this many pixels touches its bound. */
const TOUCHING = 6;

/** Draws the course of a run as dots, and its bound as a dashed line. */
export function Course({ box, sides, x, y, markerIndex, dimsLaterPoints, isOutsideOnly, em, clip }: Props) {
  // `quantiles` enclose most of the runs, whereas `band` is the confidence band of their mean.
  const { at, measured, bound, violated, most: quantiles, band, regionLabel, is: relation } = sides;
  const toPixels = (values: readonly (number | null)[]): PixelPoint[] =>
    at.map((k, i) => [x(k), finite(values[i]) ? clamped(y(values[i]), box) : Number.NaN]);
  const seen = toPixels(measured);
  const limit = toPixels(bound);
  const visible = limit.filter(([, py]) => finite(py));
  // The bound is not smoothed for an equality, or if the run touches it, since the run would seem to cross a curve.
  const isStraight = relation === '=' || seen.some(([, py], i) => i > 0 && Math.abs(py - limit[i][1]) < TOUCHING);
  const dash = relation === '<=>' ? stepsThrough(visible) : isStraight ? lineThrough(visible) : smoothThrough(visible);
  const here = seen[Math.min(at.length - 1, Math.round(markerIndex))];
  const first = violated.indexOf(true);
  /** A violation by an infinite value is marked at the upper edge. */
  const crossed = ([px, py]: PixelPoint): PixelPoint => [px, finite(py) ? py : box.y];
  const crosses = apart(seen, violated);
  const free = freeCorner(box, limit, relation);
  return (
    <g>
      <Axes box={box} x={x} y={y} index={sides.index} em={em} nameOf={relation === '<=>' ? truthText : numberText} />
      <AxisTitle box={box} text={sides.measure} em={em} indent={50 * em} />
      <g clip-path={`url(#${clip})`}>
        {regionLabel && visible.length > 1 && (
          <path class="never" d={`${dash}V${relation === '>=' ? box.y + 3 * box.h : box.y - 2 * box.h}H${box.x}Z`} />
        )}
        {quantiles && (
          <path class="band" d={`${lineThrough(toPixels(quantiles[0]))}${returnPath(toPixels(quantiles[1]))}`} />
        )}
        {band && <path class="band" d={`${lineThrough(toPixels(band[0]))}${returnPath(toPixels(band[1]))}`} />}
        {relation !== '<=>' && <path class="run" d={lineThrough(seen)} />}
        {/* The bound is drawn last, so that it is visible where it is attained. */}
        <path class="bound" d={dash} />
        {seen.map((point, i) =>
          violated[i]
            ? crosses.has(i) && (
                <path
                  key={i}
                  class={dimsLaterPoints && i > markerIndex ? 'cross later' : 'cross'}
                  d={crossAt(crossed(point), 5)}
                />
              )
            : at.length <= MAX_DOTS &&
              finite(point[1]) && (
                <circle
                  key={i}
                  class={dimsLaterPoints && i > markerIndex ? 'dot later' : 'dot'}
                  cx={point[0]}
                  cy={point[1]}
                  r={at.length > 24 ? 3 : 4.5}
                />
              ),
        )}
        {here && finite(here[1]) && (
          <circle
            class={violated[Math.round(markerIndex)] ? 'ball bad' : 'ball'}
            cx={between(seen, markerIndex, 0)}
            cy={between(seen, markerIndex, 1)}
            r={7 * em}
          />
        )}
      </g>
      {first >= 0 ? (
        <text
          class="t-break halo"
          x={Math.min(seen[first][0] + 14, box.x + box.w - (isOutsideOnly ? 145 : 120) * em)}
          y={Math.min(Math.max(crossed(seen[first])[1] - 12, box.y + 14 * em), box.y + box.h - 8)}
        >
          {isOutsideOnly
            ? 'outside the theorem'
            : relation === '>='
              ? 'below the bound'
              : relation === '<='
                ? 'above the bound'
                : 'both sides differ'}
        </text>
      ) : (
        regionLabel &&
        free && (
          <text class="strong halo" x={free[0]} y={free[1]} text-anchor={free[2]}>
            {regionLabel}
          </text>
        )
      )}
    </g>
  );
}

/** The smallest distance between two crosses, in pixels. */
const CROSS_SPACING = 16;

/** Selects the violations that get a cross: the first, and each that is far enough from the previous one. */
function apart(points: readonly PixelPoint[], violated: readonly boolean[]): ReadonlySet<number> {
  const marked: number[] = [];
  for (const [i, [px]] of points.entries())
    if (violated[i] && (marked.length === 0 || px - points[marked.at(-1)!][0] >= CROSS_SPACING)) marked.push(i);
  return new Set(marked);
}

/** Finds a position for a label in the region that the bound excludes. */
function freeCorner(
  { x, y, w, h }: Box,
  limit: readonly PixelPoint[],
  relation: string,
): [number, number, 'end' | 'start'] | undefined {
  const at = (fraction: number): number => limit[Math.round(fraction * (limit.length - 1))]?.[1] ?? y;
  if (relation === '>=') return at(0.9) < y + h - 40 ? [x + w - 10, y + h - 14, 'end'] : undefined;
  if (at(0.75) > y + 44) return [x + w - 10, y + 26, 'end'];
  return at(0.2) > y + 44 ? [x + 12, y + 26, 'start'] : undefined;
}

/** Returns the SVG path that completes a band: it goes back along these points, and closes the shape. */
function returnPath(points: readonly PixelPoint[]): string {
  const back = lineThrough([...points].reverse().filter(([, y]) => finite(y)));
  return back ? `${back.replace('M', 'L')}Z` : '';
}

/** Values far outside are drawn just outside, so that paths stay short. */
function clamped(y: number, box: Box): number {
  return Math.min(box.y + 3 * box.h, Math.max(box.y - 2 * box.h, y));
}

/** A coordinate at a fractional position. */
export function between(points: readonly PixelPoint[], position: number, axis: 0 | 1): number {
  const base = Math.min(points.length - 1, Math.floor(position));
  const next = points[Math.min(points.length - 1, base + 1)];
  const part = position - base;
  // The next point may be outside the figure, or undefined.
  if (!Number.isFinite(next[axis])) return points[base][axis];
  return points[base][axis] + (next[axis] - points[base][axis]) * eased(part);
}

export function eased(part: number): number {
  return part * part * (3 - 2 * part);
}

interface AxesProps {
  readonly box: Box;
  readonly x: AxisScale;
  readonly y: AxisScale;
  readonly index: string;
  readonly em: number;
  /** Formats a tick of the vertical axis. */
  readonly nameOf: (height: number) => string;
}

const truthText = (height: number): string => ({ 0: 'false', 1: 'true' })[height] ?? '';

function Axes({ box, x, y, index, em, nameOf }: AxesProps) {
  const bottom = box.y + box.h;
  const [, label, symbol] = /^(.*?)((?<=^| )\p{L})?$/u.exec(index)!;
  return (
    <g>
      {y.ticks.map((tick) => (
        <g key={tick}>
          {tick !== 0 && <path class="grid" d={`M${box.x} ${y(tick)}H${box.x + box.w}`} />}
          <text x={box.x - 10} y={y(tick) + 5} text-anchor="end">
            {nameOf(tick)}
          </text>
        </g>
      ))}
      {x.ticks.map((tick) => (
        <text key={tick} x={x(tick)} y={bottom + 20 * em} text-anchor="middle">
          {numberText(tick)}
        </text>
      ))}
      <path class="axis" d={`M${box.x} ${bottom}H${box.x + box.w}`} />
      <text x={box.x + box.w} y={bottom + 40 * em} text-anchor="end">
        {label}
        {symbol && <tspan class="v">{symbol}</tspan>}
      </text>
    </g>
  );
}
