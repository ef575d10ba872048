/** Plots the worst case of a schedule that is stopped early. */

import type { ScheduleCurve } from '../../../api/scheduleCurve.js';
import { lineThrough, type PixelPoint } from '../figure/paths.js';
import { linear } from '../figure/scale.js';
import { useWidth } from '../figure/useWidth.js';

interface Props {
  readonly own?: ScheduleCurve;
  readonly best: ScheduleCurve;
  readonly summary: string;
}

const [LEFT, RIGHT] = [54, 14];
/** The upper end of the vertical axis, in multiples of the final worst case of linear decay. */
const MAX_RATIO = 3.2;

/** Draws the worst case after each step for the reader's schedule (`own`), and for linear decay (`best`). */
export function Stopped({ own, best, summary }: Props) {
  const [host, width] = useWidth();
  const height = width < 520 ? 190 : Math.min(280, innerHeight * 0.31);
  const x = linear({ from: 0, to: 100, low: LEFT, high: width - RIGHT }, 4);
  const y = linear({ from: 0, to: MAX_RATIO, low: height - 36, high: 14 }, 3);
  const points = ({ stopped }: ScheduleCurve): (PixelPoint | undefined)[] =>
    stopped.map(([step, worst]) => (worst > MAX_RATIO ? undefined : [x(step), y(worst)]));
  const end = own?.stopped.at(-1);
  return (
    <div ref={host}>
      {width > 0 && (
        <svg viewBox={`0 0 ${width} ${height}`} width={width} height={height} role="img" aria-label={summary}>
          {[1, 2, 3].map((value) => (
            <g key={value}>
              <path class="grid" d={`M${LEFT} ${y(value)}H${width - RIGHT}`} />
              <text x={LEFT - 15} y={y(value) + 5} text-anchor="end">
                {value}
              </text>
            </g>
          ))}
          <path class="axis" d={`M${LEFT} ${y(0)}H${width - RIGHT}`} />
          {x.ticks.map((step) => (
            <text key={step} x={x(step)} y={y(0) + 20} text-anchor={step === 100 ? 'end' : 'middle'}>
              {step}
              {step > 0 && ' %'}
            </text>
          ))}
          <path class="other" d={lineThrough(points(best))} />
          {own && <path class="run" d={lineThrough(points(own))} />}
          {end && <circle class="ball" cx={x(end[0])} cy={y(Math.min(end[1], MAX_RATIO))} r={7} />}
          <text class="strong halo" x={width - RIGHT} y={24} text-anchor="end">
            worst loss if you stopped here
          </text>
        </svg>
      )}
    </div>
  );
}
