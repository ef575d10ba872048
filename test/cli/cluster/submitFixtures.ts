/** Definitions that submit.slow.ts and submit.release.ts share. */
import { spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Ended, emptyFolder, MAIN } from '../boundlab.ts';

/** Creates a folder with fake commands, which `shell` puts first on the PATH. */
export function folderWith(commands: Readonly<Record<string, string>>): string {
  const folder = emptyFolder();
  mkdirSync(join(folder, 'bin'));
  for (const [name, text] of Object.entries({ boundlab: `exec '${process.execPath}' '${MAIN}' "$@"`, ...commands })) {
    writeFileSync(join(folder, 'bin', name), `#!/bin/bash\n${text}\n`);
    chmodSync(join(folder, 'bin', name), 0o755);
  }
  return folder;
}

export function shell(folder: string, line: string, env: NodeJS.ProcessEnv = {}): Ended {
  const path = `${join(folder, 'bin')}:${process.env.PATH}`;
  return spawnSync('/bin/sh', ['-c', line], {
    cwd: folder,
    encoding: 'utf8',
    env: { ...process.env, PATH: path, ...env },
  });
}
