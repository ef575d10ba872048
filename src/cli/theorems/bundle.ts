/** Bundles a user's TypeScript or JSON file with esbuild, into a temporary module that runs as the file would. */

import { existsSync, mkdtempSync, realpathSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { BuildFailure, Plugin } from 'esbuild';
import { readText } from '../../api/node/text.ts';
import type { ErrorFacts } from '../../common/errors.ts';
import { FileError, systemReason } from '../../common/fileError.ts';
import { shellPath, shellWord } from '../../common/shell.ts';
import { checksum } from '../files/checksums.ts';
import { DIST, entryPoints, MANIFEST, PURE_ENTRIES } from './entryPoints.ts';
import { moduleError } from './moduleError.ts';
import { usesOnlyPureGlobals } from './selfContained.ts';

/** A bundled file. It is plain data, so that worker threads can load the same module. */
export interface UserFile {
  /** The path as the user wrote it. */
  readonly path: string;
  /** The error, if the file could not be bundled. */
  readonly error?: ErrorFacts;
  /** URL of the bundled module. */
  readonly module: string;
  /** A hash of the bundled code, which includes the file's imports. */
  readonly fingerprint: string;
  /** Whether the code may read something that the hash omits, such as a file, a program or the environment. */
  readonly hasUnknownInputs?: boolean;
}

const resolveBoundlab: Plugin = {
  name: 'boundlab',
  setup(build) {
    const entries = entryPoints();
    build.onResolve({ filter: /^boundlab(\/|$)/ }, ({ path }) => {
      if (entries.has(path)) return { path: entries.get(path), external: true };
      try {
        // The schemas are JSON.
        return { path: createRequire(MANIFEST).resolve(path) };
      } catch {
        return { errors: [{ text: `there is no "${path}", only ${[...entries.keys()].join(', ')}` }] };
      }
    });
  },
};

/**
 * Decodes each file, and lets it see its own location, and not that of the bundle. `located` receives those that ask.
 */
const loadSources = (located: string[]): Plugin => ({
  name: 'sources',
  setup(build) {
    build.onLoad({ filter: /\.([cm]?[jt]sx?|json)$/, namespace: 'file' }, async ({ path }) => {
      const contents = readText(path);
      if (path.endsWith('.json') || !/\bimport\.meta\b|\b__(dir|file)name\b/.test(contents))
        return { contents, loader: 'default' };
      located.push(path);
      const places = {
        'import.meta.url': pathToFileURL(path).href,
        'import.meta.filename': path,
        'import.meta.dirname': dirname(path),
        __filename: path,
        __dirname: dirname(path),
      };
      const define = Object.fromEntries(Object.entries(places).map(([name, place]) => [name, JSON.stringify(place)]));
      const loader = path.endsWith('x') ? 'tsx' : path.endsWith('ts') ? 'ts' : 'js';
      const { code } = await build.esbuild.transform(contents, {
        loader,
        define,
        sourcefile: path,
        sourcemap: 'inline',
      });
      return { contents: code, loader: 'js' };
    });
  },
});

let folder: string | undefined;

const unwritableFolder = (error: unknown): FileError =>
  new FileError({
    where: tmpdir(),
    problem: `cannot write to the temporary folder: ${systemReason(error)}`,
    advice: 'Set the variable TMPDIR (on Windows, TEMP) to a folder that you can write to.',
  });

/** Returns a folder for bundled modules, which is removed when the process exits. */
function temporaryFolder(): string {
  if (folder) return folder;
  try {
    // Source maps are relative to the real path. On macOS the temporary folder is behind a symbolic link.
    const created = realpathSync(mkdtempSync(join(tmpdir(), 'boundlab-')));
    process.on('exit', () => rmSync(created, { recursive: true, force: true }));
    return (folder = created);
  } catch (error) {
    throw unwritableFolder(error);
  }
}

/**
 * Bundles a file with what it imports.
 *
 * @throws FileError if it does not exist or does not parse, with the line
 */
export async function bundle(path: string): Promise<UserFile> {
  if (!existsSync(path))
    throw new FileError({
      where: path,
      problem: 'the file does not exist',
      advice: existsSync(`${path}.ts`)
        ? `Did you mean ${path}.ts?`
        : `To create it, run: boundlab new theorem ${shellWord(stemOf(path))}`,
    });
  if (statSync(path).isDirectory())
    throw new FileError({
      where: path,
      problem: 'this is a folder, not a file',

      advice: `Name the files in it: ${shellPath(path.replace(/\/$/, ''))}/*.ts.`,
    });
  return runBundler(path);
}

/**
 * Like `bundle`, but stores an error in the result instead of throwing it, so that other files can still be checked.
 */
export async function tryBundle(path: string): Promise<UserFile> {
  try {
    return await bundle(path);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const { message } = error;
    return { path, module: '', fingerprint: message, error: { ...error } };
  }
}

async function runBundler(path: string): Promise<UserFile> {
  const esbuild = await import('esbuild');
  const outfile = join(temporaryFolder(), 'module.mjs');
  // An ES module has no `require`, with which a CommonJS package loads the modules of Node.js.
  const banner = `const require = (await import('node:module')).createRequire(${JSON.stringify(resolve(path))});`;
  const located: string[] = [];
  const { outputFiles, metafile } = await esbuild
    .build({
      absWorkingDir: process.cwd(),
      entryPoints: [resolve(path)],
      plugins: [resolveBoundlab, loadSources(located)],
      banner: { js: banner },
      bundle: true,
      write: false,
      metafile: true,
      format: 'esm',
      platform: 'node',
      target: 'node26',
      sourcemap: 'inline',
      outfile,
      logLevel: 'silent',
    })
    .catch((error: BuildFailure) => Promise.reject(bundlerError(path, error)));
  const [{ text }] = outputFiles;
  // The banner, the source map and the imports depend on the folders, which can differ between the nodes of a cluster.
  const code = text.slice(0, text.lastIndexOf('//# sourceMappingURL=')).replace(banner, '').replaceAll(DIST.href, '');
  const fingerprint = checksum(code).slice(0, 12);
  const file = join(dirname(outfile), `${stemOf(path)}-${fingerprint}.mjs`);
  try {
    writeFileSync(file, text);
  } catch (error) {
    throw unwritableFolder(error);
  }
  const entries = entryPoints();
  const imports = Object.values(metafile.outputs).flatMap((output) => output.imports);
  const hasPureImports = imports.every((imported) => PURE_ENTRIES.some((name) => entries.get(name) === imported.path));
  const readsFiles = located.length > 0 || /\bfromData\b/.test(code);
  const hasUnknownInputs = !hasPureImports || readsFiles || !(await usesOnlyPureGlobals(code));
  return { path, module: pathToFileURL(file).href, fingerprint, hasUnknownInputs };
}

function bundlerError(path: string, { errors, message }: BuildFailure): FileError {
  const [first] = errors ?? [];
  if (!first) return new FileError({ where: path, problem: `cannot read the file: ${message}` });
  const { location, text, notes } = first;
  const where = location
    ? `${relative(process.cwd(), resolve(location.file))}:${location.line}:${location.column + 1}`
    : path;
  return new FileError(moduleError({ where, text, line: location?.lineText, hint: notes?.[0]?.text }));
}

/** Returns the file name without its extension, which is the id of the file's default export. */
export const stemOf = (path: string): string => basename(path).replace(/\.\w+$/, '');
