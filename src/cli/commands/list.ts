/** The `list` command: prints theorems or their counts. */

import type { ListEntry } from '../../api/catalog/listEntry.ts';
import { namesSurvey } from '../../api/catalog/surveySources.ts';
import { countEvidence, type ListResult, list as listTheorems } from '../../api/list.ts';
import { maxOf } from '../../common/arrays.ts';
import { COLUMNS } from '../../common/layout.ts';
import { bold, dim, wrapped } from '../../output/format/table.ts';
import { stderr, stdout } from '../terminal/streams.ts';
import { EXIT } from '../terminal/usage.ts';
import { handbook } from '../theorems/handbook.ts';
import { parseFileArgument, unknownTheoremError } from '../theorems/names.ts';

interface Options {
  readonly counts?: boolean;
  readonly json?: boolean;
}

/** A result with the error messages of the files that could not be read. */
type Listing = ListResult & { readonly errors?: readonly string[] };

export async function list(args: string[], { counts, json }: Options): Promise<number> {
  const listing: Listing = args.some(parseFileArgument) ? await fromFiles(args) : listTheorems(handbook(), args);
  const { entries, nearest, unknownId, errors = [] } = listing;
  if (unknownId !== undefined)
    throw unknownTheoremError(
      unknownId,
      handbook().theorems.map(({ id }) => id),
    );
  if (nearest) stderr().write(`No theorem matches "${args.join(' ')}".${json || counts ? '' : ' The closest are:'}\n`);
  if (json) stdout().write(entries.map((entry) => `${JSON.stringify(entry)}\n`).join(''));
  else if (counts) stdout().write(`${countsTable(entries)}\n`);
  else stdout().write((nearest ?? entries).map((entry) => `${entryText(entry)}\n`).join(''));
  if (!json && namesSurvey(args.join(' '))) stderr().write('For the table of this survey, run: boundlab survey\n');
  for (const error of errors) stderr().write(`${error}\n`);
  return errors.length > 0 ? EXIT.usage : EXIT.passed;
}

/** Only this path loads theorems, so it imports the loader on demand. */
async function fromFiles(args: readonly string[]): Promise<Listing> {
  const [{ loadWorkspace, select }, { listEntry }] = await Promise.all([
    import('../theorems/loadTheoremFiles.ts'),
    import('../../api/catalog/listEntry.ts'),
  ]);
  const workspace = await loadWorkspace(args);
  const ids = select(workspace, args);
  return {
    entries: ids.filter((id) => !workspace.loadErrors[id]).map((id) => listEntry(id, workspace.library)),
    errors: ids.flatMap((id) => workspace.loadErrors[id]?.message ?? []),
  };
}

/** Formats the counts as a Markdown table. */
function countsTable(entries: readonly ListEntry[]): string {
  const rows = countEvidence(entries).map(({ label, count }) => [label, String(count)]);
  const width = maxOf(rows.map(([label]) => label.length));
  return [['theorems', ''], ['-'.repeat(width), '---:'], ...rows]
    .map(([label, count]) => `| ${label.padEnd(width)} | ${count.padStart(4)} |`)
    .join('\n');
}

const INDENT = '    ';

/** Titles name a family such as Adam, so this tells the variants apart. */
function methodText({ method, rule, methodParameters }: ListEntry): string {
  const settings = Object.entries(methodParameters).map(([name, formula]) => `${name} = ${formula}`);
  return [[method, rule].filter(Boolean).join(': '), ...(settings.length > 0 ? [settings.join(', ')] : [])].join(
    ', with ',
  );
}

function entryText(entry: ListEntry): string {
  const { id, title, tier, summary, claims, assumptions, expected } = entry;
  const method = methodText(entry);
  const claim = claims.find((claim) => claim.expected === expected);
  return [
    `${bold(id)}  ${title}${tier === 'supplement' ? dim('  (supplement)') : ''}`,
    ...(claim ? [wrapped(`${expected === 'violated' ? 'false: ' : ''}${claim.statement}`, COLUMNS, INDENT)] : []),
    ...(summary ? [wrapped(summary, COLUMNS, INDENT)] : []),
    ...(method ? [dim(wrapped(`Method ${method}`, COLUMNS, INDENT))] : []),
    ...(assumptions.length > 0 ? [dim(wrapped(`Assumes ${assumptions.join(', ')}`, COLUMNS, INDENT))] : []),
  ].join('\n');
}
