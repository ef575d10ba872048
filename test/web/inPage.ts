/** Scripts that run in the page and report what a reader would see. */

/** Navigates to a view from another one, and waits for one of its elements. */
export const GO = `async (hash, seen = 'h1') => {
  const until = async (isThere) => {
    while (!isThere()) await new Promise(requestAnimationFrame);
  };
  const move = async (to) => {
    const left = document.querySelector('main');
    location.hash = to;
    await until(() => !left.isConnected);
  };
  // A view that stays would keep what was turned in it.
  const kindOf = (of) => /^#\\/(theorem|ask|search|break|false)/.exec(of)?.[1];
  const [here, there] = [location.hash, hash].map(kindOf);
  const detour = ['false', 'ask', 'break'].find((kind) => kind !== here && kind !== there);
  if (here === there || !here || !there) await move('#/' + detour);
  await move(hash);
  await until(() => document.querySelector(seen));
}`;

export const OPEN_FOLDS = `new Promise((done) => {
  for (const fold of document.querySelectorAll('details')) fold.open = true;
  // Folds say that they opened a moment later, and formulas are fitted in the frame after that.
  setTimeout(() => requestAnimationFrame(() => setTimeout(done)));
})`;

export const IS_WIDE = 'document.documentElement.scrollWidth > document.documentElement.clientWidth';

/** Finds formulas that are clipped by their box or by the screen. A row of chips may scroll. */
export const cutOff = (within: string): string => `[...document.querySelectorAll('${within} math')].flatMap((math) => {
  if (!math.checkVisibility() || math.closest('.small-chips')) return [];
  const { right } = math.getBoundingClientRect();
  let edge = document.documentElement.clientWidth;
  for (let box = math.parentElement; box !== document.body; box = box.parentElement)
    if (getComputedStyle(box).overflowX !== 'visible') edge = Math.min(edge, box.getBoundingClientRect().right);
  return right > edge + 1 ? [math.textContent] : [];
})`;

/** Finds words that are split across lines or extend beyond the screen. Code may break anywhere. */
export const BROKEN_WORDS = `(() => {
  const broken = [];
  const texts = document.createTreeWalker(document.getElementById('app'), NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  const scrolls = (box) => box !== document.body && (getComputedStyle(box).overflowX !== 'visible' || scrolls(box.parentElement));
  for (let text = texts.nextNode(); text; text = texts.nextNode()) {
    const box = text.parentElement;
    if (box.closest('pre, math, svg, .sr') || !box.checkVisibility()) continue;
    for (const { 0: word, index } of text.data.matchAll(/\\p{L}{2,}/gu)) {
      range.setStart(text, index);
      range.setEnd(text, index + word.length);
      const [first, ...others] = range.getClientRects();
      const isBeyond = first?.right > document.documentElement.clientWidth + 1 && !scrolls(box);
      if (isBeyond || others.some(({ top }) => top > first.top + 1)) broken.push(word);
    }
  }
  return broken;
})()`;

/** What the page of a theorem shows before any interaction. */
export interface FirstScreen {
  readonly id: string;
  readonly sentence: string;
  readonly source: string;
  /** The vertical position, in pixels, of the end of the statement. */
  readonly statementEnds: number;
  readonly figureName: string;
  /** Names of three letters and more in its formula. */
  readonly description: readonly string[];
  readonly cutOff: readonly string[];
  readonly isWide: boolean;
}

export const wordsIn = (within: string): string =>
  `[...document.querySelectorAll('${within} mi')].map((element) => element.textContent).filter((name) => /[a-z]{3}/i.test(name))`;

/** Visits theorems, and waits for the figure of each. */
export const firstScreens = (ids: readonly string[]): string => `(async () => {
  const all = [];
  const text = (part) => document.querySelector(part)?.textContent ?? '';
  for (const id of ${JSON.stringify(ids)}) {
    location.hash = '#/theorem/' + id;
    while (text('footer .mono') !== id || !document.querySelector('.stage svg')) await new Promise(requestAnimationFrame);
    const figure = document.querySelector('.stage svg');
    // A lemma that explains the proof is a second statement, further down.
    const parts = [document.querySelector('.credit'), ...document.querySelector('.claim').querySelectorAll('.sentence, .formula')];
    const ends = parts.map((element) => element.getBoundingClientRect().bottom);
    all.push({
      id,
      sentence: text('.claim'),
      source: text('.credit'),
      statementEnds: Math.max(...ends) + scrollY,
      figureName: figure.getAttribute('aria-label'),
      description: ${wordsIn('.claim .formula')},
      cutOff: ${cutOff('main')},
      isWide: ${IS_WIDE},
    });
  }
  return all;
})()`;

/** Finds the values of a slider at which an element other than its figure moves. */
export const movedBy = (slider: string, others: string, values: readonly number[]): string => `(async () => {
  const slider = document.querySelector('${slider}');
  const places = () => [...document.querySelectorAll('${others}')].map((element) => element.getBoundingClientRect().top).join();
  const before = places();
  const moved = [];
  for (const value of ${JSON.stringify(values)}) {
    slider.value = value;
    slider.dispatchEvent(new Event('input', { bubbles: true }));
    await new Promise(requestAnimationFrame);
    if (places() !== before) moved.push(value);
  }
  return moved;
})()`;

/** Moves each slider of a theorem to both ends, and lists the verdicts. The reset follows each slider. */
export const SLIDE_TO_ENDS = `(async () => {
  const stage = () => document.querySelector('.stage');
  const answered = async () => {
    do await new Promise((done) => setTimeout(done, 10));
    while (stage().ariaBusy === 'true');
  };
  const move = async (id, end) => {
    const slider = document.getElementById(id);
    if (!slider) return undefined;
    slider.value = slider[end];
    slider.dispatchEvent(new Event('input', { bubbles: true }));
    await answered();
    verdicts.push(stage().querySelector('.verdict').textContent);
    return document.getElementById(id)?.ariaValueText;
  };
  const verdicts = [];
  for (const { id } of [...stage().querySelectorAll('input[type=range]')]) {
    const largest = await move(id, 'max');
    await move(id, 'min');
    const again = await move(id, 'max');
    const valueOf = (text) => Number(text?.split(' = ')[1]);
    if (valueOf(again) < valueOf(largest)) verdicts.push('The range shrank from ' + largest + ' to ' + again);
    [...stage().querySelectorAll('button')].find((button) => button.textContent === 'Reset').click();
    await answered();
  }
  return verdicts;
})()`;
