/** Checks a theorem or infers its `?`, and shows the progress and the result. */

import type { Checked, QueryStatement, TheoremForm } from '../../session/askProtocol.ts';
import { CopyButton } from '../CopyButton.tsx';
import { useRun } from '../engine.ts';
import { linkHere } from '../route.ts';
import { ErrorMessage } from './Form.tsx';
import { Inferred } from './Solved.tsx';

const ACTIVITIES = { check: 'Checking', answer: 'Computing worst cases', proof: 'Searching for a proof' };

interface Props {
  readonly form: TheoremForm;
  readonly statement: QueryStatement;
  readonly update: (some: Partial<TheoremForm>) => void;
}

/** One instance serves one form. Removing it stops the computation. */
export function Run({ form, statement, update }: Props) {
  const { state, start, stop } = useRun(form, statement.isQuestion ? 'answer' : 'check');
  const { busy, stopped, step, finished, checked, found, copies, error } = state;
  const file = copies ? copies.file : statement.file;
  // Both buttons vanish when they are pressed, so they hand the focus on.
  const infer = (): void => {
    document.querySelector<HTMLElement>('.progress')!.focus();
    start('answer');
  };
  const use = (claim: string): void => {
    document.getElementById('field-claim')!.focus();
    update({ claim });
  };
  return (
    <>
      <div aria-live="polite">{checked && <Verdict checked={checked} />}</div>
      <div class="progress" tabIndex={-1}>
        {/* It is one button, so that it keeps the focus. */}
        {(busy || stopped) && (
          <button type="button" onClick={busy ? stop : () => start(stopped === 'check' ? 'check' : 'answer')}>
            {busy ? 'Stop' : 'Run again'}
          </button>
        )}
        <p>
          <b role="status">{busy ? `${ACTIVITIES[busy]}…` : stopped && 'Stopped before it finished.'}</b>{' '}
          {busy && <span class="step">{step}</span>}
        </p>
      </div>
      {busy && finished.length > 0 && <p class="small finished">{finished.join('; ')}</p>}
      {error && <ErrorMessage error={error} />}
      {found && <Inferred answer={found} run={state} use={use} />}
      {!busy && !stopped && (
        <div class="tools">
          {checked?.hasBound && !found && !error && (
            <button type="button" onClick={infer}>
              Infer the tight bound
            </button>
          )}
          {copies && <CopyButton text={copies.latex}>Copy as LaTeX theorem</CopyButton>}
          {file && <CopyButton text={file}>Copy as theorem file</CopyButton>}
          <CopyButton text={linkHere}>Copy link</CopyButton>
        </div>
      )}
    </>
  );
}

function Verdict({ checked: { label, warning, remark, verdict, report } }: { readonly checked: Checked }) {
  return (
    <section class="checked" aria-label="Verdict" data-verdict={verdict}>
      <h2>{warning ? `${label}, ${warning}` : label}</h2>
      {remark && <p>{remark}</p>}
      <pre>{report}</pre>
    </section>
  );
}
