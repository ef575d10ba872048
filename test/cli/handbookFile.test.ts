import { describe, expect, it } from 'vitest';
import { handbookFile } from '../../src/cli/handbookFile.js';
import { library } from '../support/library.js';

const [GOOD, BAD, GONE] = ['gd/pl-linear', 'gd/descent-lemma', 'gd/gone'];

describe('handbookFile', () => {
  it('names a theorem that has a fault, and does the others no harm', () => {
    const theorems = {
      [GOOD]: library.theorems[GOOD],
      [BAD]: { ...library.theorems[BAD], assumptions: ['smoooth(L)'] },
    };
    const file = handbookFile({ ...library, theorems }, { [GONE]: new Error('It does not parse.') });
    expect(file.theorems.map(({ id }) => id)).toEqual([GOOD]);
    expect(file.terms.map(({ id }) => id)).toEqual([GOOD]);
    expect(file.unreadable).toEqual({ [GONE]: 'It does not parse.', [BAD]: expect.stringContaining('"smoooth"') });
  });
});
