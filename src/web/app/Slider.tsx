/** A slider whose track shows the values for which a theorem holds. */

import type { ComponentChildren } from 'preact';
import { useId } from 'preact/hooks';

/** A part of the track, between two positions in [0, 1]. */
export interface Zone {
  readonly from: number;
  readonly to: number;
  readonly kind: 'covered' | 'violated';
}

interface Props {
  readonly label: ComponentChildren;
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly step: number;
  /** The value as it is displayed. `ariaValue` is the same for screen readers. */
  readonly valueLabel: ComponentChildren;
  readonly ariaValue: string;
  /** An earlier zone covers a later one. Between them, the bound is not claimed, and no violation was seen. */
  readonly track?: readonly Zone[];
  readonly isViolated?: boolean;
  readonly set: (value: number) => void;
  /** Called when the user releases the slider, whereas `set` is called during the drag. */
  readonly rest?: () => void;
  /** Handles the arrow keys, if a step of the track could be rounded back to the same value. */
  readonly nudge?: (sign: number) => void;
}

const ARROWS: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1 };

/** Returns the CSS position of the thumb's center for a position in [0, 1]. */
export const thumbAt = (fraction: number): string =>
  fraction >= 1 ? '100%' : `calc(.875rem + (100% - 1.75rem) * ${fraction})`;

const gradientOf = ({ from, to, kind }: Zone): string =>
  `linear-gradient(to right, #0000 ${from > 0.001 ? thumbAt(from) : 0}, var(--${kind}) 0 ${thumbAt(to)}, #0000 0)`;

export function Slider(props: Props) {
  const { label, value, min, max, step, valueLabel, ariaValue, track, isViolated, set, rest, nudge } = props;
  const id = useId();
  const name = ['slider', ...(track ? [] : ['plain']), ...(isViolated ? ['broken'] : [])].join(' ');
  return (
    <div class="turn">
      <div class="say">
        <label for={id}>{label}</label>
        <output for={id}>{valueLabel}</output>
      </div>
      <div class={name} style={track?.length ? { '--zones': track.map(gradientOf).join() } : undefined}>
        <input
          id={id}
          type="range"
          min={min}
          max={max}
          step={step}
          value={value}
          aria-valuetext={ariaValue}
          onInput={({ currentTarget }) => set(Number(currentTarget.value))}
          onChange={rest}
          onKeyDown={(event) => {
            if (!nudge || !ARROWS[event.key] || event.altKey) return;
            event.preventDefault();
            nudge(ARROWS[event.key]);
          }}
        />
      </div>
    </div>
  );
}
