import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { optimizersPage } from '../../../scripts/results/optimizersPage.js';
import { examineRecording } from '../../../src/diagnostics/optimizers/examine.js';
import { recordings } from './recordings.js';

it('docs/reference/real-optimizers.md says what recorded optimizers do (npm run optimizers)', () => {
  const page = readFileSync(new URL('../../../docs/reference/real-optimizers.md', import.meta.url), 'utf8');
  expect(page).toBe(optimizersPage(recordings, recordings.map(examineRecording)));
}, 300_000);
