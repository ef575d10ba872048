import { type Glance, glance } from '../../pep/evidence.js';
import { quantifierText } from '../../simulation/describe.js';
import { subject } from '../../simulation/experiment.js';
import { type Statement, statementOf } from '../../simulation/statement.js';
import { runLine } from '../../testing/counterexample.js';
import type { Telling } from '../inlineTheorem.js';
import { open, selectOne } from '../loadTheoremFiles.js';
import { stdout } from '../streams.js';
import { bold, columns, shortNumber, wrapped } from '../table.js';

/** One theorem as a reader wants it. */
export async function show([argument]: string[], { json, said }: Telling & { json?: boolean }): Promise<number> {
  const opened = await open([argument], said);
  const { id, theorem } = selectOne(opened, argument);
  const statement = statementOf(id, theorem, opened.library);
  const worst = glance(subject(id, theorem, opened.library));
  const called = opened.calls.get(id) ?? id;
  stdout().write(json ? `${JSON.stringify({ ...statement, ...worst })}\n` : `${page(statement, worst, called)}\n`);
  return 0;
}

const WIDTH = 116;
const SHOWN_CASES = 3;

function page(s: Statement, worst: Glance, called: string): string {
  return [
    `${bold(s.id)}\n${s.title}`,
    ...(s.summary ? [s.summary] : []),
    ...(s.notes ? [wrapped(s.notes, WIDTH, '')] : []),
    ...(s.expected === 'violated' ? ['An erratum: a claim that is published, or told, and false.'] : []),
    section('claims', s.claims.map(claimLines)),
    section(
      'about the exact worst case',
      s.extremes.map(
        (extreme) => `${extreme.text}${extreme.best ? `  at the best ${extreme.best}` : ''}${wordsOf(extreme)}`,
      ),
    ),
    section(
      'assumes',
      s.assumptions.map(({ text, definition }) => long(`${text}: ${definition}`)),
    ),
    section('given', s.given),
    section('parameters', [...s.parameters, ...s.where.map((condition) => `where ${condition}`)]),
    section('test ranges', s.testRanges),
    section(
      'method',
      s.method
        ? [
            s.method.latex.startsWith('\\texttt') ? s.method.title : `${s.method.title}:  ${s.method.latex}`,
            ...withLine(s.method.with),
          ]
        : s.given.length > 0
          ? []
          : ['an experiment of its own'],
    ),
    section(
      'measures',
      s.measures.map(
        ({ symbol, title, dimension }) =>
          `${symbol.startsWith('‹') ? title : `${symbol}: ${title}`} (dimension ${dimension})`,
      ),
    ),
    section(
      'symbols',
      s.symbols.map(({ symbol, words }) => long(`${symbol}: ${words}`)),
    ),
    section(
      'tried on',
      s.scenarios.map(({ axis, names }) => long(`${axis}: ${names.join(', ')}`)),
    ),
    section('exact worst cases', worstLines(s, worst)),
    section('tight on', tightLines(s, called)),
    section(
      'mutants, to be rejected',
      s.mutants.map(({ claim, text, why }) => `${many(s) ? `claim ${claim}: ` : ''}${text}  (${why})`),
    ),
    section(
      'fails without',
      s.ablations.map(({ drops, why }) => `${drops}  (${why})`),
    ),
    section(
      'source',
      s.sources.map(({ text, work }) => long([text, work?.arxiv && `arXiv:${work.arxiv}`].filter(Boolean).join(', '))),
    ),
    section(
      'LaTeX',
      s.claims.map(({ latex }) => latex),
    ),
  ]
    .filter(Boolean)
    .join('\n\n');
}

/** A theorem with a few of its exact worst cases. */
export type Shown = Statement & Glance;

/** Worst case, bound and how loose it is, at a few horizons. */
function worstLines(s: Statement, { worstCases, whyNoWorstCases }: Glance): string[] {
  if (worstCases.length === 0) return [long(whyNoWorstCases ?? '')];
  const named = Object.entries(worstCases[0].symbols).filter(([symbol]) => symbol !== 'T');
  const [first] = worstCases;
  const at = named.filter(([symbol, value]) =>
    worstCases.every(({ claim, symbols }) => claim !== first.claim || symbols[symbol] === value),
  );
  const rows = worstCases.map(({ claim, horizon, value, bound, boundOverWorst, relaxationReason }) => [
    ...(many(s) ? [String(claim)] : []),
    String(horizon),
    `${relaxationReason === undefined ? '' : 'at most '}${shortNumber(value, 6)}`,
    ...[bound, boundOverWorst].map((x) => shortNumber(x, 6)),
  ]);
  const header = [...(many(s) ? ['claim'] : []), 'steps', 'worst', 'bound', 'bound/worst'];
  return [
    `at ${at.map(([symbol, value]) => `${symbol} = ${shortNumber(value)}`).join(', ')}`,
    ...columns(
      header,
      rows,
      header.map(() => 'right'),
    ).split('\n'),
  ];
}

function many({ claims }: Statement): boolean {
  return claims.length > 1;
}

function claimLines(claim: Statement['claims'][number], index: number): string {
  const { text, when, expected, assumes, quantifier } = claim;
  const condition = when ? `, when ${when}` : '';
  const needs = assumes.length > 0 ? `, if ${assumes.join(', ')}` : '';
  const erratum = expected === 'violated' ? '  [false]' : '';
  return `${index}: ${text}  ${quantifierText(quantifier)}${condition}${needs}${erratum}${wordsOf(claim)}`;
}

function wordsOf({ summary, unproved }: { readonly summary?: string; readonly unproved?: string }): string {
  return [...(summary ? [summary] : []), ...(unproved ? [`not proved, supported by numbers: ${unproved}`] : [])]
    .map((line) => `\n   ${line}`)
    .join('');
}

function withLine(formulas: Readonly<Record<string, string>>): string[] {
  return Object.entries(formulas).map(([name, formula]) => `${name} = ${formula}`);
}

function tightLines({ tight }: Statement, called: string): string[] {
  const lines = tight.slice(0, SHOWN_CASES).map((place) => runLine(called, place));
  return tight.length > SHOWN_CASES ? [...lines, `and ${tight.length - SHOWN_CASES} more, with --json`] : lines;
}

/** A line too long for the page goes on below, further in. */
function long(text: string): string {
  return wrapped(text, WIDTH - 4, '').replaceAll('\n', '\n  ');
}

function section(title: string, lines: readonly string[]): string {
  if (lines.length === 0) return '';
  return [bold(title), ...lines.map((line) => `  ${line.replaceAll('\n', '\n  ')}`)].join('\n');
}
