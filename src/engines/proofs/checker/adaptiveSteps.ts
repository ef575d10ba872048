/** Turns the step size of AdaGrad-Norm, which depends on the run, into a function of an arbitrary sequence. */

import { apply, literal, NOW, reference, TIME, variable } from '../../../language/ir/build.ts';
import type { Expr, Statement as Line, UpdateRule } from '../../../language/ir/nodes.ts';
import * as IR from '../../../language/ir/traverse.ts';
import type { ArbitrarySequence } from './hypotheses.ts';

/**
 * If a rule takes the root of a number s, replaces each |v|^2 in the line for s by a new sequence a_k >= 0, with the
 * condition a_k = |v|^2. Every run is a run of the new rule for some sequence. The rule of a claim about
 * expectations is left as it is, since a_k would be random.
 */
export function withSquaresAsSequences(
  rule: UpdateRule,
  kind: 'every-run' | 'in-expectation',
): { rule: UpdateRule; sequences: ArbitrarySequence[] } {
  if (kind === 'in-expectation') return { rule, sequences: [] };
  const parts = rule.statements.flatMap(IR.expressionsOf).flatMap((expr) => IR.subexpressions(expr));
  const roots = parts.filter((part) => IR.isApply(part, 'sqrt'));
  const sequences: ArbitrarySequence[] = [];
  const statements = rule.statements.flatMap((line): Line[] => {
    if (line.kind !== 'assign' || line.each || IR.isInitial(line) || !IR.isScalar(line.target)) return [line];
    const isUnderRoot = roots.some((root) => IR.mentions(root, line.target.variable));
    if (!isUnderRoot || IR.contains(line.value, hasScope)) return [line];
    const conditions: Line[] = [];
    const value = IR.rewrite(line.value, (part) => {
      if (!IR.squaredNormOf(part)) return undefined;
      const term = reference(variable(`square ${sequences.length + 1}`, 'parameter', { axes: [TIME] }), [NOW]);
      sequences.push({ term, lower: { side: 'lower', value: literal(0), isStrict: false }, isAuxiliary: true });
      conditions.push({ kind: 'suppose', condition: apply('=', [part, term]) });
      return term;
    });
    return [...conditions, { ...line, value }];
  });
  return { rule: { ...rule, statements }, sequences };
}

/** A square under a sum or a branch cannot be moved to a line of its own. */
const hasScope = ({ op }: Expr): boolean => op === 'reduce' || op === 'minimize' || op === 'if';
