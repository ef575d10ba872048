/** Gives every inline example of the documentation to each front end, and compares the readings. */

import { readFileSync } from 'node:fs';
import { Ajv } from 'ajv';
import { expect, it } from 'vitest';
import { formatTheoremFile } from '../../../src/model/reader/json.ts';
import { oneIn } from '../../support/tiers.ts';
import { boundlab, emptyFolder, jsonLines, writeText } from '../boundlab.ts';
import { exchange, request } from '../serve/serveClient.ts';
import { INLINE_EXAMPLES } from './inlineExamples.ts';

const schema = JSON.parse(readFileSync(new URL('../../../dist/schemas/theorem.json', import.meta.url), 'utf8'));
const fitsSchema = new Ajv({ allowUnionTypes: true }).compile(schema);

async function shownReading(args: readonly string[], folder?: string): Promise<readonly string[]> {
  const ended = await boundlab(['show', ...args, '--json'], folder);
  expect(ended.status, ended.stderr).toBe(0);
  return jsonLines<{ reading: string[] }>(ended)[0].reading;
}

it('finds the examples, and has a schema that rejects a typo', () => {
  expect(INLINE_EXAMPLES).not.toHaveLength(0);
  expect(fitsSchema({ claim: '1 <= 2', asumes: [] })).toBe(false);
});

it.each(oneIn(3, INLINE_EXAMPLES))('reads $json.claim in one way', async ({ args, json }) => {
  const reading = await shownReading(args);
  expect(reading.length).toBeGreaterThan(0);
  expect(fitsSchema(json)).toBe(true);

  const folder = emptyFolder();
  expect(await shownReading([writeText(folder, 'bound.ts', formatTheoremFile(json))], folder)).toEqual(reading);
  expect(await shownReading([writeText(folder, 'bound.json', JSON.stringify(json))], folder)).toEqual(reading);

  const withEmptyFields = { symbols: {}, notation: {}, where: [], assumes: [], claims: {}, ...json };
  for (const theorem of [json, withEmptyFields])
    expect(exchange([request('statement', { theorem })])).toMatchObject([{ result: { data: { reading } } }]);
});
