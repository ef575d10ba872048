/**
 * Displays the answer to a query such as "f(x) - f* <= ?": the inferred formula, and the worst cases that support it.
 */

import type { AskFound } from '../../session/askProtocol.ts';
import type { RunState } from '../engine.ts';
import { Figure } from '../figure/Figure.tsx';
import { numberText } from '../figure/scale.ts';
import type { PlottedSides } from '../figure/sides.ts';
import { Formula } from '../Math.tsx';
import { stepsText } from '../phrases.ts';

interface Props {
  readonly answer: AskFound;
  readonly run: RunState;
  /** Replaces the claim. */
  readonly use: (claim: string) => void;
}

/** Shows the answer, its evidence, and the worst case at each iteration. */
export function Inferred({ answer, run, use }: Props) {
  const { summary, claim, formulas, symbols, relaxation } = answer;
  const isCorrection = claim !== undefined && summary !== 'bound' && summary !== 'sharp';
  return (
    <section class="result-of" aria-label="Answer" data-says={summary}>
      <div>
        <div role="status">
          <h2 class={summary === 'false' ? 'no' : ''}>
            {(relaxation && RELAXED_HEADLINES[summary]) || HEADLINES[summary]}
          </h2>
        </div>
        <p>
          {meaningOf(answer)} {isCorrection && 'The inferred bound is:'}
        </p>
        <div class="inferred">
          {formulas.map((html) => (
            <Formula key={html} text={html} />
          ))}
        </div>
        {Object.entries(symbols).map(([symbol, definition]) => (
          <p key={symbol} class="small">
            {symbol}: {definition}
          </p>
        ))}
        {isCorrection && (
          <button type="button" class="link" onClick={() => use(claim)}>
            Use this
          </button>
        )}
        <Evidence answer={answer} run={run} />
      </div>
      {answer.worst.length > 1 && (
        <div>
          <Worst answer={answer} />
          <p class="small">
            {answer.attaining && `The worst-case function for ${stepsText(answer.attaining.k)}, and the`}
            {answer.attaining ? '' : 'The'} {relaxation ? 'upper bound on the' : 'exact'} worst case after each number
            of steps
            {answer.parameters && `, for ${answer.parameters}`}.
          </p>
        </div>
      )}
      {answer.best && <Best answer={answer} />}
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

/** A relaxation cannot show that a bound is tight. */
const RELAXED_HEADLINES: Partial<typeof HEADLINES> = { bound: 'Upper bound', sharp: 'Matches the relaxation' };

function meaningOf({ summary, failsAt, slack, why, best, relaxation }: AskFound): string {
  const value = relaxation ? 'the value of a relaxation' : 'the worst case over the function class';
  switch (summary) {
    case 'bound':
    case 'sharp':
      return `At every number of steps that was computed, ${value} equals this bound.`;
    case 'loose':
      return `It is up to ${numberText(slack!, 3)} times ${value}.`;
    case 'false':
      return `After ${stepsText(failsAt!)} some function in the class exceeds it.`;
    case 'inconclusive':
      return 'A computed worst case violates the bound, but no run was found that confirms this.';
    case 'numbers':
      return `The ${best ? 'best' : 'computed'} values themselves are the answer${why ? `: ${why}` : ''}.`;
  }
}

/** Lists the evidence for the formula, and what is still unproved. */
function Evidence({ answer: { points, tests, claim, only, relaxation }, run }: Omit<Props, 'use'>) {
  if (!claim) return null;
  return (
    <ul class="stages evidence">
      <li>fits {points - tests} computed values</li>
      {relaxation && <li class="is-inconclusive">they are upper bounds on the worst case: {relaxation}</li>}
      {tests > 0 && <li>predicts {tests} more that were held out</li>}
      {only && <li class="is-inconclusive">only for {only}</li>}
      {proofLine(run)}
      {run.region && <li class="is-inconclusive">not checked by Lean; boundlab prove --lean does that</li>}
    </ul>
  );
}

/**
 * Returns the list item about the proof. A proof was found if it has a `region`, the parameters for which it is valid.
 */
function proofLine({ region, unproved, busy }: RunState) {
  if (region)
    return <li>proved for {region.join(', ').replaceAll('>=', '≥').replaceAll('<=', '≤')}, in any dimension</li>;
  if (busy === 'proof') return <li class="is-inconclusive">searching for a proof for every k</li>;
  return <li class="is-inconclusive">not proved for every k{unproved && `: ${unproved}`}</li>;
}

/** Lists the optimal value of a parameter for each horizon. */
function Best({ answer: { best, parameters } }: { readonly answer: AskFound }) {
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
function Worst({ answer: { worst, summary, attaining, measure } }: { readonly answer: AskFound }) {
  const highlighted = worst.findIndex(({ k }) => k === attaining?.k);
  const bound = worst.map((worstCase) => worstCase.bound ?? worstCase.value);
  const sides: PlottedSides = {
    at: worst.map(({ k }) => k),
    measured: worst.map(({ value }) => value),
    bound,
    violated: worst.map(({ value }, i) => value > bound[i] * (1 + 1e-5)),
    runs: [],
    is: '<=',
    measure,
    index: 'steps k',
    isIndexLog: false,
    regionLabel: summary === 'false' ? undefined : 'excluded by the bound',
  };
  return (
    <Figure
      sides={sides}
      isGap={false}
      picture={highlighted < 0 ? undefined : attaining?.picture}
      markerIndex={highlighted < 0 ? worst.length - 1 : highlighted}
      summary={`The worst case after ${worst.map(({ k, value }) => `${k} steps: ${numberText(value)}`).join(', ')}`}
    />
  );
}
