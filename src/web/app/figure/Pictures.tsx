/** Draws the problem of a test case: a curve, a contour plot, a spectrum, a graph, or the iterates. */

import { maxOf, minOf } from '../../../common/arrays.ts';
import type { Curve, Graph, Iterates, Picture, Plane, Spectrum } from '../../session/picture.ts';
import { AxisTitle } from './AxisTitle.tsx';
import { type Box, eased } from './Course.tsx';
import { contour, crossAt, lineThrough, type PixelPoint } from './paths.ts';
import { type AxisScale, finite, linear, logarithmic, numberText } from './scale.ts';

/**
 * The props of all pictures. `em` is the font size divided by 16 pixels, and `clip` is the id of the panel's clip path.
 */
interface Common {
  readonly box: Box;
  /** The displayed iteration. It is fractional during an animation. */
  readonly step: number;
  readonly isViolated: boolean;
  readonly em: number;
  readonly clip: string;
}

interface CurveProps extends Common {
  readonly picture: Curve;
  /** The vertical axis, if it is shared with the plot of the gap. */
  readonly shared?: AxisScale;
  /** The bound at this iteration, drawn as a horizontal line. */
  readonly ceiling?: number;
}

/** Draws the graph of a function of one variable, with the iterates on it. */
export function CurvePicture({ box, picture, step, isViolated, em, clip, shared, ceiling }: CurveProps) {
  const { from, to, values, runs, heights, minimizer } = picture;
  const x = linear({ from, to, low: box.x, high: box.x + box.w }, 4);
  const y = shared ?? ownScale(picture, box);
  const toPixels = (i: number): PixelPoint => [
    x(from + ((to - from) * i) / (values.length - 1)),
    finite(values[i]) ? clampedTo(y(values[i]), box) : Number.NaN,
  ];
  const [first] = runs;
  const points = first.map((value, k): PixelPoint | undefined =>
    finite(value) && finite(heights[k]) ? [x(value), y(heights[k])] : undefined,
  );
  const marker = rolling(picture, step, x, y);
  const passed = Math.floor(step);
  const bottom = box.y + box.h;
  const start = first[0];
  return (
    <g>
      <g clip-path={`url(#${clip})`}>
        <path class="curve" d={lineThrough(values.map((_, i) => toPixels(i)))} />
        {ceiling !== undefined && <path class="bound" d={`M${box.x} ${y(ceiling)}H${box.x + box.w}`} />}
        {runs.length === 1 &&
          points.map(
            (point, k) =>
              point && <circle key={k} class={k > passed ? 'dot later' : 'dot'} cx={point[0]} cy={point[1]} r={3.5} />,
          )}
        {runs.slice(runs.length > 1 ? 0 : 1).map((run, i) => {
          const at = run[Math.min(passed, run.length - 1)];
          const height = finite(at) ? heightAt(picture, at) : undefined;
          return height === undefined || !finite(at) ? null : (
            <circle key={i} class="one" cx={x(at)} cy={y(height)} r={5.5} />
          );
        })}
        {runs.length === 1 && marker && (
          <circle class={isViolated ? 'ball bad' : 'ball'} cx={marker[0]} cy={marker[1]} r={9 * em} />
        )}
      </g>
      {ceiling !== undefined && y(ceiling) > box.y + 20 && (
        <text class="strong halo" x={box.x + box.w / 2} y={y(ceiling) - 9} text-anchor="middle">
          bound after {passed} {passed === 1 ? 'step' : 'steps'}
        </text>
      )}
      <path class="axis" d={`M${box.x} ${bottom}H${box.x + box.w}`} />
      <AxisTitle box={box} text={finite(minimizer) ? 'f(x) − f*' : 'f(x)'} em={em} />
      <text class="v halo" x={box.x + box.w} y={bottom - 6} text-anchor="end">
        x
      </text>
      {finite(minimizer) && (
        <g>
          <text x={x(minimizer)} y={bottom + 31 * em} text-anchor="middle">
            minimum
          </text>
          {finite(start) && Math.abs(x(start) - x(minimizer)) > 60 * em && (
            <g>
              <path
                class="axis"
                d={`M${x(minimizer)} ${bottom + 5}v8M${x(start)} ${bottom + 5}v8M${x(minimizer)} ${bottom + 9}H${x(start)}`}
              />
              <text x={x(start)} y={bottom + 31 * em} text-anchor="middle">
                start
              </text>
              <text class="halo v" x={(x(start) + x(minimizer)) / 2} y={bottom + 15} text-anchor="middle">
                D
              </text>
            </g>
          )}
        </g>
      )}
    </g>
  );
}

/** Returns the position of the marker, which moves along the function between two iterates. */
export function rolling(picture: Curve, step: number, x: AxisScale, y: AxisScale): PixelPoint | undefined {
  const [run] = picture.runs;
  const base = Math.min(run.length - 1, Math.floor(step));
  const a = run[base];
  const b = run[Math.min(run.length - 1, base + 1)];
  if (!finite(a)) return undefined;
  const at = finite(b) ? a + (b - a) * eased(step - Math.floor(step)) : a;
  const exact = step === base ? picture.heights[base] : undefined;
  const height = exact ?? heightAt(picture, at);
  return height === undefined ? undefined : [x(at), y(height)];
}

function heightAt({ from, to, values }: Curve, x: number): number | undefined {
  const position = ((x - from) / (to - from)) * (values.length - 1);
  const base = Math.min(values.length - 2, Math.max(0, Math.floor(position)));
  const a = values[base];
  const b = values[base + 1];
  return finite(a) && finite(b) && position >= 0 && position <= values.length - 1
    ? a + (b - a) * (position - base)
    : undefined;
}

/** Chooses the vertical axis of a curve that does not share it with the plot of the gap. */
function ownScale({ heights, values, runs }: Curve, box: Box): AxisScale {
  const ends = [values[0], values[values.length - 1]].filter(finite);
  const start = finite(heights[0]) ? heights[0] : 1;
  // A diverging run leaves the picture. Noise may carry runs far above an initial point near the minimizer.
  const reached =
    runs.length > 1
      ? Math.max(start, maxOf(ends))
      : Math.min(Math.max(maxOf(heights.filter(finite)), maxOf(ends)), 3 * start || Number.POSITIVE_INFINITY);
  const top = Math.max(reached, 1e-300) * 1.15;
  const least = Math.min(0, minOf(values.filter(finite)));
  return linear({ from: least, to: top, low: box.y + box.h, high: box.y }, 4);
}

const clampedTo = (y: number, box: Box): number => Math.max(box.y - 3 * box.h, y);

const LEVELS = 9;

/** Draws the contours of a function of two variables, and the run on them. */
export function PlanePicture({ box, picture, step, isViolated, em, clip }: Common & { readonly picture: Plane }) {
  const { values, run, minimizer } = picture;
  const side = Math.min(box.w, box.h);
  const left = box.x + (box.w - side) / 2;
  const x = linear({ from: picture.x[0], to: picture.x[1], low: left, high: left + side }, 3);
  const y = linear({ from: picture.y[0], to: picture.y[1], low: box.y + side, high: box.y }, 3);
  const count = values.length - 1;
  const toPixels = (column: number, row: number): PixelPoint => [
    left + (side * column) / count,
    box.y + side - (side * row) / count,
  ];
  const top = maxOf(values.flat().filter(finite));
  const points = run.map(([a, b]): PixelPoint | undefined => (finite(a) && finite(b) ? [x(a), y(b)] : undefined));
  const passed = Math.min(points.length - 1, Math.floor(step));
  const now = points[passed];
  return (
    <g>
      <g clip-path={`url(#${clip})`}>
        {Array.from({ length: LEVELS }, (_, i) => (
          <path
            key={i}
            class="contour"
            style={{ opacity: 0.35 + (0.5 * (LEVELS - i)) / LEVELS }}
            d={contour(values, top * ((i + 0.5) / LEVELS) ** 2.4, toPixels)}
          />
        ))}
        <path class="run" d={lineThrough(points.slice(0, passed + 1))} />
        {points.map(
          (point, k) =>
            point && <circle key={k} class={k > passed ? 'dot later' : 'dot'} cx={point[0]} cy={point[1]} r={3.2} />,
        )}
        {now && <circle class={isViolated ? 'ball bad' : 'ball'} cx={now[0]} cy={now[1]} r={8 * em} />}
        {minimizer && <path class="axis" d={crossAt([x(minimizer[0]), y(minimizer[1])], 5)} />}
      </g>
      <AxisTitle box={{ ...box, x: left }} text="x₂" em={em} />
      <text x={left + side} y={box.y + side} text-anchor="end" class="halo">
        x₁
      </text>
      <text x={left + side / 2} y={box.y + side + 24 * em} text-anchor="middle">
        contours of the function; × marks its minimizer
      </text>
    </g>
  );
}

/** Draws the initial and the final error along each eigenvector of a quadratic. */
export function SpectrumPicture({ box, picture, em }: Common & { readonly picture: Spectrum }) {
  const { curvatures, start, end } = picture;
  const low = minOf(curvatures);
  const high = maxOf(curvatures);
  const isWide = low > 0 && high / low > 20;
  const ends = { from: isWide ? low / 1.5 : Math.min(0, low), to: isWide ? high * 1.5 : high * 1.1 };
  const x = (isWide ? logarithmic : linear)({ ...ends, low: box.x + 6, high: box.x + box.w - 6 }, 4);
  const size = Math.max(maxOf(start.map(Math.abs)), 1e-300);
  const y = linear({ from: 0, to: size * 1.15, low: box.y + box.h, high: box.y }, 3);
  const bottom = box.y + box.h;
  return (
    <g>
      <path class="axis" d={`M${box.x} ${bottom}H${box.x + box.w}`} />
      {x.ticks.map((tick) => (
        <text key={tick} x={x(tick)} y={bottom + 20 * em} text-anchor="middle">
          {numberText(tick)}
        </text>
      ))}
      {curvatures.map((curvature, i) => {
        const left = end[i];
        return (
          <g key={i}>
            <path class="grid" d={`M${x(curvature)} ${bottom}V${y(Math.abs(start[i]))}`} />
            <circle class="dot later" cx={x(curvature)} cy={y(Math.abs(start[i]))} r={4.5} />
            {finite(left) && (
              <circle class="dot" cx={x(curvature)} cy={Math.max(box.y - 20, y(Math.abs(left)))} r={4.5} />
            )}
          </g>
        );
      })}
      <AxisTitle box={box} text="error along the eigenvector: initial ○, final ●" em={em} />
      <text x={box.x + box.w} y={bottom + 40 * em} text-anchor="end">
        eigenvalue
      </text>
    </g>
  );
}

/** Draws the iterate of an online method against the rounds, with the best and the worst fixed point. */
function IteratesPicture({
  box,
  picture: { run, best, worst },
  step,
  isViolated,
  em,
}: Common & { readonly picture: Iterates }) {
  const values = [...run, best, worst].filter(finite);
  const margin = 0.2 * (maxOf(values) - minOf(values)) || 1;
  const bottom = box.y + box.h;
  const left = box.x + 34 * em;
  const x = linear({ from: 0, to: run.length - 1, low: left, high: box.x + box.w - 8 }, 4);
  const y = linear({ from: minOf(values) - margin, to: maxOf(values) + margin, low: bottom, high: box.y }, 3);
  const points = run.map((value, k): PixelPoint | undefined => (finite(value) ? [x(k), y(value)] : undefined));
  const now = points[Math.floor(step)];
  return (
    <g>
      <AxisTitle box={box} text="iterate x" em={em} />
      {y.ticks.map((tick) => (
        <text key={tick} x={left - 10} y={y(tick) + 5} text-anchor="end">
          {numberText(tick)}
        </text>
      ))}
      {x.ticks.filter(Number.isInteger).map((tick) => (
        <text key={tick} x={x(tick)} y={bottom + 20 * em} text-anchor="middle">
          {tick}
        </text>
      ))}
      <path class="axis" d={`M${left} ${bottom}H${box.x + box.w}`} />
      {Object.entries({ best, worst }).map(
        ([name, point]) =>
          finite(point) && (
            <g key={name}>
              <path class="grid" d={`M${left} ${y(point)}H${box.x + box.w}`} />
              <text class="strong halo" x={box.x + box.w} y={y(point) - 9} text-anchor="end">
                {name} fixed point
              </text>
            </g>
          ),
      )}
      <path class="run" d={lineThrough(points)} />
      {points.map((point, k) => point && <circle key={k} class="dot" cx={point[0]} cy={point[1]} r={3} />)}
      {now && <circle class={isViolated ? 'ball bad' : 'ball'} cx={now[0]} cy={now[1]} r={7 * em} />}
      <text x={box.x + box.w} y={bottom + 40 * em} text-anchor="end">
        the first rounds <tspan class="v">k</tspan>
      </text>
    </g>
  );
}

/** Draws the communication graph. */
export function GraphPicture({ box, picture, em }: Common & { readonly picture: Graph }) {
  const { nodes, edges } = picture;
  const side = Math.min(box.w, box.h) / 2 - 12;
  const cx = box.x + box.w / 2;
  const cy = box.y + box.h / 2;
  const toPixels = (node: number): PixelPoint => {
    const angle = (2 * Math.PI * node) / nodes - Math.PI / 2;
    return [cx + side * Math.cos(angle), cy + side * Math.sin(angle)];
  };
  const heaviest = Math.max(maxOf(edges.map(([, , weight]) => Math.abs(weight))), 1e-300);
  return (
    <g>
      {edges.map(([from, to, weight]) => (
        <path
          key={`${from}-${to}`}
          class="edge"
          style={{ strokeWidth: 1 + (3 * Math.abs(weight)) / heaviest }}
          d={lineThrough([toPixels(from), toPixels(to)])}
        />
      ))}
      {Array.from({ length: nodes }, (_, node) => {
        const [x, y] = toPixels(node);
        return <circle key={node} class="ball" cx={x} cy={y} r={(nodes > 16 ? 5 : 9) * em} />;
      })}
      <text x={cx} y={box.y + box.h + 24 * em} text-anchor="middle">
        {nodes} workers and their communication graph
      </text>
    </g>
  );
}

/** Draws any picture other than a curve. */
export function OtherPicture({ picture, ...common }: Common & { readonly picture: Exclude<Picture, Curve> }) {
  if (picture.kind === 'plane') return <PlanePicture {...common} picture={picture} />;
  if (picture.kind === 'spectrum') return <SpectrumPicture {...common} picture={picture} />;
  if (picture.kind === 'iterates') return <IteratesPicture {...common} picture={picture} />;
  return <GraphPicture {...common} picture={picture} />;
}
