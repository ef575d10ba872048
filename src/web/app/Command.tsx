/** A command for a terminal, with a button that copies it. */

import { CopyButton } from './CopyButton.tsx';

export function Command({ text }: { readonly text: string }) {
  return (
    <span class="command">
      <code>{text}</code> <CopyButton text={text}>Copy</CopyButton>
    </span>
  );
}
