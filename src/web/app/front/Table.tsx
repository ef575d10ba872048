/** A table of claims. */

import { inlineMath, type RateEntry } from '../../data/data.ts';
import { breaksLabel, rateOf, tightnessLabel } from '../claimLabels.ts';
import { Formula } from '../Math.tsx';
import { upper } from '../phrases.ts';
import { claimHash } from '../route.ts';
import type { Result } from './search.ts';

/** Each row has the title and the credit, the bound, its tightness, and an assumption without which it fails. */
export function Table({
  results,
  rates,
}: {
  readonly results: readonly Result[];
  readonly rates: readonly RateEntry[];
}) {
  return (
    <table class="theorems">
      <thead>
        <tr>
          {['Result', 'The bound', 'How tight', 'What breaks it'].map((heading) => (
            <th key={heading} scope="col">
              {heading}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {results.map((result) => (
          <Row key={`${result.theorem.id} ${result.claim.index}`} {...result} rates={rates} />
        ))}
      </tbody>
    </table>
  );
}

function Row({ theorem, claim, place, rates }: Result & { readonly rates: readonly RateEntry[] }) {
  const { id, title, summary, tier, state } = theorem;
  const breaks = breaksLabel(claim);
  const tightness = tightnessLabel(claim, rateOf(rates, id, claim, place));
  return (
    <tr>
      <td>
        <a class="name" href={claimHash(theorem, claim, place)}>
          {title}
        </a>
        {tier === 'supplement' && <small> (supplement)</small>}
        <p>{claim.index > 0 && claim.summary && !claim.published ? upper(claim.summary) : summary}</p>
        <p class="small">{upper(claim.credit)}.</p>
      </td>
      <td class="formula">
        <Formula text={inlineMath(claim)} />
      </td>
      <td class="tight" data-column="How tight: ">
        {state === 'wrong' ? <span class="refuted">failed its check</span> : <span>{tightness}</span>}
        {state === 'refuted' && (
          <p class="refuted">The theorem refutes a {theorem.claimedIn ? 'published claim' : 'common belief'}.</p>
        )}
      </td>
      <td class={breaks && 'breaks'} data-column={breaks && 'What breaks it: '}>
        {breaks}
      </td>
    </tr>
  );
}
