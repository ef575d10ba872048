import { describe, expect, it } from 'vitest';
import { matrixCosines } from '../../../../scenarios/matrices/matrix-cosines.ts';
import { saturatingDistance } from '../../../../scenarios/matrices/saturating-distance.ts';
import { NORMS } from '../../../../scenarios/shared/functions/unitBalls.ts';
import { normSmooth } from '../../../../src/model/library/assumptions/normSmooth.ts';
import { testAssumption } from '../../../../src/model/simulation/cases/validateScenario.ts';
import { stream } from '../../../../src/numerics/random.ts';

describe('the audit of smoothness in a norm', () => {
  const target = [
    [0.1, 0],
    [0, -0.1],
  ];
  const problems = {
    cosines: (norm: (typeof NORMS)[number]) =>
      matrixCosines.build({ norm, target, waves: [target.map((row) => row.map((entry) => 3 * entry))], weights: [1] }),
    saturating: (norm: (typeof NORMS)[number]) => saturatingDistance.build({ norm, target }),
  };

  it.each(Object.keys(problems) as (keyof typeof problems)[])('refutes two thirds of the constant: %s', (name) => {
    for (const norm of NORMS) {
      const objective = problems[name](norm);
      const [C] = objective.facts['norm-smooth'];
      const audit = (told: number) =>
        testAssumption(normSmooth, { problem: objective }, [told], stream('audit', name, norm), '');
      expect(audit(C), norm).toBeUndefined();
      expect(audit(C / 1.5), norm).toMatch(/gradients differ by/);
    }
  });
});
