/** Executes the examples in the headers of text.ts, standardForm.ts and starts.ts. */

import { describe, expect, it } from 'vitest';
import { latexOfSyntax } from '../../../../src/language/print/latexOfSyntax.ts';
import { Statement } from '../../../../src/model/reader/statement/statement.ts';
import { lowerSuperscripts } from '../../../../src/model/reader/system/indices.ts';
import { systemFeatureOf } from '../../../../src/model/reader/system/needsSystem.ts';
import { toStandardForm } from '../../../../src/model/reader/system/standardForm.ts';
import {
  addStarts,
  firstIteration,
  missingTerms,
  positionsOf,
  sequencesOf,
} from '../../../../src/model/reader/system/starts.ts';
import { type Line, SystemText } from '../../../../src/model/reader/system/text.ts';

const read = (spec) => Statement.read(spec, (field) => field);
const latexOf = (line: Line): string =>
  `${latexOfSyntax(line.left)} = ${line.kind === 'equation' && latexOfSyntax(line.right)}`;

const INNER_STEPS = {
  method: ['y_0^k = x^k', 'y_{j+1}^k = y_j^k - eta*∇f(y_j^k), j = 0..H-1', 'x^{k+1} = y_H^k'],
  where: ['eta <= 1/L'],
  claim: 'f(x^K) - f* <= |x^0 - x*|^2/(2*eta*H*K)',
};

describe('SystemText', () => {
  it('gives the values of the worked example', () => {
    expect(systemFeatureOf(read(INNER_STEPS))).toBe('several indices, in "y_{j+1}^k"');
    expect(systemFeatureOf(read({ ...INNER_STEPS, method: 'x+ = x - eta*∇f(x)' }))).toBeUndefined();

    const text = new SystemText(read(INNER_STEPS));
    expect(text.entries.map((entry) => [entry.kind, entry.isOfMethod ?? false, text.isLine(entry)])).toEqual([
      ['equation', true, true],
      ['equation', true, true],
      ['member', true, false],
      ['equation', true, true],
      ['inequality', false, false],
    ]);
    lowerSuperscripts(text);
    const { statement } = text.parseClaim({ text: 'f(x^K) <= f(x^0)', where: 'mutant' });
    expect(latexOfSyntax(statement!)).toBe('f(x_K) \\le f(x_0)');
  });

  it('takes an equation for a line unless its left side is a declared number', () => {
    const text = new SystemText(read({ ...INNER_STEPS, where: ['eta = 1/L', 'L = 1'] }));
    text.numbers.add('L');
    expect(text.lines.slice(3).map(latexOf)).toEqual(['\\eta = \\frac{1}{L}']);
  });
});

describe('toStandardForm', () => {
  const setting = { assumptions: [], assumed: [], hasNetwork: false, isAboutNumbers: false };

  it('gives the values of the worked example', () => {
    const text = new SystemText(read(INNER_STEPS));
    const form = toStandardForm(text, setting);
    expect(form).toMatchObject({
      notation: { iterate: 'x', counter: 'k', horizon: 'K', objective: 'f' },
      first: 0,
      start: 0,
      isFirstGuessed: false,
      variables: ['y', 'x'],
      defaults: [],
    });
    expect(text.entries.map(({ kind }) => kind)).not.toContain('member');
    expect(text.lines.slice(0, 3).map(latexOf)).toEqual([
      'y_{0,k} = x_k',
      'y_{j+1,k} = y_{j,k} - \\eta \\nabla f(y_{j,k})',
      'x_{k+1} = y_{H,k}',
    ]);
    expect(text.lines.slice(3)).toEqual([form.starts.own]);
    expect(latexOfSyntax(form.starts.own!.left)).toBe('x_0');
    expect(latexOfSyntax(text.claims[0].tree.statement!)).toBe(
      'f(x_K) - f^\\star \\le \\frac{|x_0 - x^\\star|^{2}}{2 \\eta H K}',
    );
  });

  it('guesses the first iteration if the claim does not mention x_0', () => {
    const text = new SystemText(read({ ...INNER_STEPS, claim: 'f(x^K) - f* <= 1/K' }));
    expect(toStandardForm(text, setting)).toMatchObject({ first: 0, isFirstGuessed: true });
  });
});

describe('the start of a system', () => {
  const HEAVY_BALL = 'x_{k+1} = x_k - a_k*∇f(x_k) + b*(x_k - x_{k-1})';
  const system = (lines: readonly string[], claim = 'f(x_k) <= 1') =>
    new SystemText(read({ method: [HEAVY_BALL, ...lines], claim }));

  it('gives the values of the worked example', () => {
    const text = system(['a_{k+1} = a_k/2', 'a_1 = 1']);
    const sequences = sequencesOf(text, 'k');
    expect(sequences).toMatchObject([
      { name: 'x', isState: true },
      { name: 'a', isState: true },
    ]);
    expect(positionsOf(text, 'k')).toEqual(new Set(['x']));
    expect(firstIteration(text, { counter: 'k', method: [] })).toMatchObject({ first: 1, isGuessed: false });
    expect(missingTerms(text, 'k', 1).map(({ index }) => index)).toEqual([1, 0]);

    const { own, defaults } = addStarts(text, 'k', 1, []);
    expect(latexOfSyntax(own!.left)).toBe('x_1');
    expect(defaults.map(latexOf)).toEqual(['x_0 = x_1']);
    expect(() => addStarts(system(['a_{k+1} = a_k/2']), 'k', 1, [])).toThrow('a needs an initial value');
  });

  it.each([
    [['a_{k+1} = a_k/2', 'a_0 = 1'], 'f(x_k) <= 1', 0, false],
    [['a_k = a_{k-1}/2', 'a_0 = 1'], 'f(x_k) <= 1', 1, true],
    [['a_k = a_{k-1}/2', 'a_0 = 1'], 'f(x_k) <= f(x_0)', 0, false],
    [[], 'f(x_k) <= f(x_1)', 1, false],
    [[], 'f(x_k) <= 1', 0, true],
  ])('finds the first iteration for %j and the claim %s', (lines, claim, first, isGuessed) => {
    expect(firstIteration(system(lines, claim), { counter: 'k', method: [] })).toMatchObject({ first, isGuessed });
  });
});
