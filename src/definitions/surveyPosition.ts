/** The rows and columns of the survey's tables, and the position that a theorem takes in them. */

/** The rows of the table of methods: the key for files and the command line, and the name that is shown. */
export const METHODS = {
  gd: 'GD',
  sgd: 'SGD',
  momentum: 'Momentum',
  adagrad: 'AdaGrad',
  rmsprop: 'RMSProp',
  adam: 'Adam, AMSGrad',
  newton: 'Newton',
  bfgs: 'BFGS',
  'l-bfgs': 'L-BFGS',
  sam: 'SAM',
  'entropy-sgd': 'Entropy-SGD',
  'lpf-sgd': 'LPF-SGD',
  smoothout: 'SmoothOut',
  downpour: 'Downpour, async',
  easgd: 'EASGD',
  'leader-sgd': 'Leader SGD',
  grawa: 'GRAWA',
  'local-sgd': 'Local SGD',
  'd-psgd': 'D-PSGD',
  matcha: 'MATCHA',
  'al-dsgd': 'AL-DSGD',
} as const;

/** The columns of the table of methods. */
export const SETTINGS = {
  'strongly-convex': 'strongly convex',
  convex: 'convex',
  pl: 'PL',
  'non-convex': 'non-convex',
  generalization: 'generalization',
} as const;

/** The rows on neural networks. */
export const NETWORK_TOPICS = {
  'vanishing-gradients': 'Vanishing gradients',
  initialization: 'Initialization',
  normalization: 'Normalization',
  'infinite-width': 'Infinite width',
  landscape: 'Local minima',
  'mode-connectivity': 'Mode connectivity',
  flatness: 'Flatness',
  pruning: 'Pruning',
  'lottery-tickets': 'Lottery tickets',
  quantization: 'Quantization',
  distillation: 'Distillation',
} as const;

/** The rows on training, whose results are about convex or linear models. */
export const TRAINING_TOPICS = {
  generalization: 'Generalization',
  'batch-size': 'Batch size',
  schedules: 'Schedules',
  'early-stopping': 'Early stopping',
} as const;

export const TOPICS = { ...NETWORK_TOPICS, ...TRAINING_TOPICS };

export type SurveyMethod = keyof typeof METHODS;
export type SurveySetting = keyof typeof SETTINGS;
export type SurveyTopic = keyof typeof TOPICS;

/** A cell of the table of methods. */
export interface MethodPosition {
  readonly method: SurveyMethod;
  readonly setting: SurveySetting;
  /** The order of the bound in at most 17 characters, such as '1/k', '1/√(nT)' or 'linear + floor'. */
  readonly order: string;
  /** The claim that the cell shows. Default: the first published claim, or else the first claim. */
  readonly claim?: string;
  /** For a known result with our constants: the key of its source in the bibliography. */
  readonly after?: string;
  /** For a bound that shows no gain from the method: what it amounts to, such as 'SGD’s bound + penalty'. */
  readonly baseline?: string;
  /** Why the measured exponent is not evidence for the order, if the controls cannot tell. */
  readonly rateCaveat?: string;
  /** A restriction that the reader of the table must know, such as 'near the minimizer'. */
  readonly note?: string;
  /** Marks a lemma or a special case of the class. The note says which. */
  readonly partial?: true;
}

/** A row on neural networks or on training. */
export interface TopicPosition extends Pick<MethodPosition, 'claim' | 'after' | 'note'> {
  readonly topic: SurveyTopic;
}

export type SurveyPosition = MethodPosition | TopicPosition;
