/**
 * Follows each hint of the matchers through the matcher that gave it. The reader of theorems writes hints for the
 * fields of a theorem, such as `where`, which a matcher does not have.
 */
import { describe, expect, it } from 'vitest';
import { BoundlabError, check, loadTheorem, Problem, type Solver, theorem } from '../../src/index.ts';
import '../../src/vitest.ts';

const withStep =
  (stepSize: (problem: Parameters<Solver>[3], k: number) => number): Solver =>
  (gradient, x, steps, problem) =>
    Array.from({ length: steps }, (_, k) => (x = gradient(x).map((g, j) => x[j] - stepSize(problem, k) * g)));

const readsEta = withStep(({ eta }) => eta);
const fixed = withStep(() => 0.1);

const SMOOTH = ['convex', 'smooth(L)', 'minimizer'] as const;
const QUICK = { quick: true };

/** Returns the message of an error in the arguments. It is empty if a matcher gets as far as passing or failing. */
async function refusalOf(call: () => unknown): Promise<string> {
  try {
    await call();
  } catch (error) {
    if (error instanceof BoundlabError) return error.message;
    if (!String(error).includes('expected ')) throw error;
  }
  return '';
}

/** Expects the hint, no advice for another entry point, and that the corrected call is accepted. */
async function follow(wrong: () => unknown, hint: string, corrected: () => unknown): Promise<void> {
  const message = await refusalOf(wrong);
  expect(message).toContain(hint);
  expect(message).not.toMatch(/`where`|to where|\)\.at\(| --[a-z]/);
  expect(await refusalOf(corrected)).toBe('');
}

describe('toMatchIterates', () => {
  const match =
    (reference: string, options: object = {}, solver = fixed) =>
    () =>
      expect(solver).toMatchIterates(reference, { ...options, steps: 2 });

  it.each([
    ['dampedAdaGrad', {}, ['alpha', 'eps']],
    ['dampedAdaGrad', { eps: 1 }, ['alpha']],
    ['gradientDescent', {}, ['eta']],
    ['stochasticGradientDescent', {}, ['eta']],
    ['gd/pl-linear', {}, ['eta']],
    ['x+ = x - eta*g(x)', {}, ['eta']],
    ['x+ = x - g(x)/L', {}, ['L']],
    ['x+ = x - sigma*g(x)', {}, ['sigma']],
  ])('names the values that %s lacks with %j', (reference, set, names) => {
    const added = Object.fromEntries(names.map((name) => [name, 0.1]));
    const hint = `{ set: { ${names.map((name) => `${name}: ...`).join(', ')} } }`;
    return follow(match(reference, { set }), hint, match(reference, { set: { ...set, ...added } }));
  });

  it('suggests a similar name', () => follow(match('radam'), 'Did you mean "rAdam"?', match('rAdam')));

  it('shows an update rule for an unknown method', () =>
    follow(match('yogi'), "as in 'x+ = x - eta*g(x)'", match('x+ = x - eta*g(x)', { set: { eta: 0.1 } })));

  it('lists the parameters of the method', () =>
    follow(match('adam', { set: { eta: 0.1 } }), 'beta1, beta2, alpha', match('adam', { set: { alpha: 0.1 } })));

  it('lists set among its options', () =>
    follow(match('adam', { alpha: 0.1 }), 'The fields are set, steps', match('adam', { set: { alpha: 0.1 } })));

  it('asks to remove a value that a theorem does not use', () =>
    follow(
      match('gd/pl-linear', { set: { eta: 0.1, beta: 0.9 } }),
      'Remove it',
      match('gd/pl-linear', { set: { eta: 0.1 } }),
    ));

  it('shows how to define a sequence', () =>
    follow(match('x+ = x - eta_k*g(x)'), "'eta_k = 0.1/(k + 1)'", match('eta_k = 0.1/(k + 1); x+ = x - eta_k*g(x)')));

  it('names the projection for an unknown function', () =>
    follow(match('x+ = foo(x - g(x))'), 'proj(x)', match('x+ = proj(x - g(x))')));

  it('lists what the solver receives', () =>
    follow(
      match('adam', {}, readsEta),
      'It receives beta1, beta2, alpha',
      match(
        'adam',
        {},
        withStep((problem) => Reflect.get(problem, 'alpha')),
      ),
    ));

  it('names schedule for a parameter that changes', () => {
    const options = { set: { eta: '0.1/(k + 1)' } };
    const scheduled = withStep(({ schedule }, k) => schedule('eta', k));
    return follow(
      match('gradientDescent', options, readsEta),
      "schedule('eta', k)",
      match('gradientDescent', options, scheduled),
    );
  });
});

describe('toMeetBound', () => {
  const meet =
    (solver: Solver, bound: unknown, options: object = {}) =>
    () =>
      expect(solver).toMeetBound(bound as string, { ...QUICK, steps: 1, ...options });
  const setting = { assumes: SMOOTH, measure: 'gap' };
  const constant = ({ Delta }: Record<string, number>) => Delta;
  const withEta = ({ D, eta }: Record<string, number>) => D ** 2 / eta;

  it.each([
    ['the bound reads it', fixed, withEta, {}],
    ['the solver reads it', readsEta, constant, {}],
    ['it is under where', readsEta, withEta, { where: { eta: '1/L' } }],
    ['it is under set', readsEta, constant, { set: { eta: '1/L' } }],
  ])('shows how to declare a step size if %s', (_, solver, bound, options) =>
    follow(
      meet(solver, bound, { ...setting, ...options }),
      "{ parameters: { eta: '(0, 1]' } }",
      meet(solver, bound, { ...setting, parameters: { eta: '(0, 1]' } }),
    ),
  );

  it('asks for the assumption that names a constant', () => {
    const bound = ({ mu, Delta }: Record<string, number>) => mu * Delta;
    const assumes = [...SMOOTH, 'strongly-convex(mu)'];
    return follow(meet(fixed, bound, setting), 'needs an assumption', meet(fixed, bound, { ...setting, assumes }));
  });

  it('does not add the root of a variance to where', () => {
    const bound = ({ sigma }: Record<string, number>) => sigma;
    const scenarios = { parabola: Problem.fromScenario('strongly-convex/quadratic', { spectrum: [1], start: [1] }) };
    const noisy = { assumes: [...SMOOTH, 'unbiased', 'bounded-variance(sigma2)'], measure: 'E[gap]', scenarios };
    const parameters = { sigma: 'sqrt(sigma2)' };
    return follow(meet(fixed, bound, noisy), 'parameters: { sigma', meet(fixed, bound, { ...noisy, parameters }));
  });

  it('asks for the setting of a function', () =>
    follow(meet(fixed, constant), "measure: 'gap'", meet(fixed, constant, setting)));

  it('lists the free parameters of a theorem', () =>
    follow(
      meet(fixed, 'gd/pl-linear', { set: { lr: '1/L' } }),
      'Its free parameters are: eta',
      meet(fixed, 'gd/pl-linear', { set: { eta: '1/L' } }),
    ));

  it('names set for the values of at', () => {
    const pl = loadTheorem('gd/pl-linear');
    return follow(meet(fixed, pl.at({ eta: '1/L' })), 'option "set"', meet(fixed, pl, { set: { eta: '1/L' } }));
  });
});

describe.each([
  ['toHold', (given: unknown) => () => expect(given).toHold(QUICK)],
  ['check', (given: unknown) => () => check(given as string, QUICK)],
])('%s', (_, call) => {
  const withRule = (eta: string) =>
    theorem({ assumes: SMOOTH, method: 'x+ = x - eta*∇f(x)', parameters: { eta }, claim: 'gap <= Delta' });

  it('names the field parameters, and not the option set, for the values of at', async () => {
    const wrong = call(withRule('(0, 1/L]').at({ eta: '1/L' }));
    expect(await refusalOf(wrong)).not.toContain('set');
    await follow(wrong, 'field "parameters"', call(withRule('1/L')));
  });

  it('suggests a similar id', () => follow(call('gd/pl-liner'), '"gd/pl-linear"', call('gd/pl-linear')));

  it('shows the fields for a bound function', () => {
    const bound = ({ Delta }: { Delta: number }) => Delta;
    const stated = theorem({ assumes: SMOOTH, method: 'x+ = x - ∇f(x)/L', measure: 'gap', bound });
    return follow(call(bound), "measure: 'gap' and bound:", call(stated));
  });
});
