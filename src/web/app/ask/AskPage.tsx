import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { isAsked } from '../../../api/interactive/parseQuery.js';
import type { Listed, ReportData } from '../../../api/report/data.js';
import { useAsked } from '../engine.js';
import { Find } from '../front/Find.js';
import { found, type Wanted, wantedOf } from '../front/search.js';
import { Formula } from '../Math.js';
import { headline } from '../phrases.js';
import { hashOf, type Query, remember } from '../route.js';
import { useFinder } from '../useFinder.js';
import { Result, Statement } from './Solved.js';

/** What one may try, from the first question to pasted LaTeX. */
const TRIES: readonly (readonly [name: string, text: string])[] = [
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
/** What keyboards lack. */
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

/** One field for every question: mathematics with a ? in it, a formula, words, authors, arXiv numbers. */
export function AskPage({ data, query }: Props) {
  const [wanted, setWanted] = useState<Wanted>(() => asked(query));
  const field = useRef<HTMLTextAreaElement>(null);
  useEffect(() => setWanted(asked(query)), [query]);
  const want = (some: Partial<Wanted>): void => {
    const next = { ...wanted, ...some };
    setWanted(next);
    remember('ask', '', { ...next });
  };
  const text = wanted.q;
  const isMath = useMemo(() => isAsked(text), [text]);
  const now = useAsked(isMath ? text : undefined);
  const type = (types: string): void => {
    const { selectionStart: from, selectionEnd: to } = field.current!;
    want({ q: text.slice(0, from) + types + text.slice(to) });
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
            onInput={({ currentTarget }) => want({ q: currentTarget.value })}
          />
          <fieldset class="keys">
            <legend class="sr">Signs</legend>
            {KEYS.map(([sign, types]) => (
              <button key={sign} type="button" onClick={() => type(types)}>
                {sign}
              </button>
            ))}
          </fieldset>
        </div>
        {isMath ? <Statement now={now} /> : <Nearest data={data} wanted={wanted} />}
      </div>
      <fieldset class="tries">
        <legend class="sr">Examples</legend>
        {TRIES.map(([name, example]) => (
          <button key={name} type="button" aria-pressed={text === example} onClick={() => want({ q: example })}>
            {name}
          </button>
        ))}
      </fieldset>
      {isMath ? (
        <Result text={text} now={now} use={(q) => want({ q })} />
      ) : (
        <Find data={data} wanted={wanted} want={want} />
      )}
    </main>
  );
}

/** Without a question the page begins with the first example. */
const asked = (query: Query): Wanted => ({ ...wantedOf(query), q: query.q ?? TRIES[0][1] });

/** The theorem that answers some words best, large. */
function Nearest({ data, wanted }: { readonly data: ReportData; readonly wanted: Wanted }) {
  const finder = useFinder(true);
  const [first]: readonly Listed[] = wanted.q.trim() && finder ? found(data.theorems, wanted, finder).theorems : [];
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
