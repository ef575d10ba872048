/**
 * Renames a symbol that a theorem uses for two things, such as m next to a bold m and the constant of `η_t = η/√t`, and
 * gives the stochastic gradient its standard name.
 */

import { DEFAULT_NOTATION } from '../../../language/check/prelude.ts';
import { GRADIENT_NAMES } from '../../../language/check/samples.ts';
import { flattened, nodesOfStatement, offsetOf, scriptsOf, targetNodes } from '../../../language/check/targets.ts';
import { bareName, childNodes, type NameNode } from '../../../language/syntax/ast.ts';
import type { Token } from '../../../language/syntax/lexer.ts';
import type { Source } from '../../../language/syntax/source.ts';
import { parseStatements } from '../../../language/syntax/statements.ts';
import { tokenize } from '../../../language/syntax/tokenStream.ts';
import type { Rules, TheoremSpec } from '../fields/theoremSpec.ts';
import { namesIn, nodesIn } from './nodes.ts';
import { headOf, isEquation, isExpectation, parseRelations } from './relations.ts';

/** Returns the name of the constant η in `η_t = η/√t`. */
export const baseOf = (name: string): string => `${name}Base`;

/** Returns the name of the x_{i,r,j} beside x_r. The variable with the fewest indices has the rank 0. */
export const localOf = (name: string, rank: number): string => name + 'Local'.repeat(rank);

const GENERATED_NAME = /([A-Za-z][A-Za-z\d]*?)(?:Base|(?:Local)+)(?![A-Za-z\d])/g;

/**
 * Returns a function that undoes `baseOf` and `localOf` in a printed text, where the subscripts tell the symbols apart.
 * A name that the author has written is kept.
 */
export function nameRestorer({
  method,
  where,
  assumes,
  parameters,
  claim,
  claims = {},
}: TheoremSpec<Rules>): (text: string) => string {
  const lines = [method].flat().filter((line) => typeof line === 'string');
  const formulas = Object.values(claims).map((named) => named.claim);
  const source = JSON.stringify([lines, where, assumes, parameters, claim, formulas]);
  return (text) => text.replace(GENERATED_NAME, (name, letter) => (source.includes(name) ? name : letter));
}

/** One use of a symbol. */
interface Use {
  readonly token: Token;
  /** Whether it has neither a subscript, nor a star, nor an iteration as its superscript. */
  readonly isBare: boolean;
  /** The symbol on the left side of the equation that it belongs to, if that has a subscript. */
  readonly defines?: Use;
  readonly isTarget: boolean;
  /** Whether it is the whole right side of an equation, as the η of `η_t = η` is. */
  readonly isWholeSide: boolean;
  /** Whether it is the subject of a relation, as in `ε > 0` and `0 < ε`. */
  readonly isCompared: boolean;
  /** Whether it is followed by a parenthesis. */
  readonly isCalled: boolean;
  /** Whether it is differentiated, as the f of `∇f(x)` and `f'(x)` is. */
  readonly isFunction: boolean;
  readonly isVariant: boolean;
}

/** Next to θ, ϑ is another symbol. Authors mix the two forms of ε and φ without meaning that. */
export const VARIANT_LETTER = /\\vartheta(?![a-z])|ϑ/;

const RELATIONS = ['=', '<=', '<', '>', '>=', 'in'];
const OPENING = [...'([{⟨', '\\begin'];
const CLOSING = [...')]}⟩', '\\end'];

function usesIn(source: Source): Use[] {
  const tokens = tokenize(source, true);
  const uses: Use[] = [];
  let target: Use | undefined;
  let depth = 0;
  for (const [i, token] of tokens.entries()) {
    depth += Number(OPENING.includes(token.text)) - Number(CLOSING.includes(token.text));
    if ([';', ','].includes(token.text) && depth === 0) target = undefined;
    if (token.is !== 'word' || token.isExpectation || isSubscriptOfNabla(tokens, i)) continue;
    const next = tokens[i + 1]?.text;
    const script = tokens[i + (tokens[i + 2]?.text === '{' ? 3 : 2)];
    const isPower = next === '^' && script?.is === 'number' && Number(script.text) > 1;
    const isTarget = i === 0 || (tokens[i - 1].text === ';' && depth === 0);
    const isFunction = ['∇', '∂'].includes(tokens[i - 1]?.text) || (next === "'" && tokens[i + 2]?.text === '(');
    const isBare = isPower || (next !== '_' && next !== '^');
    const isWholeSide = tokens[i - 1]?.text === '=' && [undefined, ';', ',', ...RELATIONS].includes(next);
    const isCompared = isTarget
      ? RELATIONS.includes(next)
      : i === 2 && tokens[0].is === 'number' && RELATIONS.includes(tokens[1].text);
    const defines = isWholeSide ? undefined : target;
    const isCalled = next === '(';
    const isVariant = VARIANT_LETTER.test(source.text.slice(token.from, token.to));
    const use = { token, isBare, isTarget, isWholeSide, isCompared, isCalled, isFunction, isVariant, defines };
    uses.push(use);
    if (
      isTarget &&
      next === '_' &&
      script?.is === 'word' &&
      script.text.length === 1 &&
      tokens.slice(i).find(({ text }) => RELATIONS.includes(text))?.text === '='
    )
      target = use;
  }
  return uses;
}

/** The θ of ∇_θ names the argument of the function, and is no use of the symbol. */
function isSubscriptOfNabla(tokens: ReturnType<typeof tokenize>, i: number): boolean {
  const before = i - (tokens[i - 1]?.text === '{' ? 2 : 1);
  return tokens[before]?.text === '_' && tokens[before - 1]?.text === '∇';
}

/**
 * Returns a function that renames the second meaning in any formula of the theorem.
 *
 * @param gradient - The author's name for the stochastic gradient g.
 */
export function distinguishSymbols(
  { method, where, claims }: Readonly<Record<'method' | 'where' | 'claims', readonly Source[]>>,
  gradient?: string,
): (source: Source) => Source {
  const inMethod = method.flatMap(usesIn);
  const inHypotheses = where.flatMap(usesIn);
  const inDefinitions = [...inMethod, ...inHypotheses];
  const uses = [...inDefinitions, ...claims.flatMap(usesIn)];
  const named = (name: string): Use[] => uses.filter(({ token }) => token.text === name);
  // A plain x_t or x* next to a bold x_t is a slip. A plain letter on its own, or with an equation of its own, is not.
  const isPlainToo = (name: string): boolean => {
    const bold = named(name).filter(({ token }) => token.isBold === true);
    const plain = named(name).filter(({ token }) => token.isBold === undefined);
    const areAssigned = [bold, plain].every((some) => some.some((use) => use.isTarget && inDefinitions.includes(use)));
    const isUsed = plain.some((use) => !inDefinitions.includes(use) || !(use.isTarget || use.isCompared));
    return name !== 'E' && bold.length > 0 && isUsed && (areAssigned || plain.some(({ isBare }) => isBare));
  };
  const constants = new Set(
    inDefinitions.flatMap(({ token, isBare, isCalled, defines }) => {
      // In `x_{t+1} = argmin_x ...` the plain x is bound.
      const isBound = inDefinitions.some((use) => use.defines === defines && use.token.text === 'argmin');
      // In `f_t = f(x_t)` the plain f is a function, which needs no other name.
      const isFunction = token.text === DEFAULT_NOTATION.objective || named(token.text).some((use) => use.isFunction);
      // Next to the workers' x_i, the line `x+ = ...` makes the plain x a variable.
      const isUpdated = inMethod.some(
        (use) => use.token.text === token.text && use.isTarget && use.isBare && !use.isCompared,
      );
      const isOracle = isCalled && GRADIENT_NAMES.includes(token.text);
      return isBare && defines?.token.text === token.text && !isBound && !isFunction && !isOracle && !isUpdated
        ? token.text
        : [];
    }),
  );
  // Next to `ε_t = f(x_t) - f*`, the hypothesis `ε > 0` is about another symbol.
  for (const {
    token: { text },
  } of inHypotheses.filter(({ isBare, isCompared }) => isBare && isCompared)) {
    const own = inHypotheses.filter(({ token }) => token.text === text);
    const ofMethod = inMethod.filter(({ token }) => token.text === text);
    const isSequence = own.some((use) => inHypotheses.some(({ defines }) => defines === use));
    if (isSequence && !own.some(({ isWholeSide }) => isWholeSide) && !ofMethod.some(({ isBare }) => isBare))
      constants.add(text);
  }
  // In `η_t <= η`, the limit is a constant.
  for (const name of limitsOfOwnSequences(method, where)) constants.add(name);
  const standard = GRADIENT_NAMES.find((name) => named(name).length === 0);
  const newName = ({ token: { text, isBold }, isBare, isCalled, isVariant }: Use): string | undefined => {
    if (isVariant && named(text).some((use) => !use.isVariant)) return `${text}Variant`;
    if (text === gradient && (!isBare || isCalled)) return standard;
    return !isBold && isPlainToo(text) ? `${text}Plain` : isBare && constants.has(text) ? baseOf(text) : undefined;
  };
  return (source) => {
    const symbols = new Map(source.symbols);
    for (const use of usesIn(source)) {
      const name = newName(use);
      if (name) symbols.set(use.token.from, name);
    }
    return symbols.size > 0 ? { ...source, symbols } : source;
  };
}

/**
 * Returns the letters that an inequality has with and without the counter, if they are arbitrary sequences of the
 * method.
 */
function limitsOfOwnSequences(method: readonly Source[], where: readonly Source[]): string[] {
  const lines = flattened(method.flatMap(parseStatements));
  const relations = lines.length > 0 ? where.flatMap(parseRelations) : [];
  const targets = lines.flatMap(targetNodes);
  const indices = targets
    .flatMap((target) => scriptsOf(target)?.scripts ?? [])
    .map((script) => offsetOf(script)?.symbol);
  const isTerm = ({ subscripts }: NameNode): boolean =>
    subscripts.length === 1 && [...indices, DEFAULT_NOTATION.counter].includes(offsetOf(subscripts[0])?.symbol ?? '');
  const defined = [...targets, ...namesIn(relations.filter(isEquation).map(({ left }) => left)).filter(isTerm)].map(
    headOf,
  );
  const bare = namesIn(lines.flatMap(nodesOfStatement)).map(bareName);
  return relations
    .filter(({ kind }) => kind === 'inequality')
    .flatMap((relation) => {
      const uses = nodesIn([relation]).filter((node) => node.kind === 'name');
      const letters = uses.filter(isTerm).map(({ name }) => name);
      return letters.filter((name) => uses.map(bareName).includes(name) && ![...defined, ...bare].includes(name));
    });
}

/**
 * Returns the v of the hypothesis `E[v_t | x_t] = ∇f(x_t)`, or the G of `E[G(x, ξ)] = ∇f(x)`, if no line defines it.
 */
export function stochasticGradientName(method: readonly Source[], hypotheses: readonly Source[]): string | undefined {
  if (method.length === 0) return undefined;
  const relations = hypotheses.flatMap((source) => (source.text.includes('@') ? [] : parseRelations(source)));
  const defined = [
    ...flattened(method.flatMap(parseStatements)).flatMap(targetNodes),
    ...relations.filter(isEquation).map(({ left }) => left),
  ].map(headOf);
  const [name] = relations.flatMap((relation) => {
    if (relation.kind !== 'equation' || relation.right.kind !== 'derivative' || !isExpectation(relation.left))
      return [];
    const [operand] = childNodes(relation.left).slice(-1);
    return (operand && headOf(operand)) ?? [];
  });
  return defined.includes(name) || GRADIENT_NAMES.includes(name) ? undefined : name;
}
