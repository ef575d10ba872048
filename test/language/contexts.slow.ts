/**
 * Each construct has its standard meaning in each context. Every exception is a refusal that is listed here with its
 * reason.
 */

import { describe, expect, it } from 'vitest';
import { BoundlabError } from '../../src/common/errors.ts';
import { CONSTRUCTS, CONTEXTS, type Construct, type Context } from './contexts.ts';

type ContextName = keyof typeof CONTEXTS;

interface Refusal {
  readonly reason: string;
  readonly texts: readonly string[];
  /** For each context that refuses the texts, a part of its message. */
  readonly messages: Readonly<Partial<Record<ContextName, string>>>;
}

const inEach = (contexts: readonly ContextName[], message: string): Refusal['messages'] =>
  Object.fromEntries(contexts.map((context) => [context, message]));

const EVERYWHERE = Object.keys(CONTEXTS) as ContextName[];

/** The text is ambiguous, or makes no mathematical sense in the context. */
const RIGHTLY_REFUSED: readonly Refusal[] = [
  {
    reason: 'it could be 1/(2*L) or L/2',
    texts: ['1/2L'],
    messages: inEach(EVERYWHERE, 'a/(b*c)'),
  },
  {
    reason: 'either argument could be the base',
    texts: ['log(a, b)'],
    messages: inEach(EVERYWHERE, 'Write the logarithm to base b as log_b(x)'),
  },
  {
    reason: 'an assumption does not declare its constants, so a could be a function, as in l(|∇f(x)|)',
    texts: ['a(b + 1)'],
    messages: { assumption: 'a product needs a *' },
  },
  {
    reason: 'x_1, x_2 and x_3 are iterates, so this is a matrix, which has several norms',
    texts: ['|[[1, 2, 0], [0, 1, 1]]*[x_1, x_2, x_3]|'],
    messages: inEach(['method', 'claim', 'where', 'claim on own f'], 'which norm of a matrix'),
  },
  {
    reason: 'without iterations or a subscript, nothing tells whether j starts at 0 or at 1',
    texts: ['sum_{j<k} 1/(j + 1)'],
    messages: { data: 'whether j starts at 0 or at 1' },
  },
];

const refuses = ({ texts, messages }: Refusal, text: string, context: ContextName): boolean =>
  texts.includes(text) && context in messages;

const constructOf = (text: string): Construct => CONSTRUCTS.find((construct) => construct.text === text)!;

describe.each(EVERYWHERE)('standard values: %s', (name) => {
  const { covers, evaluate, accuracy = 1e-12 }: Context = CONTEXTS[name];
  for (const construct of CONSTRUCTS)
    if (
      covers.includes(construct.about) &&
      !RIGHTLY_REFUSED.some((exception) => refuses(exception, construct.text, name))
    )
      it(construct.text, () => {
        const [value, iterates] = evaluate(construct);
        const standard = construct.standard(iterates);
        const allowed = accuracy * Math.max(1, Math.abs(standard));
        expect(Math.abs(value - standard), `${value} should be ${standard}`).toBeLessThanOrEqual(allowed);
      });
});

describe('rightly refused', () => {
  for (const { reason, texts, messages } of RIGHTLY_REFUSED)
    for (const [name, message] of Object.entries(messages))
      for (const text of texts)
        it(`${name}: ${text}, because ${reason}`, () => {
          const attempt = (): unknown => CONTEXTS[name as ContextName].evaluate(constructOf(text));
          expect(attempt).toThrow(BoundlabError);
          expect(attempt).toThrow(message);
        });
});
