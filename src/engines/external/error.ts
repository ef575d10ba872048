/** The errors of running an external optimizer. */

import { BoundlabError } from '../../common/errors.ts';

/** An external optimizer cannot be started, or does not answer correctly. */
export class ExternalError extends BoundlabError {}
