/** Tests the examples that `boundlab new`, the page and the guide share. */

import { describe, expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { newFile } from '../../../../src/api/newFile.ts';
import { resolveJson } from '../../../../src/api/theoremJson.ts';
import { EXAMPLES } from '../../../../src/model/reader/fields/examples.ts';
import { headline } from '../../../../src/output/format/explain.ts';
import { read } from '../../../docs/pages.ts';
import { oneIn } from '../../../support/tiers.ts';

const host = { readTemplate: () => '', exists: () => false };

describe.each(oneIn(4, EXAMPLES))('the example $name', ({ name, ...json }) => {
  it('holds without the standard symbols', () => {
    const verdict = check(resolveJson({ ...json, standardSymbols: false }), { quick: true });
    expect(headline(verdict)).toEqual({ label: 'HOLDS', remark: 'no counterexample found with --quick; not proved' });
  });

  it('is named in the guide', () => {
    expect(read('docs/how-to/write-a-theorem.md')).toContain(`\`${name}\``);
  });
});

it('rejects an unknown example, and an example of a method', () => {
  expect(() => newFile({ kind: 'theorem', name: 'mine', example: 'federate' }, host)).toThrow(
    'Did you mean "federated"',
  );
  expect(() => newFile({ kind: 'method', name: 'mine', example: 'federated' }, host)).toThrow('only a theorem');
});
