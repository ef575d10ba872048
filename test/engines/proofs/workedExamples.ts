/** The theorem and the notation that the worked examples of the checker and of the proof search share. */
import { casesOf } from '../../../src/engines/proofs/checker/check.ts';
import type { Stage } from '../../../src/engines/proofs/checker/obligation.ts';
import type { Atom } from '../../../src/engines/proofs/checker/space.ts';
import { type ProofStatement, readStatement } from '../../../src/engines/proofs/checker/statement.ts';
import { namedObligation } from '../../../src/engines/proofs/namedObligation.ts';
import { evaluateTemplate } from '../../../src/engines/proofs/search/forms.ts';
import { stated, type TestText } from '../../support/stated.ts';

/** Reads the claim that a method on a smooth convex function stays within the initial distance of x*. */
export function distanceClaim(text: Pick<TestText, 'method' | 'parameters'>): ProofStatement {
  const { theorem } = stated({ assumes: ['convex', 'smooth(L)', 'minimizer'], claim: '|x_k - x*|^2 <= D^2', ...text });
  return readStatement(theorem, theorem.claims[0]);
}

export const descent = () => distanceClaim({ method: 'x+ = x - h*∇f(x)/L', parameters: { h: '(0, 1]' } });

export const descentForms = (terms = ['|x_k - x*|^2', 'D^2']) =>
  evaluateTemplate(descent(), { part: {}, within: (part) => part, terms, tracked: [], usesGradients: false });

export const STEP: Stage = { kind: 'step', first: 0, history: 0 };

export const obligationOf = (statement: ProofStatement, stage: Stage) =>
  namedObligation(casesOf(statement, [{}]).cases[0].setting, stage)!;

const LETTERS: Record<string, string> = { state: 'u', x0: 'u_0', gradient: 'g', value: 'F' };

/** Names an unknown of gradient descent by its letter, or as an inner product. */
export const letterOf = ({ name, pair }: Atom): string =>
  pair ? `<${pair.map(letterOf).sort().reverse().join(', ')}>` : (LETTERS[name.split(' ')[0]] ?? name);
