import { describe, expect, it } from 'vitest';
import { computation } from '../../../../src/model/library/computations/computation.ts';
import { rows } from '../../../../src/model/library/computations/vectors.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { check } from '../../../support/checkByTests.ts';
import { library } from '../../../support/library.ts';

const doubled = computation({
  instance: { x: '[1, 2]' },
  variant: { factor: 2 },
  run: ({ x }, { variant: { factor } }) => ({ y: factor * x }),
});
const statement = { computation: doubled, symbols: { x: 'number', y: 'its double' }, claim: 'y <= 2*x' } as const;

describe('an ablation', () => {
  it('uses the tight test cases if it has no counterexample', () => {
    const { ablations, mutants } = check(
      'mine',
      theorem({
        ...statement,
        tightness: { ratio: 1, on: doubled({ x: 1 }) },
        mutants: { x: 'the factor forgotten' },
        without: { 'the factor 2': { variant: { factor: 3 }, reason: 'three times' } },
      }),
      library,
    );
    expect(ablations).toMatchObject([{ removedAssumption: 'the factor 2', verdict: 'violated', ratio: 1.5 }]);
    expect(mutants.every(({ status }) => status === 'killed')).toBe(true);
  });

  it('needs a counterexample if the theorem has no test case', () => {
    const make = () =>
      theorem({ ...statement, without: { 'the factor 2': { variant: { factor: 3 }, reason: 'three times' } } });
    expect(make).toThrow(/without\["the factor 2"\]: the ablation has no test case/);
  });

  it('has its variant checked by the TypeScript compiler', () => {
    const ablation = { variant: { factr: 3 }, counterexample: doubled({ x: 1 }), reason: '' };
    // @ts-expect-error: the computation has no such variant
    const make = () => theorem({ ...statement, without: { it: ablation } });
    expect(make).toBeTypeOf('function');
  });
});

describe('rows', () => {
  it('reads a matrix as it is printed', () => {
    expect(rows('1 0.5; -2 1e3')).toEqual([
      [1, 0.5],
      [-2, 1000],
    ]);
  });
});
