/** Generates the reference of commands, built-in names and JSON Schemas, for the documentation site. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { schemaSections } from './schemaPages.js';
import { escapeCell } from './tables.js';

export const MAIN = fileURLToPath(new URL('../../dist/cli/main.js', import.meta.url));
const OUTPUT = new URL('../../docs/.vitepress/generated/', import.meta.url);

/** A line of `boundlab builtins --json`. */
interface Builtin {
  readonly kind: string;
  readonly name: string;
  readonly description: string;
  readonly unit?: string;
}

const boundlab = (...args: string[]): string => execFileSync(process.execPath, [MAIN, ...args], { encoding: 'utf8' });

/** Returns a section with the help of a command, followed by those of its subcommands. */
function helpSections(command: readonly string[]): string[] {
  const help = boundlab(...command, '--help').trim();
  const subcommands = /^Commands:\n((?: .*\n?)*)/m.exec(help)?.[1].match(/(?<=^ {2})[a-z-]+/gm) ?? [];
  return [
    `## ${command.join(' ') || 'Overview'}\n\n\`\`\`text\n${help}\n\`\`\``,
    ...subcommands.filter((name) => name !== 'help').flatMap((name) => helpSections([...command, name])),
  ];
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

/** Writes the parts that the pages in docs/reference include. */
export function writeReferencePages(): void {
  const pages = {
    'cli.md': helpSections([]),
    'builtins.md': builtinSections(),
    'schemas.md': schemaSections(),
  };
  mkdirSync(OUTPUT, { recursive: true });
  for (const [name, sections] of Object.entries(pages))
    writeFileSync(new URL(name, OUTPUT), `${sections.join('\n\n')}\n`);
}
