/** The buttons below a figure: play, save and link. */

import type { RefObject } from 'preact';
import type { TheoremEntry } from '../../data/data.js';
import { CopyButton } from '../CopyButton.js';
import { saveFile, svgText } from '../copy.js';
import { linkHere } from '../route.js';

interface Props {
  readonly theorem: TheoremEntry;
  readonly host: RefObject<HTMLElement | null>;
  /** Starts the animation. It is undefined if there is nothing to animate. */
  readonly play?: () => void;
}

export function Tools({ theorem: { id }, host, play }: Props) {
  return (
    <div class="tools">
      {play && (
        <button type="button" onClick={play}>
          Play the steps
        </button>
      )}
      <button
        type="button"
        onClick={() => saveFile(`${id.replaceAll('/', '-')}.svg`, svgText(host.current!), 'image/svg+xml')}
      >
        Save as SVG
      </button>
      <CopyButton text={linkHere}>Copy link</CopyButton>
    </div>
  );
}
