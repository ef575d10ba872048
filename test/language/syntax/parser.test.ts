import { describe, expect, it } from 'vitest';
import { latexOfLines, latexOfTree } from '../../../src/language/untyped/latex.js';
import { readLines } from '../../../src/language/untyped/lines.js';
import { read } from '../../../src/language/untyped/parser.js';
import { textOf } from '../../../src/language/untyped/printer.js';
import { isPoint, type Line, parts, shape, type Tree } from '../../../src/language/untyped/tree.js';
import { assumptions, examples, experiments, measures, methods } from './corpus.js';

const formulas = [
  ...Object.values(assumptions),
  ...Object.values(measures),
  ...Object.values(examples).map(({ claim }) => claim),
  ...Object.values(experiments).flatMap(({ claims }) => claims),
  '|a - |b|| <= c',
  '| |b| - a|/2 <= c',
];
const steps = [
  ...Object.values(methods),
  ...Object.values(examples).map(({ method }) => method),
  ...Object.values(experiments).map(({ lines }) => lines),
];

const treesOf = (line: Line): readonly Tree[] =>
  Object.values(line).flatMap((held): Tree[] =>
    typeof held === 'string' ? [] : [held].flat().flatMap((one) => ('args' in one ? [one] : treesOf(one))),
  );

/** Letters as a theorem declares them: LaTeX does not tell h(x) from h times x. */
function declared(trees: readonly Tree[]): { functions: Set<string>; numbers: Set<string> } {
  const all = trees.flatMap((tree) => parts(tree));
  const functions = new Set(all.flatMap(({ is, name }) => (/call|gradient|hessian/.test(is) ? [name!] : [])));
  const letters = all.flatMap(({ is, name }) => (is === 'name' && !isPoint(name!) ? [name!] : []));
  return { functions, numbers: new Set(letters.filter((name) => !functions.has(name))) };
}

/** All that lines say. */
const said = (lines: readonly Line[]): string =>
  JSON.stringify(lines, (_, held) => (held?.args ? shape(held) : held), 1);

describe('read', () => {
  it.each(formulas)('reads %s, and the same from its LaTeX and from its plain text', (text) => {
    const tree = read(text);
    expect(shape(read(latexOfTree(tree), declared([tree])))).toBe(shape(tree));
    expect(shape(read(textOf(tree)))).toBe(shape(tree));
  });

  it.each([
    ['f(x_k) - f(x^*) \\le \\tfrac{L}{2}\\|x_0-x^\\star\\|^2', 'f(x) - f(x*) <= L/2*|x0 - x*|^2'],
    ['f(x) − f* ≤ L‖x₀ − x*‖²/(2k)', 'f(x) - f* <= L*|x0 - x*|^2/(2*k)'],
    ['\\tfrac12 \\eta L', '1/2*eta*L'],
    ['\\eta*L', 'eta*L'],
    ['η·β1 + √(μ)', 'eta*beta1 + sqrt(mu)'],
    ['grad f(x)', '∇f(x)'],
    ['x^+ - x^*', 'x+ - x*'],
    ['c*|x| - |x*|', 'c*(|x|) - (|x*|)'],
    ['2*10^-9', '2e-9'],
    ['gap ≤ ?·L/k²', 'gap <= ?*L/k^2'],
    ['x - ?_k ∇f(x)', 'x - ?_k*∇f(x)'],
    ['W_{ij}', 'W_ij'],
    ['sum_{i,j} W_ij*a_i + 1', '(sum_i sum_j W_ij*a_i) + 1'],
    ['\\frac{2 + \\log k}{\\sqrt k}', '(2 + log(k))/sqrt(k)'],
    ['L \\log \\frac{1}{\\delta} - \\log \\log k^2', 'L*log(1/delta) - log(log(k^2))'],
    ['E‖x‖²', 'E[|x|^2]'],
    ['\\mathbb{E}\\|x_k\\|^2', 'E[|x|^2]'],
  ])('takes %s for %s', (written, plain) => {
    expect(shape(read(written))).toBe(shape(read(plain)));
  });

  it('takes mod(a, b) for a value, behind a * as well', () => {
    expect(textOf(read('a*mod(k, H)'))).toBe('a*mod(k, H)');
    expect(textOf(read('k mod H'))).toBe('mod(k, H)');
  });

  it('ends a sum over an index at the next plus or minus', () => {
    expect(shape(read('sum_i a_i*b - c'))).toBe(shape(read('(sum_i (a_i*b)) - c')));
  });

  it.each([
    ['x- y', /got "y" in "x- y"\. "x-" is x one step before: with a space before the - it subtracts\./],
    ['norm(x) <= 1', /got "norm" in .* Write a length as \|x\|\./],
    ['|x - 1', /"\|" to close the "\|", got the end of "\|x - 1"/],
    ['∇f + 1', /"\(" and the point: ∇f\(x\), got "\+"/],
    ['a § b', /signs that mean something here, got "§"/],
    ['\\foo{x} + \\#', /commands that mean something here, got "\\#"/],
    ['\\log 2k', /brackets around what the log is taken of, got "k"/],
    ['\\log 1/\\delta', /brackets around what the log is taken of, got "\/"/],
    ['<u, v', /to close the "<"/],
    ['gap <= D)', /a bracket that opens before this "\)"/],
    ['gap <= D for k >= 1', /got "for".*The condition of a claim follows "when"\./],
    ['gap <= D if k >= 1', /got the end.*The condition of a claim follows "when"\./],
    ['('.repeat(300), /nested at most 200 deep/],
    ['not '.repeat(300), /nested at most 200 deep/],
    [`k${'+ k'.repeat(1000)}`, /at most 2000 signs/],
    ['1 +', /a number, a letter or a bracket, got the end of "1 \+"/],
  ])('says of %s where it ends to be mathematics, and what to write', (text, complaint) => {
    expect(() => read(text)).toThrow(complaint);
  });
});

describe('readLines', () => {
  it.each(steps.map((lines) => [lines.join('; '), lines] as const))(
    'reads %s, and the same from their LaTeX',
    (_, lines) => {
      const read = readLines(lines);
      expect(said(readLines(latexOfLines(read), declared(read.flatMap(treesOf))))).toEqual(said(read));
    },
  );

  it.each([
    ['x_{k+1} = x_k - \\eta \\nabla f(x_k)', 'x+ = x - eta*∇f(x)'],
    ['x_{t+1} = x_t - \\eta \\nabla f(x_t)', 'x+ = x - eta*∇f(x)'],
    ['x^{k+1} = x^k - η ∇f(x^k)', 'x+ = x - eta*∇f(x)'],
    ['x+ := x − eta∇f(x)', 'x+ = x - eta*∇f(x)'],
    ['y = x\nx+ = y', 'y = x, x+ = y'],
  ])('takes %s for %s', (written, plain) => {
    expect(said(readLines(written))).toEqual(said(readLines(plain)));
  });

  it('asks for the next x on the left', () => {
    expect(() => readLines('x = x - eta*∇f(x)')).toThrow(
      /x\+ on the left, the next x, .* Write x\+ = x - eta\*∇f\(x\)\./,
    );
  });
});
