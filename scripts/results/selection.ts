/** Resolves the names that `npm run update` is given. */
import { matchingIds } from '../../src/api/catalog/patterns.ts';
import { library } from '../../src/api/handbook.ts';
import { listFindings, listPositions, selectRows } from '../../src/api/survey/rows.ts';
import { InstanceError } from '../../src/common/errors.ts';
import { didYouMean } from '../../src/common/suggestions.ts';
import { readRecording } from '../../test/handbook/recording/store.ts';

const REFERENCE = 'reference';
const NETWORK = 'network';
const DATA = 'fashion-mnist';

export interface Selection {
  readonly namedIds: readonly string[];
  readonly namedRows: readonly string[];
  /** The named theorems, and the theorems of the named rows. A deleted theorem counts while it is recorded. */
  readonly ids: readonly string[];
  /** The named rows, and the rows of the named theorems. */
  readonly rows: readonly string[];
  readonly hasReference: boolean;
  readonly hasNetwork: boolean;
  readonly hasData: boolean;
}

function listTheorems(row: string): string[] {
  const curves = listFindings(row).flatMap((finding) => [finding, ...(finding.others ?? [])]);
  return [...listPositions([row]).map(({ id }) => id), ...curves.map(({ theorem }) => theorem)];
}

/** @throws {@link InstanceError} if a name is unknown. */
export function select(names: readonly string[]): Selection {
  const allIds = [...new Set([...Object.keys(library.theorems), ...readRecording('values').keys()])];
  const allRows = selectRows([]);
  if (names.length === 0)
    return {
      namedIds: [],
      namedRows: [],
      ids: allIds,
      rows: allRows,
      hasReference: true,
      hasNetwork: false,
      hasData: false,
    };

  const known = [...allIds, ...allRows, REFERENCE, NETWORK, DATA];
  const expanded = names.flatMap((name) => {
    const matches = name.includes('*') ? matchingIds(name, allIds) : known.filter((other) => other === name);
    if (matches.length > 0) return matches;
    throw new InstanceError({
      where: 'npm run update',
      problem: `unknown theorem or row "${name}"`,
      advice:
        didYouMean(name, known) ||
        `Give an id such as gd/pl-linear, a row such as sgd, ${REFERENCE}, ${NETWORK} or ${DATA}.`,
    });
  });
  const isNamed = (name: string): boolean => expanded.includes(name);
  const namedIds = allIds.filter(isNamed);
  const namedRows = allRows.filter(isNamed);
  return {
    namedIds,
    namedRows,
    ids: [...new Set([...namedIds, ...namedRows.flatMap(listTheorems)])],
    rows: allRows.filter((row) => isNamed(row) || listTheorems(row).some(isNamed)),
    hasReference: isNamed(REFERENCE),
    hasNetwork: isNamed(NETWORK),
    hasData: isNamed(DATA),
  };
}
