/**
 * Displays a query of the Ask page, such as "f(x) - f* <= ?", and its answer.
 *
 * The prop `now` has the results that have arrived so far: the parsed query (`read`), the `answer` and the `proof`. In
 * the answer, `found` is the inferred formula with the worst cases that support it.
 */

import type { AskAnswer, AskFound } from '../../session/askProtocol.js';
import { CopyButton } from '../CopyButton.js';
import type { QueryState } from '../engine.js';
import { Figure } from '../figure/Figure.js';
import { numberText } from '../figure/scale.js';
import type { PlottedSides } from '../figure/sides.js';
import { Formula } from '../Math.js';
import { stepsText } from '../phrases.js';
import { linkHere } from '../route.js';

/** Shows the parsed query, with the answer substituted once there is one. */
export function Statement({ now: { read, answer, failure } }: { readonly now: QueryState }) {
  const statement = answer?.statement ?? read?.statement;
  const error = errorOf({ read, answer, failure });
  const summary = answer?.found?.summary;
  return (
    <div class={summary === 'false' ? 'read broken' : 'read'} aria-live="polite">
      {statement && (
        <>
          <p class="sentence" dangerouslySetInnerHTML={{ __html: statement.sentence }} />
          <div class={summary === 'bound' ? 'formula found' : 'formula'}>
            {statement.terms.map((term, i) => (
              <Formula key={i} class="term" text={term} />
            ))}
          </div>
          {statement.here && <p class="small here" dangerouslySetInnerHTML={{ __html: statement.here }} />}
        </>
      )}
      {error ? <p class="error">{error}</p> : !statement && <p class="waiting">Starting the engine…</p>}
    </div>
  );
}

const errorOf = ({ read, answer, failure }: QueryState): string | undefined => read?.error ?? answer?.error ?? failure;

interface Props {
  readonly text: string;
  readonly now: QueryState;
  /** Replaces the query. */
  readonly use: (text: string) => void;
}

/** Shows the answer, its evidence, and the worst case at each iteration. */
export function Result({ text, now, use }: Props) {
  const { answer } = now;
  if (errorOf(now)) return null;
  const found = answer?.found;
  return (
    <section class="result-of" aria-label="Answer" data-says={found?.summary}>
      <div>
        <div role="status">
          <h2 class={found?.summary === 'false' ? 'no' : ''}>
            {found ? HEADLINES[found.summary] : 'Computing exact worst cases…'}
          </h2>
        </div>
        {found && <p>{meaningOf(found)}</p>}
        {found?.claim && found.math && (found.summary === 'loose' || found.summary === 'false') && (
          <p class="sharp">
            The tight bound is <Formula text={found.math} />.{' '}
            <button type="button" class="link" onClick={() => use(withClaim(text, found.claim!))}>
              Use this
            </button>
          </p>
        )}
        {found && <Evidence found={found} now={now} />}
        {answer?.statement && (
          <div class="tools">
            <CopyButton text={answer.statement.latex}>Copy as LaTeX theorem</CopyButton>
            <CopyButton text={answer.statement.file}>Copy as theorem file</CopyButton>
            <CopyButton text={linkHere}>Copy link</CopyButton>
          </div>
        )}
      </div>
      {found && found.worst.length > 1 && (
        <div>
          <Worst found={found} />
          <p class="small">
            {found.attaining && `The worst-case function for ${stepsText(found.attaining.k)}, and the`}
            {found.attaining ? '' : 'The'} exact worst case after each number of steps
            {found.parameters && `, for ${found.parameters}`}.
          </p>
        </div>
      )}
      {found?.best && <Best found={found} />}
    </section>
  );
}

const HEADLINES: Readonly<Record<AskFound['summary'], string>> = {
  bound: 'Tight bound',
  sharp: 'Matches the worst case',
  loose: 'No counterexample found, but not tight',
  false: 'It is false',
  inconclusive: 'Inconclusive',
  numbers: 'No short formula',
};

function meaningOf({ summary, failsAt, slack, why, best }: AskFound): string {
  switch (summary) {
    case 'bound':
    case 'sharp':
      return 'At every number of steps that was computed, the worst case over the function class equals this bound.';
    case 'loose':
      return `It is up to ${numberText(slack!, 3)} times the worst case.`;
    case 'false':
      return `After ${stepsText(failsAt!)} some function in the class exceeds it.`;
    case 'inconclusive':
      return 'A computed worst case violates the bound, but no run was found that confirms this.';
    case 'numbers':
      return `The ${best ? 'best values' : 'worst cases'} themselves are the answer${why ? `: ${why}` : ''}.`;
  }
}

/** Lists the evidence for the formula, and what is still unproved. */
function Evidence({
  found: { points, tests, claim, only },
  now: { proof, busy },
}: {
  readonly found: AskFound;
  readonly now: QueryState;
}) {
  if (!claim) return null;
  return (
    <ul class="stages evidence">
      <li>fits {points - tests} exact worst cases</li>
      {tests > 0 && <li>predicts {tests} more that were held out</li>}
      {only && <li class="is-inconclusive">only for {only}</li>}
      {proofLine(proof, busy === 'proof')}
      {proof?.region && <li class="is-inconclusive">not checked by Lean; boundlab prove --lean does that</li>}
    </ul>
  );
}

/**
 * Returns the list item about the proof. A proof was found if it has a `region`, the parameters for which it is valid.
 */
function proofLine(proof: AskAnswer | undefined, isSought: boolean) {
  if (proof?.region)
    return <li>proved for {proof.region.join(', ').replaceAll('>=', '≥').replaceAll('<=', '≤')}, in any dimension</li>;
  if (isSought) return <li class="is-inconclusive">searching for a proof for every k</li>;
  return proof ? <li class="is-inconclusive">not proved for every k: {proof.unproved}</li> : null;
}

/** Lists the optimal value of a parameter for each horizon. */
function Best({ found: { best, parameters } }: { readonly found: AskFound }) {
  return (
    <div>
      <dl class="best">
        {best!.map(({ k, value }) => (
          <div key={k}>
            <dt>for {stepsText(k)}</dt>
            <dd>{numberText(value, 4)}</dd>
          </div>
        ))}
      </dl>
      {parameters && <p class="small">Where {parameters}.</p>}
    </div>
  );
}

/** Plots the worst case and the queried bound against the iterations. */
function Worst({ found: { worst, summary, attaining } }: { readonly found: AskFound }) {
  const highlighted = worst.findIndex(({ k }) => k === attaining?.k);
  const bound = worst.map((one) => one.bound ?? one.value);
  const sides: PlottedSides = {
    at: worst.map(({ k }) => k),
    measured: worst.map(({ value }) => value),
    bound,
    violated: worst.map(({ value }, i) => value > bound[i] * (1 + 1e-5)),
    runs: [],
    is: '<=',
    index: 'steps k',
    isIndexLog: false,
    never: summary === 'false' ? undefined : 'excluded by the bound',
  };
  return (
    <Figure
      sides={sides}
      isGap={false}
      picture={highlighted < 0 ? undefined : attaining?.picture}
      ball={highlighted < 0 ? worst.length - 1 : highlighted}
      summary={`The worst case after ${worst.map(({ k, value }) => `${k} steps: ${numberText(value)}`).join(', ')}`}
    />
  );
}

/** Replaces the claim in the text of a query. */
function withClaim(text: string, claim: string): string {
  const lines = text.split('\n');
  const at = lines.findLastIndex((line) => /<=|>=|≤|≥|\\leq?/.test(line));
  return at < 0 || lines.length === 1 ? `${text}\n${claim}` : lines.with(at, claim).join('\n');
}
