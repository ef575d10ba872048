/** Restricts the rules for admission to the theorems and rows that `npm run update` lists in BOUNDLAB_ONLY. */
import { it } from 'vitest';
import { selectRows } from '../../src/api/survey/rows.ts';
import { library } from './library.ts';

const names = process.env.BOUNDLAB_ONLY?.split(' ');
const isSelected = (name: string): boolean => names?.includes(name) ?? true;

export const selectedIds = Object.keys(library.theorems).filter(isSelected);
export const selectedRows = selectRows([]).filter(isSelected);

/** Declares a test that is not a rule for admission, so that `npm run update` skips it. */
export const itInSuite: ReturnType<typeof it.runIf> = it.runIf(names === undefined);
