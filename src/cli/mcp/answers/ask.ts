import { subjectOf } from '../../../api/handbook.js';
import { UnsupportedError } from '../../../common/errors.js';
import type { Answer } from '../../../inference/answer.js';
import { answersTo } from '../../../inference/answers.js';
import { subject } from '../../../simulation/experiment.js';
import type { Questions } from '../protocol.js';
import { named, short } from './named.js';

/** The sharp formula for what a theorem leaves open, with what it is worth. */
export async function ask(
  asked: Questions['ask'],
  report: (line: string) => void,
): Promise<Readonly<Record<string, unknown>>> {
  const { theorem, own } = await named(asked);
  const { id, leaf, joined } = subjectOf(theorem, own);
  try {
    const answers = answersTo(subject(id, leaf, joined), { claim: asked.claim, report });
    return { id, answers: answers.map(shown) };
  } catch (error) {
    if (!(error instanceof UnsupportedError)) throw error;
    return { known: 'nothing', why: `there is no exact analysis: ${error.message}` };
  }
}

const MEANS: Record<Answer['status'], string> = {
  proved: 'True for every k in the region, checked in exact arithmetic',
  certified: 'Equal to the exact worst case at all points asked, and certified at one of them; no proof for every k',
  fits: 'Equal to the exact worst case at all points asked; no proof',
  none: 'No simple formula was found; the numbers are exact worst cases',
};

/** Without the many values it was found from. */
function shown(answer: Answer): object {
  const { status, found, letters, where, region, published, numbers, above, unproved, why, relaxed, points } = answer;
  return {
    status,
    means: MEANS[status],
    found,
    letters,
    where,
    region,
    points,
    ...(published && { published: published.bound, publishedOverWorst: short(published.slack) }),
    ...(numbers && { numbers: numbers.map(({ k, value }) => ({ k, value: short(value) })) }),
    ...(above && { above: above.formula, aboveOverWorst: short(above.slack) }),
    ...(relaxed && { onlyAnUpperLimit: relaxed }),
    whyNoProof: unproved,
    why,
  };
}
