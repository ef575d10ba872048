/** The four fields of a theorem, with an error below the field that it is about. */

import { useRef } from 'preact/hooks';
import { describeSuggestion } from '../../../common/edits.ts';
import { FIELDS, type Field, type FormError, type TheoremForm } from '../../session/askProtocol.ts';

const LABELS: Readonly<Record<Field, readonly [label: string, help: string]>> = {
  assumes: ['Assumptions', 'one on each line'],
  method: ['Method', 'empty for a lemma'],
  where: ['Conditions', 'and definitions, such as eta <= 1/L'],
  claim: ['Claim', 'plain text or LaTeX'],
};

/** Buttons for symbols that keyboards lack. */
const KEYS: readonly (readonly [sign: string, types: string])[] = [
  ['?', '?'],
  ['∇f', '∇f(x)'],
  ['‖·‖', '|x - x*|'],
  ['x⋆', 'x*'],
  ['≤', ' <= '],
  ['η', 'eta'],
];

interface Props {
  readonly form: TheoremForm;
  readonly error?: FormError;
  readonly update: (some: Partial<TheoremForm>) => void;
}

export function Form({ form, error, update }: Props) {
  const lastFocused = useRef<Field>('claim');
  const insertAtCursor = (text: string): void => {
    const input = document.getElementById(`field-${lastFocused.current}`) as HTMLTextAreaElement;
    input.setRangeText(text, input.selectionStart, input.selectionEnd, 'end');
    input.focus();
    update({ [lastFocused.current]: input.value });
  };
  return (
    <div class="write">
      {FIELDS.map((field) => {
        const [label, help] = LABELS[field];
        const errors = allErrors(error).filter((found) => found.field === field);
        return (
          <div key={field} class="field">
            <label for={`field-${field}`}>
              {label} <small>{help}</small>
            </label>
            <textarea
              id={`field-${field}`}
              value={form[field]}
              rows={form[field].split('\n').length}
              aria-invalid={errors.length > 0}
              aria-describedby={`error-${field}`}
              spellcheck={false}
              autocapitalize="off"
              onFocus={() => (lastFocused.current = field)}
              onInput={({ currentTarget }) => update({ [field]: currentTarget.value })}
            />
            <div id={`error-${field}`} aria-live="polite">
              {errors.map((found, i) => (
                <ErrorMessage key={i} error={found} />
              ))}
            </div>
          </div>
        );
      })}
      <fieldset class="keys">
        <legend class="sr">Signs</legend>
        {KEYS.map(([sign, text]) => (
          <button key={sign} type="button" onClick={() => insertAtCursor(text)}>
            {sign}
          </button>
        ))}
      </fieldset>
      <label class="small">
        <input type="checkbox" checked={form.quick} onChange={() => update({ quick: !form.quick })} /> Quick: skip the
        long searches
      </label>
    </div>
  );
}

const allErrors = (error?: FormError): FormError[] => (error ? [error, ...(error.otherErrors ?? [])] : []);

/** Shows what is wrong, the offending text with its span marked, the hint, the suggestions and the reference. */
export function ErrorMessage({ error }: { readonly error: FormError }) {
  const { problem, source, span, advice, suggestions = [], reference } = error;
  const { from, to } = span ?? { from: 0, to: source?.length };
  return (
    <div class="form-error">
      <p class="problem">Error: {problem}</p>
      {source && (
        <code>
          {source.slice(0, from)}
          <mark>{source.slice(from, to) || ' '}</mark>
          {source.slice(to)}
        </code>
      )}
      {advice && <p class="advice">Hint: {advice}</p>}
      {suggestions.map((suggestion, i) => (
        <p key={i} class="advice">
          {i === 0 ? 'Try' : 'Or'}: {describeSuggestion(suggestion)}
        </p>
      ))}
      {reference && <p>See {reference}.</p>}
    </div>
  );
}
