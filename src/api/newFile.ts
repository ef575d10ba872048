/** The use case `new`: the path and the text of a starter file. */

import { InstanceError } from '../common/errors.js';

const KINDS = ['theorem', 'method', 'assumption', 'scenario'];

export interface NewFileRequest {
  /** 'theorem', 'method', 'assumption' or 'scenario'. */
  readonly kind: string;
  /** A lower-case name such as 'my-bound' or 'mine/my-bound'. */
  readonly name: string;
  /** Default: NAME.ts, inside the folder for this kind if that exists and the name has a family. */
  readonly path?: string;
}

/** Read access to the caller's files. */
export interface NewFileHost {
  readonly readTemplate: (kind: string) => string;
  readonly exists: (path: string) => boolean;
}

/**
 * Fills in a commented template that passes `check`. The caller writes the file.
 *
 * @throws {@link InstanceError} if the kind, the name or the path is invalid.
 * @example
 * newFile({ kind: 'theorem', name: 'my-bound' }, host).path; // './my-bound.ts'
 */
export function newFile({ kind, name, path }: NewFileRequest, host: NewFileHost): { path: string; text: string } {
  if (!KINDS.includes(kind))
    throw new InstanceError({
      where: 'boundlab new',
      problem: `cannot create a "${kind}"`,
      advice: `Write new ${KINDS.join(' NAME, new ')} NAME.`,
    });
  const where = `boundlab new ${kind}`;
  if (!/^[a-z][a-z0-9-]*(\/[a-z][a-z0-9-]*)*$/.test(name))
    throw new InstanceError({
      where,
      problem: `"${name}" is not a valid name`,
      advice: 'Use a name in lower case, such as my-bound or mine/my-bound.',
    });
  if (path !== undefined && !/\.[mc]?[jt]s$/.test(path))
    throw new InstanceError({ where, problem: `the path "${path}" does not end in .ts` });
  const stem = name.split('/').at(-1)!;
  const identifier = stem.replace(/-([a-z0-9])/g, (_, initial: string) => initial.toUpperCase());
  const text = host
    .readTemplate(kind)
    .replaceAll('my-bound', stem)
    .replaceAll('my-assumption', stem)
    .replaceAll(/\bmy(Scenario|Method|Assumption)\b/g, identifier);
  const folder = `${kind}s`;
  const isInHandbook = name.includes('/') && host.exists(folder);
  return { path: path ?? (isInHandbook ? `./${folder}/${name}.ts` : `./${name}.ts`), text };
}
