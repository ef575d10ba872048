/** The order in which the search tries polynomial degrees for one template: at a point, along lines, and everywhere. */

import { coordinatesOf } from '../checker/field.ts';
import type { TemplateForms } from './forms.ts';
import { type Degrees, parametersOf } from './program.ts';

/** Yields the degrees of the programs to try for one template, and receives whether each program may be feasible. */
export function* degreesToTry(forms: TemplateForms): Generator<Degrees, void, boolean> {
  const parameters = parametersOf(forms);
  const hasTime = forms.parts.some(({ variables }) => variables.some((i) => !parameters.includes(i)));
  const extra = new Map<number, number>();
  const lift = new Map<number, number>();
  const degrees = { time: 0, timeLift: 1, extra, lift, fixed: parameters, isSteady: false };
  const copy = (changes: Partial<Degrees> = {}): Degrees => ({
    ...degrees,
    extra: new Map(extra),
    lift: new Map(lift),
    ...changes,
  });
  // First all parameters are fixed at the center of the region, which finds the degree in k.
  const hasCounter =
    forms.setting.statement.usesHorizon ||
    forms.parts.some(({ variables, obligation }) => variables.some((i) => coordinatesOf(obligation.k).includes(i)));
  // With constant steps, often only the noise is multiplied by k. The step of the induction is then free of k.
  degrees.time = Number(hasCounter);
  if (hasCounter && (yield copy({ isSteady: true, timeLift: 0 }))) {
    degrees.isSteady = true;
    degrees.timeLift = 0;
  } else {
    for (; !(yield copy()); degrees.time++) if (!hasTime || degrees.time === 3) return;
    if (hasTime && (yield copy({ timeLift: 0 }))) degrees.timeLift = 0;
  }
  // Then one parameter at a time is free, which finds its degrees. Each pair below is `[extra, lift]` of `Degrees`.
  const steps = [
    [0, 0],
    [1, 0],
    [0, 1],
    [2, 0],
    [1, 1],
    [2, 1],
    [3, 1],
    [4, 1],
    [4, 2],
    [6, 1],
  ];
  for (const index of parameters) {
    const fixed = parameters.filter((other) => other !== index);
    for (let i = 0; ; i++) {
      if (i === steps.length) return;
      extra.set(index, steps[i][0]);
      lift.set(index, steps[i][1]);
      degrees.timeLift = Math.max(degrees.timeLift, Math.min(1, steps[i][1]));
      if (yield copy({ fixed })) break;
    }
  }
  // Finally all parameters are free, and the degrees are raised step by step.
  const raises = [0, 1, 2, 3, 4].flatMap((more) =>
    [0, 1, 2].flatMap((least) => (hasTime ? [0, 1] : [0]).map((time) => ({ more, least, time }))),
  );
  for (const { more, least, time } of raises.sort(
    (a, b) => a.more - b.more + 0.9 * (a.least - b.least) + 1.5 * (a.time - b.time),
  ))
    yield {
      time: degrees.time + time * Number(!degrees.isSteady),
      isSteady: degrees.isSteady && time === 0,
      timeLift: Math.max(degrees.timeLift, least),
      extra: new Map(parameters.map((i) => [i, extra.get(i)! + more])),
      lift: new Map(parameters.map((i) => [i, Math.max(lift.get(i)!, least)])),
      fixed: [],
    };
}
