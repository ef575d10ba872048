import { read } from '../../language/untyped/parser.js';
import { replaced, type Tree } from '../../language/untyped/tree.js';
import { FORMATS } from './floatPrecision.js';
import { isGradient, type OptimizerText } from './openRun.js';

/** What a training step does to a gradient before its optimizer sees it, with a number that it has for it. */
interface Treatment {
  readonly gradient: Tree;
  readonly settings: Readonly<Record<string, number>>;
  /** How a loop comes to do that. */
  readonly cause: string;
}

const treatment = (text: string, cause: string, settings: Treatment['settings'] = {}): Treatment => ({
  gradient: read(text),
  settings,
  cause,
});

/** As clip_grad_norm_ of PyTorch has it. */
const shortened = (g: string): string => `min(1, limit/(|${g}| + 0.000001))`;
/** By which a GradScaler multiplies the loss, until one overflows or 2000 steps have passed. */
const SCALE = 2 ** 16;

const TREATMENTS: readonly Treatment[] = [
  treatment(`${SCALE}*g(x)`, 'the loss is scaled, but the gradients are never unscaled'),
  treatment('batches*g(x)', 'gradients of several batches are summed, not averaged', { batches: 4 }),
  treatment('sum_{j<=k} g(x_j)', 'gradients are never reset to 0'),
  treatment(`g(x)*${shortened('g(x)')}`, 'gradients are clipped by norm', { limit: 1 }),
  treatment('max(-limit, min(limit, g(x)))', 'each entry of a gradient is clipped', { limit: 1 }),
  treatment('g(x) + penalty*x', 'weight decay is added to the gradient', { penalty: 0.01 }),
  treatment(`g(x)*${shortened(`${SCALE}*g(x)`)}`, 'gradients are clipped before they are unscaled', { limit: 1 }),
  treatment(
    `batches*g(x)*${shortened('batches*g(x)')}`,
    'gradients of several batches are summed, not averaged, and then clipped',
    {
      batches: 4,
      limit: 1,
    },
  ),
  treatment(`g(x)*${shortened('g(x)')} + penalty*x`, 'gradients are clipped, and then weight decay is added', {
    limit: 1,
    penalty: 0.01,
  }),
  treatment(
    `(g(x) + penalty*x)*${shortened('g(x) + penalty*x')}`,
    'weight decay is added to gradients, and clipped with them',
    {
      limit: 1,
      penalty: 0.01,
    },
  ),
  ...[FORMATS.bfloat16, FORMATS.float16].map(
    ({ name }): Treatment => ({
      gradient: { ...read('sign(g(x))'), name },
      settings: {},
      cause: `gradients pass through ${name}`,
    }),
  ),
];

/** How a loop comes to treat its gradients so. */
export const causeOf = (gradient: Tree): string | undefined =>
  TREATMENTS.find((one) => one.gradient === gradient)?.cause;

/** A text with gradients that are treated first, in each of the ways that people have. */
export function treated(text: OptimizerText): OptimizerText[] {
  const { gradient: before } = text;
  return TREATMENTS.flatMap(({ gradient, settings }) => {
    if (Object.keys(settings).some((name) => name in text.settings)) return [];
    const whole = before ? replaced(gradient, (part) => (isGradient(part) ? before : undefined)) : gradient;
    return [{ ...text, gradient: whole, settings: { ...text.settings, ...settings } }];
  });
}
