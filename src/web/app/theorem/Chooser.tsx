import { groupOf, type PlaceGroup } from '../../../api/interactive/testCaseGroup.js';
import type { PlaceOption } from '../../../api/interactive/testCases.js';

interface Props {
  readonly places: readonly PlaceOption[];
  readonly chosen: string;
  readonly choose: (place: string) => void;
  /** Whether the claim is false, and its first place shows that. */
  readonly isRefuted: boolean;
  /** What each counterexample is, in a few words. */
  readonly breaks: readonly string[];
}

/** How many places of a group have a button; the others are in a list. */
const SHOWN: readonly (readonly [PlaceGroup, number])[] = [
  ['attains', 1],
  ['fits', 1],
  ['drops', 2],
];

const GROUPS: readonly (readonly [PlaceGroup, string])[] = [
  ['attains', 'attains the bound'],
  ['fits', 'satisfies the assumptions'],
  ['drops', 'breaks it'],
  ['lacks', 'lacks an assumption'],
];

/** What places of a theorem with an experiment of its own are called. */
const OWN = 'The experiment of the theorem';

/** Where the theorem is tried: a few places as buttons, all in a list. */
export function Chooser({ places, chosen, choose, isRefuted, breaks }: Props) {
  const current = places.find(({ key }) => key === chosen);
  const buttons = SHOWN.flatMap(([group, most]) => {
    const own = places.filter((place) => groupOf(place) === group);
    // One of several that come closest is enough; simple problems have short names.
    if (group === 'attains' && current && groupOf(current) === group) return [current];
    return (group === 'fits' ? own.sort((a, b) => a.words.length - b.words.length) : own).slice(0, most);
  });
  const nameOf = (place: PlaceOption): string => {
    const [group, { words, key }] = [groupOf(place), place];
    if (group === 'attains') return isRefuted ? 'counterexample' : 'tightest instance';
    if (words === OWN) return 'drawn at random';
    return group === 'drops' ? (breaks[Number(key.replace('drops ', ''))] ?? words) : words;
  };
  const shown = current && !buttons.includes(current) ? [...buttons, current] : buttons;
  return (
    <div class="chooser">
      <fieldset class="chips">
        <legend class="sr">Test case</legend>
        {shown.map((place) => (
          <label key={place.key} title={place.words}>
            <input type="radio" name="place" checked={place.key === chosen} onChange={() => choose(place.key)} />
            <span>{nameOf(place)}</span>
          </label>
        ))}
      </fieldset>
      {places.length > shown.length && (
        <select aria-label="More test cases" value="" onChange={({ currentTarget }) => choose(currentTarget.value)}>
          <option value="">{places.length - shown.length} more</option>
          {GROUPS.map(([group, title]) => {
            const own = places.filter((place) => groupOf(place) === group && !shown.includes(place));
            return own.length === 0 ? null : (
              <optgroup key={group} label={title}>
                {own.map((place) => (
                  <option key={place.key} value={place.key}>
                    {group === 'attains' && place.words !== OWN ? place.words : nameOf(place)}
                  </option>
                ))}
              </optgroup>
            );
          })}
        </select>
      )}
    </div>
  );
}
