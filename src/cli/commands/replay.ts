/** The `replay` command: recomputes a saved counterexample with the theorem as it is now. */

import { atText, sideRows, testCaseRows } from '../../api/format/counterexample.js';
import { type Headline, headlineLines, INCONCLUSIVE, VIOLATED } from '../../api/format/explain.js';
import { formatNumber, formatRows, joinSections, type LabeledRow, plural } from '../../api/format/layout.js';
import { inlineTheorem } from '../../api/inlineTheorem.js';
import { type Replay, replay as recompute, replayOptions } from '../../api/replay.js';
import { BoundlabError } from '../../common/errors.js';
import type { Theorem } from '../../simulation/theorem.js';
import { presentation } from '../checkReport.js';
import { type CounterexampleFile, locateSource, readCounterexample } from '../counterexampleFile.js';
import { type OpenedLibrary, open, selectOne } from '../loadTheoremFiles.js';
import { stdout } from '../streams.js';
import { green, red, yellow } from '../table.js';
import { EXIT, FileError } from '../usage.js';

export async function replay([path]: string[], { json }: { readonly json?: boolean }): Promise<number> {
  const saved = readCounterexample(path);
  const opened = await open(saved.files.map((source) => locateSource(path, source)));
  const { theorem, result } = replaySaved(path, saved, opened);
  const name = saved.inline?.method ?? presentation(opened, saved.id).name;
  stdout().write(`${json ? JSON.stringify(result) : replayText(result, theorem, saved, name)}\n`);
  if (result.verdict === 'inconclusive') return EXIT.inconclusive;
  return result.verdict === theorem.claims[result.claim.index].expected ? EXIT.asExpected : EXIT.wrong;
}

function replaySaved(
  path: string,
  saved: CounterexampleFile,
  opened: OpenedLibrary,
): { theorem: Theorem; result: Replay } {
  try {
    const theorem = saved.inline ? inlineTheorem(saved.inline).theorem : selectOne(opened, saved.id).theorem;
    const loaded = { id: saved.id, theorem, library: opened.library, called: saved.id, isUserTheorem: true };
    return { theorem, result: recompute(loaded, replayOptions(saved)) };
  } catch (error) {
    if (!(error instanceof BoundlabError) || error instanceof FileError) throw error;
    const advice = 'If the theorem has changed since the file was saved, run `boundlab check` again.';
    throw new FileError({ ...error, where: `${path}, ${error.where}`, advice });
  }
}

const HEADLINES: Readonly<Record<Replay['verdict'], readonly [Headline, (text: string) => string]>> = {
  violated: [VIOLATED, red],
  holds: [{ label: 'NOT VIOLATED', remark: 'on this test case only' }, green],
  inconclusive: [INCONCLUSIVE, yellow],
};

function replayText(result: Replay, theorem: Theorem, saved: CounterexampleFile, name: string): string {
  const { claim, instance, description, at, verdict, reason, sides } = result;
  const [headline, color] = HEADLINES[verdict];
  const precise = sides.at(-1);
  const arithmetic = sides.length > 1 ? 'with 60-digit arithmetic' : 'in float64';
  const rows: LabeledRow[] = [
    ...testCaseRows(instance, description),
    ...(precise ? sideRows(precise, theorem.claims[claim.index].is, verdict === 'violated') : sampleRows(result)),
    ['note', ...(reason ? [reason] : [])],
  ];
  const { statement } = saved.recorded;
  return joinSections([
    [
      ...headlineLines(headline, name, color),
      `  ${claim.statement}`,
      ...(statement === claim.statement ? [] : [`  The claim has changed; it was: ${statement}`]),
    ],
    [
      `  ${verdict === 'violated' ? 'Counterexample' : 'Test case'}${atText(at)} (${precise ? `recomputed ${arithmetic}` : 'statistical test, repeated'})`,
      ...formatRows(rows, 4),
    ],
  ]);
}

/** The sampled mean or failure frequency at the saved index, relative to its bound. */
function sampleRows({ sampled = [], at, claim }: Replay): LabeledRow[] {
  const interval = sampled.find((row) => Object.entries(at).every(([symbol, value]) => row.at[symbol] === value));
  if (!interval) return [];
  const [mean, lower, upper] = [interval.mean, interval.lower, interval.upper].map((x) => formatNumber(x, 4));
  const statistic = claim.quantifier === 'in-expectation' ? 'mean/bound' : 'failure frequency/allowed';
  return [
    ['sample', `${statistic} = ${mean} in ${plural(interval.runs, 'run')} (confidence interval ${lower} to ${upper})`],
  ];
}
