/** Compares both sides of every claim of the handbook with the recording. */
import { expect, it } from 'vitest';
import { library } from '../../support/library.ts';
import { differences, readRecording } from './store.ts';
import { type RecordedCase, recordValues } from './values.ts';

const recorded = readRecording<RecordedCase[]>('values');

it.each(Object.keys(library.theorems))('%s has the recorded values (see `npm run update -- ID`)', (id) => {
  expect(differences(recorded.get(id), recordValues(id, recorded.get(id)))).toEqual([]);
});
