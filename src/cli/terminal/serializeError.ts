/** Converts errors to plain objects that can be sent between threads, and formats them for the user. */

import { relative } from 'node:path';
import { fileURLToPath, URL } from 'node:url';
import { BoundlabError, formatError, formatValue, UnsupportedError } from '../../common/errors.ts';
import { withSlashes } from './paths.ts';

/** An error as plain data. Only an internal error of boundlab has a `stack`. */
export interface SerializedError {
  readonly message: string;
  /** An input error as the terminal shows it. */
  readonly report?: string;
  readonly stack?: string;
}

/** Node also ends a worker with this error if the system refuses the addresses for a WebAssembly memory. */
const OUT_OF_MEMORY = {
  where: 'boundlab',
  problem: 'a worker ran out of memory',
  advice:
    'Use fewer --workers, or raise the limit of each with NODE_OPTIONS=--max-old-space-size=8192 (in MB). ' +
    'If `ulimit -v` shows a limit, set NODE_OPTIONS=--disable-wasm-trap-handler.',
};

/** Classifies an error before it leaves its thread, because the transfer does not preserve its class. */
export function serializeError(error: unknown): SerializedError {
  if (error instanceof BoundlabError) return { message: error.message, report: formatError(error) };
  if (error instanceof UnsupportedError) return { message: error.message };
  if (Object(error).code === 'ERR_WORKER_OUT_OF_MEMORY') return serializeError(new BoundlabError(OUT_OF_MEMORY));
  // boundlab throws only errors.
  if (error !== undefined && typeof Object(error).stack !== 'string')
    return serializeError(new BoundlabError({ where: 'boundlab', problem: `your code threw ${formatValue(error)}` }));
  const { name, message, stack } = (error ?? new Error()) as Error;
  const location = userCodeLocation(stack);
  if (location)
    return serializeError(new BoundlabError({ where: location, problem: `the code threw ${name}: ${message}` }));
  return { message: message || 'an error without a message', stack };
}

/**
 * Formats an error for the user. An internal error says how to report it, and has its stack only with BOUNDLAB_DEBUG=1.
 */
export function errorText(id: string, { message, report, stack }: SerializedError): string {
  if (stack !== undefined)
    return [
      `${id}: internal error: ${message}`,
      'This is a bug in boundlab. Please report it with your command and input files.',
      process.env.BOUNDLAB_DEBUG === '1' ? stack : 'Set BOUNDLAB_DEBUG=1 to print the stack trace for the report.',
    ].join('\n');
  if (report === undefined) return `${id}: error: ${message}`;
  return report.includes(id) ? report : `${id}: ${report}`;
}

/** The folder of the built program, and those to which its source maps lead. */
const OWN_FOLDERS = ['../', '../../src/', '../../scenarios/'].map((path) =>
  fileURLToPath(new URL(path, import.meta.url)),
);

/** A stack frame with a file URL or an absolute path, which may have a drive letter, spaces and parentheses. */
const FRAME = /(?:\(|at (?:async )?)((?:file:\/\/|\/|\\\\|[A-Za-z]:\\)(?:\/[A-Za-z]:)?[^:]+):(\d+):\d+\)?$/;

/** Returns `file:line` of the first stack frame that belongs to the user's code, if there is one. */
export function userCodeLocation(stack = ''): string | undefined {
  for (const line of stack.split('\n')) {
    const [, place, row] = FRAME.exec(line) ?? [];
    const path = place?.startsWith('file:') ? fileURLToPath(place) : place;
    if (path && !OWN_FOLDERS.some((folder) => path.startsWith(folder)) && !withSlashes(path).includes('/node_modules/'))
      return `${withSlashes(relative(process.cwd(), path))}:${row}`;
  }
  return undefined;
}
