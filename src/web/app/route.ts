import { useEffect, useState } from 'preact/hooks';

/** The pages; all else that an address says is kept by the page it leads to. */
export const VIEWS = [
  'front',
  'theorem',
  'ask',
  'known',
  'rates',
  'schedules',
  'false',
  'notebook',
  'handout',
] as const;
export type PageName = (typeof VIEWS)[number];
export type Query = Readonly<Record<string, string>>;

/** Pages that there were, and those that took their place. */
const FORMER: Readonly<Record<string, PageName>> = { try: 'theorem', test: 'ask', map: 'known' };

/** Where a reader is: kept in the part of the address after the #, so that links, reloading and the back button work. */
export interface Route {
  readonly view: PageName;
  /** Of a theorem. */
  readonly id: string;
  readonly query: Query;
}

export function parseRoute(hash: string): Route {
  const [, path, search = ''] = /^#?\/?([^?]*)(?:\?(.*))?$/s.exec(hash)!;
  const query = Object.fromEntries(new URLSearchParams(search));
  const [first, ...rest] = path.split('/');
  const name = Object.hasOwn(FORMER, first) ? FORMER[first] : first;
  const view = VIEWS.find((one) => one === name) ?? 'front';
  return { view, id: hasId(view) ? decoded(rest.join('/')) : '', query };
}

export function hashOf(view: PageName, id = '', query: Query = {}): string {
  const path = view === 'front' ? '' : hasId(view) && id ? `${view}/${id}` : view;
  const search = new URLSearchParams(Object.entries(query).filter(([, value]) => value !== '')).toString();
  return `#/${path}${search && `?${search}`}`;
}

const hasId = (view: PageName): boolean => view === 'theorem' || view === 'notebook';

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** The page of a site says where it stands, where its address doesn't. */
export const here = (): Route => parseRoute(location.hash || (document.documentElement.dataset.route ?? ''));

export function useRoute(): Route {
  const [route, setRoute] = useState(here);
  useEffect(() => {
    const follow = (): void => setRoute(here());
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, []);
  return route;
}

/** A link to what is shown; on a site it leads to the page that search engines and previews know. */
export function linkHere(): string {
  const { root } = document.documentElement.dataset;
  if (root === undefined) return location.href;
  const { view, id, query } = here();
  const file = view === 'front' ? 'index' : id ? `${view}/${id}` : view;
  const state = Object.keys(query).length > 0 ? hashOf(view, id, query) : '';
  return new URL(`${file}.html${state}`, new URL(root, document.baseURI)).href;
}

let timer: ReturnType<typeof setTimeout> | undefined;

/** Puts what one turned into the address, once it rests: a link then brings it back, and the back button passes it over. */
export function remember(view: PageName, id: string, query: Query): void {
  clearTimeout(timer);
  timer = setTimeout(() => {
    const now = here();
    if (now.view === view && now.id === id) history.replaceState(history.state, '', hashOf(view, id, query));
  }, 150);
}
