/** Builds the report of `survey`: one HTML file with the tables and a Plotly figure for each rate. It works offline. */

import { plotlyScript } from '../api/node/plotly.js';
import type { Reproduction } from '../api/reproduce.js';
import { rateTable } from '../api/resultTable.js';
import { ratesOf, type SurveyEntry, surveyKey } from '../api/survey.js';
import { escaped } from '../common/escaped.js';
import { explainReproduction, formatExponent } from '../format/reproduction.js';
import { itemParts, surveyHtml } from '../format/surveyHtml.js';
import { type CellItem, PROVENANCE, type SurveyTable } from '../format/surveyTable.js';
import { summarizeSurvey } from '../format/surveyText.js';
import { type Figure, resultsFigure } from '../plots/index.js';
import { type ThemeName, themeOf } from '../plots/theme.js';
import { jsonText } from '../web/html.js';

function colors(name: ThemeName): string {
  const { paper, ink, muted, grid, measured } = themeOf(name);
  return `--paper: ${paper}; --ink: ${ink}; --muted: ${muted}; --line: ${grid}; --link: ${measured};`;
}

const STYLE = `
:root { color-scheme: light dark; ${colors('light')} }
@media (prefers-color-scheme: dark) { :root { ${colors('dark')} } }
body { max-width: 70rem; margin: 0 auto; padding: 1rem; font: 1rem/1.45 system-ui, sans-serif; color: var(--ink); background: var(--paper); }
a { color: var(--link); }
h1 { font-size: clamp(1.3rem, 4vw, 2rem); line-height: 1.2; }
h2 { margin: 2.5rem 0 0; border-bottom: 1px solid var(--line); }
.theorems { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(100%, 28rem), 1fr)); gap: 0 2rem; }
article { min-width: 0; font-size: 0.9rem; overflow-wrap: anywhere; }
figure { margin: 0 0 1rem; }
pre { overflow-x: auto; }
.plot { height: 400px; }`;

/** Draws a figure when it comes near the screen, because drawing all of them takes several seconds. */
const SCRIPT = `
const dark = matchMedia('(prefers-color-scheme: dark)');
const observer = new IntersectionObserver((changes) => {
  for (const { target } of changes.filter((change) => change.isIntersecting)) {
    const { data, layout } = JSON.parse(target.nextElementSibling.textContent)[dark.matches ? 'dark' : 'light'];
    // On a touch screen, dragging must scroll the page.
    const dragmode = matchMedia('(pointer: coarse)').matches ? false : 'zoom';
    Plotly.react(target, data, { ...layout, dragmode }, { responsive: true, displayModeBar: false });
    observer.unobserve(target);
  }
}, { rootMargin: '400px' });
const drawAll = () => document.querySelectorAll('.plot').forEach((plot) => observer.observe(plot));
dark.addEventListener('change', drawAll);
drawAll();`;

/** The page shows the title and the setting as text, which wraps on a phone. */
function bareFigure(rate: Reproduction, theme: ThemeName): Figure {
  const { data, layout } = resultsFigure(rateTable(rate), { theme });
  const legend = { orientation: 'h', x: 0, y: 1.02, yanchor: 'bottom' } as const;
  return {
    data,
    layout: { ...layout, title: undefined, height: undefined, legend, margin: { l: 60, r: 10, t: 30, b: 50 } },
  };
}

function figureHtml(rate: Reproduction): string {
  const figures = { light: bareFigure(rate, 'light'), dark: bareFigure(rate, 'dark') };
  const slopes = `slope ${formatExponent(rate.fitted)}, bound ${formatExponent(rate.boundSlope)}`;
  return `<figure><div class="plot"></div><script type="application/json">${jsonText(figures)}</script>
<figcaption><b>${rate.status}${rate.caveat ? `, but ${escaped(rate.caveat)}` : ''}</b>: ${slopes}. <br>${rate.setting.map(escaped).join('<br>')}<br>${escaped(rate.note ?? '')}
<details><summary>The experiment</summary><pre>${escaped(explainReproduction(rate))}</pre></details></figcaption></figure>`;
}

function theoremHtml(item: CellItem, entries: readonly SurveyEntry[]): string {
  const { entry } = item;
  if (!entry || entry.implied) return '';
  const [, , evidence] = itemParts(item, () => undefined);
  const rates = entries.filter((finished) => finished === entry).flatMap(ratesOf);
  return `<article id="${surveyKey(entry)}"><h3>${escaped(entry.title)}</h3>
<p><code>${escaped(entry.statement)}</code></p>
<p>${evidence}${entry.note ? `; ${escaped(entry.note)}` : ''}. Hypotheses and sources: <code>boundlab show ${entry.id}</code></p>
${rates.map(figureHtml).join('\n') || '<p>No rate was measured.</p>'}</article>`;
}

/** Returns the page for a table and the finished entries in it. */
export function surveyPage(table: SurveyTable, entries: readonly SurveyEntry[]): string {
  const sections = [...table.methods, ...table.topics].map(({ name, cells }) => {
    const articles = cells
      .flat()
      .map((item) => theoremHtml(item, entries))
      .join('');
    return articles && `<h2>${name}</h2><div class="theorems">${articles}</div>`;
  });
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>boundlab survey</title>
<style>${STYLE}</style>
<main>
<h1>Optimization for deep learning, checked and measured</h1>
<p><b>${summarizeSurvey(entries)}</b> A cell gives the order of the bound, the measured power law with the bound’s exponent in parentheses, and the evidence. It links to its claim and its figure.</p>
${surveyHtml(table, (entry) => `#${surveyKey(entry)}`)}
<p>${PROVENANCE}</p>
${sections.join('\n')}
</main>
<script>${plotlyScript()}</script>
<script>${SCRIPT}</script>
</html>
`;
}
