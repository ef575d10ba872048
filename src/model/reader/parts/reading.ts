/** Prints the parts of a theorem as the lines after "Read as". parseReading.ts reads them back. */

import { PHRASES } from '../../../language/print/phrases.ts';
import type { Part } from '../../definitions/parts.ts';

type Line = 'method' | 'hypotheses' | 'definitions' | 'notation' | 'claims' | 'explanation' | 'training';

function lineOf(part: Part): Line {
  switch (part.kind) {
    case 'step':
    case 'code':
    case 'flow':
    case 'counter':
    case 'points':
      return 'method';
    case 'property':
    case 'inequality':
      return part.isOfClaim ? 'claims' : 'hypotheses';
    case 'range':
    case 'condition':
      return 'hypotheses';
    case 'default':
      return part.isOfMethod ? 'method' : 'hypotheses';
    case 'setting':
    case 'definition':
    case 'estimate':
      return 'definitions';
    case 'role':
      return 'notation';
    case 'claim':
      return 'claims';
    case 'meaning':
    case 'conditioning':
      return 'explanation';
    case 'training':
      return 'training';
  }
}

export function printReading(parts: readonly Part[]): string[] {
  const print = (line: Line, start: string, separator: (next: Part, previous: Part) => string): string[] => {
    const all = parts.filter((part) => lineOf(part) === line);
    const items = all.filter(({ kind }) => kind !== 'default');
    const defaults = all.filter(({ kind }) => kind === 'default').map(({ text }) => text);
    if (items.length === 0) return [];
    const text = items.map((part, i) => (i === 0 ? start : separator(part, items[i - 1])) + part.text).join('');
    return [defaults.length > 0 ? `${text}${PHRASES.defaults}${defaults.join(', ')}]` : text];
  };
  const claims = print('claims', '', (next, previous) => {
    if (next.kind === 'claim') return NEXT_CLAIM;
    return previous.kind === 'claim' ? PHRASES.ofClaim : ', ';
  });
  return [
    ...print('method', '', (next) => (next.kind === 'counter' && !next.isOfSystem ? ', ' : '; ')),
    ...print('hypotheses', PHRASES.hypotheses, () => ', '),
    ...print('definitions', PHRASES.definitions, () => '; '),
    ...print('notation', PHRASES.notation, () => ', '),
    ...claims.flatMap((text) => text.split(NEXT_CLAIM)),
    ...print('explanation', PHRASES.explanation, () => '; '),
    ...print('training', PHRASES.training, () => '; '),
  ];
}

/** Each claim has a line of its own. No formula contains this character. */
const NEXT_CLAIM = '\0';
