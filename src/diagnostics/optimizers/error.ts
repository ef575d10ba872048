import { BoundlabError } from '../../common/errors.js';

/** A program of somebody else's that does not do as it should. */
export class OutsideError extends BoundlabError {}
