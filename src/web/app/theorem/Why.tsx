import type { WhyEntry } from '../../../api/report/data.js';
import { Formula } from '../Math.js';

interface Props {
  readonly why: WhyEntry;
  /** The counterexample that the figure shows, if it shows one. */
  readonly without?: number;
}

/** The argument in four lines, each with its reason; those that needed what is struck out say so. */
export function Why({ why: { lines, closing }, without }: Props) {
  const isGone = ({ fails }: WhyEntry['lines'][number]): boolean => without !== undefined && fails.includes(without);
  return (
    <>
      <ol class="argument">
        {lines.map((line, i) => (
          <li key={i} class={isGone(line) ? 'fails' : undefined}>
            <Formula class="line" text={line.math} />
            <span class="by">
              {isGone(line) && <b>fails: </b>}
              <span dangerouslySetInnerHTML={{ __html: line.by }} />
            </span>
          </li>
        ))}
      </ol>
      {without !== undefined && !lines.some(isGone) ? (
        <Outside />
      ) : (
        closing && <p class="closing" dangerouslySetInnerHTML={{ __html: closing }} />
      )}
    </>
  );
}

/** The argument in words, where no proof gives its lines. */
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
