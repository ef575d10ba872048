import { useEffect, useState } from 'preact/hooks';
import type { Finder } from '../../api/catalog/finder.js';
import { theoremFinder } from './assets.js';

/** The search over all theorems, from when it is needed on; missing until it is there. */
export function useFinder(isNeeded: boolean): Finder | undefined {
  const [finder, setFinder] = useState<Finder>();
  useEffect(() => {
    if (isNeeded) theoremFinder().then((made) => setFinder(() => made));
  }, [isNeeded]);
  return finder;
}
