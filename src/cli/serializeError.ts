import { relative } from 'node:path';
import process from 'node:process';
import { fileURLToPath, URL } from 'node:url';
import { BoundlabError, formatError, UnsupportedError } from '../common/errors.js';

/** What went wrong with one theorem, or with the program; `stack` only where the fault is the program's own. */
export interface WorkerFault {
  readonly message: string;
  /** An input error as the terminal shows it. */
  readonly report?: string;
  readonly stack?: string;
}

/** Errors lose their class on the way between threads; the sentence stays. */
export function faultOf(error: unknown): WorkerFault {
  if (error instanceof BoundlabError) return { message: error.message, report: formatError(error) };
  if (error instanceof UnsupportedError) return { message: error.message };
  const { name, message, stack } = error instanceof Error ? error : new Error(String(error));
  const own = ownPlace(stack);
  if (own) return faultOf(new BoundlabError({ where: own, problem: `the code threw ${name}: ${message}` }));
  return { message: message || 'an error without a message', stack };
}

/** Formats an error for the user. An internal error says how to report it, and has its stack only with BOUNDLAB_DEBUG=1. */
export function faultText(id: string, { message, report, stack }: WorkerFault): string {
  if (stack !== undefined)
    return [
      `${id}: internal error: ${message}`,
      'This is a bug in boundlab. Please report it with your command and input files.',
      process.env.BOUNDLAB_DEBUG === '1' ? stack : 'Set BOUNDLAB_DEBUG=1 to print the stack trace for the report.',
    ].join('\n');
  if (report === undefined) return `${id}: error: ${message}`;
  return report.includes(id) ? report : `${id}: ${report}`;
}

/** Folder of the running program's modules. */
const DIST = fileURLToPath(new URL('../', import.meta.url));

/** Where in a file of the user's an error was thrown, by its stack: the first frame outside the program. */
export function ownPlace(stack = ''): string | undefined {
  for (const line of stack.split('\n')) {
    const [, path, row] = /(?:file:\/\/|\(|at )(\/[^():]+):(\d+):\d+\)?$/.exec(line) ?? [];
    if (path && !path.startsWith(DIST) && !path.includes('/node_modules/'))
      return `${relative(process.cwd(), path)}:${row}`;
  }
  return undefined;
}
