/** Logs the commands of the tests on real clusters, which take minutes. */

import { spawn } from 'node:child_process';
import { type Ended, MAIN } from '../boundlab.ts';

/** Runs boundlab in a child process, and echoes the command and its stderr. */
export function runLogged(line: string, { cwd, env }: { cwd: string; env: NodeJS.ProcessEnv }): Promise<Ended> {
  console.log(`\n$ boundlab ${line}`);
  const child = spawn(process.execPath, [MAIN, ...line.split(' ')], { cwd, env });
  let stdout = '';
  let stderr = '';
  child.stdout.on('data', (data) => (stdout += data));
  child.stderr.on('data', (data) => {
    process.stdout.write(data);
    stderr += data;
  });
  return new Promise((resolve) => child.on('close', (status) => resolve({ status, stdout, stderr })));
}

/** Removes the mark that `survey` gives to the results that it read from a folder. */
export const withoutStoredMark = (jsonLines: string): string => jsonLines.replaceAll(',"stored":true', '');
