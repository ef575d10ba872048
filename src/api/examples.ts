/** The complete statements that every front end offers. This module loads no engine. */

export { EXAMPLES } from '../model/reader/fields/examples.ts';
