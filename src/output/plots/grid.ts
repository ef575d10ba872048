/** Draws rows of the survey's grid as one image for the README, with the four classes of losses. */

import { type Absence, CLASS_COLUMNS, drawCell, type GridRow, type GridTheorem } from './cell.ts';
import { BOUND_STYLE, CELL_PLOT, CURVE_STYLE } from './cellPlot.ts';
import { element, text } from './svgText.ts';

/** The image is as wide as a README, so a font size is its size on the screen. */
const SIZE = { names: 66, column: 186, row: 186, head: 50, key: 54, edge: 10 };
const PLOT_SCALE = 1.5;
const SERIF = 'Palatino, "Palatino Linotype", "TeX Gyre Pagella", "Book Antiqua", Georgia, serif';
const SANS = '"Source Sans 3", "Segoe UI", "Helvetica Neue", Arial, sans-serif';

/** The light and the dark colors of the page, by the names of its CSS variables. */
const COLORS: Readonly<Record<string, readonly [light: string, dark: string]>> = {
  paper: ['#fff', '#0d1117'],
  excluded: ['#edf1f5', '#1b2530'],
  line: ['#d9e0e6', '#2d3944'],
  ink: ['#15202b', '#e8edf1'],
  muted: ['#566472', '#9eacb8'],
  run: ['#0a66b0', '#62b5f5'],
  break: ['#c4420a', '#ff8f52'],
};

const DARK_RULES = Object.values(COLORS).flatMap(([light, dark]) =>
  ['fill', 'stroke'].map((property) => `[${property}="${light}"] { ${property}: ${dark} }`),
);
const STYLE = `@media (prefers-color-scheme: dark) { ${DARK_RULES.join(' ')} }`;

/** Many renderers of SVG know no CSS variables. */
const withPlainColors = (svg: string): string => svg.replace(/var\(--(\w+)\)/g, (_, name) => COLORS[name][0]);

const at = (x: number, y: number, content: string): string =>
  element('g', { transform: `translate(${x} ${y})` }, content);
const muted = { fill: 'var(--muted)' };
const serif = { 'font-family': SERIF };

function cellSvg([theorem]: readonly GridTheorem[], absence?: Absence): string {
  const height = PLOT_SCALE * CELL_PLOT.height;
  if (absence || !theorem)
    return text(absence?.heading ?? '', SIZE.column / 2 - 8, 44 + height / 2, 13, {
      ...muted,
      'text-anchor': 'middle',
    });
  const { order = '', variant = '', rate } = theorem;
  return [
    text(order, 0, 17, 15, serif),
    text(variant, 0, 34, 13, muted),
    at(0, 42, element('g', { transform: `scale(${PLOT_SCALE})` }, drawCell(theorem).plot)),
    text(rate?.vacuousInRun || rate?.second ? drawCell(theorem).remark! : '', 0, height + 58, 13, muted),
  ].join('');
}

/** @param remark - One line below the rows. */
export function gridSvg(rows: readonly GridRow[], remark: string): string {
  const { names, column, row, head, key, edge } = SIZE;
  const columns = CLASS_COLUMNS;
  const bottom = head + row * rows.length;
  const size = { width: names + column * columns.length + 2 * edge, height: bottom + key + edge };
  const rule = (y: number, stroke: string): string =>
    element('path', { d: `M0 ${y + 0.5}H${size.width - 2 * edge}`, stroke });
  const headings = columns.map(({ name, gloss, sketch }, i) => {
    const drawing = element('path', { d: sketch, fill: 'none', stroke: 'var(--ink)', 'stroke-width': 1.3 });
    return at(
      names + column * i,
      10,
      element('g', { transform: 'translate(0 -3) scale(0.7)' }, drawing) +
        text(name, 36, 12, 16, serif) +
        text(gloss, 0, 32, 13, muted),
    );
  });
  const lines = rows.map(({ name, cells, absences }, i) => {
    const content = columns.map((_, j) => at(names + column * j, 5, cellSvg(cells[j], absences[j]))).join('');
    const heading = text(name.replaceAll(' ', '<br>'), 0, 100, 16, serif);
    return at(0, head + row * i, rule(0, i === 0 ? 'var(--ink)' : 'var(--line)') + heading + content);
  });
  const line = (style: object): string => element('path', { d: 'M0 0H24', ...style });
  const legend = [
    at(0, 0, line(BOUND_STYLE) + text('bound', 30, 4, 13)),
    at(84, 0, line({ ...CURVE_STYLE, stroke: 'var(--run)' }) + text('measured', 30, 4, 13, { fill: 'var(--run)' })),
    text('The gray area violates the bound. A dotted line is a second bound.', 200, 4, 13),
  ];
  const notes = [at(0, bottom + 19, legend.join('')), text(remark, 0, bottom + 44, 13, muted)];
  const root = {
    xmlns: 'http://www.w3.org/2000/svg',
    ...size,
    viewBox: `0 0 ${size.width} ${size.height}`,
    'font-family': SANS,
    fill: 'var(--ink)',
    role: 'img',
    'aria-label': `Measured rates under their bounds for ${rows.map(({ name }) => name).join('; ')}`,
  };
  const content = [...headings, ...lines, rule(bottom, 'var(--ink)'), ...notes].join('\n');
  const background = element('rect', { ...size, fill: 'var(--paper)' });
  return withPlainColors(
    `${element('svg', root, [element('style', {}, STYLE), background, at(edge, edge / 2, content)].join('\n'))}\n`,
  );
}
