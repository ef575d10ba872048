/** The built-in theorems, scenarios and assumptions as a library. */

import { scenarios } from '../../scenarios/index.ts';
import { theorems } from '../../theorems/index.ts';
import { assumptions } from '../model/library/assumptions.ts';
import type { Library } from '../model/simulation/setup/registry.ts';

/** The bibliography (`works`) is left empty, so that the page's web worker does not bundle a second copy of it. */
export const builtinRegistry: Library = { theorems, scenarios, assumptions, works: {} };
