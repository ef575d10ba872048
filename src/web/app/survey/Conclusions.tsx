/** Says in a few sentences what the survey found. Every number and every name comes from the results of the run. */

import type { SurveyGrid } from '../../data/data.ts';
import { countText, listOf } from '../phrases.ts';
import { hashOf } from '../route.ts';
import { theoremHash } from './Cell.tsx';
import { conclusionsOf, NEARLY_ATTAINED, type PlacedTheorem } from './sortCells.ts';

const MAX_EXAMPLES = 3;

const cellLink = ({ method, setting, theorem }: PlacedTheorem) => (
  <a href={theoremHash(theorem)}>
    {method} ({setting})
  </a>
);
const methodLink = ({ method, theorem }: PlacedTheorem) => <a href={theoremHash(theorem)}>{method}</a>;

export function Conclusions({ survey }: { readonly survey: SurveyGrid }) {
  const { count, attained, loose, provedGains, failing } = conclusionsOf(survey.methods);
  const { errata } = survey;
  const [loosest] = loose;
  const baselines = [...new Set(provedGains.map(({ theorem }) => theorem.improvesOn))];
  return (
    <section class="conclusions" aria-labelledby="conclusions">
      <h2 id="conclusions">What the survey found</h2>
      <ul>
        <li>
          <b>What is tested:</b> each inequality, as a property on randomly drawn problems. Each rate is measured on one
          named problem, and an exponent in <i>T</i> comes from the prescribed step size.
        </li>
        {attained.length > 0 && (
          <li>
            <b>Nearly attained:</b> {attained.length} of {countText(count, 'upper bound')} end within a factor{' '}
            {NEARLY_ATTAINED} of their curve, such as {listOf(attained.slice(0, MAX_EXAMPLES).map(cellLink))}.
          </li>
        )}
        {loosest && (
          <li>
            <b>Loose:</b> {countText(loose.length, 'bound')} of the grid say little on the problem that we ran. An
            example is {cellLink(loosest)}: {loosest.theorem.rate!.loose}.
          </li>
        )}
        {provedGains.length > 0 && (
          <li>
            <b>Gains with a machine proof:</b>{' '}
            {baselines.map((baseline) => (
              <span key={baseline}>
                {listOf(provedGains.filter(({ theorem }) => theorem.improvesOn === baseline).map(methodLink))} beat the
                bound of {baseline}.{' '}
              </span>
            ))}
          </li>
        )}
        {failing.length > 0 && (
          <li>
            <b>Can fail:</b> a counterexample in the grid keeps {listOf(failing.map(methodLink))} from converging.
          </li>
        )}
        {errata > 0 && (
          <li>
            <b>Errata:</b> <a href={hashOf('false')}>{countText(errata, 'published statement')}</a> have a
            counterexample. Most are slips that leave the rate intact, and some need the usual reading of an assumption.
            The grid shows other statements, or corrected ones.
          </li>
        )}
      </ul>
    </section>
  );
}
