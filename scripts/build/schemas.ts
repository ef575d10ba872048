/**
 * Writes a JSON Schema into `dist/schemas` for each type of src/cli/outputs.ts. Its declarations parse faster than its
 * source.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  type CompletedConfig,
  createFormatter,
  createParser,
  createProgram,
  DEFAULT_CONFIG,
  SchemaGenerator,
  UnknownType,
} from 'ts-json-schema-generator';

const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..');
const path = join(root, 'dist', 'types', 'src', 'cli', 'outputs.d.ts');
const folder = join(root, 'dist', 'schemas');

const config: CompletedConfig = {
  ...DEFAULT_CONFIG,
  path,
  tsconfig: join(root, 'scripts', 'build', 'tsconfig.types.json'),
  skipTypeCheck: true,
  // Later versions may add fields, so the schemas must allow unknown ones.
  additionalProperties: true,
};

const nameOf = (node?: object): string => Object(node).name?.text ?? '';

/**
 * No output contains a formula as IR. The generator still reads `Expr` where it is an unused default of a type
 * parameter, or a field next to one that an output selects, and it cannot describe that type.
 */
const irParser = { supportsNode: (node?: object) => nameOf(node) === 'Expr', createType: () => new UnknownType(false) };

const program = createProgram(config);

function createGenerator(options: CompletedConfig): SchemaGenerator {
  const parser = createParser(program, options, (parsers) => parsers.addNodeParser(irParser));
  return new SchemaGenerator(program, parser, createFormatter(options), options);
}

const outputGenerator = createGenerator(config);
// An unknown field of an input is a typo.
const inputGenerator = createGenerator({ ...config, additionalProperties: false });

/** The generator copies the links of docstrings, which only TypeScript's tools understand. */
const withoutLinks = (text: string) => text.replace(/ *\{@link +(\S+?) *\}(?: +(?=[ ,.:;"]))?/g, ' `$1`');

rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });
// Given a name instead of a node, the generator would search all source files for each type.
for (const node of program.getSourceFile(path)!.statements) {
  const [, name, kind] = /^(\w+)(Json|Input)$/.exec(nameOf(node)) ?? [];
  if (!name) continue;
  const file = `${name.replace(/(?<=[a-z])[A-Z]/g, '-$&').toLowerCase()}.json`;
  const generator = kind === 'Input' ? inputGenerator : outputGenerator;
  writeFileSync(
    join(folder, file),
    `${withoutLinks(JSON.stringify(generator.createSchemaFromNodes([node]), null, 1))}\n`,
  );
}
