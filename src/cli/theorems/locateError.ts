/** Finds the line of a user's theorem file that an error is about. */
import { readText } from '../../api/node/text.ts';
import { BoundlabError, DefinitionError, InstanceError } from '../../common/errors.ts';
import { FileError } from '../../common/fileError.ts';
import { UsageError } from '../terminal/usage.ts';

/** A string literal or an identifier of a source file. */
interface Token {
  /** The identifier, or the contents of the string. */
  readonly text: string;
  readonly line: number;
  readonly kind: 'key' | 'string' | 'call' | 'name';
}

const TOKEN = /\/\/.*|\/\*[\s\S]*?\*\/|(?:(['"`])((?:\\[\s\S]|(?!\1)[^\\])*)\1|([\w$]+))(?=\s*([:(])|)/g;

function tokenize(source: string): Token[] {
  let line = 1;
  let offset = 0;
  return [...source.matchAll(TOKEN)].flatMap(({ 2: contents, 3: name, 4: next, index }): Token[] => {
    line += source.slice(offset, index).split('\n').length - 1;
    offset = index;
    const text = contents ?? name;
    if (text === undefined) return [];
    const kind = next === ':' ? 'key' : contents !== undefined ? 'string' : next === '(' ? 'call' : 'name';
    return [{ text, line, kind }];
  });
}

/** Splits tokens into the `theorem(...)` calls. Each starts with the name before the call: that of its export. */
function theoremCalls(tokens: readonly Token[]): Token[][] {
  const starts = tokens.flatMap(({ text, kind }, i) => (kind === 'call' && text === 'theorem' ? [i] : []));
  return starts.map((start, i) => tokens.slice(Math.max(start - 1, 0), starts[i + 1]));
}

/** What an error reveals about its position in a `theorem({...})` call. */
interface Position {
  /** The path of the field, such as ['parameters', 'eta']. */
  readonly field: readonly string[];
  /** The offending texts, most specific first. */
  readonly texts: readonly string[];
}

/** Reads the position from the text of an error. */
function positionOf({ where, source, problem }: BoundlabError): Position {
  const [, path = ''] = /^theorem (?:".*?"|[^,]+), (.*)/.exec(where) ?? [];
  const quoted = [...problem.matchAll(/"([^"]+)"/g)].map(([, text]) => text).sort((a, b) => b.length - a.length);
  return {
    field: [...path.matchAll(/"(.*?)"|'(.*?)'|\w+/g)].map(([word, double, single]) => double ?? single ?? word),
    texts: source ? [source, ...quoted] : quoted,
  };
}

/** Returns the line of the offending text, or else the line of the innermost field that the source spells out. */
function lineOf(tokens: readonly Token[], { field, texts }: Position): number | undefined {
  let rest = tokens;
  let key: Token | undefined;
  for (const name of field) {
    const isKey = ({ kind, text }: Token): boolean => kind === 'key' && text === name;
    key = rest.find(isKey) ?? tokens.find(isKey) ?? key;
    if (key) rest = tokens.slice(tokens.indexOf(key));
  }
  const literals = rest.filter(({ kind }) => kind === 'key' || kind === 'string');
  const normalize = (text: string): string => ` ${text.match(/\w+|\S/g)?.join(' ')} `;
  for (const text of texts) {
    const match = literals.find((token) => normalize(token.text).includes(normalize(text)));
    if (match) return match.line;
  }
  return key?.line;
}

/**
 * Finds the position of an error in a user's file.
 *
 * @param location - The file, or `file:line` if the line of the failing call is known.
 * @param id - The id of the theorem, which selects among several in one file.
 * @returns `file:line`, or undefined if the file cannot be read or nothing in it matches the error.
 */
export function locate(error: BoundlabError, location: string, id?: string): string | undefined {
  const [, path, line] = /^(.*?)(?::(\d+))?$/s.exec(location)!;
  let tokens: Token[];
  try {
    tokens = tokenize(readText(path));
  } catch {
    return undefined;
  }
  const calls = theoremCalls(tokens);
  const [, title, name = id] = /^theorem (?:"(.*?)"(?=,|$)|([^,]+))/.exec(error.where) ?? [];
  const isAboutTheorem = error.where.startsWith('theorem ');
  const call =
    calls.find(([{ text }]) => text.toLowerCase() === name?.replaceAll('-', '')) ??
    calls.find((call) => call.some(({ kind, text }) => kind === 'string' && text === title)) ??
    (calls.length === 1 ? calls[0] : calls.find(([{ text }]) => text === 'default'));
  // Any other error with a line comes from a call on that line, such as gradientDescent({...}).
  const scope = line && !isAboutTheorem ? tokens.filter((token) => token.line >= Number(line)) : (call ?? tokens);
  const found = lineOf(scope, positionOf(error)) ?? line ?? (isAboutTheorem ? call?.[1]?.line : undefined);
  return found === undefined ? undefined : `${path}:${found}`;
}

/** Adds `file:line` to an error in the definition of a theorem from the given file. Returns other errors unchanged. */
export function withLocation(error: unknown, path: string | undefined, id?: string): unknown {
  if (path === undefined || !(error instanceof BoundlabError) || error.location) return error;
  const isAboutArguments = [UsageError, FileError, InstanceError].some((kind) => error instanceof kind);
  if (isAboutArguments && !error.where.startsWith('theorem ')) return error;
  const location = locate(error, path, id);
  const otherErrors = error.otherErrors.map((other) => withLocation(other, path, id) as BoundlabError);
  return location ? new DefinitionError({ ...error, location, otherErrors }) : error;
}
