/** Gives distinct ids to theorems of one name, such as the default exports of gd/rate.ts and sgd/rate.ts. */

import { relative } from 'node:path';
import { withSlashes } from '../terminal/paths.ts';

/** Returns the names that stand for more than one definition. */
export function sharedNames(definitions: readonly (readonly [name: string, definition: unknown])[]): Set<string> {
  const last = new Map(definitions);
  return new Set(definitions.flatMap(([name, definition]) => (last.get(name) === definition ? [] : name)));
}

/** Returns an id such as 'rate@gd-rate'. Only the ids of the handbook have a slash. */
export function qualifiedId(name: string, path: string): string {
  const file = withSlashes(relative('.', path)).replace(/\.\w+$/, '');
  return `${name}@${file.replace(/[/@]/g, '-')}`;
}

/** Returns the name that a theorem has in its file. */
export const exportNameOf = (id: string): string => id.replace(/(?<=.)@[^@]*$/, '');
