import { describe } from 'vitest';
import { library } from '../../src/handbook.js';
import { firstClaim } from '../../src/report/data.js';
import { expectBroken, expectOpened, OPENED } from './opened.js';

describe('Session', () => {
  // The claim that a page opens with is looked at where the whole report is made, in test/report/report.long.ts.
  expectOpened(OPENED.long.filter((id) => firstClaim(library.theorems[id].claims) > 0));
  expectBroken(OPENED.long);
});
