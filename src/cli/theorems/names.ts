/** Interprets the command-line arguments that name theorems. */

import { existsSync } from 'node:fs';
import { isName } from '../../api/catalog/patterns.ts';
import { shellWord } from '../../common/shell.ts';
import { didYouMean } from '../../common/suggestions.ts';
import { isTheoremFile, UsageError } from '../terminal/usage.ts';
import { findInHandbook } from './handbook.ts';

/**
 * Splits 'my.ts#name' into a path and the name of one theorem in it. Returns undefined if the argument is not a file.
 */
export function parseFileArgument(argument: string): { path: string; exportName?: string } | undefined {
  if (isTheoremFile(argument)) return { path: argument };
  const [, path = '', exportName] = /^(.*)#([^#]*)$/s.exec(argument) ?? [];
  return isTheoremFile(path) ? { path, exportName } : undefined;
}

/** Builds the error for an argument that names no theorem, with a suggestion. */
export function unknownTheoremError(argument: string, allIds: readonly string[]): UsageError {
  const isFamily = allIds.some((id) => id.startsWith(`${argument}/`));
  const isFile = existsSync(`${argument}.ts`);
  if (argument.includes('='))
    return new UsageError({
      where: argument,
      problem: 'an update rule needs a claim',
      advice: 'Add --claim "gap <= ...", and assumptions such as --assume convex.',
    });
  const found = isFamily || isFile || isName(argument) ? [] : findInHandbook(argument);
  return new UsageError({
    where: argument,
    problem: whyNotFound(argument),
    advice: isFile
      ? `Did you mean ./${argument}.ts?`
      : isFamily
        ? `Did you mean "${argument}/*"?`
        : found.length > 0
          ? `Closest matches: ${found.slice(0, 3).join(', ')}. boundlab list ${shellWord(argument)} shows what they claim.`
          : `${didYouMean(argument, allIds)}boundlab list shows all.`,
  });
}

function whyNotFound(argument: string): string {
  if (argument.includes('*')) return 'no theorem matches this pattern';
  const isPath = /^\.{0,2}\/./.test(argument) && existsSync(argument);
  return isPath ? 'this is not a .ts, .js or .json file' : 'no theorem has this id';
}
