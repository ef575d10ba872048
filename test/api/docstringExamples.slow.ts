/**
 * Type-checks and runs the examples in the docstrings of public exports. An example may use any export without
 * importing it. If a line ends with a comment that is a value, as in `norm([3, 4]); // 5`, its result must agree with
 * that value to five decimals.
 */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import ts from 'typescript';
import { expect, it } from 'vitest';
import { emptyFolder } from '../cli/boundlab.ts';
import { oneIn } from '../support/tiers.ts';
import { ENTRY_POINTS, examplesOf, options, pathOf, program } from './publicApi.ts';

/** These examples need PyTorch or a Jupyter kernel, so they are only type-checked. */
const NOT_RUN = ['boundlab/external', 'boundlab/notebook'];
const LINE_WITH_VALUE = /^(?!const )(.*); \/\/ ([-\d'[{].*|true|false)$/gm;

/**
 * Finds the file of each export that the code mentions. The example's own entry point comes first, and then the root.
 */
function resolveNames(code: string, entry: (typeof ENTRY_POINTS)[number]): [name: string, file: string][] {
  const math = ENTRY_POINTS.find(({ name }) => name === 'boundlab/math')!;
  return [...new Set(code.match(/\w+/g))].flatMap((word) => {
    const owner = [entry, ENTRY_POINTS[0], math, ...ENTRY_POINTS].find(({ exports }) =>
      exports.some(({ name }) => name === word),
    );
    return owner ? [[word, owner.file]] : [];
  });
}

const examples = ENTRY_POINTS.flatMap((entry) =>
  entry.exports.flatMap(({ name, symbol }) =>
    examplesOf(symbol).map((code) => ({ name, entry: entry.name, code, imports: resolveNames(code, entry) })),
  ),
);

it('has no type error in an example', () => {
  const sources = new Map(
    examples.map(({ name, code, imports }, i) => [
      pathOf(`test/api/${name}.example${i}.ts`),
      [
        "import { writeFileSync } from 'node:fs'; import * as fc from 'fast-check'; import { expect } from 'vitest';",
        ...imports.map(([word, file]) => `import { ${word} } from '${file.replace(/ts$/, 'js')}';`),
        `{\n${code}\n}`,
      ].join('\n'),
    ]),
  );
  const lenient = { ...options, noUnusedLocals: false, verbatimModuleSyntax: false };
  const host = ts.createCompilerHost(lenient);
  const { readFile, getSourceFile } = host;
  host.readFile = (path) => sources.get(path) ?? readFile(path);
  host.getSourceFile = (path, ...rest) => program.getSourceFile(path) ?? getSourceFile(path, ...rest);
  const withExamples = ts.createProgram([...sources.keys(), pathOf('src/vitest.ts')], lenient, host);
  const errors = [...sources.keys()].flatMap((path) => {
    const file = withExamples.getSourceFile(path);
    return [...withExamples.getSyntacticDiagnostics(file), ...withExamples.getSemanticDiagnostics(file)];
  });
  expect(examples).not.toHaveLength(0);
  expect(ts.formatDiagnostics(errors, host)).toBe('');
});

function approximately(value: unknown): unknown {
  if (typeof value === 'number') return expect.closeTo(value, 5);
  if (Array.isArray(value)) return value.map(approximately);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, entry]) => [key, approximately(entry)]));
}

const AsyncFunction = (async () => {}).constructor as FunctionConstructor;

const runnable = examples.filter(({ entry }) => !NOT_RUN.includes(entry));

it.each(oneIn(4, runnable, ({ name }) => name))('runs the example of $name', async ({ code, imports }) => {
  await import('../../src/vitest.ts');
  const folder = emptyFolder();
  const scope = {
    fc,
    expect,
    approximately,
    writeFileSync: (name: string, text: string) => writeFileSync(join(folder, name), text),
    ...Object.fromEntries(await Promise.all(imports.map(async ([word, file]) => [word, (await import(file))[word]]))),
  };
  const asserting = code.replace(LINE_WITH_VALUE, 'expect($1).toEqual(approximately($2));');
  const body = ts.transpile(`{\n${asserting}\n}`, { target: ts.ScriptTarget.ES2022 });
  await new AsyncFunction(...Object.keys(scope), body)(...Object.values(scope));
});
