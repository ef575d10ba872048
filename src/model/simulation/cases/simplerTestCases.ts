/**
 * Proposes simpler versions of a test case, to shrink a counterexample.
 *
 * `own` is data that the theorem itself generates. `slack` loosens the constants of the instance.
 */
import { AXES } from '../../problems/assumption.ts';
import { scenarioNamed } from '../setup/registry.ts';
import type { ComposedInstance, TestCase } from '../setup/testCase.ts';
import type { TheoremUnderTest } from '../setup/theoremUnderTest.ts';

/**
 * Yields test cases that differ from a given one in one simplification, the largest first. They may be inadmissible.
 */
export function* simplerTestCases({ library, theorem }: TheoremUnderTest, testCase: TestCase): Generator<TestCase> {
  const { instance, parameters } = testCase;
  const { slack, ...tight } = instance;
  if (slack) yield { ...testCase, instance: tight };
  const { offset = 0, ...unshifted } = instance;
  if (offset !== 0) yield { ...testCase, instance: unshifted };
  if (Math.abs(offset) > 1) yield { ...testCase, instance: { ...instance, offset: Math.sign(offset) } };
  for (const simpler of simplerStarts(instance)) yield { ...testCase, instance: simpler };
  if (instance.pointOffsets) yield { ...testCase, instance: { ...instance, pointOffsets: undefined } };
  const { T, ...others } = parameters;
  const [shortest] = theorem.horizon;
  for (const shorter of T === undefined ? [] : new Set([shortest, Math.floor(T / 2), T - 1]))
    if (shorter < T && shorter >= shortest) yield { ...testCase, parameters: { ...parameters, T: shorter } };
  for (const axis of AXES) {
    const component = instance[axis];
    if (!component) continue;
    for (const simple of scenarioNamed(library, component.scenario, axis).instance.simpler(component.instance))
      yield { ...testCase, instance: { ...instance, [axis]: { ...component, instance: simple } } };
  }
  for (const own of theorem.instance?.simpler(instance.own) ?? [])
    yield { ...testCase, instance: { ...instance, own } };
  for (const [name, value] of Object.entries(others))
    for (const rounded of roundings(value)) yield { ...testCase, parameters: { ...parameters, [name]: rounded } };
}

/** Returns an instance with the start of its scenario, and with its moved start rounded. */
function simplerStarts({ initialPoint, ...unmoved }: ComposedInstance): ComposedInstance[] {
  if (!initialPoint) return [];
  const rounded = [1, 2, 3].map((digits) => initialPoint.map((x) => Number(x.toPrecision(digits))));
  const shorter = rounded.filter((point) => String(point).length < String(initialPoint).length);
  return [unmoved, ...shorter.map((point) => ({ ...unmoved, initialPoint: point }))];
}

const roundings = (value: number): number[] =>
  [1, ...[1, 2, 3].map((digits) => Number(value.toPrecision(digits)))].filter(
    (rounded) => String(rounded).length < String(value).length,
  );
