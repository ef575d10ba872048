/** Remembers the contents of the inputs and outputs of a build step, so that it is repeated only if one has changed. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/**
 * Lists the files at or below some paths, relative to `root`. Missing paths and hidden files, such as caches, are left
 * out.
 */
export function listFiles(root: string, paths: readonly string[]): string[] {
  return paths.flatMap((path) => {
    const found = statSync(join(root, path), { throwIfNoEntry: false });
    if (!found?.isDirectory()) return found ? [path] : [];
    const names = readdirSync(join(root, path)).filter((name) => !name.startsWith('.') && name !== '__pycache__');
    return listFiles(
      root,
      names.sort().map((name) => `${path}/${name}`),
    );
  });
}

/** Skips a file that is up to date, because another process may be reading it. */
export function writeIfChanged(path: string, contents: string | Uint8Array): boolean {
  if (existsSync(path) && readFileSync(path).equals(Buffer.from(contents))) return false;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, contents);
  return true;
}

export function hashFiles(root: string, files: readonly string[]): string {
  const hash = createHash('sha256');
  for (const file of files) {
    const content = readFileSync(join(root, file));
    hash.update(`${file}\0${content.length}\0`).update(content);
  }
  return hash.digest('hex');
}

/**
 * Returns the stamp of a step.
 *
 * @param inputHash - The hash of the inputs before the step runs. An edit during the step then makes it stale.
 * @param listOutputs - Lists the files that the step has written.
 */
export function stamp(root: string, name: string, inputHash: string, listOutputs: () => string[]) {
  const path = join(root, 'node_modules/.cache/build', name);
  const state = () => `${inputHash} ${hashFiles(root, listOutputs())}`;
  return {
    isCurrent: () => existsSync(path) && readFileSync(path, 'utf8') === state(),
    save() {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, state());
    },
  };
}
