/**
 * Theorems of the handbook that fail alone. What one throws while it loads is kept in its place, by `leaf` around its text;
 * one that can't be bundled at all is replaced by the error that says so. What theorems share is wrapped in the same way,
 * and hands its error to those that import it.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, formatMessages } from 'esbuild';

const ROOT = join(dirname(fileURLToPath(import.meta.url)), '..', '..');
const READER = join(ROOT, 'src', 'library', 'loadTheorem.ts');

const read = (path) => readFileSync(path, 'utf8');

/** What others import has names; all else is a theorem, or was meant to be one. */
const isLeaf = (path) => !/^export (const|function|type|interface|class)\b/m.test(read(path));

/** Paths of all theorems and of what they share, each in the folder of its family. */
const familyFiles = (root) =>
  readdirSync(join(root, 'theorems'), { recursive: true })
    .filter((file) => file.endsWith('.ts') && dirname(file) !== '.')
    .sort()
    .map((file) => join(root, 'theorems', file));
const leafFiles = (root) => familyFiles(root).filter(isLeaf);

/** The files of families that one of them imports. */
const neighbours = (root, path) =>
  [...read(path).matchAll(/from '(\.[^']+)\.js'/g)]
    .map(([, from]) => `${resolve(dirname(path), from)}.ts`)
    .filter((file) => file.startsWith(join(root, 'theorems')) && existsSync(file));

const nameIn = (root, path) => relative(root, path).replaceAll('\\', '/');

/** The text of the module that holds all theorems by id, and apart from them the errors of those that can't be read. */
export function leafIndex(root = ROOT) {
  const files = leafFiles(root).map((path) => nameIn(join(root, 'theorems'), path).replace(/\.ts$/, ''));
  return `import { apart, type Leaf } from '../src/library/loadTheorem.js';
import { suspects } from './suspects.generated.js';
${files.map((file, i) => `import leaf${i} from './${file}.js';`).join('\n')}

/** To the compiler they are theorems; the bundler makes functions of them. */
const leaves = apart({
${files.map((file, i) => `  '${file}': leaf${i},`).join('\n')}
} as unknown as Readonly<Record<string, Leaf>>, suspects);
/** All theorems of the handbook by id, each read when it is first asked for. */
export const theorems = leaves.theorems;
/** What keeps others from being read, by id. */
export const unreadable = leaves.unreadable;
`;
}

/** The text of the module with the ids of theorems that the last build could not read: the others need not be tried to be listed. */
export const suspectIndex = (ids) => `/** Ids of theorems that could not be read when they were bundled. */
export const suspects: readonly string[] = ${JSON.stringify(ids)};
`;

/** What keeps theorems from being read, by id. Each is read for that. */
export function faultsOf({ theorems, unreadable }) {
  const faults = { ...unreadable };
  for (const id of Object.keys(theorems))
    try {
      theorems[id];
    } catch (error) {
      faults[id] = error;
    }
  return faults;
}

/** All up to the last import. */
const HEAD = /^(?:(?:\s|\/\/.*|\/\*[\s\S]*?\*\/)*import\b[^'"]*['"][^'"\n]*['"];?)*/;

/** The text of a file in a function, every word in its place. It throws first what its neighbours threw. */
function wrapped(root, path) {
  const name = nameIn(root, path);
  const text = read(path);
  const [head] = HEAD.exec(text);
  const shared = neighbours(root, path).filter((file) => !isLeaf(file));
  const faults = shared.map((file, i) => `import { fault as fault${i} } from ${JSON.stringify(file)};`).join(' ');
  const around = (body) =>
    `(${JSON.stringify(name)}, () => {${body}\n}${shared.map((_, i) => `, fault${i}`).join('')})`;
  const body = text.slice(head.length);
  if (isLeaf(path)) {
    const returned = body.replace(/^export default\b/m, 'return'.padEnd('export default'.length));
    return `${head}import { leaf as readLeaf } from ${JSON.stringify(READER)}; ${faults} export default readLeaf${around(returned)};`;
  }
  const names = [...body.matchAll(/^export (?:const|function|class) (\w+)/gm)].map(([, exported]) => exported);
  const local = body.replace(/^export (?=const|function|type|interface|class)/gm, ' '.repeat('export '.length));
  return `${head}import { shared as readShared } from ${JSON.stringify(READER)}; ${faults} export const { found: { ${names.join(', ')} }, fault } = readShared${around(`${local}\nreturn { ${names.join(', ')} };`)};`;
}

/** What stands in the place of a theorem that can't be bundled. */
function replaced(root, { text, location, notes }) {
  const line = read(resolve(root, location.file)).split('\n')[location.line - 1];
  // What `wrapped` puts before a first line that is no import.
  const before = location.lineText.startsWith(line) ? 0 : location.lineText.length - line.length;
  const where = `${location.file}:${location.line}:${location.column - before + 1}`;
  const facts = { where, text, line, hint: notes[0]?.text };
  return `import { unparsed } from ${JSON.stringify(READER)}; export default () => unparsed(${JSON.stringify(facts)});`;
}

const textOf = (root, path, unread) => {
  const error = unread.get(path);
  return error ? replaced(root, error) : wrapped(root, path);
};

/** The theorems that an error in a file keeps from being bundled: itself, or those that import it. */
function touched(root, { location }) {
  if (!location) return [];
  const file = resolve(root, location.file);
  const reaches = (path, via = []) =>
    path === file || (!via.includes(path) && neighbours(root, path).some((other) => reaches(other, [...via, path])));
  return file.startsWith(join(root, 'theorems')) ? leafFiles(root).filter((path) => reaches(path)) : [];
}

const alone = (root, unread) => ({
  name: 'leaves',
  setup(build) {
    const files = new Set(familyFiles(root));
    build.onLoad({ filter: /[\\/]theorems[\\/].+[\\/].+\.ts$/ }, ({ path }) =>
      files.has(path) ? { contents: textOf(root, path, unread), loader: 'ts' } : undefined,
    );
  },
});

/**
 * Bundles with esbuild, without the theorems that can't be.
 *
 * @returns its result, and by path what it says of those
 */
export async function buildWithLeaves(options, unread = new Map()) {
  const { absWorkingDir: root = ROOT } = options;
  try {
    const result = await build({
      ...{ absWorkingDir: root, bundle: true, logLevel: 'silent', logLimit: 0 },
      ...{ ...options, plugins: [alone(root, unread)] },
    });
    for (const text of await formatMessages(result.warnings, { kind: 'warning', color: true })) console.warn(text);
    return { ...result, unread };
  } catch (failure) {
    const found = (failure.errors ?? []).map((error) => [touched(root, error), error]);
    const isOurs = found.length > 0 && found.every(([paths]) => paths.some((path) => !unread.has(path)));
    if (!isOurs) throw failure;
    const more = found.flatMap(([paths, error]) => paths.map((path) => [path, error]));
    return buildWithLeaves(options, new Map([...more.reverse(), ...unread]));
  }
}

let bundled;

/** The same for a loader, which reads files one by one: the text of a file of a family of theorems; nothing for any other. */
export async function leafText(path) {
  const folder = join(ROOT, 'theorems');
  if (!path.startsWith(folder) || dirname(path) === folder) return undefined;
  bundled ??= buildWithLeaves({
    entryPoints: [join(folder, 'index.generated.ts')],
    write: false,
    format: 'esm',
    platform: 'node',
  });
  return textOf(ROOT, path, (await bundled).unread);
}
