/** Tests that a symbol is the same in Unicode, ASCII and LaTeX, for every entry of the lexer's tables. */

import { describe, expect, it } from 'vitest';
import { GREEK } from '../../../src/common/greek.ts';
import { ACCENTS, COMMANDS } from '../../../src/language/syntax/commands.ts';
import { LETTERS, SIGNS } from '../../../src/language/syntax/lexer.ts';
import { tokenize } from '../../../src/language/syntax/tokenStream.ts';
import { stated } from '../../support/stated.ts';

const read = (text: string): string[] => tokenize({ text, where: 'test' }).map((token) => token.text);

const LETTERS_BY_COMMAND = Object.entries(GREEK).map(([command, letter]) => [COMMANDS.get(command)!, letter, command]);

describe('a symbol', () => {
  it.each(LETTERS_BY_COMMAND)('is the same as %s, as %s and as \\%s', (name, letter, command) => {
    for (const script of ['', '_1', '_{k+1}', '^2']) {
      expect(read(letter + script)).toEqual(read(name + script));
      expect(read(`\\${command}${script}`)).toEqual(read(name + script));
    }
    expect(read(`${letter}₁`)).toEqual(read(`${name}_{1}`));
    expect(read(`${letter}1`)).toEqual(read(`${name}1`));
  });

  it('has its name in ASCII, and some spelling in LaTeX, for each Unicode letter', () => {
    const plain = [...'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ'];
    const decorated = [...Object.keys(ACCENTS), 'mathcal', 'mathbb'].flatMap((command) =>
      plain.map((letter) => `\\${command}{${letter}}`),
    );
    const ofLatex = new Set([...COMMANDS.values(), ...decorated.flatMap(read)]);
    for (const [letter, name] of Object.entries(LETTERS)) {
      expect([read(letter), read(name)]).toEqual([[name], [name]]);
      expect(ofLatex).toContain(name);
      expect(read(letter.normalize('NFD'))).toEqual([name]);
    }
  });

  it('has a spelling without LaTeX for each command that takes no argument', () => {
    const meanings = [...new Set(COMMANDS.values())].filter((meaning) => !meaning.startsWith('\\'));
    expect(meanings.filter((meaning) => read(`${meaning} `).join() !== meaning)).toEqual([]);
  });

  it('is one token for each spelling of a sign', () => {
    const spellings = [...SIGNS].filter(([spelling]) => spelling.trim());
    expect(spellings.map(([spelling]) => read(spelling))).toEqual(spellings.map(([, sign]) => [sign]));
  });

  it.each(LETTERS_BY_COMMAND)('can be declared as %s, used as %s, and limited as \\%s', (name, letter, command) => {
    const text = { assumes: ['smooth(L)'], method: `x+ = x - ${letter}*∇f(x)`, claim: 'f(x_k) <= f(x_0)' };
    const declared = stated({ ...text, parameters: { [name]: '(0, 1/L]' } });
    const limited = () => stated({ ...text, where: [`0 < \\${command} \\le 1/L`] });
    const range = `assuming smooth(L), ${name} in (0, 1/L]`;
    expect(declared.theorem.reading()[1]).toBe(range);
    // A limit on Delta could also restrict the initial gap.
    if (name === 'Delta') expect(limited).toThrow('whether Delta is a parameter');
    else expect(limited().theorem.reading()[1]).toContain(range);
  });

  it('is refused if the word epsilon stands beside ε, which is eps', () => {
    const text = { assumes: ['smooth(L)'], method: 'x+ = x - ε*∇f(x)', claim: 'f(x_k) <= f(x_0)' };
    expect(() => stated({ ...text, where: ['epsilon <= 1/L'] })).toThrow('The letter ε is spelled eps');
    expect(() => stated({ ...text, parameters: { epsilon: '(0, 1/L]' } })).toThrow('The letter ε is spelled eps');
  });
});
