/**
 * Provides Deno, whose Jupyter kernel runs the TypeScript notebooks. It is not a development dependency, since it is
 * large and only the notebooks need it.
 */
import { type SpawnSyncOptions, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';

const VERSION = '2.9.11';

/** Returns the path of the executable, or undefined if it cannot be installed from its npm package. */
export function installedDeno(): string | undefined {
  // A registered kernel must survive `npm ci`, so it is outside the clone.
  const folder = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), `boundlab-deno-${VERSION}`);
  const executable = join(folder, 'node_modules', 'deno', process.platform === 'win32' ? 'deno.exe' : 'deno');
  if (existsSync(executable)) return executable;
  console.error(`notebooks: installing Deno ${VERSION} from npm in ${folder}`);
  mkdirSync(folder, { recursive: true });
  const options: SpawnSyncOptions = { cwd: folder, stdio: ['ignore', 'ignore', 'inherit'] };
  const install = `npm install --prefix . --ignore-scripts --no-audit --no-fund --loglevel error deno@${VERSION}`;
  // The first run of the package's command puts the executable of this platform in place.
  if (spawnSync(install, { ...options, shell: true }).status === 0)
    spawnSync(process.execPath, [join('node_modules', 'deno', 'bin.cjs'), '--version'], options);
  return existsSync(executable) ? executable : undefined;
}
