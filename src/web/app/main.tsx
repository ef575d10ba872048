import { render } from 'preact';
import { App } from './App.js';
import { firstData, reportData, theoremEntry } from './assets.js';
import { isPainted } from './painted.js';
import { here } from './route.js';
import './style/fonts.css';
import './style/base.css';
import './style/figure.css';
import './style/front.css';
import './style/theorem.css';
import './style/ask.css';
import './style/compared.css';
import './style/rateTable.css';
import './style/rates.css';
import './style/book.css';
import './style/schedule.css';
import './style/notebook.css';

const host = document.getElementById('app')!;
const first = firstData();
/** Text that is laid out before they are there makes browsers look for others, which takes longer than all the rest. */
const fonts = Promise.allSettled([...document.fonts].map((font) => font.load()));

async function show(): Promise<void> {
  const { view, id } = here();
  // The front has a first screen before the lists are read. Every other page is drawn once, with all that it shows.
  if (first && view === 'front') {
    await fonts;
    render(<App first={first} />, host);
    await isPainted();
  }
  const data = await reportData();
  const isListed = view === 'theorem' && data.theorems.some((theorem) => theorem.id === id);
  // What can't be loaded is told by its page.
  await Promise.allSettled([fonts, isListed && theoremEntry(id, data)]);
  // What a page of a site says without scripts gives way to the page itself.
  if (!first) host.replaceChildren();
  render(<App first={data} data={data} />, host);
}

// Where it fails, what the page says without scripts stays.
show().catch(({ message }: Error) => console.error(message));
