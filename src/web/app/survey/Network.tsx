/** The stored figure of the non-convex bounds on a network. */

import { type NetworkTable, networkFigure } from '../../../output/plots/network.js';
import { toSvg } from '../../../output/plots/svg.js';
import { THEME } from '../figure/Curves.js';

export function Network({ table }: { readonly table: NetworkTable }) {
  const svg = toSvg(networkFigure(table, THEME));
  return (
    <section class="network" aria-labelledby="network">
      <h2 id="network">What the bounds promise on a network</h2>
      <p class="small">
        <b>Stored:</b> this run did not measure the figure. The step sizes come from the theorems, with constants that
        hold for all weights. For the numbers and for tuned step sizes, see{' '}
        <code>notebooks/bounds-on-a-network.ipynb</code>.
      </p>
      <div class="scroll" dangerouslySetInnerHTML={{ __html: svg }} />
    </section>
  );
}
