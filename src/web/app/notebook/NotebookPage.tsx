import { useEffect, useState } from 'preact/hooks';
import type { ReportData } from '../../../api/report/data.js';
import { storyHtml } from '../assets.js';
import { hashOf } from '../route.js';

/** A notebook with its outputs: a longer walk past several theorems. */
export function StoryPage({ data: { stories }, id }: { readonly data: ReportData; readonly id: string }) {
  const [html, setHtml] = useState('');
  const story = stories.find(({ name }) => name === id);
  useEffect(() => {
    setHtml('');
    if (story) storyHtml(id).then(setHtml, ({ message }: Error) => setHtml(`<p>${message}</p>`));
  }, [id]);
  if (!story || html === '')
    return (
      <main id="main">
        <div class="title">
          <h1>{story?.title ?? 'Notebooks'}</h1>
        </div>
        {!story && <Stories stories={stories} />}
      </main>
    );
  const place = stories.indexOf(story);
  return (
    <main id="main">
      <article class="story" dangerouslySetInnerHTML={{ __html: html }} />
      <p class="small">
        To run it, and change it: <code>notebooks/{id}.ipynb</code> in Jupyter.
      </p>
      <nav class="neighbours" aria-label="Next notebooks">
        {[stories[place - 1], stories[place + 1]].map(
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

/** Titles of notebooks that lead to them. */
export function Stories({ stories }: Pick<ReportData, 'stories'>) {
  return (
    <ul class="stories">
      {stories.map(({ name, title }) => (
        <li key={name}>
          <a href={hashOf('notebook', name)}>{title}</a>
        </li>
      ))}
    </ul>
  );
}
