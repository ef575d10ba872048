import type { FirstData, ReportData } from '../../../api/report/data.js';
import { Book } from '../book/Book.js';
import { Stories } from '../notebook/NotebookPage.js';
import { type Query, remember } from '../route.js';
import { All } from './All.js';
import { Doors } from './Cards.js';
import { Hero } from './Hero.js';

interface Props {
  readonly first: FirstData;
  /** Missing until the page is read: then what lies below the first screen. */
  readonly data?: ReportData;
  readonly query: Query;
}

/** The first page: a theorem to break, three doors, and the book. */
export function FrontPage({ first, data, query }: Props) {
  return (
    <main id="main">
      {first.front && (
        <Hero
          front={first.front}
          h={query.h ? Number(query.h) : undefined}
          keep={(h) => remember('front', '', { h: String(h) })}
        />
      )}
      {data && (
        <>
          <Doors data={data} />
          <Book data={data} />
          <All data={data} />
          {data.stories.length > 0 && (
            <section class="walks" aria-labelledby="walks">
              <h2 id="walks">Notebooks</h2>
              <Stories stories={data.stories} />
            </section>
          )}
        </>
      )}
    </main>
  );
}
