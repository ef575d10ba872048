import type { ComponentChildren } from 'preact';

interface Props {
  readonly title: string;
  /** The answer in short, to the right. */
  readonly summary?: string;
  readonly children: ComponentChildren;
}

export function Fold({ title, summary, children }: Props) {
  return (
    <details class="fold">
      <summary>
        {title}
        {summary && <small>{summary}</small>}
      </summary>
      <div>{children}</div>
    </details>
  );
}
