/**
 * Reads pairs of an id and recorded test cases as JSON from stdin, and prints the values that this process computes.
 */
import { json } from 'node:stream/consumers';
import { setV8Flags } from '../../src/api/node/jitFlags.ts';
import { type RecordedCase, recordValues } from '../../test/handbook/recording/values.ts';

setV8Flags();
const entries = (await json(process.stdin)) as [string, RecordedCase[]][];
console.log(JSON.stringify(entries.map(([id, cases]) => [id, recordValues(id, cases)])));
