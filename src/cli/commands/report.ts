import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readingOrders } from '../../api/handbook.js';
import { reportData, searchTexts, theoremEntries } from '../../api/report/assemble.js';
import type { Story, TheoremEntry } from '../../api/report/data.js';
import type { ReportInput } from '../../api/report/input.js';
import { leanFiles } from '../../api/report/leanFiles.js';
import { storyOf } from '../../api/report/notebook.js';
import { reasonsIn } from '../../api/report/reasons.js';
import type { Level } from '../../simulation/effort.js';
import type { Verdict } from '../../testing/verdict.js';
import type { PageParts } from '../../web/html.js';
import { onePage } from '../../web/onePage.js';
import { siteFiles } from '../../web/site.js';
import { statusOf } from '../checkReport.js';
import { judgeAll } from '../checkRunner.js';
import { packed } from '../compress.js';
import { expectWritable, writeWhole } from '../files.js';
import type { Report } from '../junit.js';
import { type OpenedLibrary, open, select } from '../loadTheoremFiles.js';
import { showProgress } from '../progress.js';
import { joined } from '../results.js';
import { faultText } from '../serializeError.js';
import type { Ending } from '../signals.js';
import { stderr, stdout } from '../streams.js';
import { EXIT, FileError, systemReason, UsageError } from '../usage.js';

declare const BOUNDLAB_VERSION: string;

interface Options {
  readonly out: string;
  /** A folder for many pages, in the place of one file. */
  readonly site?: string;
  /** Where that folder will stand. */
  readonly url?: string;
  readonly seed: number;
  readonly level: Level;
  readonly workers: number;
  readonly quiet?: boolean;
}

type Parts = Omit<PageParts, 'packed'> & {
  readonly engine: string;
  readonly preview: Uint8Array;
  /** What Lean said of each proof, and the definitions that its files begin with. */
  readonly leanTable: string;
  readonly prelude: string;
  /** Settings and reasons in words. */
  readonly reasons: string;
};

interface Judged {
  readonly seed: number;
  readonly level: string;
  readonly ids: readonly string[];
  readonly reports: readonly Report[];
}

/** Writes the handbook as one page, from a folder of results or from a check made now of all theorems or those named. */
export async function report(args: string[], options: Options): Promise<number> {
  const { out, site, quiet = false } = options;
  const url = options.url === undefined ? undefined : addressOfSite(options.url, site);
  if (site === undefined && isFolder(out))
    throw new UsageError({
      where: `--out ${out}`,
      problem: 'this is a folder, not a file',
      advice: 'Name a file such as handbook.html.',
    });
  expectWritable(site === undefined ? out : join(site, 'index.html'));
  const parts = pageParts();
  const opened = await open(args);
  const [folder] = args.length === 1 && isFolder(args[0]) ? args : [];
  if (folder !== undefined && (options.level !== 'default' || options.seed !== 1))
    throw new UsageError({
      where: `boundlab report ${folder}`,
      problem: '--level and --seed cannot be changed for saved results',
    });
  const judged = folder === undefined ? await judgedNow(args, opened, options) : judgedBefore(folder, opened, quiet);
  if ('signal' in judged) {
    stderr().write(`${judged.signal}: no report was written.\n`);
    return EXIT[judged.signal];
  }
  const { seed, level, reports } = judged;
  const ids = judged.ids.filter((id) => !opened.unreadable[id]);
  for (const one of reports) if ('fault' in one) stderr().write(`${faultText(one.id, one.fault)}\n`);
  const found = reports.flatMap((one): Verdict[] => ('verdict' in one ? [one.verdict] : []));
  const drawing = showProgress(ids.length, quiet);
  const verdicts = new Map(found.map((verdict) => [verdict.id, verdict]));
  const input = {
    version: BOUNDLAB_VERSION,
    seed,
    level,
    library: opened.library,
    orders: readingOrders,
    ids,
    verdicts,
    lean: leanFiles({ ids, library: opened.library, verdicts }, parts.leanTable, parts.prelude),
    stories: storiesOf(ids),
    reasons: reasonsIn(parts.reasons),
    progress: (id: string) => drawing.done(`${id}: drawn`),
  };
  const entries = theoremEntries(input);
  drawing.stop();
  const size =
    site === undefined ? writePage(out, input, entries, parts) : writeSite(site, input, entries, { parts, url });
  stdout().write(
    `${site ?? out}: ${ids.length} theorem${ids.length === 1 ? '' : 's'}, ${(size / 1e6).toFixed(1)} MB\n`,
  );
  return statusOf(reports);
}

/** One file with everything in it; returns its size in bytes. */
function writePage(out: string, input: ReportInput, entries: readonly TheoremEntry[], parts: Parts): number {
  const page = onePage(input, entries, parts, packed);
  writeWhole(out, page);
  return Buffer.byteLength(page);
}

function writeSite(
  folder: string,
  input: ReportInput,
  entries: readonly TheoremEntry[],
  made: { readonly parts: Parts; readonly url?: string },
): number {
  let size = 0;
  for (const [path, content] of siteFiles({
    data: reportData(input),
    search: searchTexts(input),
    entries,
    stories: input.stories ?? [],
    lean: input.lean,
    ...made,
  })) {
    writeWhole(join(folder, path), content);
    size += content.length;
  }
  return size;
}

/** The address of a folder, which ends in a slash. */
function addressOfSite(url: string, site: string | undefined): string {
  const isAddress = URL.canParse(url) && /^https?:/.test(url);
  if (!isAddress || site === undefined)
    throw new UsageError({
      where: `--url ${url}`,
      problem: isAddress ? 'this flag requires --site' : `"${url}" is not a web address`,
      advice: isAddress ? '' : 'Write an address such as https://example.org/boundlab.',
    });
  return url.replace(/\/*$/, '/');
}

const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

async function judgedNow(
  args: readonly string[],
  opened: OpenedLibrary,
  { seed, level, workers, quiet }: Options,
): Promise<Judged | { signal: Ending }> {
  const ids = chosen(opened, args);
  const { reports, signal } = await judgeAll(ids, opened, { seed, level, workers, quiet }, undefined);
  return signal ? { signal } : { seed, level, ids, reports };
}

/** The theorems named; what names none may have been meant for a folder. */
function chosen(opened: OpenedLibrary, args: readonly string[]): string[] {
  try {
    return select(opened, args);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw new UsageError({
      ...error,
      advice: `${error.advice} A folder of results from check --out works too.`.trim(),
    });
  }
}

/** What a folder holds; theorems without a verdict are shown as not judged. */
function judgedBefore(folder: string, { library }: OpenedLibrary, quiet: boolean): Judged {
  const { conditions, results } = joined<Verdict>([folder]);
  const { seed, level, theorems, work, seeds } = conditions;
  if (work !== undefined || seeds !== undefined)
    throw new UsageError({
      where: folder,
      problem:
        work === undefined
          ? `the folder has the verdicts of ${seeds} seeds, but a report uses one seed`
          : `the folder has results of boundlab ${work}, not verdicts`,
      advice: 'Use a folder from `boundlab check --out` with a single seed.',
    });
  const ids = theorems.filter((id) => library.theorems[id] !== undefined);
  const strange = theorems.filter((id) => !ids.includes(id));
  if (strange.length > 0 && !quiet)
    stderr().write(`Skipped theorems that are not in this handbook: ${strange.join(', ')}.\n`);
  const reports = [...results()].flatMap(([{ id }, verdict]): Report[] =>
    verdict && ids.includes(id) ? [{ id, verdict }] : [],
  );
  return { seed, level, ids, reports };
}

/** The parts of the page that the build made. */
function pageParts(): Parts {
  const part = (name: string): Uint8Array => {
    const url = new URL(`../report/${name}`, import.meta.url);
    try {
      return readFileSync(url);
    } catch (error) {
      throw new FileError({
        where: fileURLToPath(url),
        problem: `cannot read this file of the page: ${systemReason(error)}`,
        advice: 'Run `npm run build`.',
      });
    }
  };
  const text = (name: string): string => new TextDecoder().decode(part(name));
  return {
    ...{ script: text('page.js'), styles: text('page.css'), engine: text('worker.js') },
    ...{ leanTable: text('proofs.md'), prelude: text('../lean/Prelude.lean') },
    reasons: text('reasons.md'),
    preview: part('preview.png'),
  };
}

/** The notebooks that came with the build, as stories. */
function storiesOf(ids: readonly string[]): Story[] {
  const folder = fileURLToPath(new URL('../report/notebooks', import.meta.url));
  if (!existsSync(folder)) return [];
  return readdirSync(folder)
    .filter((name) => name.endsWith('.ipynb'))
    .sort()
    .map((name) => storyOf(basename(name, '.ipynb'), JSON.parse(readFileSync(join(folder, name), 'utf8')), ids));
}
