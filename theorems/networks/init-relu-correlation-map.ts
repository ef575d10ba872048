import { on, theorem } from 'boundlab';

export default theorem({
  title: 'Correlation map of deep ReLU networks',
  summary:
    'In an infinitely wide ReLU network, the correlation of two inputs after $k$ layers is at least $1 - ' +
    '\\frac{9\\pi^2}{2k^2}$',
  notes:
    'x is the correlation of two inputs after k layers with He’s weights: a layer applies the arc-cosine kernel. For ' +
    'signals of length 1 the squared distance is 2 (1 - x).',
  source: ['daniely2016', 'cho2009'],
  method: 'x+ = (sqrt(1 - x^2) + acos(-x)*x)/pi',
  parameters: { x0: '[-1, 0.99]' },
  testRanges: { T: '300' },
  symbols: { x: 'correlation of the inputs', k: 'number of layers' },
  claims: {
    merge: {
      claim: 'x+ >= x',
      standing: 'conjectured: the constant of the limit holds for every depth',
      mutants: { 'x+ <= x': 'layers claimed to tell inputs apart' },
    },
    rate: {
      claim: '1 - x <= 9*pi^2/(2*k^2) when k >= 1',
      standing: 'conjectured',
      tightness: { 0.92: on({ x0: -1 }) },
      mutants: { '9*pi^2/(4*k^2)': 'half of it', '9*pi^2/(2*k^2.2)': 'a faster merge' },
      without: { 'ReLU units': { method: 'x+ = x', reason: 'linear layers preserve the correlation' } },
    },
  },
  proofIdea:
    'A layer maps the correlation $x = \\cos \\theta$ to $x + (\\sin \\theta - \\theta\\cos \\theta)/\\pi$. The ' +
    'added term is never negative, and of the order $\\theta^3$.',
});
