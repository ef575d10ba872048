/** The page that searches the handbook by keywords, formulas, authors and arXiv numbers. */

import { useEffect, useState } from 'preact/hooks';
import type { ReportData } from '../../data/data.ts';
import { hashOf, type Query, remember } from '../route.ts';
import { Find } from './Find.tsx';
import { filterOf, type SearchFilter } from './search.ts';

const EXAMPLES = ['why does momentum help?', 'L D^2/(2k)', '1608.04636'];

export function SearchPage({ data, query }: { readonly data: ReportData; readonly query: Query }) {
  const [filter, setFilter] = useState(() => filterOf(query));
  useEffect(() => setFilter(filterOf(query)), [query]);
  const update = (some: Partial<SearchFilter>): void => {
    const next = { ...filter, ...some };
    setFilter(next);
    remember('search', '', { ...next });
  };
  return (
    <main id="main" class="search-page">
      <div class="title">
        <h1>Search the handbook</h1>
      </div>
      <input
        type="search"
        value={filter.q}
        aria-label="Search by keyword, formula or arXiv number"
        placeholder="Keyword, formula or arXiv number"
        autocomplete="off"
        onInput={({ currentTarget }) => update({ q: currentTarget.value })}
      />
      <fieldset class="tries">
        <legend class="sr">Examples</legend>
        {EXAMPLES.map((q) => (
          <button key={q} type="button" aria-pressed={filter.q === q} onClick={() => update({ q })}>
            {q}
          </button>
        ))}
        <a href={hashOf('ask')}>Check a theorem of your own</a>
      </fieldset>
      <Find data={data} filter={filter} update={update} />
    </main>
  );
}
