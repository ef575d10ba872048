import { expect, it } from 'vitest';
import { brokenText, closenessText } from '../../src/web/app/phrases.ts';

it('describes runs above and below a lower bound', () => {
  expect(closenessText(0.37, '<=')).toBe('reaches at most 0.37 of the bound');
  expect(closenessText(0.37, '>=')).toBe('stays at 2.7 times the bound or more');
  expect(brokenText(1.25, '<=')).toMatch(/^reaches 1\.[23] times the bound$/);
  expect(brokenText(1.25, '>=')).toBe('falls to 0.8 of the bound');
  expect(brokenText(1 / 0.99, '>=')).toBe('falls 1 % below the bound');
});
