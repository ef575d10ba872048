import type { Stage } from '../../simulation/theorem.js';
import { handbook, handbookFinder } from '../handbook.js';
import type { ListEntry } from '../listEntry.js';
import { fileOf, isName, named, nameless } from '../names.js';
import { stderr, stdout } from '../streams.js';
import { SURVEY_PROVENANCE, surveyOf, surveyText } from '../surveyList.js';
import { bold, dim, wrapped } from '../table.js';
import { EXIT, UsageError } from '../usage.js';

/** What is known of a theorem, as rows of a table. */
const KNOWN: readonly (readonly [says: string, has: (entry: ListEntry) => boolean])[] = [
  ['tested numerically', has('randomTests')],
  ['with a PEP formulation', has('worstCase')],
  ['whose worst case can be certified', has('certificate')],
  ['with a claim proved for every k', ({ claims }) => claims.some(({ proved }) => proved)],
  ['with the first claim proved for every k', ({ claims: [first] }) => first?.proved === true],
  ['with all claims proved for every k', has('proof')],
];

function has(stage: Stage): (entry: ListEntry) => boolean {
  return ({ stages }) => stages.includes(stage);
}

interface Listing {
  readonly entries: readonly ListEntry[];
  /** What keeps others from being read. */
  readonly faults: readonly string[];
  /** Said before what is only near to what was asked for. */
  readonly note?: string;
}

interface ListOptions {
  readonly counts?: boolean;
  readonly survey?: string;
  readonly json?: boolean;
}

/** The theorems that are named, or that speak of what is asked; or how many there are of which much is known. */
export async function list(args: string[], { counts, survey, json }: ListOptions): Promise<number> {
  if (survey !== undefined) {
    if (args.length > 0)
      throw new UsageError({ where: '--survey', expected: 'nothing beside it', received: args.join(' ') });
    stdout().write(
      `${json ? JSON.stringify({ ...surveyOf(survey), provenance: SURVEY_PROVENANCE }) : surveyText(survey)}\n`,
    );
    return EXIT.asExpected;
  }
  const { entries, faults, note } = args.some(fileOf) ? await fromFiles(args) : fromHandbook(args);
  if (note) stderr().write(`${note}\n`);
  if (json) stdout().write((note ? [] : entries).map((entry) => `${JSON.stringify(entry)}\n`).join(''));
  else if (counts) stdout().write(`${countsOf(entries)}\n`);
  else stdout().write(entries.map((entry) => `${paragraph(entry)}\n`).join(''));
  for (const fault of faults) stderr().write(`${fault}\n`);
  return faults.length > 0 ? EXIT.usage : EXIT.asExpected;
}

/** Theorems of files are read, and so is the handbook beside them. */
async function fromFiles(args: readonly string[]): Promise<Listing> {
  const [{ open, select }, { listEntry }] = await Promise.all([
    import('../loadTheoremFiles.js'),
    import('../listEntry.js'),
  ]);
  const opened = await open(args);
  const ids = select(opened, args);
  return {
    entries: ids.filter((id) => !opened.unreadable[id]).map((id) => listEntry(id, opened.library)),
    faults: ids.flatMap((id) => opened.unreadable[id]?.message ?? []),
  };
}

/** Ids and patterns in the order of the handbook; anything else is words to look for. */
function fromHandbook(args: readonly string[]): Listing {
  const { theorems } = handbook();
  const known = theorems.map(({ id }) => id);
  const fitting = args.map((argument) => named(argument, known));
  const strange = args.find((argument, i) => fitting[i].length === 0 && isName(argument));
  if (strange !== undefined) throw nameless(strange, known);
  const entries = new Map(theorems.map((entry) => [entry.id, entry]));
  const listing = (ids: readonly string[]): Listing => ({
    entries: ids.flatMap((id) => entries.get(id) ?? []),
    faults: [],
  });
  if (fitting.every((ids) => ids.length > 0)) return listing(args.length > 0 ? [...new Set(fitting.flat())] : known);
  const query = args.join(' ');
  const found = handbookFinder().find(query);
  if (found.length > 0) return listing(found);
  return { ...listing(handbookFinder().nearest(query)), note: `No theorem speaks of "${query}". The nearest are:` };
}

/** In Markdown, so that it can be copied into a text. */
function countsOf(entries: readonly ListEntry[]): string {
  const rows = KNOWN.map(([says, applies]) => [says, String(entries.filter(applies).length)]);
  const width = Math.max(...rows.map(([says]) => says.length));
  return [['theorems', ''], ['-'.repeat(width), '---:'], ...rows]
    .map(([says, count]) => `| ${says.padEnd(width)} | ${count.padStart(4)} |`)
    .join('\n');
}

const WIDTH = 116;
const INDENT = '    ';

function paragraph({ id, title, summary, claims, assumptions, quantifiers, expected }: ListEntry): string {
  const claim = claims.find((one) => one.expected === expected);
  const assumes = assumptions.length > 0 ? `  assumes ${assumptions.join(', ')}` : '';
  return [
    `${bold(id)}  ${title}`,
    ...(claim ? [wrapped(`${expected === 'violated' ? 'false: ' : ''}${claim.text}`, WIDTH, INDENT)] : []),
    ...(summary ? [INDENT + summary] : []),
    dim(`${INDENT}${quantifiers.map((kind) => kind.replaceAll('-', ' ')).join('; ')}${assumes}`),
  ].join('\n');
}
