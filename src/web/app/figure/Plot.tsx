/** Draws a figure of the library, either as a light image or with Plotly, which adds hover and zoom. */

import { useEffect, useRef, useState } from 'preact/hooks';
import type { Figure } from '../../../output/plots/figure.ts';
import { PLOTLY_CONFIG } from '../../../output/plots/plotlyConfig.ts';
import { toSvg } from '../../../output/plots/svg.ts';
import { type Theme, themeOf } from '../../../output/plots/theme.ts';
import { loadPlotly } from './plotly.ts';
import { useWidth } from './useWidth.ts';

/** The page's colors, which follow its theme and its printing. Plotly cannot read them. */
const THEME: Theme = {
  ...themeOf(),
  paper: 'none',
  ink: 'var(--ink)',
  muted: 'var(--muted)',
  grid: 'var(--line)',
  measured: 'var(--run)',
  violated: 'var(--break)',
};

interface Props {
  readonly draw: (theme: Theme) => Figure;
  readonly height: number;
  /** The text alternative. A figure with another label is drawn anew. */
  readonly label: string;
  /** Whether Plotly replaces the image once that is on the screen. The image is still the one that is printed. */
  readonly isInteractive?: boolean;
}

export function Plot({ draw, height, label, isInteractive }: Props) {
  const [host, width] = useWidth();
  const svg = width > 0 ? toSvg(draw(THEME), { width, height, label }) : '';
  return (
    <div class="plot-frame" style={{ '--height': `${height}px` }}>
      {isInteractive && <Interactive key={label} {...{ draw, height, label, width }} />}
      <div class="curves" ref={host} dangerouslySetInnerHTML={{ __html: svg }} />
    </div>
  );
}

/** Sizes in pixels. */
const NARROW = 480;
const AXIS_HEIGHT = 60;
const LEGEND_LINE = 22;

function Interactive({ draw, height, label, width }: Props & { readonly width: number }) {
  const host = useRef<HTMLDivElement>(null);
  const [isSeen, setSeen] = useState(false);
  const [isDrawn, setDrawn] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver(
      (entries) => entries.some((seen) => seen.isIntersecting) && setSeen(true),
    );
    observer.observe(host.current!);
    return () => observer.disconnect();
  }, []);
  useEffect(() => {
    if (!isSeen || width === 0) return undefined;
    const element = host.current!;
    const dark = matchMedia('(prefers-color-scheme: dark)');
    // On a touch screen, dragging must scroll the page.
    const dragmode = !matchMedia('(pointer: coarse)').matches && 'zoom';
    const redraw = async (): Promise<void> => {
      const plotly = await loadPlotly();
      if (!element.isConnected) return;
      // On a transparent background, Plotly would put the name in a hover label on white.
      const paper = getComputedStyle(document.body).backgroundColor;
      const theme = { ...themeOf(dark.matches ? 'dark' : 'light'), paper };
      const { data, layout } = draw(theme);
      const modebar = { bgcolor: paper, color: theme.muted, activecolor: theme.measured };
      // In a narrow figure, each entry of the legend takes a line, and Plotly leaves no room for the axis title.
      const entries =
        layout.showlegend && width < NARROW ? data.filter((trace) => trace.showlegend !== false).length : 0;
      const below = entries > 0 && {
        margin: { ...layout.margin, b: AXIS_HEIGHT + LEGEND_LINE * entries },
        legend: { ...layout.legend, yref: 'container', y: 0, yanchor: 'bottom' } as const,
      };
      await plotly.react(element, data, { ...layout, ...below, width, height, dragmode, modebar }, PLOTLY_CONFIG);
      setDrawn(true);
    };
    void redraw();
    dark.addEventListener('change', redraw);
    return () => {
      dark.removeEventListener('change', redraw);
      if (!element.isConnected) void loadPlotly().then((plotly) => plotly.purge(element));
    };
  }, [isSeen, width]);
  return (
    <figure class={isDrawn ? 'interactive drawn' : 'interactive'} aria-label={label} aria-hidden={!isDrawn}>
      <div ref={host} />
    </figure>
  );
}
