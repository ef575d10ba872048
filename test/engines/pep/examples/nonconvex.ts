import type { Family } from './example.ts';

/**
 * What smooth Lojasiewicz functions satisfy beyond the two inequalities, for each a up to 2 mu/(2 L + mu).
 *
 * source Rubbens, Hendrickx & Taylor, A constructive approach to strengthen algebraic descriptions of function and
 * operator classes, 2025
 */
const strengthened = (a: string): string[] => [
  'smooth(L)',
  'pl(mu)',
  'minimizer',
  'f(x) - f(y) >= <∇f(x) + ∇f(y), x - y>/2 + |∇f(x) - ∇f(y)|^2/(4*L) - L/4*|x - y|^2' +
    ` + ${a}/((1 - ${a})*(2*mu - (L + mu)*${a}))` +
    `*((1 - ${a})^2*(L + mu)*(f(x) - f* - |∇f(x)|^2/(2*L)) - (L - mu)*(f(y) - f* + |∇f(y)|^2/(2*L)))`,
];

export const nonconvex: Family = {
  gradient_descent: {
    assumes: ['smooth(L)'],
    method: 'x+ = x - ∇f(x)/L',
    claim: 'min_{j<=k} |∇f(x_j)|^2 <= 4*L/(3*k)*(f(x0) - f(x))',
    steps: 5,
    at: { L: 1 },
  },
  gradient_descent_quadratic_lojasiewicz_naive: {
    assumes: ['smooth(L)', 'pl(mu)', 'minimizer'],
    method: 'x+ = x - ∇f(x)/L',
    claim: 'f(x) - f* <= (1 - 3*mu/(2*L + mu))*(f(x0) - f*)',
    steps: 1,
    at: { L: 1, mu: 0.2 },
    isUpperBound: true,
  },
  gradient_descent_quadratic_lojasiewicz_intermediate: {
    assumes: strengthened('(2*mu/(2*L + mu))'),
    method: 'x+ = x - ∇f(x)/L',
    claim: 'f(x) - f* <= (1 - 3*mu/(2*L + mu))*(f(x0) - f*)',
    steps: 1,
    at: { L: 1, mu: 0.2 },
    isUpperBound: true,
  },
  gradient_descent_quadratic_lojasiewicz_expensive: {
    // PEPit imposes it for all a at once, by matrix inequalities. One of them decides.
    assumes: strengthened('0.1044'),
    method: 'x+ = x - ∇f(x)/L',
    claim: 'f(x) - f* <= f(x0) - f*',
    steps: 1,
    at: { L: 1, mu: 0.2 },
    found: 0.683267,
    isLargerThere: true,
    isUpperBound: true,
  },
  difference_of_convex_algorithm: {
    where: { 'f(x)': 'p(x) - q(x)' },
    assumes: ['strongly-convex(a)@p', 'smooth(L)@p', 'strongly-convex(b)@q', 'smooth(M)@q', 'minimizer'],
    method: 'x+ = argmin_u (p(u) - <∇q(x), u>)',
    claim: 'min_{j<=k} |∇f(x_j)|^2 <= 2*(L*M - b*L)/((L + M + b*(M/L - 3))*k + (L*M - b*L)/(L - b))*(f(x0) - f*)',
    steps: 5,
    at: { L: 2, M: 5, a: 0.15, b: 0.1 },
    isUpperBound: true,
  },
  no_lips_1: {
    where: { 'f(x)': '(p(x) - q(x))/2 + r(x)', 's(x)': '(p(x) + q(x))/(2*L)' },
    assumes: ['convex@p', 'convex@q', 'convex@r', 'r(x) = 0'],
    method: [
      'm0 = Infinity',
      'x+ = argmin_u (eta*<∇p(x) - ∇q(x), u>/2 + s(u) + r(u) - <∇s(x), u>)',
      'm+ = min(m, s(x+) - s(x) - <∇s(x), x+ - x>)',
    ],
    parameters: { L: '1', eta: '1/(2*L)' },
    claim: 'm <= eta/((1 - L*eta)*k)*(f(x0) - f(x))',
    steps: 5,
  },
  no_lips_2: {
    where: { 'f(x)': '(p(x) - q(x))/2 + r(x)', 's(x)': '(p(x) + q(x))/(2*L)' },
    assumes: ['convex@p', 'convex@q', 'convex@r', 'r(x) = 0'],
    method: [
      'm0 = Infinity',
      'x+ = argmin_u (eta*<∇p(x) - ∇q(x), u>/2 + s(u) + r(u) - <∇s(x), u>)',
      'm+ = min(m, s(x) - s(x+) - <∇s(x+), x - x+>)',
    ],
    parameters: { L: '1', eta: '1/L' },
    claim: 'm <= eta/k*(f(x0) - f(x))',
    steps: 3,
  },
};
