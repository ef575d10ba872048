/** Compares the promised API with the committed report, so that a change shows in review, and tests all docstrings. */
import ts from 'typescript';
import { expect, it } from 'vitest';
import { formulasIn, read } from '../docs/pages.ts';
import {
  checker,
  ENTRY_POINTS,
  type Export,
  examplesOf,
  isExperimental,
  isPromised,
  PROMISED_VALUES,
} from './publicApi.ts';

const IN_PROMISE = new Set(formulasIn(read('docs/reference/promise.md')));

/** Of these types, only the members that the promise names are promised. */
const PROMISED_IN_PART = /(Options|Result|Results|Output|Summary|Theorem|Matchers|Counterexample)$/;

/** These entry points export many values of one type, so the report lists only their names. */
const CATALOGUES = ['boundlab/methods', 'boundlab/scenarios'];

const format = (type: ts.Type): string =>
  checker.typeToString(
    type,
    undefined,
    ts.TypeFormatFlags.NoTruncation | ts.TypeFormatFlags.UseAliasDefinedOutsideCurrentScope,
  );

/** One line for a value or a union, and one line for each property of an object type. */
function describeExport({ name, symbol }: Export): string[] {
  if (symbol.flags & ts.SymbolFlags.Value) return [`${name}: ${format(checker.getTypeOfSymbol(symbol))}`];
  const type = checker.getDeclaredTypeOfSymbol(symbol);
  // A theorem is a union of its kinds, and each of them has the promised fields.
  const isTheorem = ['Theorem', 'AdaptableTheorem'].includes(name);
  if (type.isUnion() && !isTheorem) return [`type ${name} = ${type.types.map(format).sort().join(' | ')}`];
  const properties = (isTheorem || type.flags & ts.TypeFlags.Object ? checker.getPropertiesOfType(type) : []).filter(
    (property) => !isExperimental(property) && (!PROMISED_IN_PART.test(name) || IN_PROMISE.has(property.name)),
  );
  const describeProperty = (property: ts.Symbol): string =>
    `  ${property.name.replace(/@\d+$/, '')}: ${format(checker.getTypeOfSymbol(property))}`;
  return [`type ${name}`, ...properties.map(describeProperty)];
}

it('has the API of the committed report (`npm run update -- reference` updates it)', async () => {
  const sections = ENTRY_POINTS.flatMap(({ name, exports }) => {
    const promised = exports.filter(({ symbol }) => !isExperimental(symbol));
    const lines = CATALOGUES.includes(name)
      ? promised.map((exported) => exported.name)
      : promised.flatMap(describeExport);
    return lines.length > 0 ? `# ${name}\n\n${lines.join('\n')}\n` : [];
  });
  // A new theorem, assumption or row of the survey does not change the API.
  const report = sections
    .join('\n')
    .replace(/"[^"]+"(?: \| "[^"]+"){50,}/g, '(built-in names)')
    .replace(/`[\w:-]+:\$\{string\}`(?: \| `[\w:-]+:\$\{string\}`){50,}/g, '(further rates of cells)');
  await expect(report).toMatchFileSnapshot('api-report.txt');
});

it.each(ENTRY_POINTS)(
  'marks each value of $name as @experimental, unless it is promised',
  ({ name: entry, exports }) => {
    const values = exports.filter(({ symbol }) => symbol.flags & ts.SymbolFlags.Value);
    const unmarked = values.filter(({ symbol }) => !isExperimental(symbol)).map(({ name }) => name);
    const listed = PROMISED_VALUES.filter(([other]) => other === entry).map(([, name]) => name);
    expect(unmarked.filter((name) => !isPromised(entry, name))).toEqual([]);
    expect(unmarked).toEqual(expect.arrayContaining(listed));
  },
);

it('marks each field of a theorem as @experimental, unless it is promised', () => {
  const [{ exports }] = ENTRY_POINTS;
  const spec = checker.getDeclaredTypeOfSymbol(exports.find(({ name }) => name === 'UserSpec')!.symbol);
  const [sentence] = /(?<=A theorem has the \[fields).*?\.\n/s.exec(read('docs/reference/promise.md'))!;
  const unmarked = checker
    .getPropertiesOfType(spec)
    .filter((field) => !isExperimental(field) && field.name !== 'boundCode');
  // The type of `assumes` depends on the call, since it names the constants of a bound function.
  expect(['assumes', ...unmarked.map(({ name }) => name)].sort()).toEqual(formulasIn(sentence).sort());
});

it('gives a name one meaning in all entry points', () => {
  const all = ENTRY_POINTS.flatMap(({ exports }) => exports);
  const ambiguous = all.filter(({ name, symbol }) =>
    all.some((other) => other.name === name && other.symbol !== symbol),
  );
  expect(ambiguous.map(({ name }) => name)).toEqual([]);
});

it.each(ENTRY_POINTS)('has a docstring for every export of $name', ({ exports }) => {
  const undocumented = exports.filter(({ symbol }) => symbol.getDocumentationComment(checker).length === 0);
  expect(undocumented.map(({ name }) => name)).toEqual([]);
});

it.each(['boundlab', 'boundlab/functions'])('has an example for every function of %s', (entry) => {
  const { exports } = ENTRY_POINTS.find(({ name }) => name === entry)!;
  const functions = exports.filter(({ symbol }) => checker.getTypeOfSymbol(symbol).getCallSignatures().length > 0);
  expect(functions).not.toHaveLength(0);
  expect(functions.filter(({ symbol }) => examplesOf(symbol).length === 0).map(({ name }) => name)).toEqual([]);
});
