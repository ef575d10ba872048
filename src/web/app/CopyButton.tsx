/** A button that copies text to the clipboard. */

import { useState } from 'preact/hooks';
import { copyText } from './copy.ts';

interface Props {
  readonly text: string | (() => string);
  readonly children: string;
  readonly isMain?: boolean;
}

/** After a click, the label changes to "Copied" for a moment. `isMain` styles the button as the primary action. */
export function CopyButton({ text, children, isMain }: Props) {
  const [isDone, setDone] = useState(false);
  return (
    <button
      type="button"
      class={isMain ? 'main' : ''}
      onClick={async () => {
        await copyText(typeof text === 'string' ? text : text());
        setDone(true);
        setTimeout(() => setDone(false), 1200);
      }}
    >
      {isDone ? 'Copied' : children}
    </button>
  );
}
