import { describe, expect, it } from 'vitest';
import { gradientDescent, theorem } from '../../src/api/publicExports.js';
import { DefinitionError } from '../../src/common/errors.js';
import { extensionOf } from '../../src/common/lazy.js';
import { apart, idOf, leaf, shared, unparsed } from '../../src/library/loadTheorem.js';

const text = { title: 'Mine', method: gradientDescent, parameters: { eta: '1/L' }, claim: 'gap <= gap0' } as const;

describe('a theorem of the handbook that can not be read', () => {
  it('is kept apart from the others, with an error that names its file', () => {
    const leaves = {
      'gd/good': leaf('theorems/gd/good.ts', () => theorem(text)),
      'gd/range': leaf('theorems/gd/range.ts', () => theorem({ ...text, parameters: { eta: '(0, 1/L' } })),
      'gd/word': leaf('theorems/gd/word.ts', () => {
        const [place] = [] as { start: number }[];
        return theorem({ ...text, notes: String(place.start) });
      }),
      'gd/mute': () => undefined,
    };
    const { theorems, unreadable } = apart(leaves, [...Object.keys(leaves), 'gd/gone']);
    expect(Object.keys(theorems)).toEqual(['gd/good']);
    expect(Object.values(unreadable).map(({ message }) => message)).toEqual([
      expect.stringMatching(/^theorems\/gd\/range\.ts, theorem "Mine", parameters\.eta: expected /),
      "theorems/gd/word.ts: expected a module that loads, got TypeError: Cannot read properties of undefined (reading 'start'). `boundlab check theorems/gd/word.ts` names the line.",
      'theorems/gd/mute.ts: expected an exported theorem, got no exports. Write `export default theorem({ ... })`.',
    ]);
  });

  it('is named where the fault lies in what it imports', () => {
    const { found, fault } = shared('theorems/gd/common.ts', (): { eta: string } => {
      throw new TypeError('no step');
    });
    expect(found).toEqual({});
    const { theorems } = apart({ 'gd/mine': leaf('theorems/gd/mine.ts', () => theorem(text), fault) }, []);
    expect(() => theorems['gd/mine']).toThrow(
      /^theorems\/gd\/mine\.ts, through theorems\/gd\/common\.ts: expected a module that loads, got TypeError: no step\./,
    );
  });

  it('is read when it is first asked for, once', () => {
    const read: string[] = [];
    const reading = (id: string) =>
      leaf(`theorems/${id}.ts`, () => {
        read.push(id);
        return theorem(text);
      });
    const { theorems } = apart({ 'gd/one': reading('gd/one'), 'gd/other': reading('gd/other') }, []);
    const extended = extensionOf(theorems);
    expect(Object.keys(extended)).toEqual(['gd/one', 'gd/other']);
    expect(read).toEqual([]);
    expect(extended['gd/one']).toBe(theorems['gd/one']);
    expect(idOf(theorems['gd/one'])).toBe('gd/one');
    expect(read).toEqual(['gd/one']);
  });

  it('says what a bundler misses, and what was meant', () => {
    const facts = { where: 'a.ts:1:9', text: 'No matching export in "words.ts" for import "thorem"' };
    const error = unparsed({ ...facts, hint: 'Did you mean to import "theorem" instead?' });
    expect(error).toBeInstanceOf(DefinitionError);
    expect(error.message).toBe(
      'a.ts:1:9: expected names that the imported module has, got "thorem". Did you mean "theorem"?',
    );
  });
});
