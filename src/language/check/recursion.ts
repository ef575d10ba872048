import { DefinitionError } from '../../common/errors.js';
import type { Scalar } from '../../numerics/spaces/space.js';
import type { Measure } from '../../simulation/measure.js';
import { textOf } from '../print/printer.js';
import { read } from '../syntax/parser.js';
import { unread } from '../syntax/syntaxError.js';
import { replaced, type Tree } from '../syntax/tree.js';

/** A sequence over the steps: S_0 = first and S_{k+1} = next, or S_T = last and S_k = before, in the values next to it. */
export type Recursion =
  | { readonly first: string; readonly next: string }
  | { readonly last: string; readonly before: string };

/** Whether a name is told by its own values, 'S0 = 0, S+ = S + eta^2', and not by a formula. */
export const isSequence = (name: string, text: string): boolean =>
  new RegExp(`^\\s*${name}(0|_0|_\\{0\\}|_T|_\\{T\\})\\s*=(?!=)`).test(text.replace(/^(\s*)\\/, '$1'));

/**
 * Reads 'S0 = 0, S+ = S + eta^2', and from the end 'S_T = 0, S = S+ + eta^2'.
 *
 * @param all  names of the sequences that it may speak of
 * @throws DefinitionError
 */
export function sequenceOf(name: string, text: string, all: readonly string[], where: string): Recursion {
  const step = String.raw`\+|\^\+|_\{k\s*\+\s*1\}|_k|_\{k\}|`;
  const [, end, given, mark, rule] =
    new RegExp(String.raw`^\s*\\?${name}_?\{?([0T])\}?\s*=(.*?)[,;]\s*\\?${name}(${step})\s*=(?!=)(.*)$`, 's').exec(
      text,
    ) ?? [];
  const isForwards = end === '0';
  if (!rule || isForwards !== mark.includes('+'))
    throw new DefinitionError({
      where,
      expected: `a sequence, '${name}0 = ..., ${name}+ = ...' or from the end '${name}_T = ..., ${name} = ...'`,
      received: `"${text}"`,
    });
  const known = (part: Tree): Tree | undefined => {
    const { is, name = '', mark = 'k' } = part;
    if (is !== 'name' || !all.includes(name)) return undefined;
    if (mark !== (isForwards ? 'k' : '+'))
      unread(rule, where)(`${name}${isForwards ? '' : '+'}, the value next to it`, part);
    return { ...part, mark: undefined };
  };
  const formula = textOf(replaced(read(rule, { where, numbers: new Set(all) }), known));
  return isForwards ? { first: given.trim(), next: formula } : { last: given.trim(), before: formula };
}

type Values = Record<string, Scalar>;

/** One measure for each sequence of a system: formulas may speak of all of them, of k, constants and parameters. */
export function recursions(system: Readonly<Record<string, Recursion>>, unit: (name: string) => string): Measure[] {
  const sequences = Object.entries(system);
  /** They depend on the symbols of a run alone, so that runs which share these share the values. */
  const known = new WeakMap<object, Values[]>();
  return sequences.map(([symbol]) => ({
    title: symbol,
    symbol,
    dimension: unit(symbol),
    latex: `${symbol}_k`,
    signed: true,
    start({ space: { scalar }, scope }) {
      const computed = known.get(scope);
      if (computed) return (_x, k) => computed[k][symbol];
      let steps = 0;
      while (scalar.compare(scalar.of(steps), scope.T) < 0) steps++;
      const values: Values[] = Array.from({ length: steps + 1 }, () => ({}));
      /** Puts into the values at `to` what one formula of each sequence gives in the values at `from`. */
      const put = (to: number, formula: string, from: Values, k: number): void => {
        const now = sequences.flatMap(([name, one]) => {
          const text = (one as Record<string, string>)[formula];
          return text ? [[name, scalar.formula(text)({ ...scope, ...from, k: scalar.of(k) })]] : [];
        });
        Object.assign(values[to], Object.fromEntries(now));
      };
      put(steps, 'last', {}, steps);
      for (let k = steps - 1; k >= 0; k--) put(k, 'before', values[k + 1], k);
      put(0, 'first', values[0], 0);
      for (let k = 0; k < steps; k++) put(k + 1, 'next', values[k], k);
      known.set(scope, values);
      return (_x, k) => values[k][symbol];
    },
  }));
}
