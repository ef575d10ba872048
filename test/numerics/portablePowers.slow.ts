/**
 * Keeps `**` and `Math.pow`, whose last bit depends on the version of Node.js, out of the code that decides a verdict.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { parse } from '@babel/parser';
import { expect, it } from 'vitest';

const ROOT = new URL('../../', import.meta.url);

/** These only present results, or compute with integers. */
const EXEMPT = /^src\/(common|web|output|cli|numerics\/exact|numerics\/pow|api\/catalog)\b/;

/** Returns the powers in a source text, except for squares, constant powers of 2, and powers of a BigInt. */
function inexactPowers(source: string): string[] {
  if (!source.includes(' **') && !source.includes('Math.pow')) return [];
  const powers: string[] = [];
  const { program } = parse(source, { sourceType: 'module', plugins: ['typescript'] });
  function visit(value: unknown): void {
    if (typeof value !== 'object' || value === null) return;
    const { operator, left, right, object, property, start, end } = Object(value);
    const isPower = operator?.startsWith('**') || (object?.name === 'Math' && property.name === 'pow');
    const isPowerOfTwo = left?.value === 2 && Number.isInteger((right.argument ?? right).value);
    const isExact = right?.value === 2 || isPowerOfTwo || left?.type === 'BigIntLiteral';
    if (isPower && !isExact) powers.push(source.slice(start, end));
    Object.values(value).forEach(visit);
  }
  visit(program);
  return powers;
}

it('finds the powers that may be rounded', () => {
  expect(inexactPowers('x ** 2 + 2 ** -30 + 2 ** u + Math.pow(x, 3)')).toEqual(['2 ** u', 'Math.pow']);
});

it.each(['src', 'scenarios', 'theorems'])('%s computes its powers with pow', (folder) => {
  const files = readdirSync(new URL(folder, ROOT), { recursive: true, encoding: 'utf8' })
    .map((file) => `${folder}/${file.replaceAll('\\', '/')}`)
    .filter((file) => file.endsWith('.ts') && !file.endsWith('.d.ts') && !EXEMPT.test(file));
  const powers = files.flatMap((file) =>
    inexactPowers(readFileSync(new URL(file, ROOT), 'utf8')).map((power) => `${file}: ${power}`),
  );
  expect(powers).toEqual([]);
});
