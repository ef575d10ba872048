/** Builds the report of `survey`: six figures, an index, and a section for each row. It is one file that works offline. */

import { library } from '../api/handbook.js';
import { plotlyScript } from '../api/node/plotly.js';
import type { SurveyLine } from '../api/survey.js';
import type { ExperimentEntry } from '../api/surveyExperiments.js';
import { rowOf, surveyKey } from '../api/surveyRows.js';
import { listSurvey } from '../api/surveyTheorems.js';
import { escaped } from '../common/escaped.js';
import { formatIncomplete } from '../format/explain.js';
import { surveyHtml } from '../format/surveyHtml.js';
import { PROVENANCE, surveyTable } from '../format/surveyTable.js';
import { summarizeSurvey } from '../format/surveyText.js';
import { overviewPanels, panelSvg, THEME_STYLE } from '../plots/overview.js';
import { anchorOf, sectionHtml, warningHtml } from '../web/data/surveySection.js';
import { HEAD } from '../web/html.js';
import { readAsset } from './pageAssets.js';

const STYLE = `
:root { --line: var(--grid); }
body { max-width: 72rem; margin: 0 auto; padding: 1rem; font: 1rem/1.5 system-ui, sans-serif; color: var(--ink); background: var(--paper); }
a { color: var(--measured); }
h1 { margin: 0.3rem 0; font-size: clamp(1.4rem, 4vw, 2rem); line-height: 1.2; }
h2 { margin: 3rem 0 0.5rem; border-bottom: 1px solid var(--line); }
h3 { margin: 1.2rem 0 0.3rem; font-size: 1.1rem; }
p { margin: 0.5rem 0; }
math { font-family: "Pagella Math", "Latin Modern Math", "STIX Two Math", math; font-size: 1.1em; }
math[display="block"] { display: inline math; math-style: normal; }
code { overflow-wrap: anywhere; }
pre { overflow-x: auto; font-size: 0.8rem; }
figure { margin: 0; min-width: 0; }
.muted, dt { color: var(--muted); }
.warning { color: var(--violated); }
.tied { white-space: nowrap; }
.overview { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(100%, 20rem), 1fr)); gap: 0.5rem 1rem; align-items: end; }
.overview a { color: inherit; font-weight: 600; text-decoration: none; }
.overview svg { display: block; max-width: 100%; height: auto; }
.overview svg svg { max-width: none; }
.experiment { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 26rem), 1fr)); gap: 0 2rem; }
.rule, .formula { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0.2rem 0; margin: 0.5rem 0; }
.rule { column-gap: 2.5rem; }
.formula { font-size: 1.15rem; }
.term { max-width: 100%; padding: 0.25rem 0; overflow: auto hidden; }
.theorem { border-top: 1px solid var(--line); }
.theorem > summary { padding: 0.45rem 0; cursor: pointer; }
.theorem > div { padding: 0 0 1rem 1.1rem; scroll-margin-top: 5rem; }
.theorem :is(p, li), dd { overflow: auto hidden; }
.symbols { margin: 0.5rem 0; padding: 0; list-style: none; }
.facts { display: grid; grid-template-columns: 5.5rem minmax(0, 1fr); gap: 0.25rem 0.7rem; margin: 0.5rem 0; font-size: 0.9rem; align-content: start; }
dd { margin: 0; }
@media (max-width: 30rem) { .facts { display: block; } dd { margin-bottom: 0.4rem; } }`;

/** A figure is drawn when it comes near the screen, because drawing all of them takes several seconds. */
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
drawAll();
// Not every browser opens the theorem that a link leads to.
function openTarget() {
  const target = document.getElementById(decodeURIComponent(location.hash.slice(1)));
  target?.closest('details')?.setAttribute('open', '');
  target?.scrollIntoView();
}
addEventListener('hashchange', openTarget);
openTarget();`;

function overviewHtml(experiments: readonly ExperimentEntry[]): string {
  const firstOf = (row: string) => experiments.find((entry) => rowOf(entry) === row);
  const panels = overviewPanels((row) => firstOf(row)?.experiment).map(({ row, experiment }) => {
    const caption = `<a href="#${row}">${escaped(experiment.headline)}</a>${warningHtml(firstOf(row)!)}`;
    return `<figure><figcaption>${caption}</figcaption>${panelSvg(experiment)}</figure>`;
  });
  return `<div class="overview">${panels.join('\n')}</div>`;
}

/** Returns the page for some rows and the finished results. */
export function surveyPage(rows: readonly string[], results: readonly SurveyLine[], left = 0): string {
  const finished = new Map(results.flatMap((line) => ('experiment' in line ? [] : [[surveyKey(line), line]])));
  const table = surveyTable(
    rows,
    listSurvey(rows).map((theorem) => finished.get(surveyKey(theorem)) ?? theorem),
  );
  const experiments = results.filter((line) => 'experiment' in line);
  const sections = [...table.methods, ...table.topics.flatMap(({ rows }) => rows)].map((row) => {
    const inRow = experiments.filter((entry) => rowOf(entry) === row.key);
    return sectionHtml(row, inRow, library);
  });
  const index = surveyHtml(
    table,
    (entry) => `#${anchorOf(entry)}`,
    ({ key, name }) => `<a href="#${key}">${name}</a>`,
  );
  const font = `data:font/woff2;base64,${readAsset('math.woff2').toString('base64')}`;
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
${HEAD.join('\n')}
<title>boundlab survey</title>
<style>@font-face { font-family: "Pagella Math"; src: url(${font}); }
${THEME_STYLE}${STYLE}</style>
<main>
<h1>What each optimizer is for</h1>
<p>Dashed: the bound of a theorem. Blue: the method. Orange: its ablation, the method without its idea.
<span class="muted">${summarizeSurvey(results, left)}${left > 0 ? ` ${formatIncomplete(left)}` : ''}</span></p>
${overviewHtml(experiments)}
<h2>Index</h2>
<p class="muted">${PROVENANCE}</p>
${index}
${sections.join('\n')}
</main>
<script>${plotlyScript()}</script>
<script>${SCRIPT}</script>
</html>
`;
}
