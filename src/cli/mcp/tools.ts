import { z } from 'zod';
import { SHAPES } from '../../diagnostics/schedules/shapes.js';
import type { Tool } from './protocol.js';

/** A theorem that checks, with every kind of line that most theorems need. A test checks it as it stands here. */
export const EXAMPLE = `import { theorem } from 'boundlab';

export default theorem({
  title: 'Gradient descent, convex',
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: 'x+ = x - eta*∇f(x)',
  parameters: { eta: '(0, 1/L]' },
  claim: 'gap <= D^2 / (2*eta*k) when k >= 1',
  mutants: { 'L*D^2 / (k + 1)^2': 'an accelerated rate' },
});`;

const LANGUAGE = `A theorem is a text like this one:

${EXAMPLE}

- claim: LEFT <= RIGHT (also >=, =), at every step k. LEFT: gap = f(x_k)-f*, dist = |x_k-x*|, distSquared, gradNorm, gradSquared, \
bestGap, leastGradSquared (least so far), avgGap (of the average iterate), meanGradSquared; with noise 'E[gap] <= ...' or 'P[gap <= ...] >= 1 - delta'; 'gap0' at the start, 'gapPrev' one step before.
- RIGHT may use k, T (steps planned), D = |x_0-x*|, Delta = f(x_0)-f*, the letters of assumes and parameters, sqrt, log, exp, min, max, *, /, ^.
- assumes: convex, strongly-convex(mu), smooth(L), lipschitz(G), pl(mu), minimizer, bounded-below, quadratic; for noise unbiased, bounded-variance(sigma2); or written out: '|∇f(x)| <= G'.
- parameters: a range '(0, 1/L]', a set '{0.1, 0.5}' or a formula '1/L'. The step size is eta.
- method: lines as papers write them, ['x+ = y - eta*∇f(y)', 'y+ = x+ + beta*(x+ - x)'], or their LaTeX; x- is the x before, g(x) a stochastic gradient, \
prox(eta*h, x) a proximal step. Or one of the library, imported by its name: stochasticGradientDescent, nesterov, heavyBall, projectedSubgradient, proximalPoint and more; \
gradientDescent({ eta: '1/(L*sqrt(k + 1))' }) for a step size of one's own.
- parameters has a range or a formula for every letter that the lines leave open.
- mutants: optional false variants of the bound, which must be refuted; they show that the test is able to fail.
An unknown word is answered with the right one.`;

const THEOREM = z
  .string()
  .min(1)
  .max(50_000)
  .describe('The id of a theorem, such as gd/pl-linear, or the text of one, as `check` describes it');
const CLAIM = z.number().int().min(0).optional().describe('Which claim, counted from 0, where there are several');
const PART = z.number().min(0).max(1).optional();

/** What an assistant is told of each tool, and what each takes. */
export const TOOLS = {
  find: {
    title: 'Find theorems',
    description:
      'Finds theorems on optimization for deep learning in the handbook: by words, by what holds in a setting, or by both. Gives ids, claims and assumptions.',
    input: {
      words: z.string().max(200).optional().describe('Such as "heavy ball", "learning rate decay", "SGD last iterate"'),
      setting: z
        .array(z.string().max(60))
        .max(20)
        .optional()
        .describe('What holds, such as ["convex", "smooth"]: finds the theorems that apply there'),
      limit: z.number().int().min(1).max(50).default(8),
    },
  },
  state: {
    title: 'State a theorem, with its evidence',
    description:
      'One theorem of the handbook: claims (also in LaTeX), assumptions with definitions, sources, and a verdict made now, with exact worst cases beside the bound. Cite from this, not from memory.',
    input: { id: z.string().max(200).describe('An id that `find` gives, such as gd/pl-linear') },
  },
  check: {
    title: 'Check a theorem',
    description: `Judges a theorem: tries it on many certified problems, searches for a counterexample, and compares it with the exact worst case. A false bound comes back with the smallest instance that breaks it. To test a bound that someone states in words, write it as a text.\n\n${LANGUAGE}`,
    input: { theorem: THEOREM, seed: z.number().int().min(0).default(1) },
  },
  worst_case: {
    title: 'Exact worst case',
    description:
      'The exact worst case of a claim after some steps, over all functions of its class, with a function that attains it: tells whether a bound is tight, or by what factor it is loose. Seconds up to 10 steps, more beyond.',
    input: {
      theorem: THEOREM,
      steps: z.number().int().min(0).max(100).default(5),
      set: z
        .record(z.string(), z.number())
        .optional()
        .describe('Constants and parameters, such as {"L": 1, "eta": 0.5}'),
      claim: CLAIM,
    },
  },
  ask: {
    title: 'Find the sharp bound or the best step',
    description:
      "Finds a formula that is not known: write `?` for the bound, as in claim: 'gap <= ?', for its constant, 'gap <= ?*L*D^2/k', or for the step size, method: 'x+ = x - ?*∇f(x)'; ?_k is one for each step, a schedule. Answers with the sharp formula, the exact worst cases it equals, and a proof for every k where there is one. Of a theorem without `?` it tells whether its bound can be better. Takes seconds to a minute.",
    input: { theorem: THEOREM, claim: CLAIM },
  },
  prove: {
    title: 'Prove a theorem',
    description:
      'A proof for every number of steps and any dimension: a potential that never grows, checked in exact arithmetic, with the argument in LaTeX. Gives the one that is known, or looks for one, which can take a minute.',
    input: { theorem: THEOREM, claim: CLAIM },
  },
  schedule: {
    title: 'Judge a learning-rate schedule',
    description:
      'What a learning-rate schedule costs against the best one, exactly, for the last iterate of SGD on convex functions: of a named schedule, of the rates of a run, or of all named ones to compare.',
    input: {
      name: z.enum(Object.keys(SHAPES) as [string, ...string[]]).optional(),
      rates: z.array(z.number()).max(20_000).optional().describe('Learning rates in the order of the run'),
      steps: z.number().int().min(1).max(100_000).default(1000).describe('Length of a named schedule'),
      warmup: PART.describe('Part of the run with rising rates'),
      cooldown: PART.describe('Part of the run that wsd decays over'),
      floor: PART.describe('Part of the peak that a decay ends at'),
      power: z.number().positive().optional().describe('Of polynomial decay'),
    },
  },
} as const satisfies Record<Tool, { title: string; description: string; input: z.ZodRawShape }>;
