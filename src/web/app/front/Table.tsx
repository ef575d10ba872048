/** A table of theorems. */

import type { RateEntry, TheoremSummary } from '../../data/data.ts';
import { breaksLabel, rateOf, tightnessLabel } from '../claimLabels.ts';
import { Formula } from '../Math.tsx';
import { hashOf } from '../route.ts';

interface Props {
  readonly theorems: readonly TheoremSummary[];
  readonly rates: readonly RateEntry[];
}

/** Each row has the title, the bound, its tightness, and an assumption without which it fails. */
export function Table({ theorems, rates }: Props) {
  return (
    <table class="theorems">
      <thead>
        <tr>
          <th scope="col">Result</th>
          <th scope="col">The bound</th>
          <th scope="col">How tight</th>
          <th scope="col">What breaks it</th>
        </tr>
      </thead>
      <tbody>
        {theorems.map((theorem) => (
          <Row key={theorem.id} theorem={theorem} rate={rateOf(rates, theorem.id, theorem.claim)} />
        ))}
      </tbody>
    </table>
  );
}

function Row({ theorem, rate }: { readonly theorem: TheoremSummary; readonly rate?: RateEntry }) {
  const { id, title, summary, tier, math, claim, state } = theorem;
  const breaks = breaksLabel(claim);
  return (
    <tr>
      <td>
        <a class="name" href={hashOf('theorem', id)}>
          {title}
        </a>
        {tier === 'supplement' && <small> (supplement)</small>}
        <p>{summary}</p>
      </td>
      <td class="formula">
        <Formula text={math} />
      </td>
      <td class="tight">
        {state === 'wrong' ? <span class="refuted">failed its check</span> : <span>{tightnessLabel(claim, rate)}</span>}
        {state === 'refuted' && (
          <p class="refuted">The theorem refutes a {theorem.claimedIn ? 'published claim' : 'common belief'}.</p>
        )}
      </td>
      <td class={breaks ? 'breaks' : ''}>{breaks}</td>
    </tr>
  );
}
