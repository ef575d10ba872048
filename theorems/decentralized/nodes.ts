import { on } from 'boundlab';
import { tabulate } from 'boundlab/math';
import { ring, sameCurvature } from 'boundlab/scenarios';

/** Nodes of curvature 1, with minimizers 0, 1, 2, ... */
export const nodes = (n: number) => sameCurvature({ curvature: 1, start: [0], centers: tabulate(n, (b) => [b]) });
/** Six such nodes on a ring with weights 1/3, whose smallest eigenvalue is -1/3. */
export const six = (c: number) => on(nodes(6), ring({ nodes: 6, self: 1 / 3 }), { c });
