/** `boundlab/theorems`: the theorems of the handbook, by id. */
export { theorems } from '../theorems/index.generated.js';
