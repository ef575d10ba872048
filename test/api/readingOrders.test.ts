import { describe, expect, it } from 'vitest';
import { readingOrders } from '../../src/api/handbook.js';
import { theoremsOf } from '../../src/simulation/readingOrder.js';
import { library } from '../support/library.js';

const idsIn = (name: string): readonly string[] =>
  Object.values(readingOrders[name].chapters).flatMap((answers) => Object.values(answers).flatMap(theoremsOf));

describe.each(Object.keys(readingOrders))('the order of %s', (name) => {
  it('names theorems that there are', () => {
    expect(idsIn(name).filter((id) => !(id in library.theorems))).toEqual([]);
  });

  it('is of a work that the bibliography has, or the book', () => {
    expect(name === 'book' || name in library.works).toBe(true);
  });

  it('asks something in each chapter that it says so of', () => {
    const { asks = {}, chapters } = readingOrders[name];
    expect(Object.keys(asks).filter((title) => !(title in chapters))).toEqual([]);
  });
});

describe('the book', () => {
  it('has every theorem, and each once', () => {
    expect(idsIn('book').toSorted()).toEqual(Object.keys(library.theorems).toSorted());
  });

  it('goes from question to question, each short enough for a line', () => {
    const questions = Object.values(readingOrders.book.chapters).flatMap(Object.keys);
    expect(questions.filter((question) => !/^[A-Z].{1,68}\?$/.test(question))).toEqual([]);
  });

  it('asks something in each chapter', () => {
    const { asks = {}, chapters } = readingOrders.book;
    expect(Object.keys(asks)).toEqual(Object.keys(chapters));
  });
});
