import { DefinitionError } from '../common/errors.js';
import { compile, type Formula, freeSymbols, type Scope } from '../language/untyped/formula.js';
import { textOf } from '../language/untyped/printer.js';
import { treeOf } from '../language/untyped/scalarExpression.js';
import { parts, replaced, type Tree } from '../language/untyped/tree.js';
import { float64 } from '../numerics/arithmetic.js';
import type { Theorem } from '../simulation/theorem.js';

/** What stands in a formula for what is not known. */
const UNKNOWN = '?';

export const isOpen = (formula: Formula): boolean => freeSymbols(formula).includes(UNKNOWN);

/** A parameter that is asked for: '?' is one value for all steps, '?_k' one for each. */
export interface OpenParameter {
  readonly name: string;
  readonly eachStep: boolean;
}

export const openParameters = ({ parameters }: Theorem): OpenParameter[] =>
  Object.entries(parameters).flatMap(([name, rule]) => {
    const asked = rule.kind === 'formula' ? rule.formula.replaceAll(/[\s{}]/g, '') : '';
    return asked === UNKNOWN || asked === `${UNKNOWN}_k` ? [{ name, eachStep: asked !== UNKNOWN }] : [];
  });

/** Whether more than one number is chosen at once: a schedule, or several parameters. */
export const hasChoice = (theorem: Theorem): boolean =>
  openParameters(theorem).some(({ eachStep }, i) => eachStep || i > 0);

/** Whether a theorem leaves something open, so that it claims nothing yet. */
export const isQuestion = (theorem: Theorem): boolean =>
  theorem.claims.some(({ right }) => isOpen(right)) || openParameters(theorem).length > 0;

/** A formula with something in the place of its ?. */
export function filled(formula: Formula, by: Tree): Formula {
  return textOf(replaced(treeOf(formula), (part) => (isUnknown(part) ? by : undefined)));
}

const isUnknown = ({ is, name }: Tree): boolean => is === 'name' && name === UNKNOWN;
const has = (tree: Tree): boolean => parts(tree).some(isUnknown);

/**
 * The number that ? must be for a formula to have a value.
 *
 * @throws DefinitionError where it stands several times, or where no operation leads back to it
 */
export function unknownIn(formula: Formula, value: number, scope: Scope<number>): number {
  const refuse = (problem: string): never => {
    throw new DefinitionError({
      where: `"${formula}"`,
      problem,
      advice: 'Write ? once, and only inside sums, products, quotients, powers and square roots.',
    });
  };
  const numberOf = (tree: Tree): number => compile(textOf(tree), float64)(scope);
  const back = (tree: Tree, target: number): number => {
    if (isUnknown(tree)) return target;
    const [a, b] = tree.args;
    if (tree.args.filter(has).length > 1) return refuse('the formula has more than one ?');
    if (tree.is === 'negative') return back(a, -target);
    if (tree.is === 'call' && tree.name === 'sqrt') return back(a, target * target);
    if (!b) return refuse(`cannot solve for ? in ${textOf(tree)}`);
    const isFirst = has(a);
    const [inside, other] = isFirst ? [a, numberOf(b)] : [b, numberOf(a)];
    switch (tree.is) {
      case '+':
        return back(inside, target - other);
      case '-':
        return back(inside, isFirst ? target + other : other - target);
      case '*':
        return back(inside, target / other);
      case '/':
        return back(inside, isFirst ? target * other : other / target);
      case '^':
        return back(inside, isFirst ? target ** (1 / other) : Math.log(target) / Math.log(other));
      default:
        return refuse(`cannot solve for ? in ${textOf(tree)}`);
    }
  };
  return back(treeOf(formula), value);
}
