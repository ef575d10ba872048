/** Converts between the command-line flags that state a theorem and its JSON form. */

import { library } from '../../api/handbook.ts';
import {
  BUILTIN_METHOD_NAMES,
  type InlineJson,
  readingToJson,
  type TheoremJson,
  UNTITLED_ID,
  withFixedSymbols,
} from '../../api/theoremJson.ts';
import { shellWord } from '../../common/shell.ts';
import { didYouMean } from '../../common/suggestions.ts';
import { stderr } from '../terminal/streams.ts';
import { isCodeFile, UsageError } from '../terminal/usage.ts';
import { defineInline, type InlineTheorem } from '../theorems/loadTheoremFiles.ts';

/** The flags that state a theorem on the command line. */
export interface InlineFlags {
  readonly range?: TheoremJson['parameters'];
  readonly assume?: readonly string[];
  readonly where?: readonly string[];
  readonly claim?: string;
  readonly strict?: boolean;
  readonly set?: Readonly<Record<string, number | '?'>>;
}

/** What a command receives instead of those flags. */
export interface InlineOptions {
  /** The theorem, whose id is among the arguments. */
  readonly inline?: InlineTheorem;
}

/**
 * Reads `boundlab check 'x+ = x - eta*∇f(x)' --assume convex --claim 'gap <= ...'`: the method argument is replaced by
 * the theorem's id, and the flags that state the theorem are removed from the options.
 *
 * @param reportsInferred - Whether the command prints the inferred assumptions itself.
 * @throws BoundlabError if the arguments do not form a valid theorem
 */
export function withInlineTheorem<T extends InlineFlags>(
  allArgs: readonly string[],
  { assume, range: parameters, where, claim: given, strict, ...others }: T,
  reportsInferred = false,
): { args: string[]; options: object } {
  const reading =
    strict && !given && !(assume || parameters || where) ? allArgs.find((arg) => arg.includes('\n')) : undefined;
  const args = allArgs.filter((arg) => arg !== reading);
  const claim = given ?? reading;
  if (claim === undefined)
    throw new UsageError({
      where: assume ? '--assume' : where ? '--where' : parameters ? '--range' : '--strict',
      problem: 'this flag requires --claim',
      advice: strict
        ? 'Or give the lines after "Read as" as one argument. A theorem file sets strict: true.'
        : undefined,
    });
  const method = findMethodArgument(args);
  const isReading = strict && !(method || assume || parameters || where);
  const fields = { assumes: assume, parameters, where, claim, strict };
  const stated =
    method !== undefined && isHandbookId(method)
      ? fromHandbook(method, fields)
      : withFixedSymbols(isReading ? readingToJson(claim) : { ...fields, method }, others.set);
  const inline = {
    id: UNTITLED_ID,
    json: stated,
    displayName: formatArguments(isReading ? { claim, strict } : stated),
  };
  if (!reportsInferred) printInferred(inline);
  return { args: [inline.id, ...args.filter((arg) => arg !== method)], options: { ...others, inline } };
}

const isHandbookId = (argument: string): boolean => Object.hasOwn(library.theorems, argument);

function fromHandbook(original: string, { claim, ...hypotheses }: TheoremJson): InlineJson {
  if (Object.values(hypotheses).every((value) => value === undefined)) return { original, claim };
  throw new UsageError({
    where: original,
    problem: 'only the claim of a theorem of the handbook can be replaced',
    advice: `End the claim with "when CONDITION", or state the method and all hypotheses. \`boundlab show ${original}\` prints them.`,
  });
}

/** Prints the assumptions that were inferred for a one-line theorem on stderr. */
export function printInferred(inline?: InlineTheorem): void {
  const inferred = inline ? defineInline(inline).inferred : [];
  if (inferred.length > 0) stderr().write(`Inferred assumptions: ${inferred.join(', ')}\n`);
}

/** Returns the only argument that is not a file of scenarios or assumptions. A lemma has none. */
function findMethodArgument(args: readonly string[]): string | undefined {
  const others = args.filter((arg) => !isCodeFile(arg));
  const [method] = others;
  if (others.length === 0) return undefined;
  const names = [...BUILTIN_METHOD_NAMES, ...Object.keys(library.theorems)];
  if (others.length === 1 && (/[=\\←]/.test(method) || names.includes(method))) return method;
  throw new UsageError({
    where: '--claim',
    problem:
      others.length > 1
        ? `only one method can be given, not ${others.map((arg) => `"${arg}"`).join(' and ')}`
        : `"${method}" is neither a built-in method, nor a theorem, nor an update rule such as 'x+ = x - eta*∇f(x)'`,
    advice:
      others.length === 1
        ? didYouMean(method, names).trim()
        : 'Separate the update lines of one method with semicolons.',
  });
}

/** Formats a theorem from the command line as command-line arguments. */
function formatArguments({
  original,
  assumes = [],
  method = original,
  parameters = {},
  where = [],
  claim = '',
  strict,
}: InlineJson): string {
  const conditions = Object.values(where);

  const rules = Object.entries(parameters).map(([symbol, rule]) => `${symbol}=${rule}`);
  return [
    ...(typeof method === 'string' ? [shellWord(method)] : []),
    ...(assumes.length > 0 ? ['--assume', ...assumes.map(shellWord)] : []),
    ...(rules.length > 0 ? ['--range', ...rules.map(shellWord)] : []),
    ...(conditions.length > 0 ? ['--where', ...conditions.map(shellWord)] : []),
    ...(strict ? ['--strict'] : []),
    '--claim',
    shellWord(claim),
  ].join(' ');
}
