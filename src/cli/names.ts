import { existsSync } from 'node:fs';
import { didYouMean } from '../common/suggestions.js';
import { findInHandbook } from './handbook.js';
import { isCodeFile, UsageError } from './usage.js';

/** 'my.ts#one' is one theorem of a file. */
export function fileOf(argument: string): { path: string; one?: string } | undefined {
  const [path, one] = argument.split('#', 2);
  return isCodeFile(path) ? { path, one } : undefined;
}

/** The ids that an argument names: itself, or all that its pattern fits. */
export const named = (argument: string, known: readonly string[]): string[] =>
  known.filter((id) => matches(argument, id));

/** Whether an argument is meant as a name, and not as words to look for: 'gd/*', './folder'. */
export const isName = (argument: string): boolean => /^(?:[a-z*][a-z0-9*?-]*\/|\.{0,2}\/)[\w*?./-]*$/.test(argument);

/** What to say of an argument that names no theorem: which it may have meant. */
export function nameless(argument: string, known: readonly string[]): UsageError {
  const isFamily = known.some((id) => id.startsWith(`${argument}/`));
  const isFile = existsSync(`${argument}.ts`);
  if (argument.includes('='))
    return new UsageError({
      where: argument,
      expected: 'what is claimed of this method',
      received: 'the method alone',
      advice: 'Add --claim "gap <= ...", and what is assumed: --assume convex.',
    });
  const found = isFamily || isFile || isName(argument) ? [] : findInHandbook(argument);
  return new UsageError({
    where: argument,
    expected: 'the id of a theorem, a pattern such as "gd/*", or a .ts file',
    received: found.length > 0 ? 'words' : misnamed(argument),
    advice: isFile
      ? `Did you mean ./${argument}.ts?`
      : isFamily
        ? `Did you mean "${argument}/*"?`
        : found.length > 0
          ? `The nearest: ${found.slice(0, 3).join(', ')}. boundlab list "${argument}" shows what they claim.`
          : `${didYouMean(argument, known)}boundlab list shows all.`,
  });
}

function misnamed(argument: string): string {
  if (argument.includes('*')) return 'a pattern that matches nothing';
  const isPath = /^\.{0,2}\/./.test(argument) && existsSync(argument);
  return isPath ? 'a file or folder of another kind' : 'no theorem of this id';
}

/** Whether a pattern with * and ? fits; in at most pattern times text steps, however many stars there are. */
function matches(pattern: string, text: string): boolean {
  let [i, star, from] = [0, -1, 0];
  for (let at = 0; at < text.length; )
    if (pattern[i] === '*') [star, from] = [i++, at];
    else if (pattern[i] === '?' || pattern[i] === text[at]) {
      i++;
      at++;
    } else if (star >= 0) [i, at] = [star + 1, ++from];
    else return false;
  return /^\**$/.test(pattern.slice(i));
}
