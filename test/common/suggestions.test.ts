import { describe, expect, it } from 'vitest';
import { didYouMean } from '../../src/common/suggestions.js';

describe('didYouMean', () => {
  it('names what differs in a letter, in case, or contains what was written', () => {
    expect(didYouMean('convx', ['convex', 'smooth'])).toBe('Did you mean "convex"? ');
    expect(didYouMean('H', ['h', 'L'])).toBe('Did you mean "h"? ');
    expect(didYouMean('et', ['eta', 'L'])).toBe('Did you mean "eta"? ');
  });

  it('suggests another form of the same word', () => {
    expect(didYouMean('assumptions', ['assumes', 'about'])).toBe('Did you mean "assumes"? ');
  });

  it('does not take one letter for another', () => {
    expect(didYouMean('T', ['L', 'D', 'h'])).toBe('');
  });
});
