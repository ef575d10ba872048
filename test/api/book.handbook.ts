import { describe, expect, it } from 'vitest';
import { book } from '../../theorems/book.js';
import { library } from '../support/library.js';

const ids = Object.values(book.chapters).flatMap((answers) => Object.values(answers).flat());

describe('the book', () => {
  it('has every theorem, and each once', () => {
    expect(ids.toSorted()).toEqual(Object.keys(library.theorems).toSorted());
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
