/**
 * Tests that a formula in the docstring of a built-in method can be used as input, unless it is marked as pseudocode.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parseExpression } from '../../src/language/syntax/parser.ts';
import * as methods from '../../src/model/library/methods/index.generated.ts';
import { BUILTIN_METHODS } from '../../src/model/reader/json.ts';
import { method } from '../../src/model/simulation/define/defineMethod.ts';
import { formulasIn } from './pages.ts';

const FOLDER = new URL('../../src/model/library/methods/', import.meta.url);
const PSEUDOCODE = 'The formulas are pseudocode.';

const source = readdirSync(FOLDER)
  .map((file) => readFileSync(new URL(file, FOLDER), 'utf8'))
  .join('\n');

const docstrings = new Map(
  [...source.matchAll(/\/\*\*((?:(?!\*\/)[\s\S])*)\*\/\nexport const (\w+)/g)].map(([, text, name]) => [
    name,
    text.replace(/\s*\n \*\s*/g, ' '),
  ]),
);

const names = Object.entries(methods).flatMap(([name, exported]) => ('init' in exported ? name : []));

it.each(names)('accepts the formulas of %s, or marks them as pseudocode', (name) => {
  const docstring = docstrings.get(name)!;
  expect(docstring).toBeDefined();
  if (docstring.includes(PSEUDOCODE)) return;
  const [description, parameters = ''] = docstring.split(/Parameters?:/);
  const [summary, update] = description.split('Update:');
  if (update) method({ title: name, steps: formulasIn(update) });
  else expect(formulasIn(summary), `Add "Update:" or "${PSEUDOCODE}"`).toEqual([]);
  for (const text of formulasIn(summary + parameters)) parseExpression({ text, where: name });
});

it.each(Object.entries(BUILTIN_METHODS))(
  'declares and describes the parameters of %s',
  (name, { parameters, rule }) => {
    const actual = new Set(Object.keys(parameters).filter((symbol) => symbol !== 'k'));
    const [, list = ''] = docstrings.get(name)!.split(/Parameters?:/);
    const advice = 'List each parameter in the docstring, as in "Parameters: `eta` (step size)."';
    expect(new Set(list.match(/\w+(?=` \()/g)), advice).toEqual(actual);
    // The compiler infers the parameters of a method in code.
    if (!rule) return;
    const [, union = ''] = new RegExp(`const ${name} = method<([^>]*)>`).exec(source) ?? [];
    expect(new Set(union.match(/\w+(?=')/g)), "Declare them, as in method<'eta' | 'beta'>({ ... }).").toEqual(actual);
  },
);
