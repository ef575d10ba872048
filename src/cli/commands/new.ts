import { existsSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { writeNew } from '../files.js';
import { stdout } from '../streams.js';
import { UsageError } from '../usage.js';

const KINDS = ['theorem', 'method', 'assumption', 'scenario'];

/** Writes a commented template that passes `check`. It never overwrites a file. */
export async function create([kind, name, given]: string[]): Promise<number> {
  if (!KINDS.includes(kind))
    throw new UsageError({
      where: 'boundlab new',
      problem: `cannot create a "${kind}"`,
      advice: `Write new ${KINDS.join(' NAME, new ')} NAME.`,
    });
  if (!/^[a-z][a-z0-9-]*(\/[a-z][a-z0-9-]*)*$/.test(name))
    throw new UsageError({
      where: `boundlab new ${kind}`,
      problem: `"${name}" is not a valid name`,
      advice: 'Use a name in lower case, such as my-bound or mine/my-bound.',
    });
  const path = given ?? placeOf(kind, name);
  if (!/\.[mc]?[jt]s$/.test(path))
    throw new UsageError({ where: `boundlab new ${kind}`, problem: `the path "${path}" does not end in .ts` });
  const template = readFileSync(new URL(`../cli/templates/${kind}.ts`, import.meta.url), 'utf8');
  const stem = basename(name);
  const camel = stem.replace(/-([a-z0-9])/g, (_, letter: string) => letter.toUpperCase());
  const text = template.replaceAll('my-bound', stem).replaceAll('my-assumption', stem);
  writeNew(path, text.replaceAll(/\bmy(Scenario|Method|Assumption)\b/g, camel));
  stdout().write(`Wrote ${path}. Next: boundlab check ${path}\n`);
  return 0;
}

/** In a checkout of the handbook the place that the id names, else a folder beside, or the file alone. */
function placeOf(kind: string, name: string): string {
  const folder = `${kind}s`;
  return name.includes('/') && existsSync(folder) ? `./${folder}/${name}.ts` : `./${name}.ts`;
}
