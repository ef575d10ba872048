/** Definitions that userFile.slow.ts and userFile.release.ts share. */
export const SCENARIO = `
import { scenario } from 'boundlab';
import { list, positive, real, record, diagonalQuadratic } from 'boundlab/functions';
export const steepValley = scenario({
  title: 'steep',
  satisfies: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'quadratic'],
  instance: record({ curvature: positive(0.1, 10), start: list('d', real(-5, 5)) }, { d: [2, 2] }),
  build: ({ curvature, start }) => ({
    dim: 2,
    start,
    minimizer: [0, 0],
    minimum: 0,
    objective: diagonalQuadratic([curvature, curvature / 10]),
    constants: { mu: curvature / 10, L: curvature },
  }),
});
`;
