import { knownLetter } from '../../language/ir/symbolTable.js';
import type { Theorem } from '../../simulation/theorem.js';
import { symbolText } from './symbols.js';

/** Signs that have room below the figure of a phone. */
const LONGEST = 46;

/** What a letter means, up to where the explanation of that begins, and no longer than an axis. */
export function shortWords(words: string | undefined): string | undefined {
  const [first] = words?.split(/[;:]|, (?:if|where|with|in|but|of|at|here|which) /) ?? [];
  if (!first) return undefined;
  return first.length <= LONGEST ? first : `${first.slice(0, first.lastIndexOf(' ', LONGEST - 2))} …`;
}

/** What the rows of a claim are counted by, in words and with its letter: 'steps k', 'number of layers k'. */
export function axisName(index: string, { letters }: Theorem): string {
  const own = Object.hasOwn(letters, index) ? shortWords(letters[index].words) : undefined;
  if (index === 'k') return `${own && !own.includes('steps') ? own : 'steps'} k`;
  const words = own ?? shortWords(knownLetter(index, letters)?.words);
  return words ? `${words} ${symbolText(index)}` : 'the comparisons, one after another';
}
