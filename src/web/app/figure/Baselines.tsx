import { lineThrough, type PixelPoint } from './paths.js';
import { finite, logarithmic, numberText } from './scale.js';
import { useWidth } from './useWidth.js';

export interface Rival {
  /** The letter that stands on its line and in the list beside it. */
  readonly tag: string;
  readonly bounds: readonly (number | null)[];
  readonly isBest: boolean;
}

interface Props {
  readonly steps: readonly number[];
  readonly rivals: readonly Rival[];
  /** Index of the number of steps that is looked at. */
  readonly at: number;
  readonly says: string;
}

const [LEFT, RIGHT, FOOT] = [56, 22, 32];
/** What is promised below it is shown as nothing left. */
const LEAST = 1e-10;
/** Pixels between letters. */
const APART = 25;

/** Bounds of several methods on one scale: the lowest line promises most. */
export function Rivals({ steps, rivals, at, says }: Props) {
  const [host, width] = useWidth();
  const height = Math.min(300, Math.max(220, innerHeight * 0.34));
  const values = rivals.flatMap(({ bounds }) => bounds).filter(finite);
  const low = Math.max(LEAST, Math.min(...values) / 1.5);
  const top = Math.min(10, Math.max(...values, low * 10) * 1.3);
  const x = logarithmic({ from: steps[0], to: steps[steps.length - 1], low: LEFT, high: width - RIGHT }, 5);
  const y = logarithmic({ from: low, to: top, low: height - FOOT, high: 12 }, 5);
  const pointsOf = ({ bounds }: Rival): PixelPoint[] =>
    bounds.flatMap((value, i): PixelPoint[] => (finite(value) ? [[x(steps[i]), Math.min(y(value), 3 * height)]] : []));
  const tags: { point: PixelPoint; rival: Rival }[] = [];
  for (const rival of rivals) {
    const seen = pointsOf(rival).filter(([, py]) => py > 8 && py < height - FOOT - 12);
    const isFree = ([px, py]: PixelPoint): boolean =>
      tags.every(({ point: [qx, qy] }) => Math.hypot(px - qx, py - qy) > APART);
    const point = seen.findLast(isFree) ?? seen.at(-1);
    if (point) tags.push({ point, rival });
  }
  return (
    <div ref={host} class="rivals">
      {width > 0 && (
        <svg viewBox={`0 0 ${width} ${height}`} width={width} height={height} role="img" aria-label={says}>
          <defs>
            <clipPath id="rivals">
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
          <g clip-path="url(#rivals)">
            {rivals.map((rival) => (
              <path key={rival.tag} class={rival.isBest ? 'run' : 'other'} d={lineThrough(pointsOf(rival))} />
            ))}
          </g>
          {tags.map(({ point: [px, py], rival: { tag, isBest } }) => (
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

/** What is promised after so many steps, or after the last ones before of which something is said. */
export function promisedAt(bounds: readonly (number | null)[], at: number): number | undefined {
  return bounds.slice(0, at + 1).findLast(finite) ?? undefined;
}

/** A, B, C, ... */
export const tagOf = (index: number): string => String.fromCharCode(65 + index);
