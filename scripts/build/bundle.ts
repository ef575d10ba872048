/**
 * Bundles the library and the command line into `dist` with esbuild.
 *
 * All entry points share their chunks, so a user's theorem file and the command line see the same scenario objects.
 * The dependencies and peer dependencies of package.json are imported at run time. docs/contributing/development.md
 * says what is bundled.
 */
import { createHash } from 'node:crypto';
import { copyFileSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type BuildOptions, build, type Plugin } from 'esbuild';
import { recordPackages } from './bundledPackages.ts';
import { listTheoremIds } from './definitionFiles.ts';
import { floatCopies } from './floatCopies.ts';
import { listFiles, writeIfChanged } from './stamps.ts';

const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..');
const { exports, dependencies, optionalDependencies, peerDependencies } = JSON.parse(
  readFileSync(join(root, 'package.json'), 'utf8'),
);

/** The public entry points: `boundlab/methods` is built from src/methods.ts. */
const PUBLIC = Object.values<{ default?: string }>(exports).flatMap((target) =>
  target.default ? basename(target.default, '.js') : [],
);

const entries = {
  ...Object.fromEntries(PUBLIC.map((name) => [name, `src/${name}.ts`])),
  'external/thread': 'src/engines/external/thread.ts',
  'cli/main': 'src/cli/main.ts',
  'cli/serve': 'src/cli/serve/main.ts',
  'cli/pool': 'src/cli/tasks/pool.ts',
  'cli/program': 'src/cli/program.ts',
  'cli/writeIndex': 'src/cli/writeIndex.ts',
  'cli/searchThread': 'src/cli/tasks/searchThread.ts',
  'cli/worker': 'src/cli/tasks/worker.ts',
};

/** Runs esbuild and writes only the files that changed, because the program may be running. */
async function bundle(name: string, options: BuildOptions) {
  const result = await build({
    absWorkingDir: root,
    bundle: true,
    logLevel: 'warning',
    ...options,
    metafile: true,
    write: false,
  });
  recordPackages(name, result.metafile);
  for (const { path, contents } of result.outputFiles) {
    // This entry point imports the engine by the hash of its contents, which include the hash of the theorems.
    if (writeIfChanged(path, contents) && path === join(root, 'dist', 'cli', 'writeIndex.js'))
      rmSync(join(root, 'dist', 'handbook.json'), { force: true });
  }
  return result;
}

/** The entry points and targets of `import()` that must load quickly, and do not use the engine. */
const WITHOUT_ENGINE = [
  'plots',

  'engines/external/thread',
  ...[
    'main',
    'start',
    'program',
    'tasks/pool',
    'theorems/names',
    'theorems/locateError',
    'commands/list',
    'commands/new',
  ].map((name) => `cli/${name}`),
].map((name) => join(root, 'src', `${name}.ts`));

/**
 * Makes all other entry points depend on the entire engine, so that it is not split further. esbuild writes a chunk for
 * each set of entry points that share code, and Node needs a quarter of a second to resolve and link 200 chunks.
 */
const keepEngineTogether: Plugin = {
  name: 'engine',
  setup(plugin) {
    plugin.onResolve({ filter: /^\./, namespace: 'file' }, ({ kind, path, resolveDir }) => {
      if (kind !== 'entry-point' && kind !== 'dynamic-import') return undefined;
      const file = join(resolveDir, path);
      return WITHOUT_ENGINE.includes(file) ? undefined : { path: relative(root, file), namespace: 'engine' };
    });
    plugin.onLoad({ filter: /./, namespace: 'engine' }, ({ path }) => ({
      contents: `export {} from 'src/index.ts'; export * from ${JSON.stringify(path)};`,
    }));
    // An entry point must run even if it exports nothing.
    plugin.onResolve({ filter: /./, namespace: 'engine' }, ({ path }) => ({
      path: join(root, path),
      sideEffects: true,
    }));
  },
};

const ids = listTheoremIds();

/**
 * The theorems are a quarter of the program, and most commands use none of them. They are a CommonJS file, which Node
 * can load synchronously on first use. It exports a function that receives the entry points through `require`. esbuild
 * wraps a module in a function if it is imported with `require`, so only the files of the used theorems run.
 */
const handbook = await bundle('handbook', {
  stdin: {
    contents: `export const files = { ${ids.map((id) => `'${id}': () => require('./${id}.ts').default`)} };`,
    resolveDir: join(root, 'theorems'),
  },
  external: ['boundlab/*'],
  outfile: 'dist/handbook/theorems.cjs',
  format: 'iife',
  globalName: 'handbook',
  banner: { js: "'use strict';module.exports=(require)=>{" },
  footer: { js: 'return handbook.files}' },
  target: 'es2025',
  minifyWhitespace: true,
  minifySyntax: true,
  lineLimit: 120,
});

/** The two targets of `#handbook` in package.json. Only Node can load a file synchronously. */
const HANDBOOK_LOADERS = {
  'lazy.js': `import { createRequire } from 'node:module';
export default (modules) => createRequire(import.meta.url)('./theorems.cjs')(modules);
`,
  'eager.js': "export { default } from './theorems.cjs';\n",
};
for (const [name, code] of Object.entries(HANDBOOK_LOADERS)) writeIfChanged(join(root, 'dist', 'handbook', name), code);

/** Provides the table of the theorems' files from their bundle. This saves 0.15 s at each start. */
const loadTheoremsLazily: Plugin = {
  name: 'load-theorems-lazily',
  setup(plugin) {
    plugin.onLoad({ filter: /theorems.files\.generated\.ts$/ }, () => {
      const [{ imports }] = Object.values(handbook.metafile.outputs);
      const modules = [...new Set(imports.map(({ path }) => path))].sort();
      // The stored index and stored verdicts are out of date if the program changes, so it must change with the
      // theorems.
      const hash = createHash('sha256').update(handbook.outputFiles[0].contents).digest('hex');
      const contents = `import load from '#handbook';
${modules.map((module, i) => `import * as module${i} from '${module}';`).join('\n')}
const modules = { ${modules.map((module, i) => `'${module}': module${i}`).join(', ')}, hash: '${hash}' };
let loaded;
const define = (id) => (loaded ??= load((module) => modules[module]))[id]();
export const files = Object.fromEntries(${JSON.stringify(ids)}.map((id) => [id, () => define(id)]));`;
      return { contents, loader: 'js' };
    });
  },
};

/**
 * Lets `boundlab/fast-check` import the user's copy of fast-check. The engine keeps its bundled copy, so that a seed
 * gives the same test cases in every installation.
 */
const useInstalledFastCheck: Plugin = {
  name: 'installed-fast-check',
  setup(plugin) {
    plugin.onResolve({ filter: /^fast-check$/ }, ({ path, importer }) =>
      join(importer, '..') === join(root, 'src', 'integrations') ? { path, external: true } : undefined,
    );
  },
};

const program: BuildOptions = {
  plugins: [keepEngineTogether, loadTheoremsLazily, useInstalledFastCheck, floatCopies],
  entryPoints: entries,
  outdir: 'dist',
  splitting: true,
  format: 'esm',
  platform: 'neutral',
  mainFields: ['module', 'main'],
  // Prefer the browser build of a package, which does not depend on Node.
  conditions: ['boundlab-source', 'import', 'browser'],
  target: 'es2025',
  minifyWhitespace: true,
  minifySyntax: true,
  // Node prints the source line of an uncaught error, which would otherwise be an entire chunk.
  lineLimit: 120,
  sourcemap: true,
  sourcesContent: false,
  chunkNames: 'chunks/[name]-[hash]',
  // Papa Parse imports a module of Node without the prefix.
  external: [
    '#handbook',
    'node:*',
    'stream',
    ...Object.keys({ ...dependencies, ...optionalDependencies, ...peerDependencies }).filter(
      (name) => name !== 'fast-check',
    ),
  ],
  legalComments: 'linked',
};
const { metafile } = await bundle('program', program);

/** The Python wheel contains the server, the chunks and packages that it imports, and its data. */
const serverFiles = new Set(['dist/cli/serve.js']);
for (const file of serverFiles)
  for (const { path, external } of metafile.outputs[file].imports) if (!external) serverFiles.add(path);
writeFileSync(
  join(root, 'dist', 'cli', 'serve.files.json'),
  JSON.stringify([
    ...serverFiles,
    'package.json',
    'dist/handbook.json',
    'dist/handbook/lazy.js',
    'dist/handbook/theorems.cjs',
    'dist/external/adapter.py',
    'dist/external/_adapter.py',
    'dist/data/fashion-mnist.bin.gz',
    'node_modules/mathjs/package.json',
    ...['package.json', 'math.js', 'math.js.LICENSE.txt'].map((name) => `node_modules/mathjs/lib/browser/${name}`),
    ...['package.json', 'matrix.js', 'matrix.mjs'].map((name) => `node_modules/ml-matrix/${name}`),
  ]),
);

/** A field of a theorem whose value is only prose: string literals, joined by plus signs. */
const PROSE_FIELD = /^ {2}(?:summary|notes|proofIdea):(?:\s+(?:'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*")(?: \+)?)+,$/gm;

/** The page has the citations and the prose of the theorems already, and nothing in its worker reads them. */
const withoutProse: Plugin = {
  name: 'without-prose',
  setup(plugin) {
    plugin.onLoad({ filter: /theorems.bibliography\.generated\.ts$/ }, () => ({
      contents: 'export const works = {};',
    }));
    plugin.onLoad({ filter: /\.ts$/ }, ({ path }) =>
      path.startsWith(join(root, 'theorems'))
        ? { contents: readFileSync(path, 'utf8').replace(PROSE_FIELD, ''), loader: 'ts' }
        : undefined,
    );
  },
};

/** Bundles the engine as a single script for the web worker of the handbook page. */
await bundle('worker', {
  entryPoints: { 'report/worker': 'src/web/worker.ts' },
  plugins: [withoutProse],
  outdir: 'dist',
  minify: true,
  format: 'iife',
  platform: 'neutral',
  mainFields: ['module', 'main'],
  conditions: ['boundlab-source', 'import'],
  // A classic script has no URL of its own, and loads no other files.
  define: { 'import.meta.url': '""' },
  target: 'es2025',
  legalComments: 'linked',
});

/** Stale chunks are deleted last, because a running program may still import them. */
const chunks = join(root, 'dist', 'chunks');
for (const name of readdirSync(chunks)) if (!(`dist/chunks/${name}` in metafile.outputs)) rmSync(join(chunks, name));

/** The files that the program reads when it runs, and their places in dist. */
const COPIES = [
  ...listFiles(root, ['src/cli/templates']).map((file) => [file, file.replace('src/', 'dist/')]),
  ['src/engines/external/adapter.py', 'dist/external/adapter.py'],
  ['src/python/boundlab/_adapter.py', 'dist/external/_adapter.py'],
  ['scenarios/data/fashion-mnist.bin.gz', 'dist/data/fashion-mnist.bin.gz'],
];
for (const [source, target] of COPIES) {
  mkdirSync(dirname(join(root, target)), { recursive: true });
  copyFileSync(join(root, source), join(root, target));
}
