/** Records which npm packages esbuild has bundled, for the third-party notices. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import type { Metafile } from 'esbuild';

const RECORDS = new URL('../../node_modules/.cache/bundled-packages/', import.meta.url);
const PACKAGE_FOLDER = /^.*node_modules\/(?:@[^/]+\/)?[^/]+/;

/** Saves the folders of the packages in a bundle, given esbuild's metafile. */
export function recordPackages(bundleName: string, metafile: Metafile): void {
  const files = Object.values(metafile.outputs).flatMap(({ inputs }) => Object.keys(inputs));
  const folders = new Set(files.flatMap((file) => PACKAGE_FOLDER.exec(file)?.[0] ?? []));
  mkdirSync(RECORDS, { recursive: true });
  writeFileSync(new URL(`${bundleName}.json`, RECORDS), JSON.stringify([...folders]));
}

/** Returns the folders of the packages in all bundles, relative to the repository. */
export const recordedPackages = (): string[] =>
  readdirSync(RECORDS).flatMap((name) => JSON.parse(readFileSync(new URL(name, RECORDS), 'utf8')));
