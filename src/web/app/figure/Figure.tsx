/**
 * The figure of a theorem, in two panels. The left one is a picture of the problem, such as the graph of f with the
 * iterates on it. The right one plots both sides of the claim, the measured quantity and its bound, against the
 * iterations.
 *
 * Some claims compare only one pair of numbers, for example after the last iteration. The right panel then plots that
 * pair against the parameter of a slider instead.
 */

import { useId } from 'preact/hooks';
import type { Picture } from '../../session/picture.ts';
import { TITLE_HEIGHT } from './AxisTitle.tsx';
import { type Box, Course } from './Course.tsx';
import { Gauge } from './Gauge.tsx';
import { CurvePicture, OtherPicture, rolling } from './Pictures.tsx';
import { finite, linear, logarithmic } from './scale.ts';
import { type PlottedSides, scaleOf, verticalOf } from './sides.ts';
import { useWidth } from './useWidth.ts';

interface Props {
  readonly sides: PlottedSides;
  readonly picture?: Picture;
  /**
   * For a claim that compares only one pair of numbers: both sides for each value of a slider, the slider's current
   * value, and whether all violations lie outside the hypotheses.
   */
  readonly parameterSweep?: { readonly sides: PlottedSides; readonly at: number; readonly isOutsideOnly: boolean };
  /** Whether the measured quantity is the gap f(x) - f*. Both panels then share their vertical axis. */
  readonly isGap: boolean;
  /** The position of the marker, as an index into `sides.at`. `pick` moves the marker to the pointer. */
  readonly markerIndex: number;
  readonly pick?: (position: number) => void;
  /** A description for screen readers. */
  readonly summary: string;
  /** The upper end of the shared axis during an animation. */
  readonly top?: number;
  /** Heights of the panels on narrow screens. */
  readonly small?: readonly [left: number, right: number];
}

/** From this width in pixels on, the panels are side by side. */
const SIDE_BY_SIDE_WIDTH = 640;
/** A smaller width occurs only while the page is being laid out. */
const MIN_WIDTH = 160;
/** The largest height of a panel, as a fraction of the screen. */
const MAX_SCREEN_FRACTION = 0.42;
const PANEL_HEIGHT = 330;

/** Draws the problem on the left, and the measured quantity with its bound on the right. */
export function Figure({
  sides,
  picture,
  parameterSweep,
  isGap,
  markerIndex,
  pick,
  summary,
  top,
  small = [150, 180],
}: Props) {
  const [container, width] = useWidth();
  const id = useId();
  const em = Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16;
  const isSinglePair = sides.at.length <= 1;
  const isWide = width >= SIDE_BY_SIDE_WIDTH;
  // A single pair of numbers is plotted against the slider's parameter, if there is a slider.
  const sweep = isSinglePair ? parameterSweep : undefined;
  const hasRight = !isSinglePair || sweep !== undefined;
  // A single number needs no panel of its own, but several runs do, to show their spread.
  const isSpread = isSinglePair && sides.runs.length > 1;
  const hasLeft = picture !== undefined || isSpread || !hasRight;
  const isLeftOnly = !hasRight && !picture;
  const { left, right, height } = layout(width, { isWide, hasLeft, isLeftOnly, em, small });
  const plotted = sweep?.sides ?? sides;
  const sharesAxis = isGap && picture?.kind === 'curve' && !isSinglePair;
  const dataRange = verticalOf(sweep ? joined(sides, sweep.sides) : sides, sharesAxis);
  const range = sharesAxis && top !== undefined ? { isLog: false, from: 0, to: top } : dataRange;
  const yScale = scaleOf(range, [right.y + right.h, right.y], isWide ? 4 : 3);
  const sharesLinearAxis = sharesAxis && !range.isLog;
  // Stacked panels each need their own copy of the axis.
  const leftScale = isWide ? yScale : scaleOf(range, [left.y + left.h, left.y], 3);
  const { at } = plotted;
  const xScale = horizontalScale(plotted, right, isWide ? 10 : 5);
  const position = sweep ? nearest(at, sweep.at) : Math.min(markerIndex, at.length - 1);
  const row = Math.floor(position);
  // During an animation the marker lies between two rows, so its iteration is interpolated.
  const rowSpacing = (at[row + 1] ?? at[row]) - at[row];
  const step = isSinglePair ? 0 : at[row] + (position - row) * rowSpacing;
  const isViolated = plotted.violated[Math.round(position)] ?? false;
  const currentBound = plotted.bound[row];
  const pictureProps = { step, isViolated, em, clip: `${id}a` };
  // With a shared axis, a line joins the iterate on the graph of f to its gap in the right panel.
  let markerPosition: ReturnType<typeof rolling> | undefined;
  if (sharesLinearAxis && picture) {
    const pictureScale = linear({ from: picture.from, to: picture.to, low: left.x, high: left.x + left.w }, 2);
    markerPosition = rolling(picture, step, pictureScale, yScale);
  }
  const moveMarker = (event: PointerEvent): void => {
    if (!pick || isSinglePair) return;
    const bounds = container.current!.getBoundingClientRect();
    const pointerX = event.clientX - bounds.left;
    if (pointerX < right.x - 12 || event.clientY - bounds.top < right.y - 10) return;
    pick(nearest(at.map(xScale), pointerX));
  };
  const leftPanel = () => {
    if (!picture) return hasLeft && <Gauge box={left} sides={sides} y={leftScale} em={em} />;
    if (picture.kind !== 'curve') return <OtherPicture {...pictureProps} box={left} picture={picture} />;
    return (
      <CurvePicture
        {...pictureProps}
        box={left}
        picture={picture}
        shared={sharesLinearAxis ? leftScale : undefined}
        ceiling={sharesLinearAxis && finite(currentBound) && currentBound < range.to ? currentBound : undefined}
      />
    );
  };
  return (
    <div ref={container} class="figure" onPointerMove={moveMarker}>
      {width > MIN_WIDTH && (
        <svg viewBox={`0 0 ${width} ${height}`} width={width} height={height} role="img" aria-label={summary}>
          <defs>
            <Clip id={`${id}a`} box={left} />
            <Clip id={`${id}b`} box={right} />
          </defs>
          {leftPanel()}
          {hasRight && (
            <Course
              box={right}
              sides={plotted}
              x={xScale}
              y={yScale}
              markerIndex={position}
              dimsLaterPoints={!isSinglePair}
              isOutsideOnly={sweep?.isOutsideOnly}
              em={em}
              clip={`${id}b`}
            />
          )}
          {isWide && markerPosition && (
            <path
              class={isViolated ? 'leader bad' : 'leader'}
              d={`M${markerPosition[0]} ${markerPosition[1]}H${xScale(step)}`}
            />
          )}
        </svg>
      )}
    </div>
  );
}

/** Maps the iterations or parameter values to the width of a panel, with at most `count` ticks. */
function horizontalScale(
  { at, isIndexLog }: Props['sides'],
  box: { readonly x: number; readonly w: number },
  count: number,
) {
  const ends = { from: at[0], to: at[at.length - 1], low: box.x, high: box.x + box.w };
  // An axis of integers gets no fractional ticks.
  const most = at.every(Number.isInteger) ? Math.min(count, ends.to - ends.from) : count;
  return (isIndexLog ? logarithmic : linear)(ends, Math.max(1, most));
}

function Clip({ id, box }: { readonly id: string; readonly box: Box }) {
  return (
    <clipPath id={id}>
      <rect x={box.x - 8} y={box.y - 8} width={box.w + 16} height={box.h + 9} />
    </clipPath>
  );
}

interface LayoutOptions {
  readonly isWide: boolean;
  readonly hasLeft: boolean;
  /** Whether there is only the left panel, as for a single comparison. */
  readonly isLeftOnly: boolean;
  readonly em: number;
  readonly small: readonly [number, number];
}

/** Lays out the panels side by side, or stacked on a narrow screen. */
function layout(
  width: number,
  { isWide, hasLeft, isLeftOnly, em, small }: LayoutOptions,
): { left: Box; right: Box; height: number } {
  const foot = 46 * em;
  const y = 12 + TITLE_HEIGHT * em;
  const tall = isWide ? Math.min(PANEL_HEIGHT * em, innerHeight * MAX_SCREEN_FRACTION) : small[0];
  const axis = 56 * em;
  if (isLeftOnly) {
    const box = { x: 4, y, w: width - 8, h: small[0] };
    return { left: box, right: box, height: y + box.h + foot };
  }
  if (!hasLeft) {
    const right = { x: axis, y, w: width - axis - 8, h: isWide ? tall : small[1] + 40 };
    return { left: { x: 0, y, w: 0, h: 0 }, right, height: y + right.h + foot };
  }
  if (isWide) {
    const left = { x: 4, y, w: width * 0.4, h: tall };
    const from = width * 0.4 + 70 * em;
    return { left, right: { x: from, y, w: width - from - 6 * em, h: tall }, height: y + tall + foot };
  }
  const left = { x: axis, y, w: width - axis - 6, h: tall };
  const right = { x: axis, y: 2 * y + tall + foot - 4, w: width - axis - 6, h: small[1] };
  return { left, right, height: right.y + right.h + foot };
}

/** Merges a single comparison with those along a slider, to compute a common vertical axis. */
function joined(single: PlottedSides, all: PlottedSides): PlottedSides {
  return {
    ...all,
    at: [...all.at, Number.NaN],
    measured: [...all.measured, ...single.measured, ...single.runs.flat()],
    bound: [...all.bound, ...single.bound],
  };
}

function nearest(values: readonly number[], target: number): number {
  return values.reduce((best, value, i) => (Math.abs(value - target) < Math.abs(values[best] - target) ? i : best), 0);
}
