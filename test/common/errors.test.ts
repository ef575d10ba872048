import { expect, it } from 'vitest';
import { BoundlabError } from '../../src/common/errors.ts';

it('shortens quoted input, and keeps the rest of the sentence', () => {
  const { problem } = new BoundlabError({ where: 'params', problem: `"${'a'.repeat(5000)}" is unknown` });
  expect(problem).toBe(`"${'a'.repeat(500)}..." is unknown`);
});
