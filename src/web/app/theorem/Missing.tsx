/** The page for a link to an unknown theorem. */

import type { ReportData } from '../../data/data.ts';
import { headline } from '../phrases.ts';
import { hashOf } from '../route.ts';
import { useFinder } from '../useFinder.ts';

const MOST = 6;

/** Suggests the theorems that best match the id. */
export function Missing({ data, id }: { readonly data: ReportData; readonly id: string }) {
  const finder = useFinder(true);
  const keywords = id.replace(/[/-]/g, ' ');
  const close = finder?.find(keywords) ?? [];
  const near = close.length > 0 ? close.slice(0, MOST) : (finder?.nearest(keywords) ?? []);
  return (
    <main id="main">
      <div class="title">
        <h1>This theorem is not here</h1>
      </div>
      <p class="lead">
        The link asks for <code>{id}</code>. It may have been renamed, or left out of this report. Close to it are:
      </p>
      <ul class="list">
        {near
          .map((other) => data.theorems.find((theorem) => theorem.id === other)!)
          .map((theorem) => (
            <li key={theorem.id}>
              <a href={hashOf('theorem', theorem.id)}>{headline(theorem)}</a>
              <small>{theorem.title}</small>
            </li>
          ))}
      </ul>
      <p>
        <a href={hashOf('search', '', { q: ' ' })}>Search all {data.theorems.length}</a>
      </p>
    </main>
  );
}
