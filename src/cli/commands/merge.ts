import { existsSync } from 'node:fs';
import type { ProveResult, SubregionResult } from '../../api/prove.js';
import type { Exploration } from '../../testing/explore.js';
import type { Counterexample, Verdict } from '../../testing/verdict.js';
import { checkReport, mapViolation, statusOf, writeReports } from '../checkReport.js';
import { counterexamplePath, withFile } from '../counterexampleFile.js';
import { type OpenedLibrary, open } from '../loadTheoremFiles.js';
import { proveReport } from '../proveAll.js';
import { type Joined, joined, type KeptResult } from '../results.js';
import { Findings } from '../seeds.js';
import { stderr, stdout } from '../streams.js';
import { type Piece, piecesOf } from '../tasks.js';
import { EXIT, UsageError } from '../usage.js';
import { searchReport } from './search.js';

interface Options {
  readonly json?: boolean;
  readonly junit?: string;
  readonly timings?: boolean;
  readonly verbose?: boolean;
}

/** Joins folders of `--out`, and reports as one run of the command would have; with the files that it was about. */
export async function merge(args: string[], options: Options): Promise<number> {
  const opened = await open(args);
  const folders = args.filter((path) => !opened.files.some((file) => file.path === path));
  const all = joined<KeptResult>(folders);
  const missing: Piece[] = [];
  const status = reported(all, { opened, folders }, (piece) => missing.push(piece), options);
  if (missing.length === 0) return status;
  const count = piecesOf(all.conditions).length;
  const some = missing.slice(0, 5).map(nameOf).join(', ');
  const { message } = new UsageError({
    where: 'boundlab cluster merge',
    problem: `only ${count - missing.length} of ${count} results are present`,
    advice: `Missing: ${some}${missing.length > 5 ? ', ...' : ''}. Finish their shards first.`,
  });
  stderr().write(`${message}\n`);
  return EXIT.usage;
}

/** Prints what is there, by what was done; returns the exit status. */
function reported(
  { conditions, results }: Joined<KeptResult>,
  { opened, folders }: { readonly opened: OpenedLibrary; readonly folders: readonly string[] },
  miss: (piece: Piece) => void,
  options: Options,
): number {
  const { work, seed, seeds, level } = conditions;
  // The shard that found a counterexample saved it next to its results.
  const locate = (counterexample: Counterexample, { id }: { readonly id: string }): Counterexample => {
    const file = folders.map((folder) => counterexamplePath(folder, id)).find((path) => existsSync(path));
    return file === undefined ? counterexample : withFile(counterexample, file);
  };
  function* there<T>(): Generator<readonly [Piece, T]> {
    for (const [piece, result] of results())
      if (result) yield [piece, result as T];
      else miss(piece);
  }
  if (work === 'search')
    return searchReport(
      [...there<Exploration>()].map(([, round]) => round),
      { seed, json: options.json, opened, save: locate },
    );
  if (work === 'prove')
    return proveReport(
      [...there<ProveResult | SubregionResult>()].map(([, one]) => one),
      { ...options, theorems: opened.library.theorems },
    );
  if (seeds === undefined) {
    const reports = [...there<Verdict>()].map(([{ id }, verdict]) => mapViolation({ id, verdict }, locate));
    const seconds = reports.reduce((sum, report) => sum + ('verdict' in report ? report.verdict.seconds : 0), 0);
    writeReports(reports, options, () =>
      checkReport(reports, { ...options, opened, seed, level, seconds, total: conditions.theorems.length }),
    );
    return statusOf(reports);
  }
  const findings = new Findings({ first: seed, count: seeds, drawn: false });
  for (const [piece, verdict] of there<Verdict>()) {
    findings.take(piece, { value: verdict });
    if (options.json) writeReports([{ id: piece.id, verdict }], { ...options, junit: undefined }, () => '');
  }
  if (!options.json) stdout().write(`${findings.report()}\n`);
  return findings.status();
}

const nameOf = ({ id, seed, claim, round, cell }: Piece): string =>
  [
    id,
    ...Object.entries({ seed, claim, round, cell }).flatMap(([name, n]) => (n === undefined ? [] : `${name} ${n}`)),
  ].join(' ');
