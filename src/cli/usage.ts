import { BoundlabError } from '../common/errors.js';

/** An argument or option that can't be followed. */
export class UsageError extends BoundlabError {}

/** A file or folder that can't be read or written. */
export class FileError extends BoundlabError {}

/** Whether an argument names a file of theorems, scenarios or assumptions. */
export const isCodeFile = (argument: string): boolean => /\.[mc]?[jt]s$/.test(argument);

export const EXIT = { asExpected: 0, wrong: 1, usage: 2, inconclusive: 3, SIGINT: 130, SIGTERM: 143 } as const;

const REASONS: Readonly<Record<string, string>> = {
  EACCES: 'no permission',
  EEXIST: 'something that is there already',
  EISDIR: 'a folder',
  ENOENT: 'no such file or folder',
  ENOSPC: 'no space left on the disk',
  ENOTDIR: 'a path that leads through a file',
  EPERM: 'no permission',
  EROFS: 'a disk that can only be read',
};

/** Why a file operation failed, in words: 'no space left on the disk'. */
export function systemReason(error: unknown): string {
  const { code = '', message } = error as NodeJS.ErrnoException;
  const text = (message ?? String(error)).trim();
  if (!text.startsWith(`${code}: `)) return text;
  return REASONS[code] ?? text.slice(code.length + 2).split(', ')[0];
}
