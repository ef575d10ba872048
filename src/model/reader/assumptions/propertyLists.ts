/** Reads a list of named assumptions, such as `convex, L-smooth` or `each f_i is convex and L-smooth`. */

import type { Suggestion } from '../../../common/edits.ts';
import { ownValue } from '../../../common/records.ts';
import { bareName, type NameNode, type Node } from '../../../language/syntax/ast.ts';
import { parseExpression } from '../../../language/syntax/parser.ts';
import { plainWords } from '../../../language/syntax/pasted.ts';
import { fail, replacing, type Source, type Span, spanText, wholeSpan } from '../../../language/syntax/source.ts';
import { splitList } from '../../definitions/parameterRules.ts';
import { assumptions as library } from '../../library/assumptions.ts';
import { type Property, parseProperty, propertyNamed } from './assumptions.ts';
import { type Qualifiers, splitQualifiers } from './qualifiers.ts';

export interface NamedAssumption {
  readonly assumption: Property | string;
  readonly span: Span;
  readonly qualifiers?: Qualifiers;
  /** Set if the author wrote its definition, and not its name. */
  readonly isFormula?: true;
  /** The f_i of `each f_i is convex`. */
  readonly component?: NameNode;
  /** The F of `F is convex`, which must be the objective. */
  readonly objective?: string;
  /** Replaces the entry by its properties alone. */
  readonly withoutSubject?: Suggestion;
}

/** What precedes "is": a component, or the name of the objective, the regularizer or the mixing matrix. */
interface Subject {
  readonly name?: string;
  readonly component?: NameNode;
  /** Set if the property is about the gradient of this function. */
  readonly isGradient?: boolean;
  readonly span: Span;
}

/** The names of the objective, the regularizer and the mixing matrix. */
const SUBJECTS = ['f', 'h', 'W'];

/**
 * Splits `each f_i is convex` or `h convex` into the words of the subject, if there is one, and those of the property.
 */
function splitSubject(phrase: readonly string[]): { words?: readonly string[]; predicate: readonly string[] } {
  const verb = indexOfKeyword(phrase, 'is');
  if (verb >= 0) return { words: phrase.slice(0, verb), predicate: phrase.slice(verb + 1) };
  const length = phrase[0]?.toLowerCase() === 'each' ? 2 : 1;
  const hasSubject = phrase.length > length && SUBJECTS.includes(phrase[length - 1].split('_')[0]);
  return hasSubject ? { words: phrase.slice(0, length), predicate: phrase.slice(length) } : { predicate: phrase };
}

/** The position of a word outside of brackets, or -1. */
function indexOfKeyword(phrase: readonly string[], word: string): number {
  const count = (text: string, signs: string): number => [...text].filter((sign) => signs.includes(sign)).length;
  return phrase.findIndex((other, i) => {
    const before = phrase.slice(0, i).join(' ');
    return other === word && count(before, '([{') === count(before, ')]}');
  });
}

/**
 * Splits `convex L-smooth`, in which each word is "convex" or a property with its constant. Other words may belong
 * together: "Lipschitz smooth" is one property.
 */
function splitAtSpaces(phrase: readonly string[]): (readonly string[])[] {
  const isProperty = (word: string): boolean => {
    const [, afterConstant, beforeConstant] = /^\w+-([\w-]+)$|^([\w-]+)\(\w+\)$/.exec(word) ?? [];
    return word === 'convex' || propertyNamed(afterConstant ?? beforeConstant ?? '') !== undefined;
  };
  return phrase.every(isProperty) ? phrase.map((word) => [word]) : [phrase];
}

function splitAtAnd(phrase: readonly string[]): (readonly string[])[] {
  const position = indexOfKeyword(phrase, 'and');
  return position < 0 ? [phrase] : [phrase.slice(0, position), ...splitAtAnd(phrase.slice(position + 1))];
}

/**
 * A subject applies to all properties up to the next subject.
 *
 * @throws {@link FormulaError} for an item that is no property, or if it is not clear to which items a restriction
 *   applies.
 */
export function parsePropertyList(written: Source, parse = parseExpression, counter?: string): NamedAssumption[] {
  const list = { ...written, text: plainWords(written.text) };
  const sourceOf = (phrase: readonly string[]): Source => ({ text: phrase.join(' '), where: list.where });
  const groups = splitList(list.text)
    .flatMap((item) => splitAtSpaces(item.trim().split(/\s+/)))
    .map(splitAtAnd);
  const items = groups.flatMap((group, i) =>
    // The list "a, b, and c" has no item between its last comma and "and".
    group.filter((phrase, j) => phrase.length > 0 || i === 0 || j > 0).map((phrase) => ({ phrase, group })),
  );
  const span = wholeSpan(list);
  let subject: Subject | undefined;
  return items.map(({ phrase, group }, i) => {
    const { words, predicate } = splitSubject(phrase);
    if (words) subject = parseSubject(words, span, parse);
    else if (subject && targetOf(subject) && !isBeforeAnd(items.slice(i)))
      fail(
        span,
        `it is not clear whether ${phrase.join(' ')} is about ${subject.name ?? 'the components'}`,
        'If it is, join the properties with "and". Otherwise put it first.',
      );
    const isOnlyItem = items.length === 1 && !words;
    const { source, qualifiers } = splitQualifiers(isOnlyItem ? list : sourceOf(predicate));
    const property = parseProperty(source.text ? source : list, parse, counter);
    const isShared = group.length > 1 || (subject !== undefined && items.length > 1);
    if (isShared && (qualifiers || property.target))
      fail(
        span,
        'it is not clear to which of these properties the restriction applies',
        'Give each property as an assumption of its own.',
      );
    const assumption = subject ? withSubject(property, subject) : property;
    const objective = SUBJECTS.includes(subject?.name ?? 'f') ? undefined : subject!.name;
    const properties = list.text.split(/\sis\s/).at(-1)!;
    const withoutSubject = subject?.isGradient ? undefined : words && replacing(span, properties);
    return {
      assumption,
      span: wholeSpan(source),
      qualifiers,
      component: subject?.component,
      objective,
      withoutSubject,
    };
  });
}

interface Item {
  readonly phrase: readonly string[];
  /** The items between the same two commas, which "and" joins. */
  readonly group: readonly (readonly string[])[];
}

/** Tests whether the first of some items is part of an enumeration such as "a, b and c" that has no other subject. */
function isBeforeAnd(items: readonly Item[]): boolean {
  const last = items.findIndex(({ phrase, group }) => phrase !== group[0]);
  return last >= 0 && items.slice(0, last + 1).every(({ phrase }) => !splitSubject(phrase).words);
}

/** Matches ∇f, `grad f`, f' and "the gradient of f", and captures the function unless it is left out. */
const GRADIENT = /^(?:(?:the |its )?gradient(?: of (\S+))?|(?:∇|\\nabla|grad )\s*(\S+)|(\S+)')$/i;

function parseSubject(phrase: readonly string[], span: Span, parse: (source: Source) => Node): Subject {
  const isEach = phrase[0]?.toLowerCase() === 'each';
  const [gradient, ...names] = GRADIENT.exec(phrase.slice(Number(isEach)).join(' ')) ?? [];
  if (gradient) {
    const words = [...phrase.slice(0, Number(isEach)), names.find(Boolean) ?? 'f'];
    return { ...parseSubject(words, span, parse), isGradient: true };
  }
  const symbol =
    phrase.length === (isEach ? 2 : 1) ? parse({ text: phrase.at(-1)!, where: span.source.where }) : undefined;
  if (symbol?.kind === 'name' && !symbol.mark && symbol.subscripts.length === 1) return { component: symbol, span };
  if (!isEach && bareName(symbol)) return { name: bareName(symbol), span };
  return fail(
    span,
    'only the objective, f_i, h and W can precede a property',
    'A property on its own, such as L-smooth, is about the objective. For another function h, write convex@h.',
  );
}

/** Returns the text after the @ of a property of this subject. */
function targetOf({ name, component }: Subject): string | undefined {
  if (component) return 'each';
  return name === 'h' ? name : undefined;
}

function withSubject(written: Property, subject: Subject): Property {
  const { name, span, isGradient } = subject;
  if (isGradient && written.name !== 'lipschitz')
    fail(span, `${written.name} is not a property of a gradient`, 'A gradient can be L-Lipschitz, which is smooth(L).');
  const property = isGradient ? { ...written, name: 'smooth' } : written;
  const target = targetOf(subject);
  const { axis } = ownValue(library, property.name) ?? {};
  if (property.target || axis !== (name === 'W' ? 'network' : 'objective'))
    fail(
      span,
      `${property.name} is not a property of ${name === 'W' ? 'the mixing matrix' : (name ?? 'a component')}`,
      'Give it as an assumption of its own.',
    );
  return target ? { ...property, target } : property;
}

/**
 * Requires the subject of `F is ...` to be the objective, and that of `each f_i is ...` to be a component of it, and
 * not the loss of a round.
 *
 * @param objectives - The names of the objective and of its components.
 */
export function expectComponents(
  named: readonly NamedAssumption[],
  objectives: readonly string[],
  counter: string,
): void {
  for (const { component, objective, withoutSubject, span } of named) {
    if (objective && objective !== objectives[0])
      fail(
        span,
        `${objective} is not the objective`,
        `A property on its own is about ${objectives[0] ?? 'the losses'}. For another function, write convex@${objective}.`,
      );
    const index = bareName(component?.subscripts[0]);
    if (component && (!objectives.includes(component.name) || !index || index === counter))
      fail(
        component.span,
        `${spanText(component.span)} is not a component of the objective`,
        'For the losses of online learning, give the property alone. For another function h, write convex@h.',
        index === counter ? withoutSubject : undefined,
      );
  }
}
