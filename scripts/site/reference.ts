/** Writes the generated pages of the reference into the folder that is its argument, by default docs/reference. */
import { join, resolve } from 'node:path';
import { writeApiPages } from './apiPages.ts';
import { writeCommittedPages, writeSchemaPage } from './referencePages.ts';

const folder = resolve(process.argv[2] ?? 'docs/reference');

await writeApiPages(join(folder, 'api'));
writeSchemaPage(folder);
writeCommittedPages(folder);
