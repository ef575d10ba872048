/** The built-in assumptions: the export `someName` of a file in `assumptions/` has the name some-name. */

import { kebabCase } from '../../common/definitions.ts';
import { type Assumption, definedAssumptions } from '../problems/assumption.ts';
import { files } from './assumptions/files.generated.ts';

/** All assumptions by the name of their property. */
export const assumptions: Readonly<Record<string, Assumption>> = Object.fromEntries(
  Object.values(files)
    .flatMap((module) => definedAssumptions.exportedBy(module))
    .map(([name, assumption]) => [kebabCase(name), assumption]),
);
