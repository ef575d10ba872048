import { scenarios } from '../../scenarios/index.generated.js';
import { theorems } from '../../theorems/index.generated.js';
import { assumptions } from '../library/assumptions/index.generated.js';
import type { Library } from '../simulation/registry.js';

/** The handbook for who only computes, as the engine of the page does: without the bibliography, which the page has already. */
export const builtinRegistry: Library = { theorems, scenarios, assumptions, works: {} };
