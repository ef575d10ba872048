/** Reads the documentation, for the tests that execute its examples. */
import { readdirSync, readFileSync } from 'node:fs';

export const ROOT = new URL('../../', import.meta.url);

/** Reads a file, given its path from the root of the repository. */
export const read = (path: string): string => readFileSync(new URL(path, ROOT), 'utf8');

/** Hidden folders are not entered, because the site may be being built in one. */
const pagesIn = (folder: string): string[] =>
  readdirSync(new URL(folder, ROOT), { withFileTypes: true })
    .filter(({ name }) => !name.startsWith('.'))
    .flatMap((entry) => (entry.isDirectory() ? pagesIn(`${folder}/${entry.name}`) : `${folder}/${entry.name}`))
    .filter((path) => path.endsWith('.md'));

/** Git ignores the pages of the notebooks, of the API and of the schemas, which are built with the site. */
export const isCommitted = (path: string): boolean => !/^docs\/(notebooks\/|reference\/(api\/|schemas\.md))/.test(path);

/** The paths of the committed pages of the documentation site. */
export const SITE_PAGES = pagesIn('docs').filter(isCommitted).sort();

/** The targets of the table of contents, relative to docs/. */
export const listedPages = (): string[] =>
  [...read('docs/index.md').matchAll(/^- \[.*?\]\((.*?)\)/gm)].map(([, path]) => path);

/** Tests whether `npm run update -- reference` wrote this text. */
export const isGenerated = (page: string): boolean => /`npm run update( -- reference)?` generates this page/.test(page);

/** Examples that no page shows, but that are tested in the same way. */
export const MORE_EXAMPLES = 'test/docs/moreExamples.md';

/** Returns the code blocks of all pages that have this language and a file name. */
export const exampleFiles = (language: string): { name: string; text: string }[] =>
  [...SITE_PAGES, MORE_EXAMPLES].flatMap((path) =>
    [...read(path).matchAll(/^```(\w+) (\S+)\n([\s\S]*?)^```$/gm)]
      .filter((match) => match[1] === language)
      .map(([, , name, text]) => ({ name, text })),
  );

/** Returns the theorem files of the guide to worst cases, each with the command after it and the output of that. */
export const worstCaseExamples = (): { name: string; text: string; command: string; printed: string }[] =>
  [
    ...read('docs/how-to/worst-cases.md').matchAll(
      /^```ts (\S+)\n([\s\S]*?)^```\n\n```sh\n\$ npx boundlab (.*)\n([\s\S]*?)^```$/gm,
    ),
  ].map(([, name, text, command, printed]) => ({ name, text, command, printed }));

/** Returns a function that finds the rows of the pages' tables by the first cell of their header. */
export function tableRows(...paths: string[]): (header: string) => string[][] {
  const tables = paths
    .map(read)
    .join('\n')
    .match(/(^\|.*\n)+/gm)!
    .map((table) => table.trim().split('\n'))
    .map((lines) => lines.map((line) => line.split(/(?<!\\)\|/).slice(1, -1)))
    .map((rows) => rows.map((cells) => cells.map((cell) => cell.trim().replaceAll('\\|', '|'))));
  return (header) => {
    const rows = tables.filter(([[first]]) => first === header).flatMap((table) => table.slice(2));
    if (rows.length === 0) throw new Error(`no table has the header "${header}"`);
    return rows;
  };
}

export const formulasIn = (cell: string): string[] => [...cell.matchAll(/`([^`]+)`/g)].map(([, formula]) => formula);

export const FOLDER_READMES = [
  'bench',
  'notebooks',
  'scenarios',
  'src',
  'src/engines',
  'src/engines/testing',
  'src/engines/testing/confirm',
  'src/model',
  'src/model/reader',
  'test',
  'theorems',
].map((folder) => `${folder}/README.md`);
