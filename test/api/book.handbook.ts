import { describe, expect, it } from 'vitest';
import { chaptersOf } from '../../src/web/data/chapters.js';
import { book } from '../../theorems/book.js';
import { library } from '../support/library.js';

const ids = Object.values(book.chapters).flatMap((answers) => Object.values(answers).flat());

describe('the book', () => {
  it('lists only theorems that exist, and each once', () => {
    expect(ids.filter((id, i) => !library.theorems[id] || ids.indexOf(id) < i)).toEqual([]);
  });

  it('has any other theorem under its folder', () => {
    const input = { version: '0', seed: 1, level: 'default', library, verdicts: new Map(), book };
    expect(chaptersOf({ ...input, ids: [ids[0], 'gd/new-bound'] }).at(-1)).toMatchObject({
      title: 'Further results',
      answers: [{ asks: 'gd', theorems: ['gd/new-bound'] }],
    });
  });

  it('has questions that fit on one line', () => {
    const questions = Object.values(book.chapters).flatMap(Object.keys);
    expect(questions.filter((question) => !/^[A-Z].{1,68}\?$/.test(question))).toEqual([]);
  });

  it('has a question in each chapter', () => {
    const { asks = {}, chapters } = book;
    expect(Object.keys(asks)).toEqual(Object.keys(chapters));
  });
});
