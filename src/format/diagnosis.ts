/** Formats the result of `diagnose` as text. */
import type { Diagnosis, Finding } from '../api/diagnose.js';
import { COLUMNS, formatNumber, formatRows, joinSections, type LabeledRow, plural, wrap } from '../common/layout.js';

const NAMES = { convex: 'convex', smooth: 'smooth', pl: 'PL inequality', 'bounded-variance': 'variance of a row' };

const short = (value: number): string => formatNumber(value, 3);

/** Rounds to three digits in the direction that keeps a one-sided bound true. */
function rounded(value: number, side: Finding['side']): string {
  const unit = 10 ** (Math.floor(Math.log10(value)) - 2);
  return short(unit * (side === 'at least' ? Math.floor : Math.ceil)(value / unit));
}

/** Formats the findings, and what they mean for a guarantee. */
export function explainDiagnosis(result: Diagnosis): string {
  const { findings, loss, stepSize } = result;
  const method = stepSize === undefined ? '' : ` of gradient descent with step size ${short(stepSize)}`;
  const rows = findings.map(
    (finding): LabeledRow => [`${NAMES[finding.assumption].padEnd(19)}${finding.status}`, evidence(finding)],
  );
  return joinSections([
    [`${plural(loss.length - 1, 'iteration')}${method}; loss ${short(loss[0])} -> ${short(loss.at(-1)!)}`],
    formatRows(rows, 0),
    conclusions(result).flatMap((text) => wrap(text, COLUMNS)),
  ]);
}

function evidence({ assumption, symbol, side, value, declared, excess, margin, step }: Finding): string {
  if (assumption === 'convex')
    return excess === undefined
      ? 'no point was found above a chord'
      : `near step ${step}, f is ${short(excess)} above a chord (${formatNumber(margin!, 2)} times the allowance for rounding)`;
  const claim = declared === undefined ? '' : `; you declared ${formatNumber(declared)}`;
  if (value === undefined) return `the run gives no bound on ${symbol}${claim}`;
  return `${symbol} is ${side} ${rounded(value, side)} (step ${step})${claim}`;
}

function conclusions({ jumpStep, stepSize, conditionalBound, leastGradSquared }: Diagnosis): string[] {
  const general = [
    ...(jumpStep === undefined
      ? []
      : [`The gradient jumps near step ${jumpStep}: bisection keeps raising the bound on L.`]),
    'No guarantee: a run cannot bound L from above, and "not refuted" is not evidence.',
  ];
  if (!conditionalBound) return general;
  const { id, L, applies, values } = conditionalBound;
  return [
    ...general,
    applies
      ? `If L were ${rounded(L, 'at least')} (and f >= 0), ${id} would give min |∇f|^2 <= ${short(values.at(-1)!)}. The run reached ${short(leastGradSquared.at(-1)!)}.`
      : `${id} does not apply to this run: it needs a step size below 2/L, which is at most ${rounded(2 / L, 'at most')}, and this one is ${short(stepSize!)}.`,
  ];
}
