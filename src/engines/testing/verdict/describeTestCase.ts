/** Collects the titles and symbol values that a report needs to describe a test case to a reader. */

import { notationField } from '../../../language/print/notation.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import { AXES } from '../../../model/problems/assumption.ts';
import { matrixShapeOf, SHAPE_SYMBOLS, symbolsOfShape } from '../../../model/problems/oracles/matrixShapes.ts';
import { effortOf } from '../../../model/simulation/effort.ts';
import { TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { buildSetup } from '../../../model/simulation/setup/buildSetup.ts';
import { isOfFamily } from '../../../model/simulation/setup/hypotheses.ts';
import { requirementsOf } from '../../../model/simulation/setup/registry.ts';
import { scopeOf } from '../../../model/simulation/setup/symbolValues.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { fixedPair, PROBE, trainingSizes } from '../../../model/simulation/setup/training.ts';
import { derivedValues, symbolText } from '../../../model/simulation/text/describe.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';
import { arbitraryPoints, sequenceFormulas } from './arbitraryChoices.ts';
import type { CaseDescription } from './verdict.ts';

/** @param run - Selects the run whose arbitrary points are described. Without it, they are left out. */
export function describeCase(
  underTest: TheoremUnderTest,
  testCase: TestCase,
  run?: { seed: number; index: number },
): CaseDescription {
  const { id, library, theorem, mentioned } = underTest;
  const setup = buildSetup(underTest, testCase.instance);
  const scope = scopeOf(underTest, testCase, setup, floatField);
  const valuesOf = (symbols: readonly string[]): Record<string, number> =>
    Object.fromEntries(
      symbols
        .filter((symbol) => symbol in scope)
        .map((symbol) => [symbolText(theorem, symbol), floatField.toNumber(scope[symbol])] as const)
        .filter(([, value]) => Number.isFinite(value)),
    );
  const parameters = [...Object.keys(theorem.parameters), ...(mentioned.has('T') ? ['T'] : [])];
  const declared = parameters.filter((name) => !isOfFamily(theorem, name));
  const assumed = requirementsOf(library, theorem, `theorem ${id}`).flatMap(({ requirement }) => requirement.symbols);
  const titles = AXES.flatMap((axis) => {
    const name = testCase.instance[axis]?.scenario;
    return name === undefined ? [] : [[axis, library.scenarios[name].title]];
  });
  const { objective } = testCase.instance;
  const scenario = objective && library.scenarios[objective.scenario];
  const formula = scenario?.formula;
  const formulaData = scenario?.formulaData?.(objective?.instance);
  const initialPoint = setup.problem && [...setup.problem.start];
  // The arbitrary values of a system are part of the test case, so any run shows them.
  const shown = run ?? (theorem.system && { seed: 1, index: 0 });
  const streams = shown && new TestRunner(underTest, shown.seed, effortOf({})).streams(testCase, shown.index);
  const points = {
    ...(theorem.kind === 'lemma' && initialPoint && { [theorem.notation?.iterate ?? 'x']: initialPoint }),
    ...(streams && arbitraryPoints(underTest, testCase, streams)),
  };
  const shape = theorem.shape && matrixShapeOf(setup.problem!);
  const sizes = symbolsOfShape(theorem.shape).map((size) => [size, shape![theorem.shape!.indexOf(size)]]);
  const sequences = sequenceFormulas(theorem, scope as never);
  return {
    ...(formula && { formula }),
    ...(formulaData && { formulaData }),
    ...notationField(theorem.notation),
    titles: Object.fromEntries(titles),
    ...(theorem.training && { trainingSets: describeSets(theorem, setup.problem!.components!.length, scope) }),
    ...(initialPoint && { initialPoint }),
    ...(shape && { shape }),
    ...(Object.keys(points).length > 0 && { points }),
    ...(Object.keys(sequences).length > 0 && { sequences }),
    constants: {
      ...valuesOf([...assumed, ...mentioned].filter((symbol) => ![...parameters, ...SHAPE_SYMBOLS].includes(symbol))),
      ...Object.fromEntries(sizes),
    },
    parameters: { ...valuesOf(declared), ...derivedValues(theorem, scope as never) },
  };
}

/** The largest number of examples of a training set that are listed. */
const LISTED = 12;

/** Names the examples by their losses f_1, f_2, ... in the population, which has `count` of them. */
function describeSets(theorem: Theorem, count: number, scope: Readonly<Record<string, Scalar>>): string[] {
  const { n, m } = trainingSizes(theorem, scope, floatField);
  const size = n * m;
  const { exampleAt, replaced, replacement, probe } = fixedPair(count, size, scope, floatField);
  const loss = (example: number): string => `f_${example + 1}`;
  const listed = Array.from({ length: Math.min(size, LISTED) }, (_, position) => loss(exampleAt(position)));
  const drawn = theorem.measures.filter(({ training }) => training && training.set !== 'fixed');
  const fixed = theorem.measures.filter(({ training }) => training?.set === 'fixed');
  const purpose = fixed.length > 0 ? `for ${drawn.map(({ symbol }) => symbol).join(' and ')}, ` : '';
  const lines: string[] = [];
  if (fixed.length > 0)
    lines.push(
      `S = (${listed.join(', ')}${size > LISTED ? ', ...' : ''})`,
      `S′ = S with ${loss(replacement)} at position ${replaced + 1}`,
    );
  if (PROBE in theorem.parameters) lines.push(`the test example z has the loss ${loss(probe)}`);
  if (drawn.length > 0) lines.push(`${purpose}each example of S is drawn uniformly from the population`);
  if (m > 1) lines.push(`each worker has ${m} consecutive examples`);
  return lines;
}
