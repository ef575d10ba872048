/** A hook for the search index. */

import { useEffect, useState } from 'preact/hooks';
import type { Finder } from '../../api/catalog/finder.ts';
import { theoremFinder } from './assets.ts';

/** Builds the search index when it is first needed. Returns undefined until it is ready. */
export function useFinder(isNeeded: boolean): Finder | undefined {
  const [finder, setFinder] = useState<Finder>();
  useEffect(() => {
    if (isNeeded) theoremFinder().then((index) => setFinder(() => index));
  }, [isNeeded]);
  return finder;
}
