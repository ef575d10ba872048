/** The types of the subset of Plotly's JSON that the figures use. Building a figure therefore does not need Plotly. */

/**
 * A Plotly figure as plain JSON: pass `data` and `layout` to `Plotly.newPlot`, or the figure to {@link toSvg}. The
 * types cover only the attributes that boundlab uses.
 */
export interface Figure {
  readonly data: readonly Trace[];
  readonly layout: Layout;
}

/** A coordinate of a point. null leaves a gap in the line. */
export type Coordinate = number | string | null;

/** The style of a line. Its width is in pixels. */
export interface LineStyle {
  readonly color?: string;
  readonly width?: number;
  readonly dash?: 'solid' | 'dash' | 'dot' | 'dashdot';
}

/** The style of markers, for all points or for each point. */
export interface Marker {
  readonly color?: string | readonly string[];
  readonly size?: number | readonly number[];
  readonly symbol?: string | readonly string[];
  readonly opacity?: number;
  readonly line?: LineStyle;
}

/** Error bars from `y - arrayminus` to `y + array`. */
export interface ErrorBars {
  readonly type: 'data';
  readonly symmetric: false;
  readonly array: readonly (number | null)[];
  readonly arrayminus: readonly (number | null)[];
  readonly color?: string;
  readonly thickness?: number;
}

/** One data series of a {@link Figure}: a Plotly trace of lines or markers. */
export interface Trace {
  readonly name: string;
  readonly x: readonly Coordinate[];
  readonly y: readonly Coordinate[];
  readonly hovertemplate?: string;
  readonly hoverinfo?: 'skip';
  readonly showlegend?: boolean;
  readonly legendgroup?: string;
  readonly text?: readonly string[];
  readonly customdata?: readonly (string | number | null)[];
  readonly opacity?: number;
  readonly type: 'scatter';
  readonly mode: 'lines' | 'markers' | 'lines+markers';
  readonly line?: LineStyle;
  readonly marker?: Marker;
  readonly error_y?: ErrorBars;
  readonly fill?: 'tonexty';
  readonly fillcolor?: string;
  readonly connectgaps?: boolean;
  readonly cliponaxis?: boolean;
}

/** A Plotly font. Its size is in pixels. */
export interface Font {
  readonly family?: string;
  readonly size?: number;
  readonly color?: string;
}

/** A Plotly axis. On a logarithmic axis, `range` holds base-10 logarithms. */
export interface FigureAxis {
  readonly type?: 'linear' | 'log' | 'category';
  readonly title?: { readonly text: string; readonly standoff?: number };
  /** On a log axis, the ends are exponents of 10. */
  readonly range?: readonly [number, number];
  readonly autorange?: boolean | 'reversed';
  readonly gridcolor?: string;
  readonly gridwidth?: number;
  readonly linecolor?: string;
  readonly zeroline?: boolean;
  readonly zerolinecolor?: string;
  readonly showline?: boolean;
  readonly showgrid?: boolean;
  readonly ticks?: 'outside' | '';
  readonly tickcolor?: string;
  readonly tickformat?: string;
  readonly tickvals?: readonly Coordinate[];
  readonly ticktext?: readonly string[];
  readonly dtick?: number | string;
  readonly nticks?: number;
  readonly exponentformat?: 'power';
  readonly automargin?: boolean;
}

/** The title, axes, legend and annotations of a {@link Figure}. */
export interface Layout {
  readonly title?: {
    readonly text: string;
    readonly subtitle?: { readonly text: string; readonly font?: Font };
    readonly x?: number;
    readonly xanchor?: 'left';
    readonly xref?: 'paper' | 'container';
    readonly y?: number;
    readonly yanchor?: 'top' | 'bottom';
    readonly yref?: 'paper' | 'container';
    readonly pad?: { readonly l?: number; readonly t?: number };
    readonly font?: Font;
  };
  readonly font?: Font;
  readonly paper_bgcolor?: string;
  readonly plot_bgcolor?: string;
  readonly xaxis?: FigureAxis;
  readonly yaxis?: FigureAxis;
  readonly showlegend?: boolean;
  readonly legend?: {
    readonly orientation?: 'h' | 'v';
    readonly x?: number;
    readonly xanchor?: 'left' | 'right';
    readonly y?: number;
    readonly yanchor?: 'top' | 'bottom';
    readonly bgcolor?: string;
  };
  readonly shapes?: readonly LineShape[];
  readonly annotations?: readonly Annotation[];
  readonly margin?: {
    readonly l?: number;
    readonly r?: number;
    readonly t?: number;
    readonly b?: number;
  };
  readonly hovermode?: 'x unified' | 'closest';
  readonly hoverlabel?: { readonly bgcolor?: string; readonly bordercolor?: string; readonly font?: Font };
  readonly autosize?: boolean;
  readonly height?: number;
}

/** A straight line across a figure, such as a threshold. */
export interface LineShape {
  readonly type: 'line';
  readonly x0: number;
  readonly x1: number;
  readonly y0: number;
  readonly y1: number;
  readonly xref?: 'x' | 'paper';
  readonly yref?: 'y' | 'paper';
  readonly line: LineStyle;
  readonly layer?: 'below' | 'above';
}

/** A text label in a figure. */
export interface Annotation {
  readonly text: string;
  readonly x: number;
  readonly y: number;
  readonly xref?: 'x' | 'paper';
  readonly yref?: 'y' | 'paper';
  readonly showarrow: boolean;
  readonly xanchor?: 'left' | 'right' | 'center';
  readonly yanchor?: 'top' | 'bottom' | 'middle';
  readonly font?: Font;
}
