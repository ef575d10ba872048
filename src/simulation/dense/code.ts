import { didYouMean, under } from '../../common/suggestions.js';
import { expectEntrywise } from '../../language/check/ambiguity.js';
import { exponentOf } from '../../language/check/entryShapes.js';
import { applyOf, compileTree } from '../../language/check/formula.js';
import { functions } from '../../language/check/functions.js';
import { textOf } from '../../language/print/printer.js';
import { FormulaError, type Unread, unread } from '../../language/syntax/syntaxError.js';
import { BIG, LISTED, parts, SEVERAL, TRANSPOSED, type Tree } from '../../language/syntax/tree.js';
import { differentiating } from '../../numerics/spaces/differentiating.js';
import { floatField } from '../../numerics/spaces/float64.js';
import type { Field, Scalar } from '../../numerics/spaces/space.js';
import { type DataLine, type DefinedLetter, fullName, isBare, isDrawn } from './definitions.js';
import { type DataPlace, entriesAt, openEntries, remembered, withIndices } from './entries.js';
import { matrixWords, wordTerm } from './matrixFunctions.js';
import * as operations from './operations.js';
import { termOver } from './sums.js';
import { type DataLetters, type LetterForm, lengthBehind, rangeOf, startsAtOne, tableLengths } from './symbols.js';
import {
  type DataForm,
  type DataMisfit,
  type DataScope,
  type DataTerm,
  type DataValue,
  entriesOf,
  fitted,
  formOf,
  isNumber,
  lengthIn,
  mapped,
  numberTerm,
  wordsOf,
} from './term.js';

/** A text, and what is around the part of it that is being read. */
interface Inside {
  readonly text: string;
  readonly where: string;
  readonly refuse: Unread;
  /** Inside a gradient it is one that differentiates. */
  readonly A: Field;
  /** Indices of sums and of the letter that is told, by where they are kept. */
  readonly running: ReadonlyMap<string, number>;
  /** Parameters of the function that is told. */
  readonly given: ReadonlyMap<string, DataTerm>;
  /** Functions that are being read. */
  readonly calling: readonly string[];
}

/** A function of the theorem where it is called. */
interface Applied extends DataForm {
  readonly at: (scope: DataScope, values: readonly DataValue[]) => DataValue;
}

/** Functions that papers take of a matrix in another sense than entry by entry. */
const OF_MATRICES: Readonly<Record<string, string>> = { exp: 'expm(A)', sqrt: 'A^(1/2)', square: 'A^2', log: 'det' };

/** Mathematics about numbers, vectors and matrices as a program in one arithmetic. Its sums are loops: it is as long as its text. */
export class DataCode {
  /** Lengths of what is no number, products of two vectors, quotients by one, and lists of them: they are printed in another way. */
  readonly ofVectors = new WeakSet<Tree>();
  private slots = 0;
  private readonly same = new Map<string, number>();
  private readonly made = new Map<string, ReturnType<typeof remembered>>();

  /** @param isInferring  whether forms of letters are still being found: then a case that does not fit is passed over */
  constructor(
    private readonly A: Field,
    private readonly letters: DataLetters,
    private readonly isInferring = false,
  ) {}

  /** The forms of letters that are made of each other: all are taken for 0 at first, and then read again until nothing changes. */
  static formsOf(letters: DataLetters): Readonly<Record<string, LetterForm>> {
    const all = [...(letters.defined ?? [])];
    const forms: Record<string, LetterForm> = Object.fromEntries(
      all.map(([name, { indices }]) => [name, { is: 'zero', lengths: [], ends: indices.map(({ end }) => end) }]),
    );
    const code = new DataCode(floatField, { ...letters, forms }, true);
    for (let round = 0, before = ''; round <= 2 * all.length && before !== JSON.stringify(forms); round++) {
      before = JSON.stringify(forms);
      for (const [name, defined] of all) {
        const { is, lengths } = (!defined.parameters && code.tried(() => code.told(name, defined))) || forms[name];
        const lines = [defined.rule, ...defined.cases].flatMap((line) => (isDrawn(line.is) ? [] : line.is));
        // What a function is given may be of any length, also where a table has the same name.
        const own = new Map(defined.parameters?.map((one) => [one, formOf([])]));
        const behind = (index: string) => lengthBehind(index, lines, code.letters, own);
        const ends = defined.indices.map(({ name, shift, end }) => end ?? (shift === 0 ? behind(name) : undefined));
        forms[name] = { is, lengths, ends };
      }
    }
    return forms;
  }

  /** @throws FormulaError for a text whose parts do not fit */
  term(tree: Tree, text: string, where: string): DataTerm {
    return this.code(tree, this.inside({ text, where }));
  }

  /** @throws FormulaError for a text that is no number */
  number(tree: Tree, text: string, where: string): (scope: DataScope) => Scalar {
    const inside = this.inside({ text, where });
    const code = this.numberIn(tree, inside);
    return (scope) => {
      try {
        return code(scope);
      } catch (error) {
        if (!(error instanceof RangeError && /call stack/.test(error.message))) throw error;
        const advice = 'Give each a start x_0, and tell a long one by its next entry x_{t+1}.';
        return inside.refuse('sequences that go back to a start', tree, advice);
      }
    };
  }

  private inside({ text, where }: Pick<DataLine, 'text' | 'where'>): Inside {
    return { text, where, refuse: unread(text, where), A: this.A, running: new Map(), given: new Map(), calling: [] };
  }

  private numberIn(tree: Tree, inside: Inside): (scope: DataScope) => Scalar {
    const term = this.code(tree, inside);
    const name = tree.is === 'name' ? tree.name : 'x';
    if (!isNumber(term)) inside.refuse(`a number, not ${wordsOf(term)}`, tree, `Write ${name}_i, or |${name}|.`);
    return term.code as (scope: DataScope) => Scalar;
  }

  private tried<T>(attempt: () => T): T | undefined {
    try {
      return attempt();
    } catch (error) {
      if (this.isInferring && error instanceof FormulaError) return undefined;
      throw error;
    }
  }

  private code(tree: Tree, inside: Inside): DataTerm {
    const { is, args, name = '' } = tree;
    if (is === 'name') return this.named(tree, inside);
    if (is === 'number') {
      const value = this.A.literal(String(Number(name)));
      return { is: name === '0' ? 'zero' : 'number', lengths: [], code: () => value };
    }
    const term = this.composed(tree, inside);
    const isCostly = BIG.has(is) || term.lengths.length > 0 || /^(length|inner|call|gradient)$/.test(is);
    return isCostly || args[0].is === 'length' ? this.once(tree, inside, term) : term;
  }

  private composed(tree: Tree, inside: Inside): DataTerm {
    const { is, args, name = '' } = tree;
    const { A } = inside;
    const refuse: DataMisfit = (expected, advice) => inside.refuse(expected, tree, advice);
    if (BIG.has(is)) return this.over(tree, inside, refuse);
    if (is === 'call') return this.called(tree, inside, refuse);
    if (is === 'gradient' || is === 'hessian') return this.derivative(tree, inside, refuse);
    if (is === 'if') return this.either(tree, inside, refuse);
    if (/^(E|P|every|->|in|when|<=>)$/.test(is)) refuse('a formula of numbers, vectors and matrices');
    // The square of |x| needs no root, which has no slope at 0.
    if (is === '^' && args[0].is === 'length' && args[1].is === 'number' && args[1].name === '2') {
      const inner = this.code(args[0].args[0], inside);
      if (!isNumber(inner)) this.ofVectors.add(args[0]);
      if ((inner.is === 'matrix' ? /^F$/ : /^2?$/).test(args[0].name ?? ''))
        return operations.innerOf(A, inner, inner, refuse);
    }
    const all = args.map((arg) => this.code(arg, inside));
    const [a, b] = all;
    const hasEntries = (arg: Tree): boolean => all[args.indexOf(arg)].lengths.length > 0;
    if (is === '^' || all.every((one) => one.is === 'vector'))
      expectEntrywise(
        tree,
        hasEntries,
        inside.refuse,
        "Write A' for the transpose, <u, v> for an inner product, A^(T) for a power.",
      );
    switch (is) {
      case '+':
      case '-':
        return operations.sumOf(A, a, b, is === '+' ? A.add : A.sub, refuse);
      case '*': {
        if (a.is === 'vector' && b.is === 'vector') this.ofVectors.add(tree);
        // Only a letter that starts at 0 may turn out to be a vector.
        const [x, y] = all.map((one, i) => (args[i].is === 'number' ? { ...one, is: 'number' as const } : one));
        // Once the forms are known, what is still 0 has no size: exp(X*0) would have one entry.
        const other = x.is === 'zero' ? y : y.is === 'zero' ? x : undefined;
        if (this.isInferring || !other?.lengths.length) return operations.productOf(A, x, y, refuse);
        if (other.is !== 'vector') refuse('a 0 of known size', 'Write 0_d or 0_{n,d}; the number is 0.0.');
        return operations.entrywise([x, y], A.mul, refuse);
      }
      case '/':
        if (!isNumber(b)) this.ofVectors.add(tree);
        return operations.quotientOf(A, a, b, refuse);
      case '^':
        if (a.is === 'matrix' && !isWhole(args[1])) this.expectConstant(tree, inside);
        return operations.powerOf(A, a, b, refuse);
      case 'negative':
        return operations.negativeOf(A, a);
      case 'inner':
        return operations.innerOf(A, a, b, refuse);
      case 'length': {
        if (!isNumber(a)) this.ofVectors.add(tree);
        if (a.is === 'matrix' && name !== 'F') this.expectConstant(tree, inside);
        const exponent = exponentOf(tree);
        return operations.lengthOf(A, a, name, () => exponent && this.code(exponent, inside), refuse);
      }
      default: {
        const apply = applyOf(is);
        return operations.entrywise(all, (...of) => apply(A, ...of), refuse);
      }
    }
  }

  /** Keeps what is the same wherever the sums around it are. */
  private once(tree: Tree, { running, given }: Inside, term: DataTerm): DataTerm {
    const isOwn = ({ name = '' }: Tree): boolean => running.has(name) || given.has(name);
    if (this.isInferring || parts(tree).some(isOwn)) return term;
    const key = textOf(tree);
    const place = this.same.get(key) ?? this.same.size;
    this.same.set(key, place);
    return { ...term, code: (scope) => (scope.kept[place] ??= term.code(scope)) };
  }

  /** Of a condition with entries each picks its own; of a single one only the case that it picks is evaluated. */
  private either({ args: [first, condition, second] }: Tree, inside: Inside, refuse: DataMisfit): DataTerm {
    const { A } = inside;
    const zero = A.of(0);
    const isMet = (truth: DataValue): boolean => A.compare(truth as Scalar, zero) !== 0;
    const [a, b] = [first, second].map((one) => this.tried(() => this.code(one, inside)));
    const test = this.tried(() => this.code(condition, inside));
    if (a && b && test && !isNumber(test))
      return operations.entrywise([test, a, b], (truth, x, y) => (isMet(truth) ? x : y), refuse);
    const { form, codes } = this.cases([a, b], A, refuse);
    return { ...form, code: (scope) => codes[isMet(test!.code(scope)) ? 0 : 1](scope) };
  }

  /** Terms of which one will be taken, in the form that they have in common. */
  private cases(all: readonly (DataTerm | undefined)[], A: Field, refuse: DataMisfit) {
    const known = all.filter((one) => one !== undefined);
    if (known.length === 0) refuse('a case whose parts fit');
    const { is, lengths } = known.reduce<DataForm>(
      (so, one) => this.tried(() => operations.commonForm(so, one, refuse)) ?? so,
      known[0],
    );
    return { form: { is, lengths }, codes: known.map((one) => fitted(A, one, { is, lengths })) };
  }

  // --- Letters ---------------------------------------------------------------------------------------------------------------

  private named(tree: Tree, inside: Inside): DataTerm {
    const { name = '', index = [] } = tree;
    const { A, letters } = this;
    const own = fullName(tree);
    const refuse: DataMisfit = (expected, advice) => inside.refuse(expected, tree, advice);
    const slot = inside.running.get(own);
    if (slot !== undefined && index.length === 0) return numberTerm(({ at }) => A.of(at[slot]));
    const places = (): DataPlace[] => index.map((one) => this.place(one, inside));
    const given = inside.given.get(own);
    if (given) return entriesAt(given, places(), refuse);
    const defined = letters.defined?.get(own);
    if (defined) return this.defined(own, defined, places(), refuse);
    const lengths = tableLengths(letters, tree);
    if (lengths) {
      if (lengths.length > index.length + 2) refuse('a vector or a matrix', 'Give it more indices.');
      const whole: DataTerm = { ...formOf(lengths), code: ({ data }) => data[own] ?? refuse('a letter that is known') };
      return entriesAt(whole, places(), refuse);
    }
    // x1 is x_1.
    const [, base, digits] = /^(.*?)(\d+)$/.exec(name) ?? [];
    if (base && tableLengths(letters, { ...tree, name: base })?.length === 1)
      return this.named({ ...tree, name: base, index: [{ ...tree, is: 'number', name: digits }] }, inside);
    if (/^[01]$/.test(own) || (own === 'I' && letters.hasIdentity)) return this.constant(own, index, inside, refuse);
    if (index.length > 0) refuse('a letter that has entries');
    const plain = compileTree(tree, A, inside.text, inside.where);
    return numberTerm(letters.lengths.has(own) ? (scope) => A.of(scope.lengths[own]) : ({ numbers }) => plain(numbers));
  }

  /** I has the size of what it meets; I_n, 1_n and 0_{n,d} say theirs. */
  private constant(name: string, index: readonly Tree[], { running, given }: Inside, refuse: DataMisfit): DataTerm {
    const value = this.A.of(name === '0' ? 0 : 1);
    const any: DataTerm = { is: name === 'I' ? 'identity' : 'number', lengths: [], code: () => value };
    if (index.length === 0) return any;
    const isLength = (one: Tree): boolean =>
      (one.is === 'number' && /^[1-9]\d*$/.test(one.name!)) ||
      (isBare(one) && this.letters.lengths.has(one.name!) && !running.has(one.name!) && !given.has(one.name!));
    if (index.length > (name === 'I' ? 1 : 2) || !index.every(isLength)) refuse(`${name}_n for a length n`);
    const form = formOf((name === 'I' ? [index[0], index[0]] : index).map((one) => one.name!));
    return { ...form, code: fitted(this.A, any, form) };
  }

  /** What is made of other letters, at some of its indices: p_i, or all of p, where p_i = exp(z_i)/sum_j exp(z_j). */
  private defined(name: string, defined: DefinedLetter, places: readonly DataPlace[], refuse: DataMisfit): DataTerm {
    if (defined.parameters) refuse(`the function ${name} at a point: ${name}(${defined.parameters.join(', ')})`);
    const form = this.letters.forms![name];
    let made = this.made.get(name);
    if (!made) {
      made = remembered(this.made.size, defined);
      this.made.set(name, made);
      const told = this.isInferring ? undefined : this.told(name, defined);
      if (told && (told.is !== form.is || wordsOf(told) !== wordsOf(form)))
        refuse('a letter that keeps its form from index to index');
      if (told) made.tell(told.at);
    }
    return openEntries(form, made.read(refuse), places, refuse);
  }

  /** The value of a letter at any indices, by the first of its lines that speaks of them. */
  private told(name: string, { indices, rule, cases }: DefinedLetter) {
    const slots = indices.map(() => this.slots++);
    const running = new Map(indices.map((index, i) => [index.name, slots[i]]));
    const lines = [...cases, rule];
    const terms = lines.map((line): DataTerm | undefined => {
      const { is } = line;
      if (!isDrawn(is)) return this.tried(() => this.code(is, { ...this.inside(line), running }));
      // By the index of the letter: x_1 of the rule for x_{t+1} has the same t as x_0.
      const shifts = indices.map(({ shift }) => (line === rule ? shift : 0));
      const stream = ({ streams, at }: DataScope) =>
        streams!.of(`${name} ${slots.map((slot, i) => at[slot] + shifts[i]).join()}`);
      return { ...formOf(is.lengths), code: (scope) => is.draw(this.A, stream(scope), scope) };
    });
    const whole = { from: 0, to: rule.text.length };
    const refuse: DataMisfit = (expected, advice) => unread(rule.text, rule.where)(expected, whole, advice);
    const { form, codes } = this.cases(terms, this.A, refuse);
    const numbers = cases.map(({ what }) =>
      what.index!.map((one) => (one.is === 'number' ? Number(one.name) : undefined)),
    );
    const at = (scope: DataScope, asked: readonly number[]): DataValue => {
      const which = numbers.findIndex((all) => all.every((one, i) => one === undefined || one === asked[i]));
      const values = which < 0 ? asked.map((one, i) => one - indices[i].shift) : asked;
      return withIndices(scope.at, slots, values, codes.at(which)!, scope);
    };
    return { ...form, at };
  }

  /** The number that an index is: i, i + 1, d - 1, or any whole number that is computed. */
  private place(tree: Tree, inside: Inside): DataPlace {
    const { is, args, name = '' } = tree;
    if (is === 'number' && /^\d+$/.test(name)) return () => Number(name);
    const slot = inside.running.get(name);
    if (isBare(tree) && slot !== undefined) return ({ at }) => at[slot];
    if (isBare(tree) && this.letters.lengths.has(name) && !inside.given.has(name))
      return (scope) => lengthIn(scope, name);
    if (is === '+' || is === '-') {
      const [a, b] = args.map((arg) => this.place(arg, inside));
      return is === '+' ? (scope) => a(scope) + b(scope) : (scope) => a(scope) - b(scope);
    }
    const code = this.numberIn(tree, inside);
    return (scope) => {
      const value = inside.A.toNumber(code(scope));
      return Number.isInteger(value) ? value : inside.refuse('a whole number', tree);
    };
  }

  private over(tree: Tree, inside: Inside, refuse: DataMisfit): DataTerm {
    const [of] = tree.args;
    const { name, first, last } = rangeOf(tree) ?? refuse('what it runs over, as in sum_i x_i^2');
    const size = last ? undefined : lengthBehind(name, [of], this.letters, inside.given);
    if (!last && size === undefined)
      refuse(
        `something that has an entry for each ${name}, and all of one length`,
        `Or write ${tree.is}_{${name}=1}^{n}.`,
      );
    const isOpen = tree.index![0].is !== 'and' && last && !tree.hasLowerLimit;
    if (isOpen && this.letters.defined && !this.isInferring && !startsAtOne(name, of, this.letters, inside.given))
      refuse(
        'a lower limit',
        `Write ${tree.is}_{${name}=0}^{${textOf(last)}} or ${tree.is}_{${name}=1}^{${textOf(last)}}.`,
      );
    const slot = this.slots++;
    const body = this.code(of, { ...inside, running: new Map([...inside.running, [name, slot]]) });
    const to: DataPlace = last ? this.place(last, inside) : (scope) => lengthIn(scope, size!);
    return termOver(inside.A, tree.is, { slot, from: this.place(first, inside), to }, body, refuse);
  }

  // --- Functions -------------------------------------------------------------------------------------------------------------

  private called(tree: Tree, inside: Inside, refuse: DataMisfit): DataTerm {
    const { name = '', args, index = [] } = tree;
    const { A } = inside;
    const all = args.map((arg) => this.code(arg, inside));
    if (this.letters.defined?.get(name)?.parameters) {
      const { is, lengths, at } = this.applied(tree, all, inside, refuse);
      return {
        is,
        lengths,
        code: (scope) =>
          at(
            scope,
            all.map(({ code }) => code(scope)),
          ),
      };
    }
    if (name === TRANSPOSED) return operations.transposeOf(A, all[0]);
    if (name === LISTED && !isNumber(all[0])) this.ofVectors.add(tree);
    if (name === LISTED) return operations.tableOfTerms(all, refuse);
    if (name === 'sign') return operations.entrywise(all, (x) => A.of(Math.sign(A.compare(x, A.of(0)))), refuse);
    // sigma_1 is read as one name.
    const [, word, digits] = /^(.*?)(\d*)$/.exec(name)!;
    const ofMatrix = under(matrixWords, word);
    if (ofMatrix) {
      const places = [...(digits ? [() => Number(digits)] : []), ...index.map((one) => this.place(one, inside))];
      if (all.length !== 1 || places.length !== Number(ofMatrix.isIndexed ?? false))
        refuse(ofMatrix.isIndexed ? `${word}_i(A)` : `${word}(A)`);
      if (ofMatrix.isIterated) this.expectConstant(tree, inside);
      const term = wordTerm(A, word, all[0], refuse);
      const values = this.once({ ...tree, name: word, index: undefined }, inside, term);
      return places.length > 0 ? entriesAt({ ...values, ...formOf(['']) }, places, refuse) : term;
    }
    const known = [...Object.keys(functions), 'sign', ...Object.keys(matrixWords)];
    const { arity } =
      under(functions, name) ??
      refuse(`functions among ${known.join(', ')}`, `${didYouMean(name, known)}A product needs a *.`.trim());
    if (arity !== 'any' && arity !== all.length) refuse(`${arity} arguments of ${name}`);
    if (index.length > 0) refuse(`${name} with nothing below it`);
    if (/^(min|max)$/.test(name) && all.length === 1 && !isNumber(all[0]))
      refuse(`several things to take the ${name} of`, `That of the entries is ${name}_i x_i.`);
    if (under(OF_MATRICES, name) && all[0].is === 'matrix')
      refuse(
        `a number or a vector in ${name}`,
        `Of a matrix there is ${OF_MATRICES[name]}; or tell it entry by entry.`,
      );
    const apply = applyOf(name);
    return operations.entrywise(all, (...of) => apply(A, ...of), refuse);
  }

  /** A function of the theorem, read for arguments of these forms. */
  private applied(tree: Tree, forms: readonly DataForm[], inside: Inside, refuse: DataMisfit): Applied {
    const { name = '', index = [] } = tree;
    const { parameters, indices, rule } = this.letters.defined?.get(name) ?? {};
    if (!parameters || !indices || !rule) return refuse("a function that `where` tells, as in 'L(w)': '|X*w - y|^2/2'");
    if (forms.length !== parameters.length || index.length !== indices.length) refuse(textOf(rule.what));
    if (inside.calling.includes(name)) refuse('a function that is not made of itself');
    const [slots, kept] = [indices, parameters].map((all) => all.map(() => this.slots++));
    const { is, lengths, code } = this.code(rule.is as Tree, {
      ...this.inside(rule),
      A: inside.A,
      running: new Map(indices.map((one, i) => [one.name, slots[i]])),
      given: new Map(parameters.map((one, i) => [one, { ...forms[i], code: ({ given }) => given[kept[i]] }])),
      calling: [...inside.calling, name],
    });
    const places = index.map((one) => this.place(one, inside));
    const at: Applied['at'] = (scope, values) => {
      const asked = places.map((place, i) => place(scope) - indices[i].shift);
      return withIndices(scope.given, kept, values, (same) => withIndices(same.at, slots, asked, code, same), scope);
    };
    return { is, lengths, at };
  }

  /** ∇L(w), ∇_U L(U, V) and ∇²L(w), of a function of the theorem. */
  private derivative(tree: Tree, inside: Inside, refuse: DataMisfit): DataTerm {
    const [point, by, more] = tree.args;
    const all = (point.name === SEVERAL ? point.args : [point]).map((arg) => this.code(arg, inside));
    const { parameters = [] } = this.letters.defined?.get(tree.name!) ?? {};
    const which = by ? parameters.indexOf(fullName(by)) : parameters.length > 1 ? -1 : 0;
    if (which < 0 || more || by?.index)
      refuse(`the gradient in one of ${parameters.join(', ')}, as in ∇_${parameters[0]} ${tree.name}(...)`);
    const form = all[which];
    if (form.is === 'zero' || form.is === 'identity')
      refuse('a point of known size', 'Write 0_d or I_n for a start; the number is 0.0.');
    if (tree.is === 'hessian' && form.is === 'matrix') refuse('the Hessian at a number or a vector');
    const outer = differentiating(inside.A);
    const inner = tree.is === 'hessian' ? differentiating(outer.field) : outer;
    const { is, at } = this.applied(tree, all, { ...inside, A: inner.field }, refuse);
    if (is !== 'number' && is !== 'zero') refuse('the gradient of a function whose values are numbers');
    const code = (scope: DataScope): DataValue => {
      const values = all.map((one) => one.code(scope));
      const like = (entries: readonly DataValue[]): DataValue => {
        let i = 0;
        return mapped(values[which], () => entries[i++] as Scalar);
      };
      const gradient = (x: readonly Scalar[]) =>
        inner.gradient((y) => at(scope, values.with(which, like(y))) as Scalar, x);
      const x = entriesOf(values[which]);
      return like(inner === outer ? gradient(x) : x.map((_, i) => like(outer.gradient((y) => gradient(y)[i], x))));
    };
    return inner === outer ? { ...form, code } : { ...formOf([...form.lengths, ...form.lengths]), code };
  }

  /** The steps of an iteration tell nothing of the derivative of what it finds. */
  private expectConstant(tree: Tree, { A, given, refuse }: Inside): void {
    if (A !== this.A && parts(tree).some(({ name = '' }) => given.has(name)))
      refuse('no spectrum inside a gradient', tree, 'Write the gradient down as a function of its own.');
  }
}

const isWhole = ({ is, name = '', args }: Tree): boolean =>
  is === 'negative' ? isWhole(args[0]) : is === 'number' && /^\d+$/.test(name);
