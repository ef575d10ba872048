/** The six figures with which the README and the survey's report open. */

import { escapeContent } from '../common/escaped.js';
import { type ExperimentPlot, experimentFigure } from './experiment.js';
import { wrapWords } from './notation.js';
import { toSvg } from './svg.js';
import { element, text } from './svgText.js';
import { FONT, type Theme, type ThemeName, themeOf } from './theme.js';

/** The rows of each panel. The first experiment of each is drawn. */
const PANELS = [
  ['momentum'],
  ['adagrad'],
  ['bfgs'],
  ['sam', 'lpf-sgd', 'smoothout'],
  ['local-sgd'],
  ['generalization'],
];

const PANEL = { width: 380, height: 240, heading: 50 };
const COLUMNS = 3;

/** Selects the panels, and omits those whose rows were not run. */
export function overviewPanels(experimentOf: (row: string) => ExperimentPlot | undefined) {
  return PANELS.flatMap(([row, ...related]) => {
    const main = experimentOf(row);
    const others = related.flatMap((other) => experimentOf(other) ?? []);
    return main ? [{ row, experiment: { ...main, others: [...main.others, ...others] } }] : [];
  });
}

const COLORS = ['paper', 'ink', 'muted', 'grid', 'measured', 'violated'] as const;

/** A theme whose colors are the CSS variables of {@link THEME_STYLE}. */
const VARIABLE_COLORS: Theme = {
  ...themeOf(),
  ...Object.fromEntries(COLORS.map((name) => [name, `var(--${name})`])),
  series: themeOf().series.map((_, i) => `var(--series-${i})`),
};

function variables(name: ThemeName): string {
  const theme = themeOf(name);
  const series = theme.series.map((color, i) => `--series-${i}: ${color};`);
  return [...COLORS.map((color) => `--${color}: ${theme[color]};`), ...series].join(' ');
}

/** Defines the colors for a light or a dark page, as the reader prefers. */
export const THEME_STYLE = `:root { ${variables('light')} }
@media (prefers-color-scheme: dark) { :root { ${variables('dark')} } }`;

/** Draws one panel without its headline. It needs {@link THEME_STYLE}. */
export function panelSvg(experiment: ExperimentPlot): string {
  const { data, layout } = experimentFigure(experiment, { theme: VARIABLE_COLORS, height: PANEL.height });
  return toSvg({ data, layout }, { ...PANEL, label: `${experiment.yLabel} against ${experiment.xLabel}` });
}

/** Arranges the panels as one image, which follows the reader's preference for a light or a dark page. */
export function overviewSvg(experiments: readonly ExperimentPlot[]): string {
  const rowHeight = PANEL.heading + PANEL.height;
  const panels = experiments.map((experiment, i) => {
    const lines = wrapWords(experiment.headline, 38).map(escapeContent);
    const heading = text(lines.join('<br>'), 14, PANEL.heading - 4 - 21 * (lines.length - 1), 16, {
      'font-weight': 600,
    });
    const plot = element('g', { transform: `translate(0 ${PANEL.heading})` }, panelSvg(experiment));
    const transform = `translate(${PANEL.width * (i % COLUMNS)} ${rowHeight * Math.floor(i / COLUMNS)})`;
    return element('g', { transform }, heading + plot);
  });
  const size = { width: PANEL.width * COLUMNS, height: rowHeight * Math.ceil(experiments.length / COLUMNS) };
  const root = {
    xmlns: 'http://www.w3.org/2000/svg',
    ...size,
    viewBox: `0 0 ${size.width} ${size.height}`,
    'font-family': FONT,
    fill: VARIABLE_COLORS.ink,
    role: 'img',
    'aria-label': experiments.map(({ headline }) => headline).join('. '),
  };
  const background = element('rect', { ...size, fill: VARIABLE_COLORS.paper });
  return `${element('svg', root, [element('style', {}, THEME_STYLE), background, ...panels].join('\n'))}\n`;
}
