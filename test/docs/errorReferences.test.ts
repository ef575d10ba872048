/** Tests that an error in a formula names a section of the reference that exists. */

import { expect, it } from 'vitest';
import { type BoundlabError, formatError } from '../../src/common/errors.ts';
import { type TheoremJson, theoremFromJson } from '../../src/model/reader/json.ts';
import { read } from './pages.ts';

function errorText(fields: TheoremJson): string {
  try {
    theoremFromJson({ method: 'x+ = x - ∇f(x)/L', claim: 'gap <= Delta', ...fields });
    return '';
  } catch (error) {
    return formatError(error as BoundlabError);
  }
}

it.each<[TheoremJson, string]>([
  [{ assumes: ['|∇f(x)| <= )'] }, 'Assumptions'],
  [{ method: 'x+ = )' }, 'Update rules'],
  [{ where: ['L <= )'] }, 'Definitions and conditions'],
  [{ claim: 'gap <= R' }, 'Claims'],
])('refers an error in %j to the section %s', (fields, heading) => {
  const [, page, anchor] = /\n {2}see: (.*)#(.*)$/.exec(errorText(fields)) ?? [];
  expect(anchor).toBe(heading.toLowerCase().replaceAll(' ', '-'));
  expect(read(page)).toContain(`\n## ${heading}\n`);
});

it.each(['R', 'kappa', 'sigma'])('does not guess the meaning of the undefined symbol %s', (name) => {
  const hint = (symbol: string) =>
    /hint: .*\n.*/.exec(errorText({ claim: `gap <= ${symbol}` }))![0].replaceAll(symbol, '');
  expect(hint(name)).toBe(hint('Z'));
});
