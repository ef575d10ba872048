/** Draws the runs of `analyze` against their guarantees. */

import type { AnalysisResult, MethodComparison } from '../../api/analyze.ts';
import { maxOf } from '../../common/arrays.ts';
import { escapeContent } from '../../common/escaped.ts';
import type { Figure, Trace } from './figure.ts';
import { axis, frame, type Heading, type ThemeName, themeOf } from './theme.ts';

/** The options of {@link analysisFigure}. */
export interface AnalysisFigureOptions extends Heading {
  readonly theme?: ThemeName;
}

/**
 * Plots each run (solid) and its guarantee (dashed) against the passes over the data, on logarithmic axes.
 *
 * @example
 * analysisFigure(analyze({ features: [[1, 2], [3, 1], [0, 1]], labels: [1, 0, 1] }, { loss: 'logistic', ridge: 0.1 }));
 */
export function analysisFigure(result: AnalysisResult, options: AnalysisFigureOptions = {}): Figure {
  const { name, loss, rows, methods, quantity, target, minimizer } = result;
  const theme = themeOf(options.theme);
  const floor = minimizer.status === 'certified' ? minimizer.error : 0;
  const trace = (method: MethodComparison, index: number, kind: 'run' | 'bound'): Trace => ({
    type: 'scatter',
    mode: method[kind].k.length > 1 ? 'lines' : 'lines+markers',
    name: method.method,
    legendgroup: method.method,
    showlegend: kind === (method.run.k.length > 0 ? 'run' : 'bound'),
    x: method[kind].k.map((k) => (method.stochastic ? k / rows : k)),
    y: method[kind].values.map((value) => (value > floor ? value : null)),
    line: { color: theme.series[index], width: 2, dash: kind === 'run' ? 'solid' : 'dash' },
    hovertemplate: `%{y:.3~g} after %{x:.3~g} passes<extra>${kind === 'run' ? method.method : method.theorem}</extra>`,
  });
  const data = methods.flatMap((method, i) => [trace(method, i, 'run'), trace(method, i, 'bound')]);
  // A bound of order 1/k starts far above the runs, and would flatten them.
  const highest = Math.max(target, maxOf(methods.flatMap(({ run }) => run.values)));
  const longest = Math.max(1, maxOf(methods.map(({ passes }) => passes)));
  const heading = {
    title: options.title ?? `${escapeContent(name)}, ${loss} loss`,
    subtitle: options.subtitle ?? 'Solid: one run. Dashed: the guarantee, in expectation if the method samples rows.',
  };
  return {
    data,
    layout: frame(theme, heading, {
      xaxis: axis(theme, 'passes over the data', { type: 'log', dtick: 1, range: [-1, Math.log10(longest) + 0.2] }),
      yaxis: axis(theme, quantity === 'gap' ? 'f(x) − f*' : '‖∇f(x)‖²', {
        type: 'log',
        dtick: 1,
        range: [Math.log10(target) - 0.5, Math.log10(highest) + 2],
      }),
      shapes: [
        { type: 'line', xref: 'paper', x0: 0, x1: 1, y0: target, y1: target, line: { color: theme.muted, width: 1 } },
      ],
      annotations: [
        {
          text: 'target',
          xref: 'paper',
          x: 0.01,
          y: Math.log10(target),
          xanchor: 'left',
          yanchor: 'bottom',
          showarrow: false,
        },
      ],
      hovermode: 'closest',
    }),
  };
}
