/** The stored figure of the non-convex bounds on a network. */

import type { Figure } from '../../../output/plots/figure.ts';
import { type NetworkTable, networkFigure } from '../../../output/plots/network.ts';
import type { Theme } from '../../../output/plots/theme.ts';
import { Plot } from '../figure/Plot.tsx';
import { type Cells, Save } from '../figure/Save.tsx';

const cellsOf = ({ rows }: NetworkTable): Cells => [
  ['data set', 'seed of the initial point', 'method', 'initial', 'measured', 'bound'],
  ...rows.map(({ data, seed, method, initial, measured, bound }) => [data, seed, method, initial, measured, bound]),
];

export function Network({ table }: { readonly table: NetworkTable }) {
  // The texts stand outside the figure, where they can wrap on a phone.
  const draw = (theme: Theme): Figure => {
    const { data, layout } = networkFigure({ ...table, title: '' }, theme);
    const xaxis = { ...layout.xaxis, title: { text: '|∇f|² over its initial value' } };
    return { data, layout: { ...layout, xaxis, margin: { ...layout.margin, t: 8 } } };
  };
  return (
    <section class="network" aria-labelledby="network">
      <h2 id="network">What the bounds promise on a network</h2>
      <p class="small">
        <b>Stored:</b> this run did not measure the figure. The step sizes come from the theorems, with constants that
        hold for all weights. For the numbers and for tuned step sizes, see{' '}
        <code>notebooks/bounds-on-a-network.ipynb</code>.
      </p>
      <Plot draw={draw} height={700} label={table.title} />
      <p class="small">
        {table.title}. A point is the mean or the smallest squared gradient norm of a run. {table.notes.join(' ')}
      </p>
      <p class="saving noprint">
        <Save name="bounds-on-a-network" draw={(theme) => networkFigure(table, theme)} cells={() => cellsOf(table)} />
      </p>
    </section>
  );
}
