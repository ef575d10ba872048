/** Draws a claim that compares one measured number with its bound, so that there is no curve to plot. */

import { AxisTitle } from './AxisTitle.tsx';
import type { Box } from './Course.tsx';
import { crossAt } from './paths.ts';
import { type AxisScale, finite, numberText } from './scale.ts';
import type { PlottedSides } from './sides.ts';

interface Props {
  readonly box: Box;
  readonly sides: PlottedSides;
  readonly y: AxisScale;
  readonly em: number;
}

/** Draws a small dot for each run, a large one for the measured number, and the bound as a line. */
export function Gauge({ box, sides, y, em }: Props) {
  const value = sides.measured[0];
  const bound = sides.bound[0];
  const middle = box.x + box.w / 2;
  const runs = sides.runs.map(([run]) => run).filter(finite);
  const isViolated = sides.violated[0];
  return (
    <g>
      <AxisTitle box={box} text={sides.measure} em={em} />
      <path class="axis" d={`M${box.x} ${box.y + box.h}H${box.x + box.w}`} />
      {finite(bound) && <path class="bound" d={`M${box.x} ${y(bound)}H${box.x + box.w}`} />}
      {runs.map((run, i) => (
        <circle key={i} class="one" cx={middle + (((i * 37) % 100) / 100 - 0.5) * box.w * 0.5} cy={y(run)} r={5} />
      ))}
      {finite(value) &&
        (isViolated ? (
          <path class="cross" d={crossAt([middle, y(value)], 8)} />
        ) : (
          <circle class="ball" cx={middle} cy={y(value)} r={9 * em} />
        ))}
      {finite(bound) && (
        <text class="strong halo" x={box.x} y={y(bound) - 9}>
          {sides.is === '=' ? 'claimed' : 'bound'}
          {sides.is !== '<=>' && ` ${numberText(bound)}`}
        </text>
      )}
      <text x={middle} y={box.y + box.h + 24 * em} text-anchor="middle">
        {runs.length > 0
          ? 'each run, and the claimed bound'
          : `measured here${finite(value) && sides.is !== '<=>' ? `: ${numberText(value)}` : ''}`}
      </text>
    </g>
  );
}
