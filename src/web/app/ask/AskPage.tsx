/** The page on which a user states a theorem, which is then checked, or completed where it has a `?`. */

import { useEffect, useState } from 'preact/hooks';
import { FIELDS, type TheoremForm } from '../../session/askProtocol.ts';
import { useReading } from '../engine.ts';
import { type Query, remember } from '../route.ts';
import { Statement } from '../theorem/Statement.tsx';
import { DESCENT, QUESTIONS, STATEMENTS } from './examples.ts';
import { ErrorMessage, Form } from './Form.tsx';
import { Run } from './Run.tsx';

export function AskPage({ query }: { readonly query: Query }) {
  const [form, setForm] = useState(() => formOf(query));
  useEffect(() => setForm(formOf(query)), [query]);
  const update = (some: Partial<TheoremForm>): void => {
    const next = { ...form, ...some };
    setForm(next);
    remember('ask', '', { ...next, quick: next.quick ? '1' : '' });
  };
  const hasClaim = form.claim.trim() !== '';
  const { statement, error, isCurrent } = useReading(hasClaim ? form : undefined);
  return (
    <main id="main" class="ask-page">
      <div class="title">
        <h1>
          Write what you know, and <em>?</em> where you don’t
        </h1>
      </div>
      {Object.entries({ Questions: QUESTIONS, Examples: STATEMENTS }).map(([legend, forms]) => (
        <fieldset key={legend} class="tries">
          <legend class="sr">{legend}</legend>
          {Object.entries(forms).map(([name, example]) => (
            <button
              key={name}
              type="button"
              aria-pressed={FIELDS.every((field) => form[field] === example[field])}
              onClick={() => update(example)}
            >
              {name}
            </button>
          ))}
        </fieldset>
      ))}
      <div class="sheet">
        <Form form={form} error={error} update={update} />
        <div class="read" aria-live="polite">
          <h2>Read as</h2>
          {statement && <Statement statement={statement.reading} />}
          {statement && statement.defaults.length > 0 && (
            <p class="defaults">By default: {statement.defaults.join(', ')}</p>
          )}
          {error && (error.field ? <p class="small">Correct the marked field.</p> : <ErrorMessage error={error} />)}
          {!statement && !error && <p class="small">{hasClaim ? 'Starting the engine…' : 'Write a claim.'}</p>}
        </div>
      </div>
      <div class="outcome">
        {statement && isCurrent && <Run key={JSON.stringify(form)} form={form} statement={statement} update={update} />}
      </div>
    </main>
  );
}

/** Without a theorem in its address, the page starts with the first example. */
function formOf(query: Query): TheoremForm {
  const { assumes = '', method = '', where = '', claim = '' } = FIELDS.some((field) => query[field]) ? query : DESCENT;
  return { assumes, method, where, claim, quick: query.quick === '1' };
}
