/** Combines the user's files with the handbook, and selects theorems by command-line arguments. */

import { matchingIds } from '../../api/catalog/patterns.ts';
import { library as handbook } from '../../api/handbook.ts';
import { type InlineJson, theoremFromInline } from '../../api/theoremJson.ts';
import type { BoundlabError } from '../../common/errors.ts';
import { FileError } from '../../common/fileError.ts';
import { extensionOf } from '../../common/lazy.ts';
import { shellPath } from '../../common/shell.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';
import type { Library, LoadedTheorem } from '../../model/simulation/setup/registry.ts';
import type { ExplanationOptions } from '../../output/format/explain.ts';
import { exportNameOf, qualifiedId, sharedNames } from '../files/sharedNames.ts';
import { UsageError } from '../terminal/usage.ts';
import { stemOf, tryBundle, type UserFile } from './bundle.ts';
import { parseFileArgument, unknownTheoremError } from './names.ts';
import { handbookId, load, type UserExports } from './userFile.ts';

/** A theorem from the command line. It is plain data, so that worker threads can read it too. */
export interface InlineTheorem {
  readonly id: string;
  readonly json: InlineJson;
  /** The arguments that state it, for suggested commands. */
  readonly displayName: string;
}

/** What a worker thread needs to build the same workspace. */
export interface UserInputs {
  readonly files: readonly UserFile[];
  readonly inline: readonly InlineTheorem[];
}

export const NO_INPUTS: UserInputs = { files: [], inline: [] };

const inlineDefinitions = new WeakMap<InlineTheorem, Theorem>();

/** @throws BoundlabError if the theorem is invalid */
export function defineInline(inline: InlineTheorem): Theorem {
  return inlineDefinitions.getOrInsertComputed(inline, () => theoremFromInline(inline.json));
}

/** The library of the handbook, extended by the definitions in the user's files. */
export interface Workspace {
  readonly library: Library;
  readonly inputs: UserInputs;
  /**
   * The argument that selects each user theorem, by id: './my-bound.ts', or './my-bound.ts#other' if the file has
   * several.
   */
  readonly displayNames: ReadonlyMap<string, string>;
  /** The files that define scenarios or assumptions. A replay must load them together with the theorem. */
  readonly definitionFiles: readonly string[];
  /** The names of the user's scenarios. */
  readonly scenarios: readonly string[];
  /** The ids of the theorems in each file, by path. */
  readonly idsByFile: ReadonlyMap<string, readonly string[]>;
  /** The errors of the theorems that failed to load, by id. These theorems are not in `library`. */
  readonly loadErrors: Readonly<Record<string, BoundlabError>>;
}

/**
 * Loads the files among the arguments. An error in one file is reported only when its theorem is used, so that the
 * other files can still be checked.
 *
 * @param inline - A theorem that is stated on the command line.
 */
export async function loadWorkspace(args: readonly string[], inline?: InlineTheorem): Promise<Workspace> {
  const paths = [...new Set(args.flatMap((argument) => parseFileArgument(argument)?.path ?? []))];
  return buildWorkspace({ files: await Promise.all(paths.map(tryBundle)), inline: inline ? [inline] : [] });
}

const tryLoad = (file: UserFile): Promise<UserExports | FileError> =>
  load(file).catch((error: unknown) => (error instanceof FileError ? error : Promise.reject(error)));

/** Imports bundled files and adds their definitions to the handbook's. Each worker thread calls this too. */
export async function buildWorkspace(inputs: UserInputs): Promise<Workspace> {
  const { inline } = inputs;
  const files = [...inputs.files];
  const theorems = extensionOf(handbook.theorems);
  const loadErrors: Record<string, BoundlabError> = {};
  const scenarios = { ...handbook.scenarios };
  const assumptions = { ...handbook.assumptions };
  const displayNames = new Map<string, string>();
  const idsByFile = new Map<string, readonly string[]>();
  const userScenarios: string[] = [];
  const definitionFiles: string[] = [];
  const add = <T>(all: Record<string, T>, name: string, definition: T, path: string): void => {
    if (all[name] !== undefined && all[name] !== definition)
      throw new UsageError({
        where: path,
        problem: `the name "${name}" is already in use`,

        advice: 'Rename the file or the export.',
      });
    all[name] = definition;
  };
  const loaded: (UserExports | FileError)[] = [];
  for (const file of files) loaded.push(await tryLoad(file));
  const shared = sharedNames(
    loaded.flatMap((exported, i): [string, unknown][] => {
      if (handbookId(files[i].path) !== undefined) return [];
      return exported instanceof FileError ? [[stemOf(files[i].path), exported]] : [...exported.theorems];
    }),
  );
  const idOf = (name: string, { path }: UserFile): string => (shared.has(name) ? qualifiedId(name, path) : name);
  /** Returns the ids of the added theorems. */
  const addTheorems = (file: UserFile, exported: UserExports, idInHandbook?: string): string[] => {
    // A source file of the handbook replaces the built theorem, so that an edit can be checked without a rebuild.
    if (idInHandbook !== undefined && exported.theorems.size === 1) {
      [theorems[idInHandbook]] = exported.theorems.values();
      displayNames.set(idInHandbook, file.path);
      return [idInHandbook];
    }
    for (const [name, definition] of exported.theorems) {
      add(theorems, idOf(name, file), definition, file.path);
      displayNames.set(idOf(name, file), exported.theorems.size > 1 ? `${file.path}#${name}` : file.path);
    }
    return [...exported.theorems.keys()].map((name) => idOf(name, file));
  };
  for (const stated of inline) {
    theorems[stated.id] = defineInline(stated);
    displayNames.set(stated.id, stated.displayName);
  }
  for (const [index, file] of files.entries()) {
    const id = handbookId(file.path);
    const exported = loaded[index];
    if (exported instanceof FileError) {
      // A worker must not repeat the import, since it cannot notice one that never finishes.
      files[index] = { ...file, error: { ...exported } };
      const name = id ?? idOf(stemOf(file.path), file);
      if (id !== undefined) delete theorems[id];
      add(loadErrors, name, exported, file.path);
      idsByFile.set(file.path, [name]);
      continue;
    }
    if (exported.scenarios.size + exported.assumptions.size > 0) definitionFiles.push(file.path);
    for (const [name, definition] of exported.assumptions) add(assumptions, name, definition, file.path);
    for (const [name, definition] of exported.scenarios) {
      add(scenarios, name, definition, file.path);
      userScenarios.push(name);
    }
    idsByFile.set(file.path, addTheorems(file, exported, id));
  }
  const library = {
    theorems,
    scenarios,
    assumptions: files.length > 0 ? assumptions : handbook.assumptions,
    works: handbook.works,
    userScenarios,
    userTheorems: [...displayNames.keys()].filter((id) => !(id in handbook.theorems)),
  };
  return {
    library,
    inputs: { files, inline },
    displayNames,
    definitionFiles,
    scenarios: userScenarios,
    idsByFile,
    loadErrors,
  };
}

/**
 * Returns the arguments for a theorem in a suggested command: its id or file, and the files with the user's scenarios.
 */
export function commandArguments({ displayNames, definitionFiles, inputs }: Workspace, id: string): string {
  const name = displayNames.get(id) ?? id;
  const isInline = inputs.inline.some((stated) => stated.id === id);
  const files = definitionFiles.filter((path) => path !== parseFileArgument(name)?.path);
  return [isInline ? name : shellPath(name), ...files.map(shellPath)].join(' ');
}

/** Returns the path of the user's file that defines a theorem. */
export const fileOf = ({ idsByFile }: Workspace, id: string): string | undefined =>
  idsByFile.keys().find((path) => idsByFile.get(path)!.includes(id));

/**
 * Looks up a theorem by its id.
 *
 * @throws BoundlabError if the theorem failed to load
 */
export function theoremOf({ library, loadErrors }: Workspace, id: string): Theorem {
  if (loadErrors[id]) throw loadErrors[id];
  return library.theorems[id];
}

/** Returns a theorem in the form that the functions of src/api take. */
export function loadedTheorem(workspace: Workspace, id: string): LoadedTheorem {
  const { library, displayNames } = workspace;
  return {
    id,
    theorem: theoremOf(workspace, id),
    library,
    displayName: commandArguments(workspace, id),
    isUserTheorem: displayNames.has(id),
  };
}

/**
 * Returns the distinct ids that the arguments select, or all ids if there are no arguments.
 *
 * @throws BoundlabError if an argument matches nothing, or if the only selected theorem failed to load
 */
export function select(workspace: Workspace, args: readonly string[]): string[] {
  const allIds = [...Object.keys(workspace.library.theorems), ...Object.keys(workspace.loadErrors)];
  if (args.length === 0) return allIds;
  const chosen = args.flatMap((argument) => {
    const file = parseFileArgument(argument);
    if (file) return fromFile(workspace, argument, file);
    const ids = matchingIds(argument, allIds);
    if (ids.length === 0) throw unknownTheoremError(argument, allIds);
    return ids;
  });
  const ids = [...new Set(chosen)];
  if (ids.length === 1) theoremOf(workspace, ids[0]);
  return ids;
}

function fromFile(
  workspace: Workspace,
  argument: string,
  { path, exportName }: { path: string; exportName?: string },
): readonly string[] {
  const ids = workspace.idsByFile.get(path) ?? [];
  if (exportName === undefined) return ids;
  const id = ids.find((other) => exportNameOf(other) === exportName);
  if (id !== undefined) return [id];
  throw new UsageError({
    where: argument,
    problem: `the file exports no theorem "${exportName}"`,
    advice: `Its theorems are: ${ids.map(exportNameOf).join(', ') || 'none'}.`,
  });
}

/** Selects exactly one theorem. It fails if any of the user's files failed to load. */
export function selectOne(workspace: Workspace, argument: string): { id: string; theorem: Theorem } {
  for (const id of [...workspace.idsByFile.values()].flat()) theoremOf(workspace, id);
  const ids = select(workspace, [argument]);
  const [id] = ids;
  if (ids.length !== 1)
    throw new UsageError({
      where: argument,
      problem: `this command takes one theorem, but ${ids.length > 1 ? `${ids.length} match, including ${ids.slice(0, 3).join(', ')}` : 'the file exports none'}`,
      advice:
        ids.length > 1 && workspace.idsByFile.has(argument)
          ? `Write ${shellPath(workspace.displayNames.get(id)!)} for one of them.`
          : '',
    });
  return { id, theorem: workspace.library.theorems[id] };
}

/** Names a theorem as the user did: by its update rule, its file or its id. */
export function presentation(
  { inputs, displayNames, library }: Workspace,
  id: string,
): ExplanationOptions & { name: string } {
  const json = inputs.inline.find((stated) => stated.id === id)?.json;
  const rule = typeof json?.method === 'string' ? json.method : undefined;
  const name = json
    ? (rule?.replaceAll('\n', '; ') ??
      (library.theorems[id].kind === 'lemma' ? undefined : library.theorems[id].method?.title) ??
      'lemma')
    : displayNames.get(id)?.replace(/^\.\//, '');
  return { name: name ?? id, unused: name === undefined ? [] : library.theorems[id]?.unused };
}
