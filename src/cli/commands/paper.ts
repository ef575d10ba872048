/** The `check paper.tex` command: checks the annotated statements of a LaTeX document. */

import { mkdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { type PaperStatement, readPaper } from '../../api/paper.js';
import { formatTheoremFile } from '../../api/theoremJson.js';
import { BoundlabError, formatError } from '../../common/errors.js';
import { joinSections, plural } from '../../common/layout.js';
import { explainVerdict, headline } from '../../format/explain.js';
import type { Verdict } from '../../testing/verdict.js';
import { type CheckRunOptions, checkAll } from '../checkRunner.js';
import { saveCounterexamples } from '../counterexampleFile.js';
import { defaultOutputPath, expectWritable, writeOutput } from '../files.js';
import { formatArguments } from '../inlineTheorem.js';
import { type JUnitCase, junitFile, type Report } from '../junit.js';
import { buildWorkspace } from '../loadTheoremFiles.js';
import { errorText } from '../serializeError.js';
import { stdout } from '../streams.js';
import { EXIT, FileError, systemReason } from '../usage.js';

/** The result for one statement of a paper. */
export interface StatementResult {
  readonly schema: 'boundlab/statement@1';
  readonly label: string;
  readonly file: string;
  readonly line: number;
  readonly verdict: Verdict['verdict'] | 'unread' | 'not-annotated';
  /** The statement as it was understood. It is empty if the statement was not read. */
  readonly reading: readonly string[];
  /** Why the statement could not be read. */
  readonly reason?: string;
  /** The full result of the check. */
  readonly check?: Verdict;
}

export interface PaperOptions extends CheckRunOptions {
  readonly json?: boolean;
  readonly junit?: string;
  readonly out?: string;
  /** A folder for the theorem files of the statements. */
  readonly write?: string;
  readonly verbose?: boolean;
}

const SKELETON = `  % boundlab: assume convex, smooth(L)
  % boundlab: method \\eqref{LABEL OF THE UPDATE RULE}
  % boundlab: where R = \\|x_0 - x^*\\|`;

/** Checks the annotated statements of some papers, and prints one line for each. */
export async function checkPapers(paths: readonly string[], options: PaperOptions): Promise<number> {
  if (options.junit) expectWritable(options.junit);
  const statements = paths.flatMap(statementsOf);
  const annotated = statements.filter((one) => one.status === 'read');
  const ids = distinctNames(annotated.map(({ label }) => label));
  if (options.write)
    writeTheoremFiles(
      options.write,
      annotated.map(({ json }, i) => [ids[i], formatTheoremFile(json)]),
    );
  const inline = annotated.map(({ json }, i) => ({ id: ids[i], json, displayName: formatArguments(json) }));
  const workspace = await buildWorkspace({ files: [], inline });
  const checked = await checkAll(ids, workspace, options, undefined);
  const reports = saveCounterexamples(checked.reports, workspace, options.out);
  const results = statements.flatMap((one) =>
    resultOf(
      one,
      reports.find(({ id }) => id === ids[annotated.indexOf(one as never)]),
    ),
  );
  stdout().write(
    options.json
      ? results.map((one) => `${JSON.stringify(one)}\n`).join('')
      : `${formatResults(results, options.verbose)}\n`,
  );
  if (options.junit) writeOutput(options.junit, junitFile(results.map(junitCase)));
  if (checked.failure) throw checked.failure;
  return checked.signal ? EXIT[checked.signal] : statusOf(results);
}

/** Extracts the statements of a paper. Included files must be inside the paper's folder. */
function statementsOf(path: string): PaperStatement[] {
  const folder = dirname(path);
  const readFile = (name: string): string | undefined => {
    const isOutside = (file: string, root: string): boolean =>
      relative(root, file).split(sep)[0] === '..' || isAbsolute(relative(root, file));
    const file = resolve(folder, name);
    const reject = (): never => {
      throw new FileError({
        where: path,
        problem: `${name} is outside the paper's folder`,
        advice: 'Copy it into the folder.',
      });
    };
    if (isOutside(file, resolve(folder))) reject();
    if (!statSync(file, { throwIfNoEntry: false })?.isFile()) return undefined;
    // A symbolic link may lead outside too.
    if (isOutside(realpathSync(file), realpathSync(folder))) reject();
    try {
      return readFileSync(file, 'utf8');
    } catch (error) {
      throw new FileError({ where: file, problem: `cannot read the file: ${systemReason(error)}` });
    }
  };
  return readPaper(basename(path), readFile).map((one) => ({ ...one, file: join(folder, one.file) }));
}

/** Converts LaTeX labels to distinct file names. */
function distinctNames(labels: readonly string[]): string[] {
  const names = labels.map(
    (label) =>
      label
        .toLowerCase()
        .replaceAll(/[^a-z\d]+/g, '-')
        .replaceAll(/^-|-$/g, '') || 'statement',
  );
  return names.map((name, i) => (names.indexOf(name) < i ? `${name}-${i + 1}` : name));
}

function writeTheoremFiles(folder: string, files: readonly (readonly [name: string, source: string])[]): void {
  try {
    mkdirSync(folder, { recursive: true });
  } catch (error) {
    throw new FileError({ where: folder, problem: `cannot create the folder: ${systemReason(error)}` });
  }
  for (const [name, source] of files) writeOutput(defaultOutputPath(folder, `${name}.ts`), source);
}

/** Returns nothing for a statement whose check was interrupted. */
function resultOf(statement: PaperStatement, report: Report | undefined): StatementResult[] {
  const { label, file, line } = statement;
  const base = { schema: 'boundlab/statement@1', label, file, line, reading: [] } as const;
  if (statement.status === 'not-annotated') return [{ ...base, verdict: 'not-annotated' }];
  if (statement.status === 'unread')
    return [{ ...base, verdict: 'unread', reason: formatError(new BoundlabError(statement.error)) }];
  if (!report) return [];
  if ('error' in report) return [{ ...base, verdict: 'unread', reason: errorText(label, report.error) }];
  return [{ ...base, verdict: report.verdict.verdict, reading: report.verdict.reading, check: report.verdict }];
}

const countOf = (results: readonly StatementResult[], verdict: StatementResult['verdict']): number =>
  results.filter((one) => one.verdict === verdict).length;

function statusOf(results: readonly StatementResult[]): number {
  if (countOf(results, 'violated') > 0) return EXIT.failed;
  if (countOf(results, 'unread') > 0) return EXIT.usage;
  return countOf(results, 'inconclusive') > 0 || countOf(results, 'holds') === 0 ? EXIT.inconclusive : EXIT.passed;
}

const detailsOf = ({ label, reason, check }: StatementResult): string | undefined =>
  check ? explainVerdict(check, { name: label }) : reason;

function formatResults(results: readonly StatementResult[], isVerbose = false): string {
  const lines = results.flatMap((result) => {
    const { file, line, label, verdict, check, reading } = result;
    const word = check && headline(check).label === 'PROVED' ? 'holds (proved)' : verdict.replace('-', ' ');
    const details = verdict === 'holds' && !isVerbose ? reading : (detailsOf(result)?.split('\n') ?? []);
    return [`${file}:${line}: ${label}: ${word}`, ...details.map((text) => text && `    ${text}`)];
  });
  const counts = (['holds', 'violated', 'inconclusive', 'unread', 'not-annotated'] as const)
    .filter((verdict) => countOf(results, verdict) > 0)
    .map((verdict) => `${countOf(results, verdict)} ${verdict === 'holds' ? 'passed' : verdict.replace('-', ' ')}`);
  const [first] = results;
  const hasNoAnnotations = first && countOf(results, 'not-annotated') === results.length;
  return joinSections([
    lines,
    hasNoAnnotations
      ? [
          `No statement is annotated. State the hypotheses of ${first.label} in comments above ${first.file}:${first.line}:`,
          SKELETON,
        ]
      : [],
    [
      first
        ? `${plural(results.length, 'statement')}: ${counts.join(', ')}`
        : 'The paper has no theorem, lemma, proposition or corollary.',
    ],
  ]);
}

function junitCase(result: StatementResult): JUnitCase {
  const { file, line, label, verdict, check } = result;
  const kind = ({ violated: 'failure', unread: 'error', inconclusive: 'skipped', 'not-annotated': 'skipped' } as const)[
    verdict as 'unread'
  ];
  const reason = kind && { kind, message: `${file}:${line}: ${verdict}`, text: detailsOf(result) };
  return { family: file, name: label, seconds: check?.seconds ?? 0, reason };
}
