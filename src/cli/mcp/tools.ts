/** Describes the MCP tools and the theorem language to an AI assistant. */

import { z } from 'zod';
import { EXAMPLES } from '../../api/examples.js';
import { SCHEDULE_NAMES } from '../../api/schedule.js';
import type { Tool } from './protocol.js';

const exampleLines = EXAMPLES.map(({ name: _, ...json }) => JSON.stringify(json));

const LANGUAGE = `Write a theorem as a JSON object. Start from the nearest of these examples:

${exampleLines.join('\n')}

- claim: LEFT <= RIGHT (or >=, =), for every iteration k. LEFT is a formula such as f(x) - f*, or one of: gap = f(x_k)-f*, dist = |x_k-x*|, distSquared, gradNorm, gradSquared, \
bestGap, leastGradSquared (minimum so far), avgGap (gap of the average iterate), meanGradSquared. With noise, write 'E[gap] <= ...' or 'P[gap <= ...] >= 1 - delta'. 'gap0' is the initial value and 'gap_{k-1}' the previous one.
- RIGHT may use k, T (the horizon), D = |x_0-x*|, Delta = f(x_0)-f*, the constants in assumes, the parameters, sqrt, log, exp, min, max, *, / and ^.
- assumes: convex, strongly-convex(mu), smooth(L), lipschitz(G), pl(mu), minimizer, bounded-below, quadratic; for noise, unbiased and bounded-variance(sigma2); or an inequality such as '|∇f(x)| <= G'.
- method: the update rule, as in ['x+ = y - eta*∇f(y)', 'y+ = x+ + beta*(x+ - x)'], or in LaTeX. x- is the previous iterate, g(x) a stochastic gradient, \
and prox(eta*h, x) a proximal step. Or name a built-in method: stochasticGradientDescent, nesterov, heavyBall, projectedSubgradient, proximalPoint and others; \
{"name": "gradientDescent", "with": {"eta": "1/(L*sqrt(k + 1))"}} sets the step size.
- parameters: a range '(0, 1/L]', a set '{0.1, 0.5}' or a formula '1/L' for a free symbol of the update rule.
- A statement from a paper can keep its LaTeX and its symbols (double each backslash): copy the update rule and the claim, list its definitions and conditions \
as in where: ['eta <= 1/beta', 'R = |w_0 - w*|'], and write assumes: ['convex', 'beta-smooth']. A lemma about functions has no method. Compare the reading in the answer with the source.
- mutants (optional): deliberately false variants of the bound, as in {"L*D^2/(k + 1)^2": "an accelerated rate"}. They must be refuted, which shows that the test is able to fail.
An error has either corrections that get past it, or the nearest example.`;

const MAX_THEOREM_LENGTH = 50_000;

/** The sandboxed process validates the fields, so that the errors are those of every other front end. */
const THEOREM = z
  .union([z.string().min(1).max(200), z.record(z.string(), z.unknown())])
  .refine((json) => JSON.stringify(json).length <= MAX_THEOREM_LENGTH, `more than ${MAX_THEOREM_LENGTH} characters`)
  .describe('An id returned by `find`, such as gd/pl-linear, or an object as described under `check`');
const CLAIM = z.number().int().min(0).optional().describe('The index of the claim, from 0, if the theorem has several');
const FRACTION = z.number().min(0).max(1).optional();

/** The description and the input schema of each tool. */
export const TOOLS = {
  find: {
    title: 'Find theorems',
    description:
      'Searches the handbook of convergence theorems by keywords, by assumptions, or by both. Returns the ids, claims and assumptions of the matches.',
    input: {
      words: z
        .string()
        .max(200)
        .optional()
        .describe('Keywords, such as "heavy ball", "learning rate decay", "SGD last iterate"'),
      setting: z
        .array(z.string().max(60))
        .max(20)
        .optional()
        .describe('Assumptions, such as ["convex", "smooth"]: finds the theorems that apply under them'),
      limit: z.number().int().min(1).max(50).default(8),
    },
  },
  state: {
    title: 'State a theorem with its evidence',
    description:
      'Returns one theorem of the handbook: its claims (also in LaTeX), its assumptions with their definitions, its sources, the result of checking it now, and a few worst-case values next to the bound. Cite from this rather than from memory. For a theorem of your own, it returns only how the theorem is read.',
    input: { theorem: THEOREM },
  },
  check: {
    title: 'Check a theorem',
    description: `Searches for a counterexample to a theorem with random tests, an adversarial search and performance estimation (PEP). The verdict "violated" comes with a counterexample. The verdict "holds" means only that none was found, unless the explanation starts with PROVED.\n\n${LANGUAGE}`,
    input: { theorem: THEOREM, seed: z.number().int().min(0).default(1) },
  },
  worst_case: {
    title: 'Compute the worst case (PEP)',
    description:
      'Solves the performance estimation problem (PEP) of a claim: its worst case over the whole function class after a fixed number of iterations, with a function that attains it. Shows whether a bound is tight, or by what factor it is loose. The result is numerical, and the verdict applies to that horizon and those parameter values only. Takes seconds for up to 10 iterations, and longer for more.',
    input: {
      theorem: THEOREM,
      steps: z.number().int().min(0).max(100).default(5),
      set: z
        .record(z.string(), z.number())
        .optional()
        .describe('Values of constants and parameters, such as {"L": 1, "eta": 0.5}'),
      claimIndex: CLAIM,
    },
  },
  ask: {
    title: 'Infer a tight bound or the best step size',
    description:
      "Infers a formula from PEP values. Write `?` for the bound (claim: 'gap <= ?'), for its constant ('gap <= ?*L*D^2/k') or for the step size (method: 'x+ = x - ?*∇f(x)'); `?_k` requests a step-size schedule. Returns the formula and its evidence; only the status 'proved' holds for every k. For a theorem without `?`, it compares the stated bound with the inferred one. Takes seconds to a minute.",
    input: { theorem: THEOREM, claimIndex: CLAIM },
  },
  prove: {
    title: 'Prove a theorem',
    description:
      'Proves a claim for every iteration count and every dimension with a Lyapunov (potential) function, checked in exact arithmetic, and returns the argument in LaTeX. Checks the proof in the theorem if there is one, and otherwise searches for one, which can take a minute. A failed search does not mean that the claim is false.',
    input: { theorem: THEOREM, claimIndex: CLAIM },
  },
  schedule: {
    title: 'Evaluate a learning-rate schedule',
    description:
      'Compares the worst-case bound of a learning-rate schedule with that of linear decay, for the last iterate of (stochastic) subgradient descent on convex Lipschitz functions. Give a named schedule, a list of learning rates, or neither to compare all named schedules.',
    input: {
      name: z.enum(SCHEDULE_NAMES as [string, ...string[]]).optional(),
      rates: z.array(z.number()).max(20_000).optional().describe('The learning rate of each iteration'),
      steps: z
        .number()
        .int()
        .min(1)
        .max(100_000)
        .default(1000)
        .describe('The number of iterations of a named schedule'),
      warmup: FRACTION.describe('The fraction of the run with linear warmup'),
      cooldown: FRACTION.describe('The fraction of the run over which wsd decays'),
      finalLrFraction: FRACTION.describe('The final learning rate as a fraction of the peak'),
      power: z.number().positive().optional().describe('The exponent of polynomial decay'),
    },
  },
} as const satisfies Record<Tool, { title: string; description: string; input: z.ZodRawShape }>;
