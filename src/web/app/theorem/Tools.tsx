/** The buttons below a figure: play, save and link. */

import type { ComponentChildren } from 'preact';
import { type Curve, curvesFigure } from '../../../output/plots/curves.ts';
import type { Figure } from '../../../output/plots/figure.ts';
import type { Theme } from '../../../output/plots/theme.ts';
import type { TheoremEntry } from '../../data/data.ts';
import { CopyButton } from '../CopyButton.tsx';
import { type Cells, Save } from '../figure/Save.tsx';
import { finite } from '../figure/scale.ts';
import { type PlottedSides, verticalOf } from '../figure/sides.ts';
import { linkHere } from '../route.ts';

/** Both sides of a claim, with the names that the page has around its figure. */
interface LabeledSides {
  readonly sides: PlottedSides;
  readonly run: string;
  readonly bound: string;
}

interface Props {
  readonly theorem: TheoremEntry;
  /** It is undefined if the figure is not about the current settings. */
  readonly saved?: LabeledSides;
  /** Starts the animation. It is undefined if there is nothing to animate. */
  readonly play?: () => void;
  readonly children: ComponentChildren;
}

export function Tools({ theorem: { id, title }, saved, play, children }: Props) {
  return (
    <div class="tools">
      {children}
      {play && (
        <button type="button" onClick={play}>
          Play the steps
        </button>
      )}
      <CopyButton text={linkHere}>Copy link</CopyButton>
      {saved && (
        <Save name={`${id}-run`} draw={(theme) => figureOf(saved, title, theme)} cells={() => cellsOf(saved)} />
      )}
    </div>
  );
}

function figureOf({ sides, run, bound }: LabeledSides, title: string, theme: Theme): Figure {
  const { at, band, measure, index, isIndexLog } = sides;
  const pointsOf = (values: PlottedSides['bound']) =>
    at.map((x, i) => ({ x, y: finite(values[i]) ? values[i] : null }));
  const points = pointsOf(sides.measured).map((point, i) => ({ ...point, low: band?.[0][i], high: band?.[1][i] }));
  const curves: Curve[] = [
    { label: run, kind: 'measured', color: theme.measured, points },
    { label: bound, kind: 'bound', color: theme.ink, points: pointsOf(sides.bound) },
  ];
  const { isLog, from, to } = verticalOf(sides, false);
  const axes = { xLabel: index, yLabel: measure, logX: isIndexLog, logY: isLog };
  return curvesFigure({ title, ...axes, curves, visible: [from, to] }, theme);
}

const cellsOf = ({ sides, run, bound }: LabeledSides): Cells => [
  [sides.index, `${sides.measure} (${run})`, bound],
  ...sides.at.map((x, i) => [x, sides.measured[i], sides.bound[i]]),
];
