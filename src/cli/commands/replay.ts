/** The `replay` command: recomputes a counterexample with the theorem as it is now. */

import { type ReplayResult, replay as recompute, replayOptions } from '../../api/replay.ts';
import { theoremFromInline } from '../../api/theoremJson.ts';
import { BoundlabError } from '../../common/errors.ts';
import { FileError } from '../../common/fileError.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';
import { explainReplay } from '../../output/format/replay.ts';
import { green, red, yellow } from '../../output/format/table.ts';
import type { InlineOptions } from '../arguments/inlineTheorem.ts';
import { exportNameOf } from '../files/sharedNames.ts';
import { stdout } from '../terminal/streams.ts';
import { EXIT, UsageError } from '../terminal/usage.ts';
import {
  type CounterexampleFile,
  locateSource,
  parseCounterexample,
  readCounterexample,
} from '../theorems/counterexampleFile.ts';
import { loadWorkspace, presentation, selectOne, type Workspace } from '../theorems/loadTheoremFiles.ts';
import { selectTheorem } from '../theorems/singleTheorem.ts';

interface Options extends InlineOptions {
  readonly counterexample?: unknown;
  readonly json?: boolean;
}

interface Replayed {
  readonly theorem: Theorem;
  readonly result: ReplayResult;
  readonly name?: string;
  readonly recordedStatement?: string;
}

export async function replay(args: string[], options: Options): Promise<number> {
  const replayed = options.counterexample === undefined ? replayFile(args, options) : replayGiven(args, options);
  const { theorem, result, ...names } = await replayed;
  const style = { ...names, highlight: COLORS[result.verdict] };
  stdout().write(`${options.json ? JSON.stringify(result) : explainReplay(result, theorem, style)}\n`);
  if (result.verdict === 'inconclusive') return EXIT.inconclusive;
  return result.passed ? EXIT.passed : EXIT.failed;
}

async function replayGiven(args: string[], { counterexample, inline }: Options): Promise<Replayed> {
  const inputs = parseCounterexample(counterexample);
  const { style, path: _, ...loaded } = selectTheorem(await loadWorkspace(args, inline), args[0]);
  return { theorem: loaded.theorem, result: recompute(loaded, replayOptions(inputs)), name: style.name };
}

async function replayFile([path, ...others]: string[], { inline }: Options): Promise<Replayed> {
  if (inline || others.length > 0)
    throw new UsageError({
      where: inline ? '--claim' : others[0],
      problem: 'a saved counterexample names its theorem, so no other can be given',
      advice: 'Give only the file, or a theorem with --counterexample.',
    });
  const saved = readCounterexample(path);
  const workspace = await loadWorkspace(saved.files.map((source) => locateSource(path, source)));
  // The id may have the path of its file, which is the first, since it was checked with another theorem of its name.
  const [idsOfSource = []] = workspace.idsByFile.values();
  const id = idsOfSource.find((other) => exportNameOf(other) === exportNameOf(saved.id)) ?? saved.id;
  const replayed = replaySaved(path, saved, workspace, id);
  const name = typeof saved.inline?.method === 'string' ? saved.inline.method : presentation(workspace, id).name;
  return { ...replayed, name, recordedStatement: saved.recorded.statement };
}

function replaySaved(path: string, saved: CounterexampleFile, workspace: Workspace, id: string): Replayed {
  try {
    const theorem = saved.inline ? theoremFromInline(saved.inline) : selectOne(workspace, id).theorem;
    const isUserTheorem = saved.inline !== undefined || workspace.displayNames.has(id);
    const loaded = { id: saved.id, theorem, library: workspace.library, displayName: saved.id, isUserTheorem };
    return { theorem, result: recompute(loaded, replayOptions(saved)) };
  } catch (error) {
    if (!(error instanceof BoundlabError) || error instanceof FileError) throw error;
    const advice = 'If the theorem has changed since the file was saved, run `boundlab check` again.';
    throw new FileError({ ...error, where: `${path}, ${error.where}`, advice });
  }
}

const COLORS = { violated: red, holds: green, inconclusive: yellow };
