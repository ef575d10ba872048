/**
 * Checks that an update rule either produces the iterates that are computed by hand here, or is rejected with a hint.
 */

import { on, theorem } from 'boundlab';
import { quadratic, tiltedQuadratics } from 'boundlab/scenarios';
import { describe, expect, it } from 'vitest';
import { huber } from '../../../scenarios/convex/huber.ts';
import { check } from '../../../src/api/check.ts';
import { simulateTestCase } from '../../../src/api/experiments/simulateTestCase.ts';
import { worstCase } from '../../../src/api/worstCase.ts';
import { BoundlabError } from '../../../src/common/errors.ts';
import { formulaText } from '../../../src/language/print/formula.ts';
import type { Theorem } from '../../../src/model/definitions/theorem.ts';
import { textsOf } from '../../../src/model/problems/assumption.ts';
import { theoremFromJson } from '../../../src/model/reader/json.ts';

const CONVEX = ['convex', 'smooth(L)', 'minimizer'];
const STRONGLY_CONVEX = ['strongly-convex(mu)', 'smooth(L)', 'minimizer'];
const GD = 'x+ = x - 0.25*∇f(x)';
const SPECTRUM = [2, 1, 0.5];
const START = [1, -2, 3];

type Spec = Record<string, unknown>;
const build = (spec: Spec): Theorem => theorem({ assumes: STRONGLY_CONVEX, claim: 'gap <= Delta', ...spec } as never);

/** Both sides of the claim at step k. By default f = x_1^2 + x_2^2/2 + x_3^2/4 from (1, -2, 3), so L = 2. */
function sidesAt(k: number, spec: Spec): { left: number; right: number } {
  const tried = on(quadratic({ spectrum: SPECTRUM, start: START }), { T: 4 });
  const { rows } = simulateTestCase(build({ examples: tried, ...spec }), { tight: true });
  return rows.find(({ at }) => at.k === k)!.claims[0] as never;
}

function errorOf(action: () => unknown): string {
  try {
    return `accepted: ${JSON.stringify(action())}`;
  } catch (error) {
    if (error instanceof BoundlabError) return error.message;
    throw error;
  }
}

/** One step in one coordinate with curvature a. The state holds the other variables. */
type Step = (x: number, a: number, state: Record<string, number>, k: number) => number;

/** The gap after three steps of a method that treats the coordinates separately. */
function gapByHand(step: Step): number {
  return SPECTRUM.reduce((sum, a, i) => {
    const state = { zero: 0, second: 0, point: START[i] };
    const end = [0, 1, 2].reduce((x, k) => step(x, a, state, k), START[i]);
    return sum + (a * end ** 2) / 2;
  }, 0);
}

const descent: Step = (x, a) => x - (a * x) / 4;
const momentum: Step = (x, a, s) => x - (s.zero = s.zero / 2 + a * x) / 4;
const nesterov: Step = (x, a, s) => {
  const next = s.point - (a * s.point) / 4;
  s.point = next + (next - x) / 2;
  return next;
};
const proximal =
  (size: number): Step =>
  (x, a) =>
    x / (1 + size * a);

describe('an update rule', () => {
  it.each<[string, Step]>([
    ['x+ = prox(0.1*f/L, x)', proximal(0.05)],
    ['x+ = prox(f/L*3, x)', proximal(1.5)],
    ['x+ = prox(2*(f/4)/L, x)', proximal(0.25)],
    ['x+ = prox(f*3*2, x)', proximal(6)],
    ['x_{k+1} = \\mathrm{prox}_{\\frac{3 f}{L}}(x_k)', proximal(1.5)],
    ['x+ = x - 0.5*∇f(x+)', proximal(0.5)],
    ['x+ = argmin_u (3*f(u) + |u - x|^2/(2*0.5))', proximal(1.5)],
    ['w+ = w - ∇f(w)/4', descent],
    ['theta+ = theta - ∇f(theta)/4', descent],
    ['θ_{t+1} = θ_t - 0.25∇f(θ_t)', descent],
    ['w^{k+1} = w^k - 0.25*∇f(w^k)', descent],
    ['\\theta_{t+1} = \\theta_t - \\frac{1}{2L} \\nabla f(\\theta_t)', descent],
    ['\\mathbf{w}_{t+1} = \\mathbf{w}_t - \\frac{1}{4} \\nabla f(\\mathbf{w}_t)', descent],
    ['beta+ = beta - ∇f(beta)/4', descent],
    ['v+ = v/2 + ∇f(theta); theta+ = theta - v+/4', momentum],
    ['v+ = v/2 + ∇f(x); x+ = x - v+/4', momentum],
    ['buf = buf/2 + ∇f(x); x+ = x - buf/4', momentum],
    ['u0 = 0; u+ = u/2 + ∇f(x); x+ = x - u+/4', momentum],
    ['m0 = 0; m = m/2 + ∇f(x); x+ = x - m/4', momentum],
    ['p_{k+1} = p_k/2 - ∇f(x_k)/4; x_{k+1} = x_k + p_{k+1}', momentum],
    ['x_{k+1} = x_k - \\tfrac14 \\nabla f(x_k) + \\tfrac12 (x_k - x_{k-1})', momentum],
    ['w+ = w - ∇f(w)/4 + (w - w-)/2', momentum],
    ['x+ = y - ∇f(y)/4; y+ = x+ + (x+ - x)/2', nesterov],
    ['p0 = x0; x+ = p - ∇f(p)/4; p+ = x+ + (x+ - x)/2', nesterov],
    ['q = x + (x - x-)/2; x+ = q - ∇f(q)/4', nesterov],
    ['v+ = v/2 - ∇f(x + v/2)/4; x+ = x + v+', nesterov],
    ['m+ = m/2 + ∇f(x) + x/10; x+ = x - m+/4', (x, a, s) => momentum(x, a + 0.1, s, 0)],
    ['z+ = z - ∇f(z)/4; x+ = (k*x + z+)/(k + 1)', (x, a, s, k) => (k * x + (s.point *= 1 - a / 4)) / (k + 1)],
    ['s0 = 0.5; s = s/2; x+ = x - s*∇f(x)', (x, a, _, k) => x - (a * x) / 2 ** (k + 2)],
    ['s0 = 1; s+ = s/2; s+ = s+/2; x+ = x - s-*∇f(x)/4', (x, a, _, k) => x - (a * x) / 4 ** Math.max(k, 1)],
    ['x+ = x - ∇f(x)/2; x+ = (x + x+)/2', descent],
    ['x+ = x - ∇f(x)/4; x+ = x+ + (x - x-)/2', momentum],
    ['y = x; 2 times: y = y - ∇f(y)/4; x+ = y', (x, a) => x * (1 - a / 4) ** 2],
    ['\\eta_k = \\frac{1}{L (k+1)}; x_{k+1} = x_k - \\eta_k \\nabla f(x_k)', (x, a, _, k) => x - (a * x) / (2 * k + 2)],
    ['x+ = x - min(9, 9, 9, 9, 9, 9, 9, 9, 0.25)*∇f(x)', descent],
    ['x+ = x - max(∇f(x), -1, x)/4', (x, a) => x - Math.max(a * x, -1, x) / 4],
    ['x+ = x - min(max(∇f(x), -1), 1)/4', (x, a) => x - Math.min(Math.max(a * x, -1), 1) / 4],
    ['x+ = x - tanh(∇f(x))/4', (x, a) => x - Math.tanh(a * x) / 4],
    ['x+ = x - mod(∇f(x), 0.7)/4', (x, a) => x - (a * x - 0.7 * Math.floor((a * x) / 0.7)) / 4],
    ['x+ = x - ∇f(x)^3/40', (x, a) => x - (a * x) ** 3 / 40],
    ['x+ = x - 0.3*sign(∇f(x))', (x) => x - 0.3 * Math.sign(x)],
    ['x^{k+1} = x^k - (0.5)^k*∇f(x^k)/4', (x, a, _, k) => x - (0.5 ** k * a * x) / 4],
    ['x+ = x - ∇²f(x)^2*∇f(x)/16', (x, a) => x - (a ** 3 * x) / 16],
    ['x+ = x - ∇loss(x)/4', descent],
    ['x+ = x - ∇_x f(x)/4', descent],
    ['\\theta_{t+1} = \\theta_t - \\nabla_\\theta f(\\theta_t)/4', descent],
    ['x_{k+1} = x_k - \\eta_k \\nabla f(x_k); \\eta_k = \\frac{1}{L (k+1)}', (x, a, _, k) => x - (a * x) / (2 * k + 2)],
    ['x_k = x_{k-1} - ∇f(x_{k-1})/4', descent],
    ['u+ = u/2 + ∇f(x); x+ = x - u+/4', momentum],
    ['m_t = m_{t-1}/2 + ∇f(x_{t-1}); x_t = x_{t-1} - m_t/4', momentum],
    ['m+ = m/2 + ∇f(x); x+ = x - m^{k+1}/4', momentum],
    ['z+ = z + ∇f(x); x+ = x0 - z+/4', descent],
    ['x+ = v - ∇f(v)/4; v+ = x+ + (x+ - x)/2', nesterov],
    ['w+ = w + ∇f(x)^2; x+ = x - ∇f(x)/sqrt(w+)/4', (x, a, s) => x - (a * x) / Math.sqrt((s.zero += (a * x) ** 2)) / 4],
    ['x+ = x - (x > 0)/4', (x) => x - Number(x > 0) / 4],
    ['x+ = x - ∇²f(x)*(∇²f(x)*∇f(x))/16', (x, a) => x - (a ** 3 * x) / 16],
    [
      'm+ = 0.9*m + 0.1*∇f(θ); v+ = 0.99*v + 0.01*∇f(θ)^2; θ+ = θ - 0.1*m+/(1 - 0.9^(k + 1))/(sqrt(v+/(1 - 0.99^(k + 1))) + 0.001)',
      (x, a, s, k) => {
        s.zero = 0.9 * s.zero + 0.1 * a * x;
        s.second = 0.99 * s.second + 0.01 * (a * x) ** 2;
        return x - (0.1 * s.zero) / (1 - 0.9 ** (k + 1)) / (Math.sqrt(s.second / (1 - 0.99 ** (k + 1))) + 0.001);
      },
    ],
  ])('computes %s', (method, step) => {
    const assumes = [...STRONGLY_CONVEX, 'proximable'];
    expect(sidesAt(3, { assumes, method }).left).toBeCloseTo(gapByHand(step), 10);
  });

  it.each([
    ['x+ = prox(3*f/L, x)', 1 / 4],
    ['x+ = x - min(9, 9, 9, 9, 9, 9, 9, 9, 0.5)*∇f(x)', 0.5],
    ['v+ = v/2 + ∇f(x); x+ = x - v+/4', 0.75],
  ])('takes the step %s from 1 to %f on x^2/2', (method, expected) => {
    const tried = on(quadratic({ spectrum: [1], start: [1] }), { T: 1 });
    const spec = { assumes: [...STRONGLY_CONVEX, 'proximable'], method, claim: 'dist <= D', examples: tried };
    expect(sidesAt(1, spec).left).toBeCloseTo(expected, 12);
  });

  it.each([
    ['|∇f(x)|_1', 5.5],
    ['|∇f(x)|_inf', 2],
    ['|∇f(x)|', Math.hypot(2, 2, 1.5)],
  ])('divides a Polyak step by the square of %s', (norm, length) => {
    const size = 5.25 / length ** 2;
    const expected = SPECTRUM.reduce((sum, a, i) => sum + (a * (START[i] * (1 - size * a)) ** 2) / 2, 0);
    expect(sidesAt(1, { method: `x+ = x - (f(x) - f*)/${norm}^2*∇f(x)` }).left).toBeCloseTo(expected, 10);
  });

  it.each([
    ['x+ = prox(3, x)', 'a step size times one function'],
    ['x+ = prox(0.5*(f - h), x)', 'a step size times one function'],
    ['x+ = prox(0.5*|x|_1, x)', 'a step size times one function'],
    ['x+ = prox(0.5*f(x), x)', 'a step size times one function'],
    ['x+ = prox(0.5*h_2*, x)', 'a step size times one function'],
    ['x+ = prox(L/f, x)', 'a step size times one function'],
    ['x+ = prox(f^2, x)', 'a step size times one function'],
    ['x+ = prox(f, x, 2)', 'prox takes 2 arguments'],
    ['x+ = prox(x)', 'prox takes 2 arguments'],
    ['x+ = argmin_u (f(u) + |u - x|_1^2/2)', 'do not model this subproblem'],
    ['x+ = argmin_u (g(u) + |u - x|^2/2)', 'a number is needed'],
    ['x+ = argmin_{u, v} (f(u) + |u - x|^2/2)', 'do not model this subproblem'],
    ['x+ = x - ∇²h(x)^-1*∇f(x)', 'only the objective has a Hessian'],
    ['x+ = x - ∇f(x)/(∇²f(x) + I)', 'cannot divide by a matrix'],
    ['w_{t+1} = w_t - ∇f_t(w_t)/L', 'may have no best point'],
    ['x+ = x - ∇f^*(x)/L', 'f takes no mark'],
    ['x+ = x - (∇f(x) + ∇g(x))/L', 'A stochastic gradient is g(x)'],
    ['i ~ 1..n; x+ = x - ∇h_i(x)/L', 'h takes no subscript'],
    ['i ~ 1..n; x+ = x - ∇_i f_i(x)/L', 'only the objective has'],
    ['x+ = x - g(x, x0)/L', 'g takes 1 argument'],
    ['x+ = x - f(x, x0)*∇f(x)', 'f takes 1 argument'],
    ['x+ = proj(x - ∇f(x), 1)', 'proj takes 1 argument'],
    ['x+ = x - sign(∇f(x), x)', 'sign takes 1 argument'],
    ['x+ = x - sqrt(∇f(x), x)', 'sqrt takes 1 argument'],
    ['x+ = x - sqrt(4, 9)*∇f(x)', 'sqrt takes 1 argument'],
    ['x+ = x - mod(k)*∇f(x)', 'mod takes 2 arguments'],
    ['x+ = x - 0.25*∇f(x)/max(∇f(x))', '|v|_inf'],
    ['y_k = x_k - y_0; x_{k+1} = y_k', '"y_0" is not supported here'],
    [`${GD}; z+ = z/2`, 'would start at 0 and stay there'],
    ['s+ = 0.9*s; x+ = x - s*∇f(x)', 'would start at 0 and stay there'],
    ['w+ = y - ∇f(y)/4; y+ = w+ + (w+ - w)/2', 'which variable is the iterate: w or y'],
    ['w+ = w - ∇f(x)/4', 'a point is needed'],
    ['y = x - ∇f(x)/4', 'no line updates the iterate'],
    ['x_{k+2} = x_k - ∇f(x_k)/4', 'only one value of x'],
    ['x+ = y - ∇f(y)/4; y = x', 'Move the line that computes y before'],
    [`x0 = 2*x0; ${GD}`, 'the problem provides the initial point'],
    [`${GD}; k = k + 1`, 'k counts the iterations'],
    ['2 times: x+ = x - ∇f(x)/4', 'a variable that was set before it'],
    ['u ~ normal(0, 4); x+ = x + u', 'normal(0, 4)'],
    ['i = 0..2; x+ = x - mean_i ∇f_i(x)/L', 'starts at 1'],
    ['i = 1..2; j = 1..3; y_i = x; x+ = mean_j y_j', 'the subscript of y is'],
    ['y_i = x; y_i = sum_j W_ij*y_j; x+ = mean_i y_i', 'this would set y_i again'],
    ['y_i = sum_j W_ij*y_j; y_i = sum_j W_ij*y_j + x; x+ = mean_i y_i', 'Assign the result to a new name'],
    ['x+ = x - clip(∇f(x))', '"clip" is not defined'],
    ['x+ = x - E[∇f(x)]', 'an update rule cannot use'],
    ['x^{k+1} = x^k - \\mu^k \\nabla f(x^k)', 'mu)^{k}", for a power'],
    ['y0 = z0; z0 = 2*x0; y+ = y; z+ = z; x+ = y', 'z is used before it is set'],
    ['x+ = x - ∇_7 f(x)/L', 'the subscript is 7'],
  ])('rejects %s', (method, message) => {
    expect(errorOf(() => sidesAt(1, { method }))).toContain(message);
  });

  it('rejects the same expressions in a claim', () => {
    const claim = 'f(x, x0) - f* <= Delta';
    expect(errorOf(() => sidesAt(1, { method: GD, claim }))).toContain('f takes 1 argument');
  });

  it('takes W without subscripts as a parameter', () => {
    const spec = { method: 'x+ = x - W/L*∇f(x)', parameters: { W: '0.5' }, claim: 'gap <= W' };
    expect(sidesAt(3, spec)).toMatchObject({ left: expect.closeTo(gapByHand(descent), 10), right: 0.5 });
  });

  it('takes a declared n as a parameter, and not as the number of components', () => {
    const spec = { method: 'x+ = x - ∇f(x)/(n*L)', parameters: { n: '2' } };
    expect(sidesAt(3, spec).left).toBeCloseTo(gapByHand(descent), 10);
  });
});

describe('an update rule on a finite sum', () => {
  const sum = tiltedQuadratics({ curvatures: [[1], [3]], linearTerms: [[0], [0]], minimizer: [0], start: [1] });
  const spec = {
    assumes: ['finite-sum(n)', 'smooth(L)@each', 'minimizer'],
    claim: 'dist <= D',
    examples: on(sum, { T: 2 }),
  };

  it.each([
    ['j = 1..1; i = 1..n; x+ = x - mean_i ∇f_i(x)/4', 0.5 * 0.5],
    ['i = mod(k, n) + 1; x+ = x - ∇f_i(x)/4', 0.75 * 0.25],
    ['y = x - ∇f_1(x)/4; x+ = y - ∇f_2(y)/4', (0.75 * 0.25) ** 2],
  ])('computes %s', (method, expected) => {
    expect(sidesAt(2, { ...spec, method }).left).toBeCloseTo(expected, 12);
  });

  it.each([
    ['j = 1..3; x+ = x - mean_j ∇f_j(x)/4', 'the subscript is 3'],
    ['i = mod(k, n); x+ = x - ∇f_i(x)/4', 'the subscript is 0'],
  ])('rejects %s', (method, message) => {
    expect(errorOf(() => sidesAt(2, { ...spec, method }))).toContain(message);
  });

  it.each(['3^(k + 40)', '(k + 134217729)*(k + 134217729)'])('refuses the remainder of %s in float64', (large) => {
    const method = `i = mod(${large}, 2) + 1; x+ = x - ∇f_i(x)/4`;
    expect(errorOf(() => sidesAt(2, { ...spec, method }))).toContain('needs a number above 2^53 at iteration 0');
  });

  it('computes a remainder that is taken in each step', () => {
    const method = 'j_0 = 1; j_{k+1} = mod(3*j_k, 2); i = j_k + 1; x_{k+1} = x_k - ∇f_i(x_k)/4';
    expect(sidesAt(2, { ...spec, method }).left).toBeCloseTo(0.25 * 0.25, 12);
  });
});

describe('an iterate that is not called x', () => {
  it.each([
    ['w_{t+1} = w_t - ∇f(w_t)/L', 'gap <= L*D^2/(4*k + 2)'],
    ['w+ = w - ∇f(w)/L', 'f(w) - f(w*) <= L*|w0 - w*|^2/(4*k + 2)'],
    ['theta+ = theta - ∇f(theta)/L', 'f(theta) - f* <= L*D^2/(4*k + 2)'],
    ['θ_{t+1} = θ_t - ∇f(θ_t)/L', 'f(θ_k) - f* <= L‖θ_0 - θ*‖²/(4k + 2)'],
    [
      '\\theta_{k+1} = \\theta_k - \\frac{1}{L} \\nabla f(\\theta_k)',
      'f(\\theta_k) - f^\\star \\le \\frac{L \\|\\theta_0 - \\theta^\\star\\|^2}{4k + 2}',
    ],
  ])('has the worst case of gradient descent: %s, %s', (method, claim) => {
    const textbook = build({ assumes: CONVEX, method, claim });
    expect(worstCase(textbook, { steps: 3, valueOnly: true }).value).toBeCloseTo(1 / 14, 6);
    expect(sidesAt(3, { method, claim }).right).toBeCloseTo(2, 12);
  });

  it('is renamed in definitions, named claims and mutants', () => {
    const spec = (x: string): Spec => ({
      title: 'descent',
      method: `${x}+ = ${x} - ∇f(${x})/L`,
      where: { V: `|${x} - ${x}*|^2` },
      claim: undefined,
      claims: { one: { claim: `V <= |${x}0 - ${x}*|^2`, mutants: { [`|${x}0 - ${x}*|^2/2`]: 'half' } } },
    });
    const { claims, mutants } = build(spec('w'));
    const formulas = [claims[0].left, claims[0].right, mutants[0].right!];
    expect(formulas.map((formula) => formulaText(formula))).toEqual(['distSquared', 'D^2', 'D^2/2']);
  });

  it('moves, so that a step that is too long violates a claim', () => {
    const diverging = build({ assumes: CONVEX, method: 'w+ = w - 100*∇f(w)/L' });
    expect(check(diverging, { quick: true }).claims[0].verdict).toBe('violated');
  });
});

describe('a theorem in one line', () => {
  it('counts from 1 if the claim starts at the first iterate', () => {
    const inline = theoremFromJson({ method: 'w_{t+1} = w_t - ∇F(w_t)/(L*t)', claim: 'F(w_T) <= F(w_1)' });
    expect(inline.notation).toMatchObject({ first: 1 });
  });

  it('does not take the iterate for a parameter', () => {
    const inline = theoremFromJson({ method: 'theta+ = theta - eta*∇f(theta)', claim: 'f(theta) - f* <= Delta' });
    expect(inline.inferred).toEqual(['smooth(L)', 'minimizer', 'eta > 0']);
  });

  it.each(['D', 'L'])('does not take the constant %s for a step size', (name) => {
    const inline = theoremFromJson({ method: `x+ = x - ${name}*∇f(x)/|∇f(x)|`, claim: 'gap <= Delta' });
    expect(inline.inferred).not.toContain(`${name} > 0`);
  });

  it('takes a coefficient G neither for a step size nor for a Lipschitz constant', () => {
    const spec = { method: 'x+ = x - G*∇f(x)/|∇f(x)|', claim: 'gap <= Delta' };
    expect(() => theoremFromJson(spec)).toThrow('the symbol "G" is not defined');
  });

  it.each([
    ['x+ = proj(x - eta*∇f(x))', 'constrained'],
    ['x+ = prox(eta*h, x - eta*∇f(x))', 'composite'],
    ['x+ = prox(eta*f, x)', 'proximable'],
  ])('finds problems for %s by assuming %s', (method, assumption) => {
    const inline = theoremFromJson({
      assumes: ['convex'],
      method,
      where: ['eta <= 1/L'],
      claim: 'gap <= D^2/(2*eta*k) when k >= 1',
    });
    expect(textsOf(inline.assumptions)).toContain(assumption);
    expect(inline.inferred.includes(assumption)).toBe(assumption !== 'proximable');
    expect(check(inline, { quick: true }).claims[0].verdict).toBe('holds');
  });

  it('applies the assumptions of an online method to its losses', () => {
    const online = { method: 'x+ = proj(x - eta*∇l(x))', claim: 'regret <= diam^2/(2*eta) + eta*G^2*k/2' };
    const verdict = (assumes: string[]): string =>
      check(theoremFromJson({ ...online, assumes, parameters: { eta: 'diam/G' } }), { quick: true }).claims[0].verdict;
    expect(verdict(['convex', 'bounded-set(diam)'])).toBe('holds');
    expect(verdict(['bounded-set(diam)', 'lipschitz-losses(G)'])).toBe('holds');
  });

  it('tests SGD whose noise has no bound', () => {
    const inline = theoremFromJson({
      assumes: ['convex', 'unbiased'],
      method: 'x+ = x - eta*g(x)',
      claim: 'E[gap] <= L*D^2',
    });
    expect(check(inline, { quick: true }).claims[0].verdict).toBe('violated');
  });
});

describe('a line search', () => {
  it('finds a negative step size on a function that is not quadratic', () => {
    const examples = on(huber({ L: 1, kink: 0.5, start: 2 }), { T: 1 });
    const method = 't = argmin_s f(x - s*(-∇f(x))); x+ = x - t*(-∇f(x))';
    expect(sidesAt(1, { assumes: CONVEX, method, examples }).left).toBeCloseTo(0, 12);
  });

  it('may be restricted to s >= 0 along the gradient only', () => {
    const method = (direction: string) => `t = argmin_{s >= 0} f(x - s*${direction}); x+ = x - t*${direction}`;
    expect(sidesAt(1, { method: method('∇f(x)') }).left).toBeLessThan(5.25);
    expect(errorOf(() => build({ method: method('(-∇f(x))') }))).toContain('only in a line search along the gradient');
  });
});

it.each([
  'x_{k+1} = \\Pi_A(x_k - ∇f(x_k)/L); y_{k+1} = \\Pi_B(x_k - ∇f(x_k)/L); y_0 = x_0',
  'x+ = argmin_{u in Y} |u - (x - ∇f(x)/L)|^2; y+ = argmin_{u in X} |u - x|^2; y0 = x0',
])('rejects projections onto two sets: %s', (method) => {
  expect(errorOf(() => build({ assumes: [...CONVEX, 'constrained'], method }))).toContain('there are two sets');
});

it('samples components on a test case that names no noise', () => {
  // The gradients at x_0 = 1 are 1 + 2 and 1 - 2, so x_1 is -0.5 or 1.5.
  const problem = tiltedQuadratics({ curvatures: [[1], [1]], linearTerms: [[1], [-1]], minimizer: [0], start: [1] });
  const spec = { assumes: ['finite-sum(n)', 'minimizer'], method: 'x_{k+1} = x_k - 0.5*∇f_{i_k}(x_k)' };
  expect(sidesAt(1, { ...spec, claim: 'E[|x - x*|^2] <= 9*D^2', examples: on(problem, { T: 1 }) }).left).toBeCloseTo(
    1.25,
  );
});

describe('a superscript on a defined sequence', () => {
  const withBest = (name: string) => ({
    method: String.raw`x_{k+1} = x_k - 0.25 \nabla f(x_k)`,
    where: [String.raw`${name} = \min_{j \leq k} f(x_j)`],
    claim: String.raw`${name} - f^* \leq f(x_0) - f^*`,
  });

  it('is its iteration if it has parentheses', () => {
    expect(sidesAt(2, withBest('f_{best}^{(k)}')).left).toBeCloseTo(sidesAt(2, { method: GD }).left, 12);
  });

  it('is rejected if it may be an exponent', () => {
    expect(errorOf(() => build(withBest('f_{best}^k')))).toContain('an iteration or an exponent');
  });
});

it('ignores a final quantifier of an assumption, and a fixed space', () => {
  const { assumptions } = build({
    assumes: [String.raw`\|\nabla f(x) - \nabla f(y)\| \leq L\|x - y\| \quad \forall x, y`],
    method: String.raw`x_{t+1} = x_t - g_t/L, \text{where} ~g_t = \nabla f(x_t)`,
  });
  expect(textsOf(assumptions)).toContain('smooth(L)');
});
