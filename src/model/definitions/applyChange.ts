/** Derives a theorem with other parameters, or with the changes of a mutant or an ablation. */

import { DefinitionError } from '../../common/errors.ts';
import { numeralValue, operation, symbolic } from '../../language/ir/formula.ts';
import type { Hypotheses, Hypothesis, Sort } from '../../language/ir/statement.ts';
import type { Method } from './method.ts';
import type { Change, Theorem } from './theorem.ts';

/** Returns the statement that some parameters follow their rules. */
export function statementOfRules(rules: Theorem['parameters']): Hypotheses {
  const symbols = new Map<string, Sort>();
  const hypotheses: Hypothesis[] = [];
  for (const [symbol, tested] of Object.entries(rules)) {
    const rule = tested.hypothesis ?? tested;
    if (rule.kind !== 'range') {
      symbols.set(symbol, rule.kind === 'choice' ? rule : { kind: 'defined', value: rule.formula });
      continue;
    }
    symbols.set(symbol, { kind: rule.isInteger ? 'integer' : 'real' });
    for (const end of ['low', 'high'] as const) {
      if (Math.abs(numeralValue(rule[end])) === Infinity) continue;
      const sides = end === 'low' ? [rule.low, symbolic(symbol)] : [symbolic(symbol), rule.high];
      const holds = operation(rule.open[end] ? '<' : '<=', ...sides);
      hypotheses.push({ holds, original: holds, origin: rule[end].span, restricts: symbol });
    }
  }
  return { symbols, hypotheses };
}

/** Replaces the method by a variant, such as one that counts its oracle calls. A theorem without one stays as it is. */
export function mapMethod(theorem: Theorem, change: (method: Method) => Method): Theorem {
  return theorem.method ? { ...theorem, method: change(theorem.method) } : theorem;
}

/** Gives some parameters other rules, which replace the hypotheses on them. */
export function withParameters(theorem: Theorem, rules: Theorem['parameters']): Theorem {
  const added = statementOfRules(rules);
  const others = theorem.statement.hypotheses.filter(({ restricts = '' }) => !added.symbols.has(restricts));
  return {
    ...theorem,
    parameters: { ...theorem.parameters, ...rules },
    statement: {
      ...theorem.statement,
      symbols: new Map([...theorem.statement.symbols, ...added.symbols]),
      hypotheses: [...others, ...added.hypotheses],
    },
  };
}

/**
 * Applies a mutant or an ablation. If it has its own test cases, the claim is tested on them whatever assumptions they
 * satisfy.
 */
export function applyChange(theorem: Theorem, change: Change & { readonly on?: unknown }): Theorem {
  const index = change.claim ?? 0;
  const claim = theorem.claims[index];
  if (!claim)
    throw new DefinitionError({
      where: `theorem "${theorem.title}"`,
      problem: `there is no claim with index ${index}`,
      advice: `The indices go from 0 to ${theorem.claims.length - 1}.`,
    });
  const { left, is, right, when, quantifier } = change;
  const less = claim.is === '>=' ? 1 / (change.factor ?? 1) : change.factor;
  const smaller = change.factor === undefined ? undefined : operation('multiply', less!, claim.right);
  const edits = Object.fromEntries(
    Object.entries({ left, is, right: right ?? smaller, when, quantifier }).filter(([, value]) => value !== undefined),
  );
  const alone = change.on !== undefined;
  return {
    ...mapMethod(withParameters(theorem, change.parameters ?? {}), (method) => change.method ?? method),
    assumptions: alone ? [...theorem.assumptions, ...claim.assumes] : theorem.assumptions,
    claims: [{ ...claim, ...edits, assumes: alone ? [] : claim.assumes, expected: 'violated' }],
    methodArguments: change.with ?? theorem.methodArguments,
    ...(change.observe && { computation: change.observe }),
    checked: (change.method ?? change.with ?? change.observe) ? undefined : theorem.checked,
  };
}
