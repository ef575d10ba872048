import type { Rules, TheoremSpec } from '../../src/model/reader/fields/theoremSpec.ts';
import { theorem } from '../../src/model/reader/theorem.ts';
import type { Library } from '../../src/model/simulation/setup/registry.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../../src/model/simulation/setup/theoremUnderTest.ts';
import { library } from './library.ts';

/** The definition of a theorem with plain strings as assumptions and sources, for tests that assemble them. */
export type TestText = Omit<TheoremSpec<Rules>, 'assumes' | 'source'> & {
  readonly assumes?: readonly string[];
  readonly source?: string;
};

/** Defines a theorem for a test, with the scenarios of a library. */
export const stated = (text: TestText, beside: Library = library): TheoremUnderTest =>
  theoremUnderTest(text.title ?? 'test', theorem(text as TheoremSpec<Rules>), beside);
