/**
 * Substitutes the definitions that have a word for their name and no letter, such as `floor = eta*L*sigma2/(2*mu)`. A
 * paper would not write the word in a formula. All other definitions stand under "where". A parameter of the
 * method that is set to another symbol is replaced too.
 */

import { ownValue } from '../../common/records.ts';
import type { Expr, Reference } from '../../language/ir/nodes.ts';
import { references, rewrite, substitute } from '../../language/ir/traverse.ts';
import { tidyForDisplay } from '../../language/print/tidy.ts';
import { type Equality, type Part, partsOfKind } from '../../model/definitions/parts.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';
import type { Symbols } from './symbols.ts';

/** A description with more characters than this has no room below a term. */
const MAX_DESCRIPTION = 32;

const nameOf = (use: Expr): string | undefined => (use.op === 'variable' ? use.variable.name : undefined);

export class Abbreviations {
  private readonly equations = new Map<string, Equality>();
  private readonly theorem: Theorem;

  constructor(theorem: Theorem, parts: readonly Part[], symbols: Symbols) {
    this.theorem = theorem;
    const hasPseudocode = partsOfKind(parts, 'code').some(({ latex }) => latex);
    const hasLines = hasPseudocode || partsOfKind(parts, 'step').length > 0;
    for (const setting of hasLines ? partsOfKind(parts, 'setting') : []) {
      const { target, value } = setting as Equality & { target: Reference };
      if (value.op === 'variable') this.equations.set(target.variable.name, setting);
    }
    const definitions = partsOfKind(parts, 'definition');
    for (const { name, equations } of definitions) {
      const [equation, other] = definitions.filter((part) => part.name === name).flatMap((part) => part.equations);
      const { target, value } = equations[0];
      const isPlain =
        target.op === 'variable' &&
        target.args.every(({ op }) => op === 'variable') &&
        value.op !== 'draw' &&
        !references(value).some((use) => use.variable.name === name);
      if (name && !other && isPlain && !equation.ranges?.length && symbols.isWord(target.variable))
        this.equations.set(name, equation);
    }
  }

  has = (name = ''): boolean => this.equations.has(name);

  /** Substitutes the abbreviations, and leaves the rest of a formula as it is. */
  expanded = (formula: Expr): Expr =>
    rewrite(formula, (part) => {
      const equation = part.op === 'variable' ? this.equations.get(part.variable.name) : undefined;
      if (!equation || nameOf(equation.value) === nameOf(part)) return undefined;
      const indices = equation.target.args as readonly Reference[];
      return indices.reduce(
        (value, index, axis) => (part.args[axis] ? substitute(value, index.variable, part.args[axis]) : value),
        this.expanded(equation.value),
      );
    });

  /** Also simplifies the fractions that this has nested. */
  inFull = (formula: Expr): Expr => tidyForDisplay(this.expanded(formula));

  /** Returns the author's description of a term that is an abbreviation. */
  describe = (term: Expr): string | undefined => {
    const name = term.op === 'variable' && this.has(term.variable.name) ? term.variable.name : '';
    const description = ownValue(this.theorem.symbolInfo, name)?.description;
    return description && description !== name && description.length <= MAX_DESCRIPTION ? description : undefined;
  };
}
