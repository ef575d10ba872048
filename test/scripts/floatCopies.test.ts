/** Tests that the build's copy of generic code for float64 computes what the code itself does. */
import { expect, it } from 'vitest';
import { withFloatCopies } from '../../scripts/build/floatCopies.ts';

const FLOAT = { add: (a: number, b: number): number => a + b };

it.each([
  ['a block', 'function f(A, log) {\n  // A comment.\n  log.push(A.add(1, 2));\n}'],
  ['an expression', 'const f = (A, log) =>\n  log.push(A.add(1, 2));'],
  ['a later constant', 'function f(field, log) {\n  const A = field;\n  log.push(A.add(1, 2));\n}'],
])('copies %s, runs it once, and keeps the line numbers', (_, source) => {
  const [copied] = withFloatCopies(source)!.split('\nimport ');
  expect(copied.match(/A\.add/g)).toHaveLength(2);
  expect(copied.split('\n')).toHaveLength(source.split('\n').length);
  const f = new Function('$float64', `${copied}; return f;`)(FLOAT);
  const log: number[] = [];
  for (const A of [FLOAT, { add: () => 4 }]) f(A, log);
  expect(log).toEqual([3, 4]);
});

it('leaves a text of several lines as it is', () => {
  expect(withFloatCopies('const f = (A) => `a\nb` + A.add(1, 2);')).toBeUndefined();
});
