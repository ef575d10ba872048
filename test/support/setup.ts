/** Prepares each worker process of the tests. */
import fc from 'fast-check';
import { SEED } from './nightly.js';
import './saveCoverage.js';

/** All property tests use a fixed seed, so that a failure is reproducible. Set SEED to change it. */
fc.configureGlobal({ seed: SEED });
