/** Tells an assumption that is a formula from one that is a name. */

import type { Source } from '../../../language/syntax/source.ts';
import { tokenize } from '../../../language/syntax/tokenStream.ts';
import { isCondition } from '../../problems/assumption.ts';
import { splitQualifiers } from './qualifiers.ts';

export const isFormula = (source: Source): boolean =>
  isCondition(source.text) ||
  (/[\\∈⪯⪰≼≽]/.test(source.text) &&
    !source.text.includes('@') &&
    tokenize(source).some(({ text }) => ['in', '=', '<=', '>='].includes(text)));

export const isRestricted = (source: Source): boolean => tokenize(source).some(({ text }) => text === 'when');

/** Returns the formulas that may be in the author's symbols. */
export const formulasAmong = (assumed: readonly Source[]): Source[] =>
  assumed.filter((source) => !splitQualifiers(source).qualifiers && isFormula(source) && !isRestricted(source));
