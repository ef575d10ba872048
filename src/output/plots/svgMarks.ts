/** Draws the traces of a figure as SVG: lines, markers and bands. */
import type { Coordinate, LineStyle, Marker, Trace } from './figure.ts';
import { element, round } from './svgText.ts';

/** Maps a coordinate to pixels. The result is not finite if the value cannot be shown. */
export type Projection = (value: Coordinate) => number;
export interface Plane {
  readonly x: Projection;
  readonly y: Projection;
}
type Point = readonly [x: number, y: number];

const DASHES = { solid: undefined, dash: '8 6', dot: '2 4', dashdot: '8 4 2 4' };

export const stroke = ({ color = 'currentColor', width = 2, dash = 'solid' }: LineStyle = {}) => ({
  fill: 'none',
  stroke: color,
  'stroke-width': width,
  'stroke-dasharray': DASHES[dash],
  'stroke-linejoin': 'round',
});

const isVisible = ([x, y]: Point): boolean => Number.isFinite(x + y);
const pointsOf = (trace: Trace, { x, y }: Plane): Point[] => trace.x.map((value, i) => [x(value), y(trace.y[i])]);

/** Connects points, with a gap at each invisible one. Points within half a pixel of the last one are left out. */
export function pathOf(points: readonly Point[]): string {
  let last: Point | undefined;
  return points
    .map((point) => {
      const previous = last;
      if (previous && Math.hypot(point[0] - previous[0], point[1] - previous[1]) < 0.5) return '';
      last = isVisible(point) ? point : undefined;
      return last ? `${previous ? 'L' : 'M'}${round(point[0])} ${round(point[1])}` : '';
    })
    .join('');
}

/** Polygons within the square from -1 to 1. Any other symbol is a circle. */
const SYMBOLS: Readonly<Record<string, readonly number[]>> = {
  diamond: [0, -1.3, 1.3, 0, 0, 1.3, -1.3, 0],
  square: [-1, -1, 1, -1, 1, 1, -1, 1],
  'triangle-right': [-0.8, -1, 1.2, 0, -0.8, 1],
  'triangle-left': [0.8, -1, -1.2, 0, 0.8, 1],
  'line-ew': [-1, 0, 1, 0],
  x: [
    0, -0.5, 0.6, -1.1, 1.1, -0.6, 0.5, 0, 1.1, 0.6, 0.6, 1.1, 0, 0.5, -0.6, 1.1, -1.1, 0.6, -0.5, 0, -1.1, -0.6, -0.6,
    -1.1,
  ],
};

export function marker(style: Marker, index: number, [x, y]: Point, maxSize = Infinity): string {
  const pick = <T>(value: T | readonly T[]): T => (Array.isArray(value) ? value[index] : (value as T));
  const radius = Math.min(maxSize, pick(style.size ?? 6)) / 2;
  if (radius === 0 || !isVisible([x, y])) return '';
  const color = pick(style.color ?? 'currentColor');
  const symbol = pick(style.symbol ?? 'circle');
  const isOpen = symbol.endsWith('-open');
  const paint = {
    fill: isOpen ? 'none' : color,
    stroke: style.line?.color ?? color,
    'stroke-width': style.line?.width ?? Number(isOpen),
    opacity: style.opacity,
  };
  const corners = SYMBOLS[symbol.replace('-open', '')]?.map((unit, i) => round(radius * unit + (i % 2 === 0 ? x : y)));
  return corners
    ? element('polygon', { points: corners.join(' '), ...paint })
    : element('circle', { cx: x, cy: y, r: radius, ...paint });
}

/** @param below - The previous trace, which bounds the band of a trace with `fill`. */
export function scatter(trace: Trace, plane: Plane, below?: Trace): string {
  const all = pointsOf(trace, plane);
  const points = trace.connectgaps ? all.filter(isVisible) : all;
  const band = trace.fill && below ? [...points, ...pointsOf(below, plane).reverse()].filter(isVisible) : [];
  const { error_y: errors } = trace;
  const bars = errors
    ? all.map(([x], i) => {
        const ends = [errors.array[i], -Number(errors.arrayminus[i])].map(
          (error) => Number(trace.y[i]) + Number(error),
        );
        const style = stroke({ color: errors.color, width: errors.thickness });
        return element('path', { d: pathOf(ends.map((end) => [x, plane.y(end)])), ...style });
      })
    : [];
  const parts = [
    band.length > 0 ? element('path', { d: `${pathOf(band)}Z`, fill: trace.fillcolor }) : '',
    trace.mode.includes('lines') ? element('path', { d: pathOf(points), ...stroke(trace.line) }) : '',
    ...bars,
    ...(trace.mode.includes('markers') ? all.map((point, i) => marker(markerOf(trace), i, point)) : []),
  ];
  return element('g', { opacity: trace.opacity }, parts.join(''));
}

export const markerOf = (trace: Trace): Marker => ({ color: trace.line?.color, ...trace.marker });
