/**
 * Executes the notebooks, and fails if any cell reports an error or an unexpected verdict, or lacks its output.
 *
 * Usage: `npm run test:external -- notebooks [NAME...] [--write] [--folder DIR] [--pages DIR] [--python PYTHON]`
 *
 * The executed notebooks are exported as HTML to `report/notebooks`.
 * - --write stores the new outputs in the notebooks.
 * - --python selects the interpreter of the Python notebooks, which must have the boundlab package.
 * - --install-kernel only registers Deno's kernel with Jupyter.
 * - --open APP starts `jupyter APP` with both kernels instead, and registers neither.
 */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { availableParallelism, tmpdir } from 'node:os';
import { basename, delimiter, join, relative, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { cellErrors } from './cellErrors.ts';
import { installedDeno } from './deno.ts';
import type { Notebook } from './notebookFormat.ts';
import { withStoredImage } from './notebookImages.ts';
import { preparePage } from './notebookPage.ts';

const root = fileURLToPath(new URL('../../', import.meta.url));
/** The slowest notebooks start first, so that no core is idle at the end. */
const LONGEST = ['bounds-on-a-network', '6-generalization'];
const NEEDED = 'the Debian packages jupyter-nbconvert, python3-ipykernel and jupyter-client, or those of pip';

const { values, positionals } = parseArgs({
  options: {
    write: { type: 'boolean' },
    open: { type: 'string' },
    'install-kernel': { type: 'boolean' },
    python: { type: 'string', default: process.platform === 'win32' ? 'python' : 'python3' },
    folder: { type: 'string', default: join(root, 'notebooks') },
    pages: { type: 'string', default: join(root, 'report', 'notebooks') },
  },
  allowPositionals: true,
});
const folder = resolve(values.folder);
const pages = resolve(values.pages);

function fail(message: string): never {
  process.stderr.write(`notebooks: ${message}\n`);
  process.exit(2);
}

function denoKernel(): object {
  const deno = installedDeno() ?? fail('cannot install Deno from npm.');
  return {
    argv: [deno, 'jupyter', '--kernel', '--conn', '{connection_file}'],
    display_name: 'Deno',
    language: 'typescript',
    // A signal would end the kernel, with all its variables.
    interrupt_mode: 'message',
    env: { DENO_NO_UPDATE_CHECK: '1' },
  };
}

/** Writes the kernels where Jupyter looks for them: the chosen Python, and Deno if a notebook needs it. */
function kernelFolder(temporary: string): string {
  const kernels = {
    ...(wanted.some((name) => kernelOf(name) === 'deno') && { deno: denoKernel() }),
    python3: {
      argv: [values.python, '-Xfrozen_modules=off', '-m', 'ipykernel_launcher', '-f', '{connection_file}'],
      display_name: 'Python 3',
      language: 'python',
    },
  };
  for (const [name, kernel] of Object.entries(kernels)) {
    mkdirSync(join(temporary, 'kernels', name), { recursive: true });
    writeFileSync(join(temporary, 'kernels', name, 'kernel.json'), JSON.stringify(kernel));
  }
  return temporary;
}

const kernelOf = (name: string): string =>
  JSON.parse(readFileSync(join(folder, `${name}.ipynb`), 'utf8')).metadata.kernelspec.name;

/** The notebooks ask for the kernel `deno`, and Jupyter would replace the user's own without a word. */
function expectNoOtherDeno(): void {
  const listed = spawnSync('jupyter', ['kernelspec', 'list', '--json'], { encoding: 'utf8' });
  const installed = listed.status === 0 ? JSON.parse(listed.stdout).kernelspecs.deno : undefined;
  if (installed && !installed.spec.argv[0].includes('boundlab-deno-'))
    fail(
      `Jupyter already has another kernel "deno", in ${installed.resource_dir}. Use it, or remove it first with: jupyter kernelspec remove deno`,
    );
}

function installKernel(temporary: string): never {
  expectNoOtherDeno();
  const args = [
    'kernelspec',
    'install',
    '--user',
    '--log-level=WARN',
    join(kernelFolder(temporary), 'kernels', 'deno'),
  ];
  if (spawnSync('jupyter', args, { stdio: 'inherit' }).status !== 0)
    fail(`cannot install the kernel. Install ${NEEDED}.`);
  console.log('Installed the Jupyter kernel "Deno". Open the notebooks with: jupyter lab');
  process.exit(0);
}

function openNotebooks(app: string): never {
  const PYTHONPATH = [join(root, 'src', 'python'), process.env.PYTHONPATH].filter(Boolean).join(delimiter);
  // Jupyter serves only the files below its working directory, and the notebooks link to the documentation.
  const start =
    app === 'lab' ? '--LabApp.default_url=/lab/tree/notebooks' : '--JupyterNotebookApp.default_url=/tree/notebooks';
  const options = { cwd: root, env: { ...env, PYTHONPATH }, stdio: 'inherit' } as const;
  process.exit(spawnSync('jupyter', [app, start], options).status ?? 1);
}

/** Links node_modules/boundlab to the repository, so that notebooks can import 'boundlab'. */
function linkSelf(): void {
  const link = join(root, 'node_modules', 'boundlab');
  if (!existsSync(link)) symlinkSync('..', link, 'junction');
}

async function jupyter(...args: string[]): Promise<{ status: number; stderr: string }> {
  const child = spawn('jupyter', ['nbconvert', '--log-level=WARN', ...args], {
    cwd: folder,
    env,
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  child.on('error', ({ message }) => fail(`expected jupyter with nbconvert, got ${message}. Install ${NEEDED}.`));
  const [stderr, [status]] = await Promise.all([text(child.stderr), once(child, 'close')]);
  return { status, stderr };
}

const PORTS = ['shell', 'iopub', 'stdin', 'hb', 'control'];
const usedPorts = new Set();

/**
 * Returns options with free ports for a kernel. If Jupyter chose them, two kernels that start together could collide.
 */
async function kernelPorts(): Promise<string[]> {
  const free: number[] = [];
  while (free.length < PORTS.length) {
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    server.close();
    await once(server, 'close');
    if (!usedPorts.has(port)) free.push(port);
    usedPorts.add(port);
  }
  return PORTS.map((name, i) => `--KernelManager.${name}_port=${free[i]}`);
}

/**
 * Serializes a notebook without the metadata that changes in every run. The tags, and the field that folds cells, are
 * retained. Each figure is stored as a PNG.
 */
function serialize(notebook: Notebook): string {
  const cells = notebook.cells.map(({ metadata: { jupyter, tags }, ...cell }) => ({
    ...cell,
    metadata: { jupyter, tags },
    outputs: cell.outputs?.map(withStoredImage),
  }));
  return `${JSON.stringify({ ...notebook, cells }, null, 1)}\n`;
}

/** Exports an executed notebook as HTML. */
async function writePage(name: string, notebook: Notebook): Promise<void> {
  const { marked, finish } = preparePage(notebook);
  const copy = join(temporary, `${name}-marked.ipynb`);
  writeFileSync(copy, JSON.stringify(marked));
  const { status, stderr } = await jupyter('--to', 'html', '--output', name, copy);
  if (status !== 0) fail(`no page of ${name}: ${stderr.trim()}`);
  writeFileSync(join(pages, `${name}.html`), finish(readFileSync(join(temporary, `${name}.html`), 'utf8')));
}

/** Executes a notebook and writes its outputs. Returns whether it ran without errors. */
async function execute(name: string): Promise<boolean> {
  const started = performance.now();
  const source = join(folder, `${name}.ipynb`);
  const executed = join(temporary, `${name}.ipynb`);
  const run = ['--to', 'notebook', '--execute', '--allow-errors', '--output', executed, source];
  const { status, stderr } = await jupyter(...(await kernelPorts()), ...run);
  const found = status === 0 ? cellErrors(JSON.parse(readFileSync(executed, 'utf8'))) : [stderr.trim()];
  const seconds = ((performance.now() - started) / 1000).toFixed(1);
  const summary = `${found.length === 0 ? 'executed' : 'FAILED  '} ${relative(root, source)} (${seconds} s)`;
  console.log([summary, ...found.map((error) => `  ${error}`)].join('\n'));
  if (found.length > 0) return false;
  await writePage(name, JSON.parse(readFileSync(executed, 'utf8')));
  if (values.write) {
    writeFileSync(`${source}.new`, serialize(JSON.parse(readFileSync(executed, 'utf8'))));
    renameSync(`${source}.new`, source);
  }
  return true;
}

const all = readdirSync(folder).filter((name) => name.endsWith('.ipynb'));
const names = all.map((name) => basename(name, '.ipynb'));
const unknown = positionals.filter((name) => !names.includes(name));
if (unknown.length > 0) fail(`no notebook ${unknown.join(', ')}. There are ${names.join(', ')}.`);
const wanted = positionals.length > 0 ? positionals : names;

linkSelf();
const temporary = mkdtempSync(join(tmpdir(), 'notebooks-'));
process.on('exit', () => rmSync(temporary, { recursive: true, force: true }));
if (values['install-kernel']) installKernel(temporary);
mkdirSync(pages, { recursive: true });
const env = {
  ...process.env,
  // A progress bar would leave an empty output behind, depending on the speed of the machine.
  ...(values.write && { BOUNDLAB_PROGRESS: '0' }),
  JUPYTER_PATH: [kernelFolder(temporary), process.env.JUPYTER_PATH].filter(Boolean).join(delimiter),
};
if (values.open) openNotebooks(values.open);
const waiting = [...new Set([...LONGEST, ...wanted])].filter((name) => wanted.includes(name)).values();
let failed = 0;
const worker = async () => {
  for (const name of waiting) if (!(await execute(name))) failed += 1;
};
await Promise.all(Array.from({ length: availableParallelism() }, worker));
const pagesNote = `; pages in ${relative(root, pages)}`;
console.log(`${wanted.length - failed} of ${wanted.length} notebooks executed without errors${pagesNote}`);
process.exit(failed > 0 ? 1 : 0);
