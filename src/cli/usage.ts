/** Defines the exit statuses and the errors of the command line. */

import { BoundlabError } from '../common/errors.js';

/** An invalid argument or option. */
export class UsageError extends BoundlabError {}

/** A file or folder that can't be read or written. */
export class FileError extends BoundlabError {}

/** Tests whether an argument names a TypeScript or JavaScript file. */
export const isCodeFile = (argument: string): boolean => /\.[mc]?[jt]s$/.test(argument);

/** Tests whether an argument names a file that can hold a theorem: code, or the theorem's JSON form. */
export const isTheoremFile = (argument: string): boolean => isCodeFile(argument) || argument.endsWith('.json');

export const EXIT = { passed: 0, failed: 1, usage: 2, inconclusive: 3, SIGINT: 130, SIGTERM: 143 } as const;

const REASONS: Readonly<Record<string, string>> = {
  EACCES: 'no permission',
  EEXIST: 'it already exists',
  EISDIR: 'it is a folder',
  ENOENT: 'no such file or folder',
  ENOSPC: 'no space left on the disk',
  ENOTDIR: 'a component of the path is not a folder',
  EPERM: 'no permission',
  EROFS: 'the file system is read-only',
};

/** Describes why a file operation failed, as in 'no space left on the disk'. */
export function systemReason(error: unknown): string {
  const { code = '', message } = error as NodeJS.ErrnoException;
  const text = (message ?? String(error)).trim();
  if (!text.startsWith(`${code}: `)) return text;
  return REASONS[code] ?? text.slice(code.length + 2).split(', ')[0];
}
