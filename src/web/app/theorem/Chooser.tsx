/**
 * Lets the reader choose the test case of a figure.
 *
 * The test cases form four groups: they are examples that come close to a bound ('attains'), satisfy the assumptions
 * ('fits'), refute the claim once an assumption is removed ('drops', also called an ablation), or just lack an
 * assumption ('lacks').
 */

import { useRef } from 'preact/hooks';
import { CLOSEST_KEY } from '../../session/protocol.ts';
import { groupOf, type TestCaseGroup } from '../../session/testCaseGroup.ts';
import type { TestCaseOption } from '../../session/testCases.ts';

interface Props {
  readonly testCases: readonly TestCaseOption[];
  readonly chosen: string;
  readonly choose: (testCase: string) => void;
  /** Whether the claim is false, so that its first test case is a counterexample. */
  readonly isRefuted: boolean;
  /** The label of each ablation. */
  readonly breaks: readonly string[];
}

/** The number of buttons for each group. The other test cases are in a list. */
const BUTTON_COUNTS: readonly (readonly [TestCaseGroup, number])[] = [
  ['attains', 1],
  ['fits', 1],
  ['drops', 2],
];

const GROUPS: readonly (readonly [TestCaseGroup, string])[] = [
  ['attains', 'examples'],
  ['fits', 'satisfies the assumptions'],
  ['drops', 'breaks it'],
  ['lacks', 'lacks an assumption'],
];

/** Shows a few test cases as buttons, and the others in a list. */
export function Chooser({ testCases, chosen, choose, isRefuted, breaks }: Props) {
  const current = testCases.find(({ key }) => key === chosen);
  const { current: first } = useRef(chosen);
  const opening = testCases.find(({ key }) => key === first);
  const buttons = BUTTON_COUNTS.flatMap(([group, count]) => {
    const members = testCases.filter((testCase) => groupOf(testCase) === group);
    // One test case that attains the bound is enough. Among the others, a short name indicates a simple problem.
    if (group === 'attains' && opening && groupOf(opening) === group) return [opening];
    return (group === 'fits' ? members.sort((a, b) => a.description.length - b.description.length) : members).slice(
      0,
      count,
    );
  });
  const nameOf = (testCase: TestCaseOption): string => {
    const group = groupOf(testCase);
    const { description, key } = testCase;
    // An example of the theorem may attain another claim than the displayed one.
    if (group === 'attains' && key !== CLOSEST_KEY) return isRefuted ? 'counterexample' : 'example of the theorem';
    return group === 'drops' ? (breaks[Number(key.replace('drops ', ''))] ?? description) : description;
  };
  // The list keeps its chosen entry, so that the arrow keys go on from there.
  const listed = testCases.filter((testCase) => !buttons.includes(testCase));
  return (
    <div class="chooser">
      <fieldset class="chips">
        <legend class="sr">Test case</legend>
        {buttons.map((testCase) => (
          <label key={testCase.key} title={testCase.description}>
            <input
              type="radio"
              name="test-case"
              checked={testCase.key === chosen}
              onChange={() => choose(testCase.key)}
            />
            <span>{nameOf(testCase)}</span>
          </label>
        ))}
      </fieldset>
      {listed.length > 0 && (
        <select
          aria-label="More test cases"
          value={current && listed.includes(current) ? chosen : ''}
          onChange={({ currentTarget }) => choose(currentTarget.value)}
        >
          <option value="" disabled>
            {listed.length} more
          </option>
          {GROUPS.map(([group, title]) => {
            const members = listed.filter((testCase) => groupOf(testCase) === group);
            return members.length === 0 ? null : (
              <optgroup key={group} label={title}>
                {members.map((testCase) => (
                  <option key={testCase.key} value={testCase.key}>
                    {group === 'attains' ? testCase.description : nameOf(testCase)}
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
