import { DefinitionError } from '../../common/errors.js';
import type { Stream } from '../../numerics/random.js';
import type { Field } from '../../numerics/spaces/space.js';
import { type DataScope, type DataValue, lengthIn, listOf } from './term.js';

/** What a letter is drawn from: '~ normal^(n x d)', '~ 1..n'. */
export interface DrawnLaw {
  readonly lengths: readonly string[];
  readonly latex: string;
  draw(A: Field, random: Stream, scope: DataScope): DataValue;
}

/** Laws of one entry; all entries are independent. */
const LAWS: Readonly<Record<string, readonly [latex: string, draw: (random: Stream) => number]>> = {
  normal: ['\\mathcal{N}(0, 1)', (random) => random.normal()],
  uniform: ['\\mathcal{U}(0, 1)', (random) => random.uniform()],
  exponential: ['\\mathcal{E}(1)', (random) => -Math.log(random.uniform())],
  signs: ['\\{\\pm 1\\}', (random) => random.sign()],
};

/** 1 to n in an order of which all are equally likely: Fisher and Yates. */
function shuffled(n: number, random: Stream): number[] {
  const all = listOf(n, (i) => i);
  for (let i = n - 1; i > 0; i--) {
    const j = random.index(i + 1);
    [all[i], all[j]] = [all[j], all[i]];
  }
  return all;
}

/**
 * The law of a text that begins with ~; nothing of another.
 *
 * @param sizes  names of whole numbers
 * @throws DefinitionError for a law that nobody knows
 */
export function lawOf(text: string, sizes: readonly string[], where: string): DrawnLaw | undefined {
  const [, name, power] = /^\s*~\s*(.*?)(?:\^(\w+|\([\w ×]+\)))?\s*$/.exec(text) ?? [];
  if (name === undefined) return undefined;
  const lengths = power?.replace(/[()]/g, '').split(/ x |\s*×\s*/) ?? [];
  const [, last] = /^\(?1\.\.(\w+)\)?$/.exec(name) ?? [];
  const isOrder = name === 'permutation' && lengths.length === 1;
  const areWhole = [...lengths, last ?? '1'].every((one) => sizes.includes(one) || /^[1-9]\d*$/.test(one));
  if (!areWhole || lengths.length > 2 || !(last || isOrder || Object.hasOwn(LAWS, name)))
    throw new DefinitionError({
      where,
      expected: `one of ${Object.keys(LAWS).join(', ')}, 1..n, or permutation^n; with lengths that are parameters, as in '~ normal^(n x d)'`,
      received: `"${text}"`,
    });
  if (isOrder)
    return {
      lengths,
      latex: `\\mathcal{S}_{${lengths[0]}}`,
      draw: (A, random, scope) => shuffled(lengthIn(scope, lengths[0]), random).map(A.of),
    };
  const [latex, one] = last ? [`\\{1, \\dots, ${last}\\}`] : LAWS[name];
  return {
    lengths,
    latex: lengths.length > 0 ? `${latex}^{${lengths.join(' \\times ')}}` : latex,
    draw(A, random, scope) {
      if (last && lengthIn(scope, last) < 1)
        throw new DefinitionError({
          where,
          expected: 'something to draw from',
          received: `"${text}" with ${last} = ${lengthIn(scope, last)}`,
        });
      const entry = (): DataValue => A.of(one ? one(random) : 1 + random.index(lengthIn(scope, last)));
      return lengths.reduceRight((inner, length) => () => listOf(lengthIn(scope, length), inner), entry)();
    },
  };
}
