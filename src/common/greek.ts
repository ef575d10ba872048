/** Greek letters by their names in formulas and in LaTeX. */
export const GREEK: Readonly<Record<string, string>> = {
  alpha: 'α',
  beta: 'β',
  gamma: 'γ',
  delta: 'δ',
  epsilon: 'ε',
  varepsilon: 'ε',
  eta: 'η',
  theta: 'θ',
  kappa: 'κ',
  lambda: 'λ',
  mu: 'μ',
  pi: 'π',
  rho: 'ρ',
  sigma: 'σ',
  tau: 'τ',
  phi: 'φ',
  varphi: 'φ',
  psi: 'ψ',
  omega: 'ω',
  xi: 'ξ',
  nu: 'ν',
  zeta: 'ζ',
  chi: 'χ',
  Delta: 'Δ',
  Sigma: 'Σ',
  Lambda: 'Λ',
  Phi: 'Φ',
  Gamma: 'Γ',
  Theta: 'Θ',
  Psi: 'Ψ',
  Omega: 'Ω',
};

/** The standard symbols whose name does not tell a square from an index. */
const STANDARD: Readonly<Record<string, string | undefined>> = { sigma2: '\\sigma^2', beta2: '\\beta_2' };

/**
 * Converts 'eta' to 'η', 'beta2' to 'β₂' and 'sigma2' to 'σ²'. A name that is not Greek is unchanged.
 *
 * @param latex - The declared notation, which tells a square from an index. Without one, a 2 stays on the line.
 */
export function unicodeSymbol(name: string, latex = STANDARD[name]): string {
  const [, word = '', digit] = /^([a-zA-Z]+)(\d?)$/.exec(name) ?? [];
  if (!Object.hasOwn(GREEK, word)) return name;
  if (digit === '' || (digit === '2' && latex === undefined)) return GREEK[word] + digit;
  return GREEK[word] + (latex?.endsWith('^2') ? '²' : '₀₁₂₃₄₅₆₇₈₉'[Number(digit)]);
}
