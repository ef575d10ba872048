/** Displays a notebook with its outputs. */

import { useEffect, useState } from 'preact/hooks';
import type { ReportData } from '../../data/data.js';
import { notebookHtml } from '../assets.js';
import { hashOf } from '../route.js';

/** Shows one notebook, or the list of all if the id is unknown. */
export function NotebookPage({ data: { notebooks }, id }: { readonly data: ReportData; readonly id: string }) {
  const [html, setHtml] = useState('');
  const notebook = notebooks.find(({ name }) => name === id);
  useEffect(() => {
    setHtml('');
    if (notebook) notebookHtml(id).then(setHtml, ({ message }: Error) => setHtml(`<p>${message}</p>`));
  }, [id]);
  if (!notebook || html === '')
    return (
      <main id="main">
        <div class="title">
          <h1>{notebook?.title ?? 'Notebooks'}</h1>
        </div>
        {!notebook && <NotebookLinks notebooks={notebooks} />}
      </main>
    );
  const index = notebooks.indexOf(notebook);
  return (
    <main id="main">
      <article class="notebook" dangerouslySetInnerHTML={{ __html: html }} />
      <p class="small">
        To run it, and change it: <code>notebooks/{id}.ipynb</code> in Jupyter.
      </p>
      <nav class="neighbours" aria-label="Next notebooks">
        {[notebooks[index - 1], notebooks[index + 1]].map(
          (other, i) =>
            other && (
              <a key={other.name} href={hashOf('notebook', other.name)}>
                {i === 0 ? `← ${other.title}` : `${other.title} →`}
              </a>
            ),
        )}
      </nav>
    </main>
  );
}

/** Lists notebooks as links. */
export function NotebookLinks({ notebooks }: Pick<ReportData, 'notebooks'>) {
  return (
    <ul class="notebooks">
      {notebooks.map(({ name, title }) => (
        <li key={name}>
          <a href={hashOf('notebook', name)}>{title}</a>
        </li>
      ))}
    </ul>
  );
}
