/** The table of the best known guarantees. */

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { Known, KnownCell, KnownClass, KnownLimit, ReportData } from '../../data/data.js';
import { Book } from '../book/Book.js';
import { Formula } from '../Math.js';
import { stepsText } from '../phrases.js';
import { hashOf, type Query, remember } from '../route.js';
import { Slider } from '../Slider.js';
import { bestAt, DEFAULTS, guaranteeText, KINDS, type Selection } from './table.js';

/**
 * A bound is vacuous from this value on, since it holds without any iteration. The default is the initial gap, 1. For a
 * smooth function with L = 1, the squared gradient norm is then at most 2.
 */
const TRIVIAL: Readonly<Partial<Record<KnownClass, number>>> = { smooth: 2 };
/** What the mark in a cell says about a lower bound that matches the guarantee. */
const MARKS: Readonly<Record<KnownLimit[0] | 'open', string>> = {
  exact: 'no method does better',
  constant: 'best up to a constant',
  open: 'no lower bound matches',
};

/** Shows the best guarantee for each function class at the chosen horizon, condition number and noise level. */
export function KnownPage({ data, query }: { readonly data: ReportData; readonly query: Query }) {
  const { guarantees } = data;
  const { steps, conditions, noises, rows } = guarantees;
  const [selection, setSelection] = useState<Selection>(() => ({
    k: nearestIndex(steps, query.k, DEFAULTS.steps),
    c: nearestIndex(conditions, query.c, DEFAULTS.condition),
    s: nearestIndex(noises, query.s, DEFAULTS.noise),
  }));
  const { k, c, s } = selection;
  const select = (some: Partial<Selection>): void => {
    const next = { ...selection, ...some };
    setSelection(next);
    remember('known', '', {
      k: String(steps[next.k]),
      c: String(conditions[next.c]),
      s: String(noises[next.s]),
    });
  };
  const slider = (name: keyof Selection, values: readonly number[], label: ComponentChildren, ariaValue: string) => (
    <Slider
      label={label}
      value={selection[name]}
      min={0}
      max={values.length - 1}
      step={1}
      valueLabel={values[selection[name]].toLocaleString('en')}
      ariaValue={ariaValue}
      set={(at) => select({ [name]: at })}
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
        {slider('k', steps, 'Steps', stepsText(steps[k]))}
        {slider(
          'c',
          conditions,
          <>
            Condition number <i>L</i>/<i>μ</i>
          </>,
          `condition number ${conditions[c]}`,
        )}
        {slider(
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
              <Cell
                guarantees={guarantees}
                about={about}
                title="Exact gradients"
                best={bestAt(exact, guarantees, { k, c, s: 0 })}
              />
              <Cell
                guarantees={guarantees}
                about={about}
                title="Noisy gradients"
                best={bestAt(noisy, guarantees, selection)}
              />
            </tr>
          ))}
        </tbody>
      </table>
      <p class="marked" aria-hidden="true">
        {Object.entries(MARKS).map(([kind, description]) => (
          <span key={kind}>
            <span class={`mark ${kind}`} /> {description}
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
  readonly guarantees: Known;
  readonly about: KnownClass;
  readonly title: string;
  readonly best: KnownCell[number];
}

function Cell({ guarantees: { bounds }, about, title, best }: CellProps) {
  if (!best) return <td data-title={title}>Nothing is known here.</td>;
  const [boundIndex, value, lowerBound] = best;
  const { id, claim, title: name, math, chosen } = bounds[boundIndex];
  return (
    <td data-title={title}>
      <a class="promise" href={hashOf('theorem', id, { claim: String(claim) })}>
        <Formula text={math} />
        {value < (TRIVIAL[about] ?? 1) ? <b>{guaranteeText(value)}</b> : <span class="small">still vacuous</span>}
      </a>
      <p class="small">
        {lowerBound ? (
          <a
            class={`mark ${lowerBound[0]}`}
            href={hashOf('theorem', lowerBound[1], { claim: String(lowerBound[2]) })}
            title={MARKS[lowerBound[0]]}
          >
            <span class="sr">{MARKS[lowerBound[0]]}</span>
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

function nearestIndex(values: readonly number[], text: string | undefined, fallback: number): number {
  const target = Number(text) > 0 ? Number(text) : fallback;
  const logDistance = (value: number): number => Math.abs(Math.log(value / target));
  return values.reduce((best, value, i) => (logDistance(value) < logDistance(values[best]) ? i : best), 0);
}
