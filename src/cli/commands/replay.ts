/** The `replay` command: recomputes a saved counterexample with the theorem as it is now. */

import { type ReplayResult, replay as recompute, replayOptions } from '../../api/replay.js';
import { theoremFromInline } from '../../api/theoremJson.js';
import { BoundlabError } from '../../common/errors.js';
import { FileError } from '../../common/fileError.js';
import type { Theorem } from '../../model/definitions/theorem.js';
import { explainReplay } from '../../output/format/replay.js';
import { green, red, yellow } from '../../output/format/table.js';
import { presentation } from '../checkReport.js';
import { type CounterexampleFile, locateSource, readCounterexample } from '../counterexampleFile.js';
import { loadWorkspace, selectOne, type Workspace } from '../loadTheoremFiles.js';
import { stdout } from '../streams.js';
import { EXIT } from '../usage.js';

export async function replay([path]: string[], { json }: { readonly json?: boolean }): Promise<number> {
  const saved = readCounterexample(path);
  const workspace = await loadWorkspace(saved.files.map((source) => locateSource(path, source)));
  const { theorem, result } = replaySaved(path, saved, workspace);
  const name = typeof saved.inline?.method === 'string' ? saved.inline.method : presentation(workspace, saved.id).name;
  const style = { name, highlight: COLORS[result.verdict], recordedStatement: saved.recorded.statement };
  stdout().write(`${json ? JSON.stringify(result) : explainReplay(result, theorem, style)}\n`);
  if (result.verdict === 'inconclusive') return EXIT.inconclusive;
  return result.passed ? EXIT.passed : EXIT.failed;
}

function replaySaved(
  path: string,
  saved: CounterexampleFile,
  workspace: Workspace,
): { theorem: Theorem; result: ReplayResult } {
  try {
    const theorem = saved.inline ? theoremFromInline(saved.inline) : selectOne(workspace, saved.id).theorem;
    const isUserTheorem = saved.inline !== undefined || workspace.displayNames.has(saved.id);
    const loaded = { id: saved.id, theorem, library: workspace.library, displayName: saved.id, isUserTheorem };
    return { theorem, result: recompute(loaded, replayOptions(saved)) };
  } catch (error) {
    if (!(error instanceof BoundlabError) || error instanceof FileError) throw error;
    const advice = 'If the theorem has changed since the file was saved, run `boundlab check` again.';
    throw new FileError({ ...error, where: `${path}, ${error.where}`, advice });
  }
}

const COLORS = { violated: red, holds: green, inconclusive: yellow };
