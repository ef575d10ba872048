/** Executes the example in the header of theorem.ts. */
import { expect, it } from 'vitest';
import { writeTheorem } from '../../../../src/engines/proofs/lean/theorem.ts';
import { distanceClaim } from '../workedExamples.ts';

const EXCERPTS = [
  'theorem «descent»',
  "(method_x : ∀ k, x (k + 1) = x k - f' (x k) / L)",
  '(k : Nat)',
  ': sq (x k - x_star) ≤ D ^ 2 := by',
  "fact invariant' : ∀ m' : Nat, 0 ≤ m' → m' ≤ k → sq (x m' - x_star) ≤ D ^ 2 := by",
  'refine induction_between ?_ ?_',
  '· intro _',
  'sq (x 0 - x_star) ≤ D ^ 2',
  "· intro m' _ _ ih'",
  "sq (x (m' + 1) - x_star) ≤ D ^ 2",
  "((1 / (L) / (L) : R)) (Has.square (f' (x m')))",
  "obtain ⟨m', position⟩ : ∃ m, k = m + 0 := ⟨k - 0, by omega⟩",
  ":= invariant' m'",
];

it('gives the text of the worked example', () => {
  const step = { 'interpolation(x*, x_k)': '2/L', 'interpolation(x_k, x*)': '2/L' };
  const statement = distanceClaim({ method: 'x+ = x - ∇f(x)/L' });
  const { text, modules } = writeTheorem('descent', statement, [{ invariant: '|x_k - x*|^2 <= D^2', step }]);
  let rest = text;
  for (const excerpt of EXCERPTS) {
    expect(rest).toContain(excerpt);
    rest = rest.slice(rest.indexOf(excerpt));
  }
  expect(modules).toEqual([]);
});
