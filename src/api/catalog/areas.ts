/** Names the folders of the handbook, and orders them as a textbook would. */

/** A part of the field, with the title of each of its folders. */
interface Part {
  readonly title: string;
  readonly areas: Readonly<Record<string, string>>;
}

/** The part whose methods have several workers. */
export const DISTRIBUTED = 'Distributed optimization';

const PARTS: readonly Part[] = [
  {
    title: 'Deterministic methods',
    areas: {
      gd: 'Gradient descent',
      momentum: 'Momentum and acceleration',
      composite: 'Non-smooth and composite problems',
      'second-order': 'Second-order methods',
      operators: 'Monotone operators and games',
      'lower-bounds': 'Lower bounds',
    },
  },
  {
    title: 'Stochastic and online methods',
    areas: {
      sgd: 'Stochastic gradient descent',
      'variance-reduction': 'Variance reduction',
      schedule: 'Learning-rate schedules',
      online: 'Online learning',
      adaptive: 'Adaptive methods',
      adam: 'Adam and AdamW',
    },
  },
  {
    title: DISTRIBUTED,
    areas: {
      distributed: 'Parallel and federated methods',
      decentralized: 'Decentralized methods',
      compression: 'Compressed communication',
    },
  },
  {
    title: 'Generalization',
    areas: {
      generalization: 'Generalization bounds',
      stability: 'Algorithmic stability and privacy',
      regularization: 'Regularization and implicit bias',
    },
  },
  {
    title: 'Neural networks',
    areas: {
      landscape: 'Loss landscapes',
      sharpness: 'Sharpness and flat minima',
      networks: 'Initialization, normalization and width',
      'model-compression': 'Model compression',
    },
  },
];

export interface Area {
  /** The folder, which is the part of an id before the last slash. It is empty for a user's theorem. */
  readonly key: string;
  readonly title: string;
  readonly part: string;
}

/** Returns the folder of an id: 'gd' for 'gd/pl-linear'. */
export function familyOf(id: string): string {
  return id.split('/').slice(0, -1).join('/');
}

/** Returns the areas of some ids in textbook order. Unknown folders come last. */
export function areasOf(ids: readonly string[]): Area[] {
  const families = new Set(ids.map(familyOf));
  const listed = PARTS.flatMap(({ title: part, areas }) =>
    Object.entries(areas).map(([key, title]) => ({ key, title, part })),
  );
  const others = [...families].filter((key) => !listed.some((area) => area.key === key)).sort();
  return [
    ...listed.filter(({ key }) => families.has(key)),
    ...others.map((key) => ({ key, title: key === '' ? 'Your own' : sentenceCase(key), part: 'Other' })),
  ];
}

function sentenceCase(key: string): string {
  const description = key.replace(/[-/]/g, ' ');
  return description.charAt(0).toUpperCase() + description.slice(1);
}
