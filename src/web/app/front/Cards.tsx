import { useState } from 'preact/hooks';
import type { ReportData } from '../../../api/report/data.js';
import { lineThrough } from '../figure/paths.js';
import { bestAt, KINDS, promiseText, USUAL } from '../known/table.js';
import { hashOf } from '../route.js';

const KNOWN = 'f convex, L-smooth\nx+ = x - 1/L*∇f(x)';
/** Kinds of functions that the door shows. */
const ROWS = 3;

/** Three ways in, each with a taste of what lies behind it. */
export function Doors({ data }: { readonly data: ReportData }) {
  return (
    <div class="doors">
      <AskDoor />
      <KnownDoor data={data} />
      <section aria-labelledby="door-schedules">
        <h2 id="door-schedules">Schedules</h2>
        <p>Draw your learning rate, and see its exact worst case move.</p>
        <Shapes data={data} />
        <a class="button" href={hashOf('schedules')}>
          Draw a schedule
        </a>
      </section>
    </div>
  );
}

function AskDoor() {
  const [claim, setClaim] = useState('f(x) - f* <= ?');
  return (
    <section aria-labelledby="door-ask">
      <h2 id="door-ask">Ask</h2>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          location.hash = hashOf('ask', '', { q: `${KNOWN}\n${claim}` });
        }}
      >
        <p>Write what you know, and ? where you don’t. boundlab infers the tight bound.</p>
        <div class="typed">
          {KNOWN}
          <input
            aria-label="Your query about gradient descent"
            value={claim}
            spellcheck={false}
            autocomplete="off"
            onInput={({ currentTarget }) => setClaim(currentTarget.value)}
          />
        </div>
        <button type="submit">Infer the bound</button>
      </form>
    </section>
  );
}

function KnownDoor({ data: { known } }: { readonly data: ReportData }) {
  const [k, c] = [known.steps.indexOf(USUAL.steps), known.conditions.indexOf(USUAL.condition)];
  return (
    <section aria-labelledby="door-known">
      <h2 id="door-known">What is known</h2>
      <p>The best known guarantee for each function class. The gap after {USUAL.steps} steps:</p>
      <dl>
        {known.rows.slice(0, ROWS).map(({ about, exact }) => {
          const best = bestAt(exact, known, { k, c, s: 0 });
          return (
            best && (
              <div key={about}>
                <dt>{KINDS[about][0]}</dt>
                <dd>{promiseText(best[1])}</dd>
              </div>
            )
          );
        })}
      </dl>
      <a class="button" href={hashOf('known')}>
        Set your own parameters
      </a>
    </section>
  );
}

/** Three schedules, small. */
function Shapes({ data: { schedules } }: { readonly data: ReportData }) {
  const [width, height] = [340, 110];
  return (
    <svg class="shapes" viewBox={`0 0 ${width} ${height}`} preserveAspectRatio="none" aria-hidden="true">
      {['wsd', 'cosine', 'linear'].map((name) => {
        const rates = schedules[name]?.rates ?? [];
        const path = rates.map(
          (rate, i) => [(i / (rates.length - 1)) * width, height - 4 - rate * (height - 12)] as const,
        );
        return <path key={name} class={name === 'linear' ? 'run' : 'other'} d={lineThrough(path)} />;
      })}
      <path class="axis" d={`M0 ${height - 1}H${width}`} />
    </svg>
  );
}
