/** Helpers for the commands that work on one theorem: `worst-case`, `ask` and `prove`. */

import type { Control } from '../../common/control.ts';
import { InstanceError, UnsupportedError } from '../../common/errors.ts';
import type { LoadedTheorem } from '../../model/simulation/setup/registry.ts';
import type { ExplanationOptions } from '../../output/format/explain.ts';
import { bold } from '../../output/format/table.ts';
import { stderr, stdout } from '../terminal/streams.ts';
import { isCodeFile } from '../terminal/usage.ts';
import { fileOf, loadedTheorem, presentation, selectOne, type Workspace } from './loadTheoremFiles.ts';

export interface SelectedTheorem extends LoadedTheorem {
  /** The TypeScript or JavaScript file that defines the theorem, if the user gave one. */
  readonly path?: string;
  readonly style: ExplanationOptions;
}

export function selectTheorem(workspace: Workspace, argument: string): SelectedTheorem {
  const { id } = selectOne(workspace, argument);
  const file = fileOf(workspace, id);
  return {
    ...loadedTheorem(workspace, id),
    path: file && isCodeFile(file) ? file : undefined,
    style: { name: presentation(workspace, id).name, highlight: bold },
  };
}

/** Prints each progress message as a line on standard error, unless `quiet` or `json` is set. */
export function progressLines({ quiet, json }: { readonly quiet?: boolean; readonly json?: boolean }): Control {
  return quiet || json ? {} : { onProgress: ({ message }) => stderr().write(`${message}\n`) };
}

/** Prints a report, followed by the files that were written and the next commands. */
export function printReport(report: string, notes: readonly string[] = []): void {
  stdout().write(`${report}\n${notes.length > 0 ? `\n${notes.map((note) => `  ${note}\n`).join('')}` : ''}`);
}

/** Reports a theorem without a PEP formulation as invalid input. */
export function requirePep<T>({ id, displayName }: Pick<SelectedTheorem, 'id' | 'displayName'>, solve: () => T): T {
  try {
    return solve();
  } catch (error) {
    if (!(error instanceof UnsupportedError)) throw error;
    throw new InstanceError({
      where: id,
      problem: `the theorem has no PEP formulation: ${error.message.replace(/\.$/, '')}`,
      advice: `\`boundlab check ${displayName}\` tests it numerically.`,
    });
  }
}
