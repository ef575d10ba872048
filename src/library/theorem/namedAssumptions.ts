import { oncePerText } from '../../common/lazy.js';
import { conditionSense, pointsIn } from '../../language/untyped/canonicalCondition.js';
import { aboutF } from '../../language/untyped/derivedSymbol.js';
import { aboutSubject } from '../../language/untyped/subject.js';
import { BIG, isPoint, parts, replaced, type Tree } from '../../language/untyped/tree.js';
import { type AssumedCondition, conditionAssumption, isCondition } from '../../problems/assumption.js';
import { assumptions } from '../assumptions/index.generated.js';

/** What the handbook's assumptions of one condition say, and which it is. */
let known: ReadonlyMap<string, NamedCondition> | undefined;

interface NamedCondition {
  readonly name: string;
  /** Its letters as the name has them, and as the sense does. */
  readonly letters: readonly string[];
  readonly order: readonly string[];
}

/**
 * An assumption by the name that the handbook has for it: 'smooth(M)' for '|∇f(x) - ∇f(y)| <= M*|x - y|', however it is written, and
 * 'smooth(M)@each' for the same of f_i. Others stay as they are.
 */
export const namedAssumption = oncePerText((text): string => {
  if (!isCondition(text)) return text;
  known ??= senses();
  const { constants = [], holds: [{ tree }] = [] } = conditionAssumption(text);
  const { subject, plain } = withoutSubject(tree);
  const { says, letters } = conditionSense(
    plain,
    constants.map(({ symbol }) => symbol),
  );
  const found = known.get(says);
  if (!found) return text;
  // Constants have the order of the name, not that of the sense.
  const own = found.letters.map((letter) => letters[found.order.indexOf(letter)]);
  return `${found.name}${own.length > 0 ? `(${own.join(', ')})` : ''}${subject}`;
});

function senses(): ReadonlyMap<string, NamedCondition> {
  return new Map(
    Object.entries(assumptions).flatMap(([name, { holds = [], constants = [] }]) => {
      const [first, ...others] = holds.filter(isAboutPoints);
      if (!first || others.length > 0) return [];
      const letters = constants.map(({ symbol }) => symbol);
      const { says, letters: order } = conditionSense(withoutSubject(first.tree).plain, letters);
      return [[says, { name, letters, order }] as const];
    }),
  );
}

/** A condition on each f_i as one on f, and one on two values of an operator as one on A, with the subject that says so. */
function withoutSubject(tree: Tree): { readonly subject: string; readonly plain: Tree } {
  const all = parts(tree);
  const letters = new Set(all.flatMap(({ is, name = '' }) => (is === 'call' && /^[ABT]$/.test(name) ? name : [])));
  const [letter] = letters;
  if (letters.size === 1 && pointsIn(tree).length > 1)
    return {
      subject: `@${letter}`,
      plain: aboutSubject(
        replaced(tree, (part) => (part.name === letter ? { ...part, name: 'A' } : undefined)),
        'A',
      ),
    };
  const other = aboutF(tree);
  if (other) return { subject: `@${other.letter}`, plain: other.plain };
  const isOfEach =
    !all.some(({ is }) => BIG.has(is)) && all.some(({ name, index }) => name === 'f' && index?.[0].name === 'i');
  if (!isOfEach) return { subject: '', plain: tree };
  return {
    subject: '@each',
    plain: replaced(tree, ({ index, ...part }) => (part.name === 'f' && index ? part : undefined)),
  };
}

const isAboutPoints = ({ tree }: AssumedCondition): boolean =>
  parts(tree).some(({ is, name = '' }) => is === 'name' && isPoint(name));
