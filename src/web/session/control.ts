/** The sliders and selectors of an interactive figure, as plain data. */

/** What a control changes: a parameter of the theorem, a component of the instance, or the horizon. */
export type Group = 'parameters' | 'objective' | 'noise' | 'network' | 'compressor' | 'own' | 'run';

interface Labelled {
  /** Identifies the control, such as 'parameters.h' or 'objective.spectrum largest'. */
  readonly key: string;
  readonly group: Group;
  readonly label: string;
  /** The meaning of its symbol in this theorem. */
  readonly description?: string;
  /** Set if the value enters the bound, and has no effect on the run. */
  readonly isOnlyInBound?: boolean;
}

/** A number in an interval. A logarithmic scale needs positive ends. */
export interface Slider extends Labelled {
  readonly kind: 'slider';
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly scale: 'linear' | 'log';
  readonly isInteger: boolean;
}

/** One of a few values. */
export interface Choice extends Labelled {
  readonly kind: 'choice';
  readonly value: ControlValue;
  readonly options: readonly ControlValue[];
}

export type Control = Slider | Choice;
export type ControlValue = string | number | boolean;

/** The values that the user has set, by the keys of the controls. */
export type ControlValues = Readonly<Record<string, ControlValue>>;

/**
 * Returns the slider of the first parameter, usually the step size. Without parameters, it is the first slider other
 * than the horizon.
 */
export function mainSlider(controls: readonly Control[]): Slider | undefined {
  const sliders = controls.filter((control): control is Slider => control.kind === 'slider');
  const candidates = sliders.filter(({ key }) => key !== 'parameters.T');
  return candidates.find(({ group }) => group === 'parameters') ?? candidates[0];
}

/** Extends each slider to the range that it had earlier, so that the reader can always go back. */
export const widened = (controls: readonly Control[], earlier: readonly Control[]): Control[] =>
  controls.map((control) => {
    const before = earlier.find(({ key }) => key === control.key);
    if (control.kind !== 'slider' || before?.kind !== 'slider') return control;
    const min = Math.min(control.min, before.min);
    return { ...control, min, max: Math.max(control.max, before.max), scale: min > 0 ? before.scale : 'linear' };
  });

/** The number of positions of a range input. */
export const POSITIONS = 1000;

type Scaled = Pick<Slider, 'min' | 'max' | 'scale' | 'isInteger'>;

/** Converts a position in [0, 1] on the track to a value with four significant digits. */
export function valueAt({ min, max, scale, isInteger }: Scaled, position: number): number {
  if (position <= 0) return min;
  if (position >= 1) return max;
  const value = scale === 'log' ? min * (max / min) ** position : min + position * (max - min);
  return isInteger ? Math.round(value) : Number(value.toPrecision(4));
}

/** Moves an integer by a hundredth of the track, and at least by 1. `sign` is the direction. */
export function nextInteger(slider: Scaled, value: number, sign: number): number {
  const distance = Math.abs(valueAt(slider, positionOf(slider, value) + sign / 100) - value);
  return Math.min(slider.max, Math.max(slider.min, value + sign * Math.max(1, distance)));
}

/** Converts a value to a position on the track, clamped to [0, 1]. */
export function positionOf({ min, max, scale }: Scaled, value: number): number {
  if (!(max > min)) return 0;
  const position = scale === 'log' ? Math.log(value / min) / Math.log(max / min) : (value - min) / (max - min);
  return Math.min(1, Math.max(0, position));
}
