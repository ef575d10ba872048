import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { Known, KnownCell, KnownClass, KnownLimit, ReportData } from '../../../api/report/data.js';
import { Book } from '../book/Book.js';
import { Formula } from '../Math.js';
import { stepsText } from '../phrases.js';
import { hashOf, type Query, remember } from '../route.js';
import { Slider } from '../Slider.js';
import { bestAt, KINDS, promiseText, type Stand, USUAL } from './table.js';

/** What is so without a single step, for a gap of 1 at the start; a squared slope is at most twice as much. */
const TRIVIAL: Readonly<Partial<Record<KnownClass, number>>> = { smooth: 2 };
const MARKS: Readonly<Record<KnownLimit[0] | 'open', string>> = {
  exact: 'no method does better',
  constant: 'best up to a constant',
  open: 'no lower bound matches',
};

/** The best promise for each kind of function, for the numbers of the reader. */
export function KnownPage({ data, query }: { readonly data: ReportData; readonly query: Query }) {
  const { known } = data;
  const { steps, conditions, noises, rows } = known;
  const [stand, setStand] = useState<Stand>(() => ({
    k: placeOf(steps, query.k, USUAL.steps),
    c: placeOf(conditions, query.c, USUAL.condition),
    s: placeOf(noises, query.s, USUAL.noise),
  }));
  const { k, c, s } = stand;
  const go = (some: Partial<Stand>): void => {
    const next = { ...stand, ...some };
    setStand(next);
    remember('known', '', {
      ...{ k: String(steps[next.k]), c: String(conditions[next.c]), s: String(noises[next.s]) },
    });
  };
  const turn = (name: keyof Stand, values: readonly number[], label: ComponentChildren, spoken: string) => (
    <Slider
      label={label}
      value={stand[name]}
      min={0}
      max={values.length - 1}
      step={1}
      shown={values[stand[name]].toLocaleString('en')}
      spoken={spoken}
      set={(at) => go({ [name]: at })}
    />
  );
  return (
    <main id="main">
      <div class="title two asks">
        <h1>What is the best known guarantee?</h1>
        <p class="lead">
          Each row is an assumption on <i>f</i>, and each column a gradient oracle. Set your own parameters, or see{' '}
          <a href={hashOf('rates')}>the rates measured</a>.
        </p>
      </div>
      <div class="numbers">
        {turn('k', steps, 'Steps', stepsText(steps[k]))}
        {turn(
          'c',
          conditions,
          <>
            Condition number <i>L</i>/<i>μ</i>
          </>,
          `condition number ${conditions[c]}`,
        )}
        {turn(
          's',
          noises,
          <>
            Noise <i>σ</i>
          </>,
          `noise ${noises[s]}`,
        )}
      </div>
      <table class="known">
        <thead>
          <tr>
            <td />
            <th scope="col">Exact gradients</th>
            <th scope="col">Noisy gradients</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ about, exact, noisy }) => (
            <tr key={about}>
              <th scope="row">
                {KINDS[about][0]}
                <small>{KINDS[about][1]}</small>
              </th>
              <Cell known={known} about={about} title="Exact gradients" best={bestAt(exact, known, { k, c, s: 0 })} />
              <Cell known={known} about={about} title="Noisy gradients" best={bestAt(noisy, known, stand)} />
            </tr>
          ))}
        </tbody>
      </table>
      <p class="marked" aria-hidden="true">
        {Object.entries(MARKS).map(([kind, words]) => (
          <span key={kind}>
            <span class={`mark ${kind}`} /> {words}
          </span>
        ))}
      </p>
      <p class="small">
        Each cell shows the handbook’s smallest bound for these values, with the best parameters. The initial gap,{' '}
        <i>L</i> and <i>G</i> are 1, and <i>D</i> is √2, the least that a smooth function allows. A mark leads to its
        lower bound, which applies to all first-order methods; “up to a constant” means that none gets as far in a tenth
        of the steps.
      </p>
      <Book data={data} />
    </main>
  );
}

interface CellProps {
  readonly known: Known;
  readonly about: KnownClass;
  readonly title: string;
  readonly best: KnownCell[number];
}

function Cell({ known: { bounds }, about, title, best }: CellProps) {
  if (!best) return <td data-title={title}>Nothing is known here.</td>;
  const [which, value, limit] = best;
  const { id, claim, title: name, math, chosen } = bounds[which];
  return (
    <td data-title={title}>
      <a class="promise" href={hashOf('theorem', id, { claim: String(claim) })}>
        <Formula text={math} />
        {value < (TRIVIAL[about] ?? 1) ? <b>{promiseText(value)}</b> : <span class="small">still vacuous</span>}
      </a>
      <p class="small">
        {limit ? (
          <a
            class={`mark ${limit[0]}`}
            href={hashOf('theorem', limit[1], { claim: String(limit[2]) })}
            title={MARKS[limit[0]]}
          >
            <span class="sr">{MARKS[limit[0]]}</span>
          </a>
        ) : (
          <span class="mark" title={MARKS.open}>
            <span class="sr">{MARKS.open}</span>
          </span>
        )}
        <span>
          {name}
          {chosen && (
            <>
              , with <Formula text={chosen} />
            </>
          )}
        </span>
      </p>
    </td>
  );
}

function placeOf(values: readonly number[], text: string | undefined, missing: number): number {
  const wanted = Number(text) > 0 ? Number(text) : missing;
  const away = (value: number): number => Math.abs(Math.log(value / wanted));
  return values.reduce((best, value, i) => (away(value) < away(values[best]) ? i : best), 0);
}
