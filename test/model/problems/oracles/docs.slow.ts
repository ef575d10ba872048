import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { check } from '../../../support/checkByTests.ts';
import { library } from '../../../support/library.ts';

const text = (file: string): string => readFileSync(new URL(`../../../../${file}`, import.meta.url), 'utf8');
const page = text('docs/contributing/architecture.md');
const examples = [...page.matchAll(/`([\w/-]+\.ts)`:\n\n```ts\n(.*?)```/gs)];

describe('docs/contributing/architecture.md', () => {
  it('shows every file as it is', () => {
    expect(examples).toHaveLength([...page.matchAll(/^```ts$/gm)].length);
    for (const [, file, lines] of examples) expect(text(file)).toContain(lines);
  });

  it('names a theorem that holds with the new oracle, including the unit check', () => {
    const [, id] = /boundlab check (\S+)`/.exec(page)!;
    const { verdict, stages } = check(id, library.theorems[id], library);
    expect(verdict).toBe('holds');
    expect(stages.units).toBe('holds');
  });
});
