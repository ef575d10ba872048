/** The name of a vertical axis, which stands above it. */

import { textWidth } from '../../../output/plots/svgText.ts';

/** The room above a panel, in pixels at a font size of 16. */
export const TITLE_HEIGHT = 20;

interface Props {
  readonly box: Readonly<Record<'x' | 'y' | 'w', number>>;
  readonly text: string;
  readonly em: number;
  /** The room for the labels of the ticks to the left of the panel, where the name starts. */
  readonly indent?: number;
}

/** A name that is too long for the panel is set smaller, and then condensed. */
export function AxisTitle({ box, text, em, indent = 0 }: Props) {
  const room = box.w + indent;
  const overflow = textWidth(text, 15 * em) / room;
  return (
    <text
      class="y-title"
      x={box.x - indent}
      y={box.y - 16 * em}
      {...(overflow > 1 && { textLength: room, lengthAdjust: 'spacingAndGlyphs' })}
      style={overflow > 1 ? { fontSize: `${Math.max(11, 15 / overflow) * em}px` } : undefined}
    >
      {text}
    </text>
  );
}
