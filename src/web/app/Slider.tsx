import type { ComponentChildren } from 'preact';
import { useId } from 'preact/hooks';

interface Props {
  readonly label: ComponentChildren;
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly step: number;
  /** What the value is called, on the page and for screen readers. */
  readonly shown: ComponentChildren;
  readonly spoken: string;
  /** Where its zones end, in shares of the track: proved up to the first, still true up to the second, broken beyond. */
  readonly zones?: readonly [number, number];
  readonly isBroken?: boolean;
  readonly set: (value: number) => void;
  /** Called when it rests. */
  readonly rest?: () => void;
}

/** The middle of the thumb at a share of the track, which is as much shorter as the thumb is wide. */
export const thumbAt = (share: number): string => (share >= 1 ? '100%' : `calc(.875rem + (100% - 1.75rem) * ${share})`);

/** A slider whose track tells where the theorem holds. */
export function Slider({ label, value, min, max, step, shown, spoken, zones, isBroken, set, rest }: Props) {
  const id = useId();
  const name = ['slider', ...(zones ? [] : ['plain']), ...(isBroken ? ['broken'] : [])].join(' ');
  return (
    <div class="turn">
      <div class="say">
        <label for={id}>{label}</label>
        <output for={id}>{shown}</output>
      </div>
      <div class={name} style={zones && { '--a': thumbAt(zones[0]), '--b': thumbAt(zones[1]) }}>
        <input
          id={id}
          type="range"
          {...{ min, max, step, value }}
          aria-valuetext={spoken}
          onInput={({ currentTarget }) => set(Number(currentTarget.value))}
          onChange={rest}
        />
      </div>
    </div>
  );
}
