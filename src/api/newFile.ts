/** The use case `new`: the path and the text of a starter file. */

import { InstanceError } from '../common/errors.ts';
import { suggestKnown } from '../common/suggestions.ts';
import { EXAMPLES } from '../model/reader/fields/examples.ts';
import { formatTheoremFile } from '../model/reader/json.ts';

const KINDS = ['theorem', 'method', 'assumption', 'scenario'];

export interface NewFileRequest {
  /** 'theorem', 'method', 'assumption' or 'scenario'. */
  readonly kind: string;
  /** A lower-case name such as 'my-bound' or 'mine/my-bound'. */
  readonly name: string;
  /** Default: NAME.ts, inside the folder for this kind if that exists and the name has a family. */
  readonly path?: string;
  /** For a theorem: the name of an example, such as 'federated', to write instead of the commented template. */
  readonly example?: string;
}

/** Read access to the caller's files. */
export interface NewFileHost {
  readonly readTemplate: (kind: string) => string;
  readonly exists: (path: string) => boolean;
}

function exampleFile(kind: string, name: string): string {
  const where = '--example';
  if (kind !== 'theorem') throw new InstanceError({ where, problem: 'only a theorem has examples' });
  const example = EXAMPLES.find((candidate) => candidate.name === name);
  if (!example) {
    const names = EXAMPLES.map((other) => other.name);
    throw new InstanceError({ where, problem: `there is no example "${name}"`, advice: suggestKnown(name, names) });
  }
  const { name: _, ...fields } = example;
  return formatTheoremFile({ ...fields, standardSymbols: false });
}

/**
 * Fills in a commented template that passes `check`. The caller writes the file.
 *
 * @throws {@link InstanceError} if the kind, the name, the path or the example is invalid.
 * @example
 * newFile({ kind: 'theorem', name: 'my-bound' }, host).path; // './my-bound.ts'
 */
export function newFile(request: NewFileRequest, host: NewFileHost): { path: string; text: string } {
  const { kind, name, path, example } = request;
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
  const template = example === undefined ? host.readTemplate(kind) : exampleFile(kind, example);
  const text = template
    .replaceAll('my-bound', stem)
    .replaceAll('my-assumption', stem)
    .replaceAll(/\bmy(Scenario|Method|Assumption)\b/g, identifier);
  const folder = `${kind}s`;
  const isInHandbook = name.includes('/') && host.exists(folder);
  return { path: path ?? (isInHandbook ? `./${folder}/${name}.ts` : `./${name}.ts`), text };
}
