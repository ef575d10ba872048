/** Runs the example of each rewrite and of each rule. */

import { expect, it } from 'vitest';
import { theoremFromJson } from '../../../../src/model/reader/json.ts';
import { REWRITES, SPELLINGS } from '../../../../src/model/reader/statement/rewrites.ts';
import { RULES } from '../../../../src/model/reader/statement/rules.ts';
import { distinctSymbols } from '../../../../src/model/reader/statement/spellings/distinctSymbols.ts';

it.each(Object.entries({ ...SPELLINGS, ...REWRITES, distinctSymbols }))('reads the example of %s', (_, { example }) => {
  const [written, standard] = example.map((statement) => theoremFromJson(statement).reading().join('\n'));
  // The name that the reader makes up is printed as the author's letter.
  expect(written).toBe(standard.replaceAll('Base', ''));
});

it.each(Object.entries(RULES))('refuses the example of %s', (_, { example: [statement, problem] }) => {
  expect(() => theoremFromJson(statement)).toThrow(`: ${problem}`);
});
