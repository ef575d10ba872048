import { useEffect, useId, useMemo, useRef, useState } from 'preact/hooks';
import {
  type Control,
  type ControlValue,
  mainSlider,
  POSITIONS,
  positionOf,
  type Slider as SliderControl,
  valueAt,
} from '../../../api/interactive/control.js';
import type { LiveAnswer } from '../../../api/interactive/protocol.js';
import type { Sweep } from '../../../api/interactive/sweep.js';
import { firstClaim, type TheoremEntry } from '../../../api/report/data.js';
import { prose } from '../../../api/report/prose.js';
import { useEngine } from '../engine.js';
import { Figure } from '../figure/Figure.js';
import { numberText } from '../figure/scale.js';
import { sidesOf, sweptSides } from '../figure/sides.js';
import { Legend } from '../Legend.js';
import { isStill, stepTime, useMotion } from '../motion.js';
import { isEquality, upper } from '../phrases.js';
import { Slider } from '../Slider.js';
import { Chooser } from './Chooser.js';
import { figureName, readingOf } from './reading.js';
import { Tools } from './Tools.js';

/** What a person turned; the rest is as the theorem's place has it. */
export interface Turned {
  readonly place?: string;
  readonly claim: number;
  readonly seed: number;
  readonly turns: Readonly<Record<string, ControlValue>>;
}

const RUNS = 100;
/** Milliseconds after which a slider counts as at rest. */
const REST = 250;

interface Props {
  readonly theorem: TheoremEntry;
  readonly turned: Turned;
  readonly turn: (some: Partial<Turned>) => void;
}

/** The live figure of a theorem: the engine runs in the page, and draws anew with every move. */
export function Stage({ theorem, turned, turn }: Props) {
  const { opening, id } = theorem;
  const [isResting, setResting] = useState(false);
  const asked = JSON.stringify(turned);
  useEffect(() => {
    setResting(false);
    const timer = setTimeout(() => setResting(true), REST);
    return () => clearTimeout(timer);
  }, [asked]);
  const [key, setKey] = useState<string>();
  const isFirst = isOpening(turned, theorem);
  // What takes longer is asked for at rest.
  const question = { theorem: id, runs: RUNS, ...turned, ...(isResting ? key && { sweep: key } : { isBrief: true }) };
  const { answer: newest, failure } = useEngine(isFirst && !isResting ? undefined : question);
  const answer = newest?.theorem === id ? newest : 'none' in opening ? undefined : opening;
  const main = answer && mainSlider(answer.controls);
  useEffect(() => setKey(main?.key), [main?.key]);
  if (!answer)
    return (
      <section class="stage" aria-label="Try it">
        <p class="waiting">{failure ? `This can’t be run: ${failure.message}` : 'Starting the engine…'}</p>
      </section>
    );
  return <Shown {...{ theorem, turned, turn, answer, main }} trouble={failure?.message} />;
}

const isOpening = ({ place, claim, seed, turns }: Turned, { claims }: TheoremEntry): boolean =>
  place === undefined && claim === firstClaim(claims) && seed === 1 && Object.keys(turns).length === 0;

interface ShownProps extends Props {
  readonly answer: LiveAnswer;
  readonly main?: SliderControl;
  readonly trouble?: string;
}

function Shown({ theorem, turned, turn, answer, main, trouble }: ShownProps) {
  const host = useRef<HTMLElement>(null);
  const sweep = useKept(answer, turned, main);
  const sides = useMemo(() => sidesOf(answer), [answer]);
  const worst = Math.max(0, sides.at.indexOf(answer.reading.worst?.at ?? Number.NaN));
  const [ball, setBall] = useState(worst);
  useEffect(() => setBall(worst), [answer, worst]);
  const motion = useMotion();
  const play = (): void => {
    const end = sides.at.length - 1;
    if (isStill()) {
      setBall(end);
      return;
    }
    motion.run((elapsed) => {
      const k = Math.min(end, elapsed / stepTime(end));
      setBall(k);
      return k < end;
    });
  };
  const { word, says, isBroken } = readingOf(answer);
  const set = (key: string, value: ControlValue): void => turn({ turns: { ...turned.turns, [key]: value } });
  const valueAtControl = (control: Control): ControlValue => turned.turns[control.key] ?? control.value;
  const steps = answer.controls.find(({ key }) => key === 'parameters.T');
  const others = answer.controls.filter((control) => control !== main && control !== steps);
  const isGap = answer.series.text.startsWith('gap ') && answer.series.quantifier === 'every-run';
  const along =
    main && sweep && sweep.at.length > 1
      ? {
          sides: sweptSides(sweep, answer.series.is, indexOf(main), main.scale === 'log'),
          at: Number(valueAtControl(main)),
          isBeside: sweep.isBeside,
        }
      : undefined;
  return (
    <section class="stage" aria-label="Try it" ref={host} data-answer={answer.number}>
      <Figure
        sides={sides}
        picture={answer.picture}
        isGap={isGap}
        ball={ball}
        along={along}
        pick={(k) => {
          motion.stop();
          setBall(k);
        }}
        says={figureName(answer)}
      />
      <div class="under">
        <div class={isBroken ? 'verdict broken' : 'verdict'} role="status">
          <b>{word}</b>
          <p>{trouble ? `This point can’t be run: ${trouble}` : says}</p>
        </div>
        <div class="turns">
          {main && (
            <Turn
              control={main}
              value={valueAtControl(main)}
              set={set}
              zones={zonesOf(main, sweep)}
              isBroken={isBroken}
            />
          )}
          {steps && steps.kind === 'slider' && <Turn control={steps} value={valueAtControl(steps)} set={set} />}
        </div>
      </div>
      <div class="bar">
        <Chooser
          places={answer.places}
          chosen={answer.places.some(({ key }) => key === turned.place) ? turned.place! : answer.place}
          choose={(place) => turn({ place, turns: {} })}
          isRefuted={theorem.claims[turned.claim].expected === 'violated'}
          breaks={theorem.counterexamples.map(({ breaks }) => breaks)}
        />
        <Legend run={runText(answer)} bound={isEquality(answer.series) ? 'claimed' : 'bound'} isBroken={isBroken} />
      </div>
      {(others.length > 0 || answer.random || answer.drawn) && (
        <details class="others">
          <summary>More parameters</summary>
          <div>
            {others.map((control) =>
              control.kind === 'slider' ? (
                <Turn key={control.key} control={control} value={valueAtControl(control)} set={set} />
              ) : (
                <Pick key={control.key} control={control} value={valueAtControl(control)} set={set} />
              ),
            )}
            <p class="small">
              {answer.computed
                .map(({ symbol, formula, value }) => `${symbol} = ${formula} = ${numberText(value, 4)}`)
                .join(', ')}
            </p>
            {(answer.random || answer.drawn) && (
              <button type="button" onClick={() => turn({ seed: turned.seed + 1 })}>
                Sample again
              </button>
            )}
          </div>
        </details>
      )}
      <Tools
        theorem={theorem}
        host={host}
        play={sides.at.length > 2 && answer.series.index === 'k' ? play : undefined}
      />
    </section>
  );
}

function runText({ series }: LiveAnswer): string {
  const { how } = series.measured;
  return how === 'one run'
    ? 'this run'
    : how.replace(/^exact expectation.*/, 'mean of all runs').replace(/^1 − δ.*/, 'the 1 − δ quantile');
}

/** The newest sweep along the main slider, as long as nothing else was turned. */
function useKept(
  answer: LiveAnswer,
  { claim, turns, seed }: Turned,
  main: SliderControl | undefined,
): Sweep | undefined {
  const rest = Object.entries(turns).filter(([key]) => key !== main?.key);
  const basis = JSON.stringify([answer.theorem, answer.place, claim, seed, rest]);
  const kept = useRef<{ basis: string; sweep: Sweep } | undefined>(undefined);
  if (answer.sweep) kept.current = { basis, sweep: answer.sweep };
  return kept.current?.basis === basis ? kept.current.sweep : undefined;
}

/** Where the theorem ends on a slider, and where its claim is first broken. */
function zonesOf(control: SliderControl, sweep: Sweep | undefined): [number, number] {
  const { admissible } = control;
  const inside = admissible ? positionOf(control, admissible.high) : 1;
  const broken =
    sweep?.at.findIndex((value, i) => sweep.broken[i] && positionOf(control, value) >= inside - 1e-9) ?? -1;
  if (!sweep || broken < 0) return [inside, 1];
  const before = broken > 0 ? positionOf(control, sweep.at[broken - 1]) : 0;
  return [inside, Math.max(inside, (before + positionOf(control, sweep.at[broken])) / 2)];
}

/** What an axis is called that a slider spans. */
function indexOf(control: Control): string {
  const { label, words } = control;
  const name = words ? prose(words) : (NAMES[label]?.toLowerCase() ?? label);
  // A word is no letter.
  return name === label || label.length > 2 ? name : `${name}, ${label}`;
}

interface TurnProps {
  readonly control: SliderControl;
  readonly value: ControlValue;
  readonly set: (key: string, value: ControlValue) => void;
  readonly zones?: readonly [number, number];
  readonly isBroken?: boolean;
}

/** Names of letters that everybody turns. */
const NAMES: Readonly<Record<string, string>> = {
  h: 'Step size',
  η: 'Step size',
  'horizon T': 'Steps',
  β: 'Momentum',
};

/** What a slider turns: what its letter means here, or else everywhere. */
function nameOf({ label, words }: Control): string {
  const own = words && upper(prose(words));
  return (own?.startsWith('Step size') ? NAMES[label] : undefined) ?? own ?? NAMES[label] ?? upper(label);
}

function Turn({ control, value, set, zones, isBroken }: TurnProps) {
  const { label, key } = control;
  const letter = label.replace('horizon ', '');
  const shown = numberText(Number(value), 4);
  return (
    <Slider
      label={nameOf(control)}
      value={Math.round(positionOf(control, Number(value)) * POSITIONS)}
      min={0}
      max={POSITIONS}
      step={control.whole ? Math.max(1, Math.floor(POSITIONS / Math.max(1, control.max - control.min))) : 5}
      shown={
        letter.length <= 2 ? (
          <>
            <i>{letter}</i> = {shown}
          </>
        ) : (
          shown
        )
      }
      spoken={`${letter} = ${shown}`}
      zones={zones}
      isBroken={isBroken}
      set={(position) => set(key, valueAt(control, position / POSITIONS))}
    />
  );
}

function Pick({
  control,
  value,
  set,
}: {
  readonly control: Exclude<Control, SliderControl>;
  readonly value: ControlValue;
  readonly set: TurnProps['set'];
}) {
  const id = useId();
  return (
    <div class="turn">
      <label for={id}>{nameOf(control)}</label>{' '}
      <select
        id={id}
        value={String(value)}
        onChange={({ currentTarget }) => set(control.key, control.options[currentTarget.selectedIndex] ?? value)}
      >
        {control.options.map((option) => (
          <option key={String(option)} value={String(option)}>
            {String(option)}
          </option>
        ))}
      </select>
    </div>
  );
}
