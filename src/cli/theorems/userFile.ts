/**
 * Imports a user's bundled file, and extracts its theorems, scenarios and assumptions.
 */

import { fileURLToPath, URL } from 'node:url';
import { readDefinitions } from '../../api/handbook.ts';
import { theoremFromJson } from '../../api/theoremJson.ts';
import { kebabCase } from '../../common/definitions.ts';
import { BoundlabError } from '../../common/errors.ts';
import { FileError } from '../../common/fileError.ts';
import { didYouMean } from '../../common/suggestions.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';
import type { Assumption } from '../../model/problems/assumption.ts';
import type { Scenario } from '../../model/problems/scenario.ts';
import type { TheoremJson } from '../../model/reader/json.ts';
import { pathBelow } from '../terminal/paths.ts';
import { userCodeLocation } from '../terminal/serializeError.ts';
import { stemOf, type UserFile } from './bundle.ts';
import { DIST, entryPoints } from './entryPoints.ts';
import { locate } from './locateError.ts';

/** The definitions that a file exports, by name. */
export interface UserExports {
  readonly theorems: ReadonlyMap<string, Theorem>;
  readonly scenarios: ReadonlyMap<string, Scenario>;
  readonly assumptions: ReadonlyMap<string, Assumption>;
}

/** If an import awaits a promise that nothing can settle, Node.js would end without a message. */
function importOrFail(module: string): Promise<Record<string, unknown>> {
  return new Promise((resolve, reject) => {
    // The immediate restarts the event loop, so that the event also fires for the next such file.
    const onIdle = () => setImmediate(reject, new Error('a top-level await never finishes'));
    process.once('beforeExit', onIdle);
    import(module).then(resolve, reject).finally(() => process.off('beforeExit', onIdle));
  });
}

/**
 * Imports a bundled file.
 *
 * @throws FileError with the line and a hint, if it could not be bundled, or throws while it is imported
 */
export async function exportsOf({ path, module, error }: UserFile): Promise<Record<string, unknown>> {
  if (error) throw new FileError(error);
  process.setSourceMapsEnabled(true);
  try {
    const exports = await importOrFail(module);
    return path.endsWith('.json')
      ? { default: theoremFromJson(exports.default as TheoremJson) }
      : readDefinitions(exports);
  } catch (error) {
    const { name, message, stack } = error instanceof Error ? error : new Error(String(error));
    const where = userCodeLocation(stack) ?? path;
    const located = (refusal: BoundlabError): FileError =>
      new FileError({
        ...refusal,
        location: locate(refusal, where) ?? where,
        otherErrors: refusal.otherErrors.map(located),
      });
    if (error instanceof BoundlabError) throw located(error);
    const [, missing] = /does not provide an export named '(\w+)'/.exec(message) ?? [];
    throw new FileError({
      where,
      problem: `cannot load the module: ${name}: ${withImportNames(message)}`,
      advice: await importHint(missing ?? /^(\w+) is not defined/.exec(message)?.[1]),
    });
  }
}

/**
 * Imports a bundled file and classifies its exports.
 *
 * @throws FileError if the import fails, or the file exports no definition
 */
export async function load(file: UserFile): Promise<UserExports> {
  return classifyExports(file.path, await exportsOf(file));
}

/**
 * Sorts the exports of a user's module into theorems, scenarios and assumptions.
 *
 * @throws FileError if it exports none of these
 */
function classifyExports(path: string, exports: Readonly<Record<string, unknown>>): UserExports {
  const theorems = new Map<string, Theorem>();
  const scenarios = new Map<string, Scenario>();
  const assumptions = new Map<string, Assumption>();
  const stem = stemOf(path);
  for (const [name, value] of Object.entries(exports)) {
    const displayName = name === 'default' ? stem : kebabCase(name);
    if (isTheorem(value)) theorems.set(displayName, value);
    else if (isScenario(value)) scenarios.set(displayName, value);
    else if (isAssumption(value)) assumptions.set(displayName, value);
  }
  // esbuild treats a file without exports as CommonJS, whose default export is an empty object.
  const names = Object.entries(exports).flatMap(([name, value]) =>
    name === 'default' && has(value) && Object.keys(value).length === 0 ? [] : [name],
  );
  if (theorems.size + scenarios.size + assumptions.size === 0)
    throw new FileError({
      where: path,
      problem: `the file exports no theorem, scenario or assumption${names.length > 0 ? `, only ${names.join(', ')}` : ''}`,

      advice: 'Write `export default theorem({ ... })`.',
    });
  return { theorems, scenarios, assumptions };
}

/** Returns a hint with the entry point that exports a name, or with a similar name. */
async function importHint(name: string | undefined): Promise<string> {
  if (name === undefined) return '';
  const { PURE_MODULES } = await import('./pureModules.ts');
  const modules = [...PURE_MODULES, ['boundlab/external', { program: true }] as const];
  const home = modules.find(([, exports]) => name in exports);
  if (home) return `Write import { ${name} } from '${home[0]}'.`;
  return didYouMean(name, [...new Set(modules.flatMap(([, exports]) => Object.keys(exports)))]).trim();
}

/** Replaces the URLs of built modules in an error message by the names under which the user imports them. */
function withImportNames(message: string): string {
  return [...entryPoints()].reduce((text, [name, url]) => text.replaceAll(url, name), message).replace(/\.$/, '');
}

function has<K extends string>(value: unknown, ...keys: K[]): value is Record<K, unknown> {
  const holds = (typeof value === 'object' && value !== null) || typeof value === 'function';
  return holds && keys.every((key) => key in (value as object));
}

function isTheorem(value: unknown): value is Theorem {
  return has(value, 'claims', 'mutants', 'horizon') && Array.isArray(value.claims);
}

function isScenario(value: unknown): value is Scenario {
  return has(value, 'axis', 'satisfies', 'build') && typeof value.build === 'function';
}

function isAssumption(value: unknown): value is Assumption {
  return has(value, 'axis', 'definition') && (has(value, 'holds') || has(value, 'audit'));
}

/** Returns the id of a handbook theorem if the path is its source file in a clone of the repository. */
export function handbookId(path: string): string | undefined {
  return pathBelow(fileURLToPath(new URL('../theorems/', DIST)), path)?.replace(/\.\w+$/, '');
}
