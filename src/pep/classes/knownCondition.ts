import { oncePerText } from '../../common/lazy.js';
import { conditionSense } from '../../language/untyped/canonicalCondition.js';
import { conditionAssumption, isCondition, type Requirement } from '../../problems/assumption.js';
import { CLASSES } from './index.js';

/** Conditions without a name of which a class of functions knows more than they say of two points, by their sense. */
let known: ReadonlyMap<string, string> | undefined;

const senseOfText = oncePerText((text) => {
  const { constants = [], holds = [] } = conditionAssumption(text);
  return conditionSense(
    holds[0].tree,
    constants.map(({ symbol }) => symbol),
  );
});

/** An assumption that is written out as a class of functions writes it, if one knows it. */
export function knownCondition(need: Requirement): Requirement {
  if (!isCondition(need.property)) return need;
  known ??= new Map(
    CLASSES.flatMap(({ needs }) => needs.filter(isCondition).map((text) => [senseOfText(text).says, text] as const)),
  );
  const { says, letters } = senseOfText(need.property);
  const text = known.get(says);
  if (text === undefined) return need;
  const asked = conditionAssumption(need.property).constants!.map(({ symbol }) => symbol);
  const own = conditionAssumption(text).constants!.map(({ symbol }) => symbol);
  const order = senseOfText(text).letters;
  return {
    ...need,
    property: text,
    symbols: own.map((letter) => need.symbols[asked.indexOf(letters[order.indexOf(letter)])]),
    fact: need.subject ? `${text}@${need.subject}` : text,
  };
}
