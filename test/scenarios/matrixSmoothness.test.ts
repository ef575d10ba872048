/** Tests the smoothness constants that the scenarios of matrices state for the spectral norm. */
import { expect, it } from 'vitest';
import { matrixCosines } from '../../scenarios/matrices/matrix-cosines.ts';
import { matrixRegression } from '../../scenarios/matrices/matrix-regression.ts';
import { saturatingDistance } from '../../scenarios/matrices/saturating-distance.ts';
import { huberOfTrace } from '../../scenarios/matrices/trace.ts';
import { weightedRows } from '../../scenarios/matrices/weighted-rows.ts';
import { oraclesOf } from '../../src/engines/solvers/plainOracles.ts';
import { sample } from '../../src/model/problems/generators.ts';
import type { Problem } from '../../src/model/problems/problem.ts';
import type { Scenario } from '../../src/model/problems/scenario.ts';
import { stream } from '../../src/numerics/random.ts';
import { plainDecomposition } from '../../src/numerics/spaces/singularValues.ts';

const families = { matrixCosines, matrixRegression, saturatingDistance, huberOfTrace, weightedRows };

it.each(Object.entries(families as unknown as Record<string, Scenario>))('%s keeps them', (_, scenario) => {
  for (let seed = 1; seed <= 20; seed++) {
    const problem = scenario.build(sample(scenario.instance, seed)) as Problem;
    const { spectralSmoothness, operatorSmoothness = spectralSmoothness } = problem.extraConstants!;
    const [[rows, columns]] = problem.matrices!;
    const { gradient } = oraclesOf(problem);
    const singular = (x: number[]) =>
      plainDecomposition(Array.from({ length: rows }, (_, i) => x.slice(i * columns, (i + 1) * columns))).values;
    const random = stream(seed);
    const x = (problem.minimizer ?? problem.start).map((entry) => entry + random.normal() / 10);
    const atX = gradient(x);
    // A multiple of the identity has the largest nuclear norm for its spectral norm.
    const identity = x.map((_, i) => (Math.floor(i / columns) === i % columns ? 0.01 : 0));
    for (const step of [identity, x.map(() => random.normal() / 100)]) {
      const change = singular(gradient(x.map((entry, i) => entry + step[i])).map((entry, i) => entry - atX[i]));
      const length = (1 + 1e-9) * Math.max(...singular(step));
      expect(change.reduce((sum, value) => sum + value, 0)).toBeLessThanOrEqual(spectralSmoothness * length);
      expect(Math.max(...change)).toBeLessThanOrEqual(operatorSmoothness * length);
    }
  }
});
