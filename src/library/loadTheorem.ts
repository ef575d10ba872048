import { BoundlabError, DefinitionError } from '../common/errors.js';
import { lazyRecord } from '../common/lazy.js';
import type { Theorem } from '../simulation/theorem.js';

/** A theorem of the handbook that is read when it is first asked for. */
export type Leaf = () => Theorem | DefinitionError | undefined;

/**
 * A theorem of the handbook. What keeps it from being read is given in its place, so that the others can be read.
 *
 * @param file    its path in the repository
 * @param faults  what keeps the files that it imports from being read
 */
export function leaf(file: string, read: () => Theorem, ...faults: Fault[]): Leaf {
  let known: ReturnType<Leaf>;
  return () => {
    if (known === undefined) {
      const { found, fault } = attempt(file, read, faults);
      known = fault ?? found;
    }
    return known;
  };
}

/** The same for what theorems share: its exports, none if it can't be read, and why. */
export function shared<T extends object>(
  file: string,
  read: () => T,
  ...faults: Fault[]
): { readonly found: Partial<T>; readonly fault: Fault } {
  const { found = {}, fault } = attempt(file, read, faults);
  return { found, fault };
}

type Fault = DefinitionError | undefined;

function attempt<T>(file: string, read: () => T, faults: readonly Fault[]): { found?: T; fault: Fault } {
  const theirs = faults.find((fault) => fault);
  if (theirs) return { fault: theirs };
  try {
    return { found: read(), fault: undefined };
  } catch (error) {
    return { fault: faultOf(file, error) };
  }
}

function faultOf(file: string, error: unknown): DefinitionError {
  if (error instanceof BoundlabError) return new DefinitionError({ ...error, where: `${file}, ${error.where}` });
  return new DefinitionError({
    where: file,
    expected: 'a module that loads',
    received: String(error).replace(/\.$/, ''),
    advice: `\`boundlab check ${file}\` names the line.`,
  });
}

/** A bundler's word on a file. */
interface Unparsed {
  /** The file, with line and column if they are known. */
  readonly where: string;
  readonly text: string;
  /** The line that it speaks of. */
  readonly line?: string;
  readonly hint?: string;
}

/** The error of a file that does not parse, or asks for what is not there. */
export function unparsed({ where, text, line, hint }: Unparsed): DefinitionError {
  const [, missing] = /^No matching export in .* for import "(\w+)"/.exec(text) ?? [];
  const [, meant] = /^Did you mean to import "(\w+)"/.exec(hint ?? '') ?? [];
  if (missing !== undefined && missing !== 'default')
    return new DefinitionError({
      where,
      expected: 'names that the imported module has',
      received: `"${missing}"`,
      advice: meant && `Did you mean "${meant}"?`,
    });
  return new DefinitionError({
    where,
    expected: 'a module that parses and finds its imports',
    received: text.replace(/\.$/, ''),
    advice: line && `In: ${line.trim()}`,
  });
}

/** An error with the name of the theorem that it keeps from being read, where it lies in what that imports. */
function of(file: string, error: DefinitionError): DefinitionError {
  return error.where.startsWith(file)
    ? error
    : new DefinitionError({ ...error, where: `${file}, through ${error.where}` });
}

const ids = new WeakMap<Theorem, string>();

/** The id under which the handbook has a theorem. */
export const idOf = (theorem: Theorem): string | undefined => ids.get(theorem);

/** @throws DefinitionError that says what keeps it from being read */
function readable(id: string, leaf: Leaf): Theorem {
  const file = `theorems/${id}.ts`;
  const found = leaf();
  if (found instanceof DefinitionError) throw of(file, found);
  if (found) {
    ids.set(found, id);
    return found;
  }
  throw new DefinitionError({
    where: file,
    expected: 'an exported theorem',
    received: 'no exports',
    advice: 'Write `export default theorem({ ... })`.',
  });
}

/** Theorems, and the errors of those that can't be read, by id. */
export interface LeavesApart {
  /** Each is read when it is first asked for. */
  readonly theorems: Readonly<Record<string, Theorem>>;
  readonly unreadable: Readonly<Record<string, DefinitionError>>;
}

/**
 * Theorems apart from those that can't be read.
 *
 * @param suspects  ids of those that the build could not read: only they are read at once
 */
export function apart(leaves: Readonly<Record<string, Leaf>>, suspects: readonly string[]): LeavesApart {
  const unreadable: Record<string, DefinitionError> = {};
  // One that is gone by now is no theorem.
  for (const id of suspects.filter((one) => one in leaves))
    try {
      readable(id, leaves[id]);
    } catch (error) {
      unreadable[id] = error as DefinitionError;
    }
  const others = Object.entries(leaves).filter(([id]) => !unreadable[id]);
  return {
    theorems: lazyRecord(Object.fromEntries(others.map(([id, one]) => [id, () => readable(id, one)]))),
    unreadable,
  };
}
