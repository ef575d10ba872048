/** Plots the bounds of several methods on common axes. */

import { lineThrough, type PixelPoint } from './paths.js';
import { finite, logarithmic, numberText } from './scale.js';
import { useWidth } from './useWidth.js';

export interface Baseline {
  /** The label on its line and in the list next to the plot. */
  readonly tag: string;
  readonly bounds: readonly (number | null)[];
  readonly isBest: boolean;
}

interface Props {
  readonly steps: readonly number[];
  readonly baselines: readonly Baseline[];
  /** The index of the highlighted iteration. */
  readonly at: number;
  readonly summary: string;
}

const [LEFT, RIGHT, FOOT] = [56, 22, 32];
/** The lower end of the vertical axis. */
const MIN_VALUE = 1e-10;
/** The smallest distance between labels, in pixels. */
const LABEL_SPACING = 25;

/**
 * Draws each bound against the iterations on log-log axes, with a letter on its line. A lower line is a better
 * guarantee.
 */
export function Baselines({ steps, baselines, at, summary }: Props) {
  const [host, width] = useWidth();
  const height = Math.min(300, Math.max(220, innerHeight * 0.34));
  const values = baselines.flatMap(({ bounds }) => bounds).filter(finite);
  const low = Math.max(MIN_VALUE, Math.min(...values) / 1.5);
  const top = Math.min(10, Math.max(...values, low * 10) * 1.3);
  const x = logarithmic({ from: steps[0], to: steps[steps.length - 1], low: LEFT, high: width - RIGHT }, 5);
  const y = logarithmic({ from: low, to: top, low: height - FOOT, high: 12 }, 5);
  const pointsOf = ({ bounds }: Baseline): PixelPoint[] =>
    bounds.flatMap((value, i): PixelPoint[] => (finite(value) ? [[x(steps[i]), Math.min(y(value), 3 * height)]] : []));
  const tags: { point: PixelPoint; baseline: Baseline }[] = [];
  for (const baseline of baselines) {
    const visiblePoints = pointsOf(baseline).filter(([, py]) => py > 8 && py < height - FOOT - 12);
    const isFree = ([px, py]: PixelPoint): boolean =>
      tags.every(({ point: [qx, qy] }) => Math.hypot(px - qx, py - qy) > LABEL_SPACING);
    const point = visiblePoints.findLast(isFree) ?? visiblePoints.at(-1);
    if (point) tags.push({ point, baseline });
  }
  return (
    <div ref={host} class="baselines">
      {width > 0 && (
        <svg viewBox={`0 0 ${width} ${height}`} width={width} height={height} role="img" aria-label={summary}>
          <defs>
            <clipPath id="baselines">
              <rect x={LEFT} y={0} width={Math.max(0, width - LEFT)} height={height - FOOT} />
            </clipPath>
          </defs>
          {y.ticks.map((tick) => (
            <g key={tick}>
              <path class="grid" d={`M${LEFT} ${y(tick)}H${width - RIGHT}`} />
              <text x={LEFT - 9} y={y(tick) + 5} text-anchor="end">
                {numberText(tick)}
              </text>
            </g>
          ))}
          {x.ticks.map((tick) => (
            <text key={tick} x={x(tick)} y={height - 10} text-anchor="middle">
              {tick.toLocaleString('en')}
            </text>
          ))}
          <path class="leader" d={`M${x(steps[at])} 8V${height - FOOT}`} />
          <g clip-path="url(#baselines)">
            {baselines.map((baseline) => (
              <path key={baseline.tag} class={baseline.isBest ? 'run' : 'other'} d={lineThrough(pointsOf(baseline))} />
            ))}
          </g>
          {tags.map(({ point: [px, py], baseline: { tag, isBest } }) => (
            <g key={tag}>
              <circle class={isBest ? 'tag best' : 'tag'} cx={px} cy={py} r={10} />
              <text class="strong" x={px} y={py + 4.5} text-anchor="middle">
                {tag}
              </text>
            </g>
          ))}
        </svg>
      )}
    </div>
  );
}

/** Returns the bound at an index, or at the last earlier index at which it applies. */
export function boundAt(bounds: readonly (number | null)[], at: number): number | undefined {
  return bounds.slice(0, at + 1).findLast(finite) ?? undefined;
}

/** Returns the letter that labels a line: A, B, C and so on. */
export const tagOf = (index: number): string => String.fromCharCode(65 + index);
