/** The command `serve`: answers JSON-RPC requests until standard input is closed. */

import { isatty } from 'node:tty';
import { serveStandardStreams } from '../serve/stdio.ts';
import { stderr } from '../terminal/streams.ts';

export async function serve(): Promise<number> {
  if (isatty(0)) stderr().write('This server is meant to be started by a program. Press Ctrl-D to stop it.\n');
  await serveStandardStreams(process.ppid);
  return 0;
}
