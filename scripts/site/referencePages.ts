/** Generates the reference of commands, built-in names, JSON Schemas and errata. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { COMMANDS } from '../../src/cli/commandTable.ts';
import { errataSections } from './errataPage.ts';
import { measurementSections } from './measurementsPage.ts';
import { schemaSections } from './schemaPages.ts';
import { escapeCell } from './tables.ts';

export const MAIN = fileURLToPath(new URL('../../dist/cli/main.js', import.meta.url));

const CLI_INTRODUCTION = `# Commands

\`npm run update -- reference\` generates this page from the output of \`--help\` for every command. See also [the exit status](verdicts.md#exit-status).`;

const BUILTINS_INTRODUCTION = `# Built-in names

These are the names that a theorem can use without defining them. \`npm run update\` generates this page from the output of \`boundlab builtins --json\`.
Units in brackets are in terms of F (function value) and X (distance).

| Names | Import from |
| --- | --- |
| methods and schedules | \`boundlab/methods\` |
| scenarios | \`boundlab/scenarios\` |
| assumptions, measures, symbols and functions | No import is needed: write them in strings. |`;

const SCHEMAS_INTRODUCTION = `# JSON Schemas

Every JSON output and file format has a JSON Schema (draft 7). The package exports them as \`boundlab/schemas/check.json\` and so on, and \`npm run docs\` generates this page from them.
The files are in \`dist/schemas\` after \`npm run build package\`, and under \`/schemas/\` on the documentation site.

A field with \`?\` may be missing. Ignore fields that you do not know: a later version may add some. Renaming or dropping a field needs a new value of \`schema\`, such as \`boundlab/verdict@3\`.`;

/** A line of `boundlab builtins --json`. */
interface Builtin {
  readonly kind: string;
  readonly name: string;
  readonly description: string;
  readonly unit?: string;
}

/** The output goes to a pipe, so its width does not depend on the terminal. */
const boundlab = (...args: string[]): string => execFileSync(process.execPath, [MAIN, ...args], { encoding: 'utf8' });

/** Returns a section for the program, and one for each command. */
function helpSections(): string[] {
  const names = COMMANDS.map(({ usage }) => usage.replace(/ [<[].*/, ''));
  const section = (title: string, command: readonly string[]): string =>
    `## ${title}\n\n\`\`\`text\n${boundlab(...command, '--help').trim()}\n\`\`\``;
  return [section('Overview', []), ...names.map((name) => section(name, name.split(' ')))];
}

function builtinRow({ name, description, unit }: Builtin): string {
  const [summary, ...formulas] = description.split('\n');
  const lines = [`${summary}${unit ? ` [${unit}]` : ''}`, ...formulas.map((formula) => `\`${formula}\``)];
  const cell = lines.map(escapeCell).join('<br>');
  return `| \`${name.replaceAll('|', '\\|')}\` | ${cell} |`;
}

function builtinSections(): string[] {
  const lines = boundlab('builtins', '--json').trim().split('\n');
  const builtins = lines.map((line): Builtin => JSON.parse(line));
  return [...new Set(builtins.map(({ kind }) => kind))].map((kind) =>
    [
      `## ${kind[0].toUpperCase()}${kind.slice(1)}\n`,
      '| Name | Description |',
      '| --- | --- |',
      ...builtins.filter((builtin) => builtin.kind === kind).map(builtinRow),
    ].join('\n'),
  );
}

function writePage(folder: string, name: string, sections: readonly string[]): void {
  writeFileSync(join(folder, name), `${sections.join('\n\n')}\n`);
}

export function writeBuiltinsPage(folder: string): void {
  writePage(folder, 'builtins.md', [BUILTINS_INTRODUCTION, ...builtinSections()]);
}

export function writeCommittedPages(folder: string): void {
  writePage(folder, 'cli.md', [CLI_INTRODUCTION, ...helpSections()]);
  writeBuiltinsPage(folder);
  writePage(folder, 'errata.md', errataSections());
  writePage(folder, 'measurements.md', measurementSections());
}

export function writeSchemaPage(folder: string): void {
  writePage(folder, 'schemas.md', [SCHEMAS_INTRODUCTION, ...schemaSections()]);
}
