/**
 * The targets of the build. A target is skipped if neither the sources nor its outputs have changed since it was built.
 */
import { type SpawnSyncOptions, spawnSync } from 'node:child_process';
import { existsSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { hashFiles, listFiles, stamp } from './stamps.ts';
import { readStoredIndex } from './storedIndex.ts';

export const ROOT = realpathSync(new URL('../..', import.meta.url));

const SOURCE_FOLDERS = ['src', 'theorems', 'scenarios'];
const CONFIGURATION = ['scripts/build', 'package.json', 'package-lock.json', 'tsconfig.json'];
const INDEX = 'dist/handbook.json';
const NAMES = 'src/language/check/names.generated.ts';
const TYPES = ['dist/types', 'dist/schemas', 'src/python/boundlab/_generated.py'];

const isGenerated = (file: string) => file.includes('.generated.');
const isOfLaterTarget = (file: string) => [INDEX, ...TYPES].some((path) => file.startsWith(path));

/** It overrides the options that a calling `npm pack --dry-run` or `npm install --global` passes on. */
const INSTALL =
  'npm ci --prefix . --include dev --ignore-scripts --no-dry-run --no-global --no-audit --no-fund --loglevel error';
const INSTALL_TOOLS =
  'npm install --workspaces --include-workspace-root --no-save --ignore-scripts --no-audit --no-fund';

/** Messages go to stderr, since the output of the command that follows the build may be JSON. */
function run(command: string, args: readonly string[], options?: SpawnSyncOptions): void {
  const { status } = spawnSync(command, args, { cwd: ROOT, stdio: ['ignore', process.stderr, 'inherit'], ...options });
  if (status !== 0) process.exit(status ?? 1);
}

const runNode = (...args: string[]) => run(process.execPath, args);

interface Target {
  readonly needs?: string;
  /** A target without outputs tests by itself whether it is current. */
  outputs?(): string[];
  run(): unknown;
}

export const TARGETS: Readonly<Record<string, Target>> = {
  /** The packages of scripts/tools, which `npm ci` leaves out. */
  tools: {
    run() {
      if (!existsSync(join(ROOT, 'node_modules/boundlab-tools'))) run(INSTALL_TOOLS, [], { shell: true });
    },
  },
  /** The lists of files, and the texts that are embedded in the program. */
  sources: {
    outputs: () => listFiles(ROOT, SOURCE_FOLDERS).filter((file) => isGenerated(file) && file !== NAMES),
    run: () => import('./generate.ts'),
  },
  /** The library, the command line, the page, and the types of the names. */
  program: {
    needs: 'sources',
    outputs: () => listFiles(ROOT, ['dist', NAMES]).filter((file) => !isOfLaterTarget(file)),
    async run() {
      // These describe the previous program. The bundler deletes the index if that is stale too.
      for (const path of TYPES) rmSync(join(ROOT, path), { recursive: true, force: true });
      await import('./bundle.ts');
      await import('./page.ts');
      await import('./nameTypes.ts');
      const index = readStoredIndex();
      if (index) writeFileSync(join(ROOT, INDEX), JSON.stringify(index));
    },
  },
  /** The index of the handbook, if the stored one is out of date. A command that needs it also writes it. */
  index: {
    needs: 'program',
    run() {
      if (!existsSync(join(ROOT, INDEX))) runNode('dist/cli/writeIndex.js');
    },
  },
  /** The rest of the npm archive and of the wheel: the declarations, the JSON Schemas and the Python types. */
  package: {
    needs: 'index',
    outputs: () => listFiles(ROOT, TYPES),
    async run() {
      runNode('node_modules/typescript-native/bin/tsc', '-p', 'scripts/build/tsconfig.types.json', '--singleThreaded');
      await import('./schemas.ts');
      await import('./pythonTypes.ts');
      await import('./pruneTypes.ts');
    },
  },
  /** The committed WebAssembly of the vector kernels, the SDP solver and the passes over data. */
  wasm: {
    needs: 'tools',
    async run() {
      const { modules } = await import('./assemblyScript.ts');
      for (const { target, source } of [await import('./kernels.ts'), ...modules]) writeFileSync(target, source);
    },
  },
};

const withPrerequisites = (name?: string): string[] => (name ? [...withPrerequisites(TARGETS[name].needs), name] : []);

function hashInputs() {
  const files = listFiles(ROOT, [...SOURCE_FOLDERS, ...CONFIGURATION]);
  const inputs = files.filter((file) => !isGenerated(file) && !isOfLaterTarget(file));
  return hashFiles(ROOT, inputs);
}

export async function build(names: readonly string[]): Promise<void> {
  // `pip install` and `npm install FOLDER` may be the first commands in a clone.
  if (!existsSync(join(ROOT, 'node_modules/esbuild'))) run(INSTALL, [], { shell: true });
  const inputHash = hashInputs();
  for (const name of new Set(names.flatMap(withPrerequisites))) {
    const target = TARGETS[name];
    const { outputs } = target;
    const built = outputs && stamp(ROOT, name, inputHash, outputs);
    if (built?.isCurrent()) continue;
    await target.run();
    built?.save();
  }
}
