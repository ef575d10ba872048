/** Lists the files that define theorems, scenarios and the other entries of the library. */
import { fileURLToPath } from 'node:url';
import { listFiles } from './stamps.ts';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));

/** Lists the modules in a folder and below it, relative to it. A folder named shared has no definitions. */
export const modulesIn = (folder: string): string[] =>
  listFiles(ROOT, [folder])
    .map((file) => file.slice(folder.length + 1))
    .filter((file) => file.endsWith('.ts') && !file.includes('.generated.') && !file.split('/').includes('shared'))
    .sort();

export const withoutExtension = (file: string): string => file.slice(0, -'.ts'.length);

const isInFolder = (file: string): boolean => file.includes('/');

export const listTheoremIds = () => modulesIn('theorems').filter(isInFolder).map(withoutExtension);

/** The products are a table of their own, and the survey has rows. */
export const listScenarioFiles = () =>
  modulesIn('scenarios').filter((file) => isInFolder(file) && !['products', 'survey'].includes(file.split('/')[0]));
