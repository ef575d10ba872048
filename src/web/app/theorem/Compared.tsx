/** Compares a theorem's bound with those of other methods. */

import type { Compared as Data } from '../../data/data.js';
import { Baselines, boundAt, tagOf } from '../figure/Baselines.js';
import { numberText } from '../figure/scale.js';
import { hashOf } from '../route.js';

/** The iteration at which the bounds are printed. */
const COMPARED_STEP = 100;

/** Lists and plots the bounds of several methods, starting with the theorem's own. */
export function Compared({ id, compared: { steps, lines, unit } }: { readonly id: string; readonly compared: Data }) {
  const at = steps.indexOf(COMPARED_STEP);
  const baselines = lines.map(({ bounds: [bounds] }, i) => ({ tag: tagOf(i), bounds, isBest: i === 0 }));
  return (
    <section class="compared" aria-labelledby="compared">
      <div>
        <h2 id="compared">What else could you run?</h2>
        <p class="small">Bounds on the gap for the same functions. A lower line is a better guarantee.</p>
        <ol class="rank">
          {lines.map((line, i) => {
            const value = boundAt(line.bounds[0], at);
            return (
              <li key={line.id}>
                <span class="badge" aria-hidden="true">
                  {tagOf(i)}
                </span>
                {line.id === id ? <span>{line.method}</span> : <a href={hashOf('theorem', line.id)}>{line.method}</a>}
                <span>{value === undefined ? '–' : numberText(value, 2)}</span>
              </li>
            );
          })}
        </ol>
        <p class="small">
          After {COMPARED_STEP} steps, with {unit} and the step size that is best for them.
        </p>
      </div>
      <Baselines
        steps={steps}
        baselines={baselines}
        at={at}
        summary={`Bounds of ${lines.map(({ method }) => method).join(', ')}`}
      />
    </section>
  );
}
