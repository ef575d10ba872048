/** Executes the example in the header of evaluator.ts. */
import { expect, it } from 'vitest';
import type { Form } from '../../../../src/engines/proofs/checker/space.ts';
import { descent, letterOf, obligationOf, STEP } from '../workedExamples.ts';

const { obligation, names } = obligationOf(descent(), STEP);
const [run] = obligation.runs;

const show = (form?: Form) =>
  form && Object.fromEntries([...form].map(([atom, weight]) => [letterOf(atom), names.text(weight)]));

function scalar(text: string) {
  const { number, form, square } = run.scalar(obligation.parse(text), obligation.environment());
  return { number: number && names.text(number), form: show(form), square: show(square) };
}

it('gives the values of the worked example', () => {
  expect(scalar('h/L')).toEqual({ number: 'h/L' });
  expect(scalar('|x_{k+1} - x*|^2')).toEqual({ form: { '<u, u>': '1', '<u, g>': '-2*h/L', '<g, g>': 'h^2/L^2' } });
  expect(scalar('|x_k - x*|')).toEqual({ square: { '<u, u>': '1' } });
  expect(scalar('D')).toEqual({ number: 'D', square: { '<u_0, u_0>': '1' } });

  const { form } = run.relation(obligation.parse('|x_{k+1} - x*| <= |x_k - x*|'), obligation.environment());
  expect(show(form)).toEqual({ '<u, g>': '2*h/L', '<g, g>': '-h^2/L^2' });
});

it.each([
  ['1/(1 - h)', 'the divisor "1 - h" may be 0'],
  ['(1 - h)/(1 - h)', 'the divisor "1 - h" may be 0'],
  ['sqrt(h - 1)', '"h - 1" may be negative'],
  ['|x_k - x*|^2*|∇f(x_k)|^2', 'proofs do not model "|x_k - x*|^2*|∇f(x_k)|^2"'],
])('rejects %s', (text, message) => {
  expect(() => scalar(text)).toThrow(message);
});
