/** The theorems of the handbook: the default export of FAMILY/NAME.ts has the id FAMILY/NAME. */

import { loadTheorems } from '../src/model/library/loadTheorem.ts';
import { files } from './files.generated.ts';

/** The theorems of the handbook by id. Each is parsed when it is first used. @experimental */
export const theorems = loadTheorems(files);

/** Lists the theorems that have the field `falseClaims`. */
export const listFalseClaimIds = (): string[] => Object.keys(files).filter((id) => files[id]().hasFalseClaims);
