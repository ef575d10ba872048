/** Loads the entry points of the package with the TypeScript compiler, for the tests of the public API. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import ts from 'typescript';
import { formulasIn, tableRows } from '../docs/pages.ts';

export const pathOf = (name: string): string => fileURLToPath(new URL(`../../${name}`, import.meta.url));

const { exports } = JSON.parse(readFileSync(pathOf('package.json'), 'utf8'));
const files = Object.entries<{ types?: string }>(exports).flatMap(([subpath, { types }]) =>
  types && !['./define', './internal'].includes(subpath)
    ? [
        {
          name: `boundlab${subpath.slice(1)}`,
          file: pathOf(types.replace('./dist/types/', '').replace('.d.ts', '.ts')),
        },
      ]
    : [],
);

const { config } = ts.readConfigFile(pathOf('test/tsconfig.json'), ts.sys.readFile);
export const { options } = ts.parseJsonConfigFileContent(config, ts.sys, pathOf('test'));
export const program = ts.createProgram(
  files.map(({ file }) => file),
  options,
);
export const checker = program.getTypeChecker();

/** An exported name, and the symbol that declares it. */
export interface Export {
  readonly name: string;
  readonly symbol: ts.Symbol;
}

/** The public entry points, each with its exports in alphabetical order. */
export const ENTRY_POINTS = files.map(({ name, file }) => ({
  name,
  file,
  exports: checker
    .getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)!)!)
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .map(
      (alias): Export => ({
        name: alias.name,
        symbol: alias.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(alias) : alias,
      }),
    ),
}));

/** The values that the page on stability lists, each as [entry point, name]. */
export const PROMISED_VALUES = tableRows('docs/reference/promise.md')('Entry point').flatMap(([entry, names]) =>
  formulasIn(names).map((name) => [formulasIn(entry)[0], name] as const),
);

export const isPromised = (entry: string, name: string): boolean =>
  entry === 'boundlab/functions' || PROMISED_VALUES.some((value) => value[0] === entry && value[1] === name);

export const isExperimental = (symbol: ts.Symbol): boolean =>
  symbol.getJsDocTags(checker).some(({ name }) => name === 'experimental');

/** Returns the code of each `@example` in a docstring. */
export const examplesOf = (symbol: ts.Symbol): string[] =>
  symbol
    .getJsDocTags(checker)
    .filter(({ name }) => name === 'example')
    .map(({ text }) => ts.displayPartsToString(text));
