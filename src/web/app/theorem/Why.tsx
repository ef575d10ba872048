/** Displays the outline or the idea of a proof. */

import type { WhyEntry } from '../../data/data.ts';
import { Formula } from '../Math.tsx';

interface Props {
  readonly why: WhyEntry;
  /** The index of the counterexample that the figure shows, if the reader has removed an assumption. */
  readonly without?: number;
}

/** Shows each line with its reason, and marks the lines that use the removed assumption. */
export function Why({ why: { lines, closing }, without }: Props) {
  const usesRemoved = ({ fails }: WhyEntry['lines'][number]): boolean =>
    without !== undefined && fails.includes(without);
  return (
    <>
      <ol class="argument">
        {lines.map((line, i) => (
          <li key={i} class={usesRemoved(line) ? 'fails' : undefined}>
            <Formula class="line" text={line.math} />
            <span class="by">
              {usesRemoved(line) && <b>fails: </b>}
              <span dangerouslySetInnerHTML={{ __html: line.by }} />
            </span>
          </li>
        ))}
      </ol>
      {without !== undefined && !lines.some(usesRemoved) ? (
        <Outside />
      ) : (
        closing && <p class="closing" dangerouslySetInnerHTML={{ __html: closing }} />
      )}
    </>
  );
}

/** Shows the idea of a proof in words, for a claim without an outline. */
export function Idea({ idea, without }: Pick<Props, 'without'> & { readonly idea: readonly string[] }) {
  return (
    <>
      <ol class="idea">
        {idea.map((html, i) => (
          <li key={i} dangerouslySetInnerHTML={{ __html: html }} />
        ))}
      </ol>
      {without === undefined ? (
        <p class="closing">The idea of the argument, in words. No machine has checked it.</p>
      ) : (
        <Outside />
      )}
    </>
  );
}

const Outside = () => <p class="closing fails">The figure shows a case outside the assumptions of this argument.</p>;
