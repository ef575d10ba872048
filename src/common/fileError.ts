/** Describes a file operation that has failed. */

import { BoundlabError } from './errors.ts';

/** A file or folder that can't be read or written. */
export class FileError extends BoundlabError {}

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
  const { code = '', message } = error as { code?: string; message?: string };
  const text = (message ?? String(error)).trim();
  if (!text.startsWith(`${code}: `)) return text;
  return REASONS[code] ?? text.slice(code.length + 2).split(', ')[0];
}
