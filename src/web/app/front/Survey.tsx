/** The opening of the front page: the survey's tables and one measured rate. */

import type { FirstData } from '../../data/data.js';
import { RateFigures } from '../Rates.js';

interface Props {
  readonly survey: NonNullable<FirstData['survey']>;
  readonly html?: string;
}

export function Survey({ survey: { provenance, figure }, html = '' }: Props) {
  return (
    <section class="survey" aria-labelledby="survey">
      <div class="opening">
        <div>
          <h1 id="survey">Optimization for deep learning, checked and measured</h1>
          <p class="lead">Each cell is a theorem. Its bound is tested on generated problems, or proved.</p>
          <p class="small">
            These are stored results for seed 1; <code>boundlab survey</code> computes them again. {provenance}
          </p>
        </div>
        <RateFigures rates={[figure]} />
      </div>
      <div dangerouslySetInnerHTML={{ __html: html }} />
    </section>
  );
}
