/** Prepares each worker process of the tests. */
import * as fc from 'fast-check';
import { inject } from 'vitest';
import { SEED } from './tiers.ts';
import './saveCoverage.ts';

if (!inject('isBuilt')) throw new Error('The build failed. Its errors are printed above.');

/** All property tests use a fixed seed, so that a failure is reproducible. Set SEED to change it. */
fc.configureGlobal({ seed: SEED });
