/**
 * Shows the reading orders.
 *
 * A reading order arranges theorems in chapters, as the handbook or a survey does. A chapter is a list of questions
 * (`asks`), each with the theorems that answer it and what these leave open (`but`).
 */

import { useState } from 'preact/hooks';
import type { AnswerEntry, ReportData, TheoremSummary } from '../../data/data.js';
import { Formula } from '../Math.js';
import { headline } from '../phrases.js';
import { hashOf } from '../route.js';

/** Shows the chapters of the handbook or of a survey, question by question. */
export function Book({ data }: { readonly data: ReportData }) {
  const { orders } = data;
  const [key, setKey] = useState(orders[0]?.key);
  const [open, setOpen] = useState(0);
  const order = orders.find((one) => one.key === key);
  if (!order) return null;
  const chapter = order.chapters[Math.min(open, order.chapters.length - 1)];
  return (
    <section id="book" aria-labelledby="read">
      <h2 id="read">Reading order</h2>
      {orders.length > 1 && (
        <fieldset class="chips small-chips">
          <legend class="sr">In which order</legend>
          {orders.map((one) => (
            <label key={one.key}>
              <input
                type="radio"
                name="order"
                checked={one.key === key}
                onChange={() => {
                  setKey(one.key);
                  setOpen(0);
                }}
              />
              <span>{one.name}</span>
            </label>
          ))}
        </fieldset>
      )}
      {order.source && (
        <p class="small">
          {order.source}. This list was reconstructed from the survey’s abstract and from the methods’ own papers,
          because the survey’s full text was not available to us.
        </p>
      )}
      <div class="book">
        <ol class="contents">
          {order.chapters.map(({ title, asks, answers }, i) => (
            <li key={title}>
              <button
                type="button"
                aria-current={title === chapter.title ? 'true' : undefined}
                onClick={() => setOpen(i)}
              >
                <span>
                  {title}
                  {asks && <small>{asks}</small>}
                </span>
                <small>{new Set(answers.flatMap(({ theorems }) => theorems)).size}</small>
              </button>
            </li>
          ))}
        </ol>
        <div>
          <h3 class="chapter">{chapter.title}</h3>
          {chapter.answers.map((answer) => (
            <Answer key={answer.asks} data={data} answer={answer} />
          ))}
        </div>
      </div>
    </section>
  );
}

interface AnswerProps {
  readonly data: ReportData;
  readonly answer: AnswerEntry;
}

function Answer({ data, answer: { asks, but, theorems } }: AnswerProps) {
  const listed = theorems.flatMap((id) => data.theorems.find((theorem) => theorem.id === id) ?? []);
  return (
    <section class="leads">
      <h4>
        {asks}
        {but && <small> ({but})</small>}
      </h4>
      {listed.map((theorem) => (
        <Row key={theorem.id} theorem={theorem} />
      ))}
    </section>
  );
}

function Row({ theorem }: { readonly theorem: TheoremSummary }) {
  const { id, math } = theorem;
  return (
    <div class="row">
      <a href={hashOf('theorem', id)}>{headline(theorem)}</a>
      <Formula text={math} />
    </div>
  );
}
