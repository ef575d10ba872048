/** The input fields for the lengths of a run, its warmup and its cooldown. */

/** The length of a run and of its phases. */
export interface RunLengths {
  readonly steps: number;
  /** The phases are fractions of the run. */
  readonly warmup: number;
  readonly cooldown: number;
}

/** The limits on the number of steps. Every edit recomputes all steps. */
export const [FEWEST_STEPS, MOST_STEPS] = [10, 100_000];

interface Props {
  readonly lengths: RunLengths;
  /**
   * The name of the schedule, which determines the enabled fields: a drawn schedule ('own') has no warmup, and only
   * warmup-stable-decay ('wsd') has a cooldown.
   */
  readonly name: string;
  readonly set: (some: Partial<RunLengths>) => void;
}

/** The fields show all lengths in steps, as a training script does. */
export function Lengths({ lengths: { steps, warmup, cooldown }, name, set }: Props) {
  const field = (
    label: string,
    value: number | undefined,
    [min, max]: readonly number[],
    take: (n: number) => void,
  ) => (
    <label>
      {label}
      <input
        type="number"
        min={min}
        max={max}
        value={value === undefined ? '' : Math.round(value)}
        disabled={value === undefined}
        onChange={({ currentTarget }) => take(Math.max(min, Math.min(max, Math.round(Number(currentTarget.value)))))}
      />
    </label>
  );
  return (
    <div class="lengths">
      {field('Steps', steps, [FEWEST_STEPS, MOST_STEPS], (n) => set({ steps: n }))}
      {field('Warmup', name === 'own' ? undefined : warmup * steps, [0, steps - 1], (n) => set({ warmup: n / steps }))}
      {field('Cooldown', name === 'wsd' ? cooldown * steps : undefined, [1, steps], (n) =>
        set({ cooldown: n / steps }),
      )}
    </div>
  );
}
