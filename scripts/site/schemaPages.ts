/** Turns the JSON Schemas of the package into the tables of docs/reference/schemas.md. */
import { readdirSync, readFileSync } from 'node:fs';
import { escapeCell } from './tables.ts';

/** The part of JSON Schema that scripts/build/schemas.ts writes. */
interface Schema {
  readonly $ref?: string;
  readonly description?: string;
  readonly type?: string | string[];
  readonly const?: unknown;
  readonly enum?: unknown[];
  readonly anyOf?: Schema[];
  readonly items?: Schema | Schema[];
  readonly properties?: Record<string, Schema>;
  readonly additionalProperties?: Schema | boolean;
  readonly required?: string[];
  readonly definitions?: Record<string, Schema>;
}

export const SCHEMAS = new URL('../../dist/schemas/', import.meta.url);

const nameOf = (reference: string): string => decodeURIComponent(reference.slice('#/definitions/'.length));
const anchorOf = (name: string): string => `type-${name.replace(/\W+/g, '-').toLowerCase()}`;

function formatType(schema: Schema): string {
  const { $ref, anyOf, items, properties, additionalProperties, type } = schema;
  if ($ref) return `[${escapeCell(nameOf($ref))}](#${anchorOf(nameOf($ref))})`;
  if (anyOf) return [...new Set(anyOf.map(formatType))].join(' or ');
  const values = 'const' in schema ? [schema.const] : schema.enum;
  if (values) return values.map((value) => `\`${JSON.stringify(value)}\``).join(' or ');
  if (items) return Array.isArray(items) ? `\\[${items.map(formatType).join(', ')}\\]` : `list of ${formatType(items)}`;
  if (typeof additionalProperties === 'object' && !properties) return `map to ${formatType(additionalProperties)}`;
  return [type ?? 'any'].flat().join(' or ');
}

/** Returns a row for each field, including those of nested objects that have no name of their own. */
function fieldRows({ properties = {}, required = [], anyOf = [], items }: Schema, prefix = ''): string[] {
  const rows = Object.entries(properties).flatMap(([name, field]) => [
    `| \`${prefix}${name}${required.includes(name) ? '' : '?'}\` | ${formatType(field)} | ${escapeCell(field.description ?? '')} |`,
    ...fieldRows(field, `${prefix}${name}.`),
  ]);
  const nested = [...anyOf, ...[items ?? []].flat()].flatMap((part) => fieldRows(part, prefix));
  return [...new Set([...rows, ...nested])];
}

function typeSection(name: string, schema: Schema): string {
  const rows = fieldRows(schema);
  return [
    `<a id="${anchorOf(name)}"></a>`,
    `### ${escapeCell(name)}`,
    escapeCell(schema.description ?? ''),
    schema.properties ? '' : `Type: ${formatType(schema)}.`,
    rows.length > 0 ? ['| Field | Type | Description |', '| --- | --- | --- |', ...rows].join('\n') : '',
  ]
    .filter(Boolean)
    .join('\n\n');
}

/** Returns a table of the schema files, followed by a section for each type that they define. */
export function schemaSections(): string[] {
  const types = new Map<string, Schema>();
  const files = readdirSync(SCHEMAS)
    .sort()
    .map((file) => {
      const { $ref, definitions }: Schema = JSON.parse(readFileSync(new URL(file, SCHEMAS), 'utf8'));
      const { [nameOf($ref!)]: root, ...others } = definitions!;
      for (const [name, schema] of Object.entries(fieldRows(root).length > 0 ? definitions! : others))
        types.set(name, schema);
      const type = formatType(types.has(nameOf($ref!)) ? { $ref } : root);
      return `| \`${file}\` | ${escapeCell(root.description ?? '')} | ${type} |`;
    });
  return [
    ['## Files\n', '| Schema | Describes | Type |', '| --- | --- | --- |', ...files].join('\n'),
    '## Types',
    ...[...types.keys()].sort().map((name) => typeSection(name, types.get(name)!)),
  ];
}
