/** The page on which a user types a query or searches the handbook. */

import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { ReportData, TheoremSummary } from '../../data/data.js';
import { isQuery } from '../../session/parseQuery.js';
import { useQuery } from '../engine.js';
import { Find } from '../front/Find.js';
import { filterOf, found, type SearchFilter } from '../front/search.js';
import { Formula } from '../Math.js';
import { headline } from '../phrases.js';
import { hashOf, type Query, remember } from '../route.js';
import { useFinder } from '../useFinder.js';
import { Result, Statement } from './Solved.js';

/** Example queries, from the simplest to pasted LaTeX. */
const EXAMPLES: readonly (readonly [name: string, text: string])[] = [
  ['How fast?', 'f convex, L-smooth\nx+ = x - 1/L*∇f(x)\nf(x) - f* <= ?'],
  ['With momentum?', 'f convex, L-smooth\ny = x + (k - 1)/(k + 2)*(x - x-)\nx+ = y - 1/L*∇f(y)\nf(x) - f* <= ?'],
  ['Which step is best?', 'f μ-strongly convex, L-smooth\nx+ = x - ?*∇f(x)\n|x - x*| <= ?'],
  ['Is this true?', 'f convex, L-smooth\nx+ = x - 1/L*∇f(x)\nf(x) - f* <= L*D^2/(k + 1)^2'],
  [
    'Pasted LaTeX',
    'Let $f$ be $\\mu$-strongly convex and $L$-smooth, and $x_{k+1} = x_k - \\frac{1}{L}\\nabla f(x_k)$. Then $\\|x_k - x^\\star\\| \\le ?$',
  ],
  ['Why does momentum help?', 'why does momentum help?'],
  ['1608.04636', '1608.04636'],
];
/** Buttons for symbols that keyboards lack. */
const KEYS: readonly (readonly [sign: string, types: string])[] = [
  ['?', '?'],
  ['∇f', '∇f(x)'],
  ['‖·‖', '|x - x*|'],
  ['x⋆', 'x*'],
  ['≤', ' <= '],
  ['η', 'eta'],
];

interface Props {
  readonly data: ReportData;
  readonly query: Query;
}

/** One field accepts a statement with a `?`, a formula, keywords, authors and arXiv numbers. */
export function AskPage({ data, query }: Props) {
  const [filter, setFilter] = useState<SearchFilter>(() => initialFilter(query));
  const field = useRef<HTMLTextAreaElement>(null);
  useEffect(() => setFilter(initialFilter(query)), [query]);
  const update = (some: Partial<SearchFilter>): void => {
    const next = { ...filter, ...some };
    setFilter(next);
    remember('ask', '', { ...next });
  };
  const text = filter.q;
  const isMath = useMemo(() => isQuery(text), [text]);
  const queryResult = useQuery(isMath ? text : undefined);
  const insertAtCursor = (inserted: string): void => {
    const { selectionStart: from, selectionEnd: to } = field.current!;
    update({ q: text.slice(0, from) + inserted + text.slice(to) });
    field.current!.focus();
  };
  return (
    <main id="main" class="ask-page">
      <div class="title">
        <h1>
          Write what you know, and <em>?</em> where you don’t
        </h1>
      </div>
      <div class="sheet">
        <div class="write">
          <textarea
            ref={field}
            value={text}
            rows={Math.max(4, text.split('\n').length)}
            aria-label="Your question, line by line"
            spellcheck={false}
            autocapitalize="off"
            onInput={({ currentTarget }) => update({ q: currentTarget.value })}
          />
          <fieldset class="keys">
            <legend class="sr">Signs</legend>
            {KEYS.map(([sign, inserted]) => (
              <button key={sign} type="button" onClick={() => insertAtCursor(inserted)}>
                {sign}
              </button>
            ))}
          </fieldset>
        </div>
        {isMath ? <Statement now={queryResult} /> : <Nearest data={data} filter={filter} />}
      </div>
      <fieldset class="tries">
        <legend class="sr">Examples</legend>
        {EXAMPLES.map(([name, example]) => (
          <button key={name} type="button" aria-pressed={text === example} onClick={() => update({ q: example })}>
            {name}
          </button>
        ))}
      </fieldset>
      {isMath ? (
        <Result text={text} now={queryResult} use={(q) => update({ q })} />
      ) : (
        <Find data={data} filter={filter} update={update} />
      )}
    </main>
  );
}

/** Without a query, the page starts with the first example. */
const initialFilter = (query: Query): SearchFilter => ({ ...filterOf(query), q: query.q ?? EXAMPLES[0][1] });

/** Shows the best search result. */
function Nearest({ data, filter }: { readonly data: ReportData; readonly filter: SearchFilter }) {
  const finder = useFinder(true);
  const [first]: readonly TheoremSummary[] =
    filter.q.trim() && finder ? found(data.theorems, filter, finder).theorems : [];
  return (
    <div class="read" aria-live="polite">
      {first && (
        <>
          <small>Nearest in the handbook</small>
          <h2>
            <a href={hashOf('theorem', first.id)}>{headline(first)}</a>
          </h2>
          <div class="formula">
            <Formula text={first.math} />
          </div>
          <p>
            {first.title}. {first.by}
          </p>
        </>
      )}
    </div>
  );
}
