/** Flatness: the theorems and experiments of this topic. */
import type { TopicRow } from 'boundlab/define';

export default {
  name: 'Flatness',
  alsoCalled: ['flat minima'],
  group: 'Networks',
  rank: 280,
  theorems: [{ theorem: 'sharpness/relu-rescaling', claim: 'sharpness', after: 'dinh2017' }],
} satisfies TopicRow;
