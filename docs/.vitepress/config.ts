/** Configures the documentation site that `npm run docs` builds. */
import { type DefaultTheme, defineConfig } from 'vitepress';
import { literalAsterisks, math, repositoryLinks } from './markdown.js';

/** Turns `{ path: title }` into a section of the sidebar. */
const section = (text: string, pages: Record<string, string>): DefaultTheme.SidebarItem => ({
  text,
  collapsed: false,
  items: Object.entries(pages).map(([path, title]) => ({ text: title, link: `/${path}` })),
});

export default defineConfig({
  title: 'boundlab',
  description: 'Test, solve and prove convergence theorems of optimization',
  base: process.env.DOCS_BASE ?? '/',
  // Without an icon, browsers request /favicon.ico.
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  markdown: {
    // Braces in formulas, as in x_{k+1}, are not HTML attributes.
    attrs: { disable: true },
    config: (markdown) => markdown.use(math).use(literalAsterisks).use(repositoryLinks),
  },
  themeConfig: {
    search: { provider: 'local' },
    nav: [
      { text: 'Tutorials', link: '/tutorials/first-counterexample', activeMatch: '/tutorials/' },
      { text: 'How-to guides', link: '/how-to/replay-a-counterexample', activeMatch: '/how-to/' },
      { text: 'Reference', link: '/reference/theorem-fields', activeMatch: '/reference/' },
      { text: 'Explanation', link: '/explanation/verdicts', activeMatch: '/explanation/' },
      // The handbook is a separate application, so the link must bypass the router of VitePress.
      { text: 'Handbook', link: '/handbook/', target: '_self' },
    ],
    sidebar: [
      section('Tutorials', {
        'tutorials/first-counterexample': 'Find your first counterexample',
        'tutorials/write-a-theorem': 'Write, test and prove a bound',
        'tutorials/sgd': 'A bound in expectation for SGD',
        'tutorials/infer-a-bound': 'Infer a rate and a step size',
        'tutorials/python': 'Use boundlab from Python',
        'tutorials/your-data': 'From a CSV file to a step size',
        'tutorials/case-studies': 'Case studies',
      }),
      section('How to: work with results', {
        'how-to/run-the-survey': 'Run the survey',
        'how-to/compare-methods': 'Compare methods on your problem',
        'how-to/reproduce-a-rate': 'Reproduce a rate',
        'how-to/replay-a-counterexample': 'Replay a counterexample',
        'how-to/resolve-inconclusive': 'Resolve an inconclusive verdict',
        'how-to/write-a-proof': 'Add a proof',
      }),
      section('How to: state claims', {
        'how-to/measures': 'Compare consecutive iterations',
        'how-to/step-size-schedules': 'Use a step-size schedule',
        'how-to/specific-function': 'Use a specific function',
        'how-to/check-in-the-browser': 'Check a theorem in the browser',
        'how-to/asymptotic-claims': 'State a claim about the limit',
        'how-to/algorithms-of-papers': 'Workers, inner loops and data sets',
        'how-to/vectors-and-matrices': 'Test a matrix inequality',
        'how-to/custom-experiment': 'Test a custom experiment',
      }),
      section('How to: extend boundlab', {
        'how-to/define-a-method': 'Define a method',
        'how-to/define-an-assumption': 'Define an assumption',
        'how-to/define-a-scenario': 'Define a scenario',
        'how-to/define-an-oracle': 'Define an oracle',
        'how-to/add-to-the-handbook': 'Add to the handbook',
      }),
      section('How to: test training code', {
        'how-to/test-an-optimizer': 'Test an optimizer',
        'how-to/diagnose-a-training-run': 'Diagnose a training run',
        'how-to/evaluate-a-schedule': 'Evaluate a schedule',
        'how-to/analyze-data': 'Analyze a data set',
      }),
      section('How to: integrate', {
        'how-to/test-suites': 'Vitest, fast-check and pytest',
        'how-to/check-a-paper': 'Check a LaTeX paper',
        'how-to/cluster': 'Slurm and Kubernetes',
        'how-to/ai-assistant': 'AI assistants',
      }),
      section('Reference', {
        'reference/theorem-fields': 'Theorem fields',
        'reference/notation': 'Your own notation',
        'reference/formulas': 'Formula language',
        'reference/questions': 'Questions with ?',
        'reference/builtins': 'Built-in names',
        'reference/cli': 'Commands',
        'reference/python': 'Python',
        'reference/serve': 'JSON and JSON-RPC',
        'reference/schemas': 'JSON Schemas',
        'reference/exit-status': 'Exit status and errors',
        'reference/glossary': 'Glossary',
      }),
      section('TypeScript API', {
        'reference/api/index': 'boundlab',
        'reference/api/methods': 'boundlab/methods',
        'reference/api/measures': 'boundlab/measures',
        'reference/api/scenarios': 'boundlab/scenarios',
        'reference/api/functions': 'boundlab/functions',
        'reference/api/math': 'boundlab/math',
        'reference/api/theorems': 'boundlab/theorems',
        'reference/api/plots': 'boundlab/plots',
        'reference/api/external': 'boundlab/external',
        'reference/api/vitest': 'boundlab/vitest',
        'reference/api/fastCheck': 'boundlab/fast-check',
        'reference/api/notebook': 'boundlab/notebook',
      }),
      section('Explanation', {
        'explanation/verdicts': 'What a verdict guarantees',
        'explanation/stages': 'The stages of a check',
        'explanation/statistics': 'Statistics and rounding',
        'explanation/performance-estimation': 'Performance estimation',
        'explanation/certificates': 'Certificates',
        'explanation/proofs': 'Lyapunov proofs',
        'explanation/lean': 'Proofs checked by Lean',
        'explanation/from-pepit': 'For PEPit and PESTO users',
        'explanation/limitations': 'Limitations',
        'explanation/architecture': 'Architecture',
      }),
      section('Results', {
        'explanation/benchmarks': 'Benchmarks',
        'reference/sharper': 'Bounds that can be improved',
        'explanation/derivations': 'Derivations',
        'reference/real-optimizers': 'Library optimizers',
      }),
    ],
  },
});
