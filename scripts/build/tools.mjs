/** Installs the packages of scripts/tools from their own lock file, and links them into the project's node_modules. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { hashFiles, listFiles, stamp } from './stamps.mjs';

const readManifest = (folder) => JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));

export function installTools(root) {
  const folder = join(root, 'scripts/tools');
  const names = Object.keys(readManifest(folder).devDependencies);
  const manifests = names.map((name) => `node_modules/${name}/package.json`);
  const inputHash = hashFiles(folder, ['package.json', 'package-lock.json']);
  const installed = stamp(folder, 'tools', inputHash, () => listFiles(folder, manifests));
  if (!installed.isCurrent()) {
    console.error('Installing the tools of scripts/tools, once.');
    const options = { cwd: folder, shell: true, stdio: ['ignore', process.stderr, 'inherit'] };
    const { status } = spawnSync('npm ci --prefix . --include dev --no-audit --no-fund --loglevel error', options);
    if (status !== 0) process.exit(status ?? 1);
    installed.save();
  }
  for (const name of names) {
    const tool = join(folder, 'node_modules', name);
    link(tool, join(root, 'node_modules', name));
    const { bin = {} } = readManifest(tool);
    for (const [command, file] of Object.entries(typeof bin === 'string' ? { [name]: bin } : bin))
      link(join(tool, file), join(root, 'node_modules/.bin', command));
  }
}

function link(target, path) {
  if (existsSync(path)) return;
  // The path may be a dangling link.
  rmSync(path, { force: true });
  mkdirSync(dirname(path), { recursive: true });
  symlinkSync(relative(dirname(path), target), path);
}
