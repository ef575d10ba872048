/** Executes the tables of the reference page on the author's notation. */
import { expect, it } from 'vitest';
import { type TheoremJson, theoremFromJson } from '../../src/model/reader/json.ts';
import { formulasIn, MORE_EXAMPLES, tableRows } from './pages.ts';

const rowsUnder = tableRows('docs/reference/notation.md', MORE_EXAMPLES);

const readingOf = (spec: Omit<TheoremJson, 'claim'>): string =>
  theoremFromJson({ ...spec, claim: 'f(x_t) \\le f(x_0)' })
    .reading()
    .join('\n');

const METHODS: Readonly<Record<string, string>> = {
  'The same, with a projection': 'x_{t+1} = \\Pi_X(x_t - \\eta g_t)',
  'The same, with a sample': 'x_{t+1} = x_t - \\eta \\nabla f(x_t, \\xi_t)',
};

it.each(rowsUnder('Assumption'))('reads the assumption %s as %s', (written, reading, form) => {
  const method = METHODS[form] ?? 'x_{t+1} = x_t - \\eta g_t';
  for (const assumption of formulasIn(written))
    expect(readingOf({ assumes: [assumption, ...formulasIn(form)], method })).toContain(formulasIn(reading)[0]);
});

it.each(rowsUnder('Hypothesis'))('reads the hypothesis %s as %s', (written, reading) => {
  const method = 'x_{t+1} = x_t - \\eta_t \\nabla f(x_t)';
  for (const hypothesis of formulasIn(written))
    expect(readingOf({ assumes: ['L-smooth'], method, where: [hypothesis] })).toContain(formulasIn(reading)[0]);
});
