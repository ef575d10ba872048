import { describe, expect, it } from 'vitest';
import { didYouMean } from '../../src/common/suggestions.ts';

describe('didYouMean', () => {
  it('suggests a name that differs by one character or by case, or that contains the input', () => {
    expect(didYouMean('convx', ['convex', 'smooth'])).toBe('Did you mean "convex"? ');
    expect(didYouMean('H', ['h', 'L'])).toBe('Did you mean "h"? ');
    expect(didYouMean('et', ['eta', 'L'])).toBe('Did you mean "eta"? ');
  });

  it('suggests another form of the same word', () => {
    expect(didYouMean('assumptions', ['assumes', 'about'])).toBe('Did you mean "assumes"? ');
  });

  it('suggests nothing for a single character', () => {
    expect(didYouMean('T', ['L', 'D', 'h'])).toBe('');
  });
});
