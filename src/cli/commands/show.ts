/** The `show` command: prints a theorem's statement, assumptions and sources. */

import { show as describe, type TheoremDescription } from '../../api/show.ts';
import { worstOverBound } from '../../api/tightness.ts';
import { COLUMNS, plural } from '../../common/layout.ts';
import { derivationHint } from '../../output/format/proof.ts';
import { bold, columns, shortNumber, wrapped } from '../../output/format/table.ts';
import { type ClaimText, claimTexts, pseudocodeText, withExactGradientText } from '../../output/statement/plainText.ts';
import type { Stated } from '../../output/statement/typesetTheorem.ts';
import type { InlineOptions } from '../arguments/inlineTheorem.ts';
import { stdout } from '../terminal/streams.ts';
import { loadedTheorem, loadWorkspace, selectOne } from '../theorems/loadTheoremFiles.ts';

interface Options extends InlineOptions {
  readonly json?: boolean;
  readonly verbose?: boolean;
}

export async function show([argument]: string[], options: Options): Promise<number> {
  const workspace = await loadWorkspace([argument], options.inline);
  const loaded = loadedTheorem(workspace, selectOne(workspace, argument).id);
  const description = describe(loaded);
  stdout().write(
    `${options.json ? JSON.stringify(description) : formatTheorem(description, loaded, options.verbose)}\n`,
  );
  return 0;
}

const MAX_LISTED_CASES = 3;

function formatTheorem(theorem: TheoremDescription, loaded: Stated, verbose = false): string {
  return [
    `${bold(theorem.id)}${theorem.tier ? `  (${theorem.tier})` : ''}\n${theorem.title}`,
    ...(theorem.summary ? [wrapped(theorem.summary, COLUMNS, '')] : []),
    ...(theorem.notes ? [wrapped(theorem.notes, COLUMNS, '')] : []),
    ...(theorem.expected === 'violated' ? ['This entry records a known false claim, which is marked [false].'] : []),
    section('Read as', withExactGradientText(loaded, theorem.reading).map(wrapHanging)),
    section('Pseudocode', pseudocodeText(loaded).map(wrapHanging)),
    section('Claims', claimTexts(loaded).map(claimLines)),
    section(
      'Derivation',
      theorem.claims.some(({ standing }) => standing?.kind === 'derived') ? [derivationHint(theorem.id)] : [],
    ),
    section(
      'Assumptions',
      theorem.assumptions.map(({ text, definition }) => wrapHanging(`${text}: ${definition}`)),
    ),
    section('Test ranges (these limit only the tests)', theorem.testRanges),
    section(
      'Measures',
      theorem.measures.map(
        ({ symbol, title, dimension }) => `${symbol === title ? title : `${symbol}: ${title}`} (unit ${dimension})`,
      ),
    ),
    section(
      'Symbols',
      theorem.symbols.map(({ symbol, description }) => wrapHanging(`${symbol}: ${description}`)),
    ),
    section('Tested on', scenarioLines(theorem, verbose)),
    section('Worst case (PEP)', worstCaseLines(theorem)),
    section('Examples', exampleLines(theorem)),
    section(
      'Mutants (false variants that the tests must refute)',
      // Each test case that attains the bound contributes the same mutant.
      [
        ...new Set(
          theorem.mutants.map(
            ({ claim, text, reason }) => `${hasSeveralClaims(theorem) ? `claim ${claim}: ` : ''}${text}  (${reason})`,
          ),
        ),
      ],
    ),
    section(
      'Ablations (the claim fails without each of these)',
      theorem.ablations.map(({ removedAssumption, reason }) => `${removedAssumption}  (${reason})`),
    ),
    section(
      'Sources',
      theorem.sources.map(({ text, reference }) =>
        wrapHanging([text, reference?.arxiv && `arXiv:${reference.arxiv}`].filter(Boolean).join(', ')),
      ),
    ),
  ]
    .filter(Boolean)
    .join('\n\n');
}

/** Compares the worst case with the bound after a few iterations. */
function worstCaseLines(theorem: TheoremDescription): string[] {
  const { worstCases, whyNoWorstCases } = theorem;
  if (worstCases.length === 0) return [wrapHanging(whyNoWorstCases ?? '')];
  const named = Object.entries(worstCases[0].symbols).filter(([symbol]) => symbol !== 'T');
  const [first] = worstCases;
  const at = named.filter(([symbol, value]) =>
    worstCases.every(({ claim, symbols }) => claim !== first.claim || symbols[symbol] === value),
  );
  const rows = worstCases.map(({ claim, horizon, value, bound, boundOverWorst, relaxationReason }) => [
    ...(hasSeveralClaims(theorem) ? [String(claim)] : []),
    String(horizon),
    `${relaxationReason === undefined ? '' : 'at most '}${shortNumber(value, 6)}`,
    ...[bound, worstOverBound(boundOverWorst)].map((x) => shortNumber(x, 6)),
  ]);
  const header = [...(hasSeveralClaims(theorem) ? ['claim'] : []), 'steps', 'worst', 'bound', 'worst/bound'];
  return [
    `at ${at.map(([symbol, value]) => `${symbol} = ${shortNumber(value)}`).join(', ')}`,
    ...columns(
      header,
      rows,
      header.map(() => 'right'),
    ).split('\n'),
  ];
}

function hasSeveralClaims({ claims }: TheoremDescription): boolean {
  return claims.length > 1;
}

function claimLines({ statement, isFalse, remarks }: ClaimText, index: number): string {
  return [
    wrapHanging(`${index}: ${statement}${isFalse ? '  [false]' : ''}`),
    ...remarks.map((line) => wrapped(line, COLUMNS - 2, '   ')),
  ].join('\n');
}

/** Lists the examples that come nearest to a bound. */
function exampleLines({ tightCases: examples }: TheoremDescription): string[] {
  const nearest = examples.toSorted((a, b) => (b.ratio ?? 0) - (a.ratio ?? 0)).slice(0, MAX_LISTED_CASES);
  const lines = nearest.map(({ command, ratio }) =>
    ratio === undefined ? command : `largest measured/bound ${shortNumber(ratio, 3)}:\n  ${command}`,
  );
  return examples.length > MAX_LISTED_CASES
    ? [...lines, `and ${examples.length - MAX_LISTED_CASES} more; use --json to list them`]
    : lines;
}

function scenarioLines({ scenarios }: TheoremDescription, verbose: boolean): string[] {
  if (verbose) return scenarios.map(({ axis, names }) => wrapHanging(`${axis}: ${names.join(', ')}`));
  const counts = scenarios.map(({ axis, names }) => plural(names.length, `${axis} scenario`));
  return counts.length > 0 ? [`${counts.join(', ')} (use --verbose to list them)`] : [];
}

/** Wraps a line with a hanging indent. */
function wrapHanging(text: string): string {
  return wrapped(text, COLUMNS - 4, '').replaceAll('\n', '\n  ');
}

function section(title: string, lines: readonly string[]): string {
  if (lines.length === 0) return '';
  return [bold(title), ...lines.map((line) => `  ${line.replaceAll('\n', '\n  ')}`)].join('\n');
}
