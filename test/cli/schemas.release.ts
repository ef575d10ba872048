/** Validates the JSON output of every command against the published schemas. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Ajv } from 'ajv';
import { describe, expect, it } from 'vitest';
import { boundlab, emptyFolder, jsonLines, writeText } from './boundlab.ts';
import { exchange, request } from './serve/serveClient.ts';

const SCHEMAS = fileURLToPath(new URL('../../dist/schemas/', import.meta.url));
const GD = 'gd/convex-last-iterate-exact';

const QUADRATIC = '{"objective":{"scenario":"strongly-convex/quadratic","instance":{"spectrum":[1],"start":[1]}}}';

/** Commands with the schema of their output. They run in this order, because some read the files of earlier ones. */
const PRINTED: readonly (readonly [schema: string, line: string])[] = [
  ['check', 'check gd/pl-linear model-compression/stochastic-rounding adam/gradient-jump-overshoot'],
  ['check', 'check gradientDescent --assume convex --claim gap<=L*D^2/100 --quick'],
  ['replay', 'replay my-bound.counterexample.json'],
  ['list', 'list'],
  ['builtins', 'builtins --scenarios'],
  ['show', `show ${GD}`],
  ['search', 'check gd/pl-linear --evaluations 50'],
  ['run', 'run sgd/noisy-quadratic-exact --runs 3'],
  // This run overflows float64.
  ['run', `run ${GD} --set h=50 --ignore-assumptions --steps 500 --instance ${QUADRATIC}`],
  ['reproduce', `reproduce ${GD} sgd/strong-growth`],
  ['survey', 'survey bfgs'],
  ['worst-case', `worst-case ${GD} --steps 2 --certify certificate.json --export program.dat-s`],
  ['verify', 'verify certificate.json'],
  ['worst-case', `worst-case ${GD} --steps 1`],
  ['prove', `prove ${GD} --certify proof.json`],
  ['verify', 'verify proof.json'],
  // These do not pass, or pass although a claim is violated.
  ['check', 'check momentum/heavy-ball-counterexample --quick'],
  ['check', 'check ./surviving-mutant.json --quick'],
  ['ask', 'check gradientDescent --assume convex --where eta=1/L --claim gap<=?'],
  ['worst-case', `worst-case ${GD} --claim gap<=L*D^2/100 --steps 1`],
  ['prove', `prove ${GD} --claim gap<=L*D^2/100 --time-limit 1`],
  ['reproduce', `reproduce ${GD} --claim gap<=L*D^2/(100*k)`],
  ['search', `check ${GD} --claim gap<=L*D^2/100 --evaluations 50`],
  ['ask', `ask ${GD}`],
  ['ask', 'ask composite/fista'],
  ['rate', 'prove gd/strongly-convex-distance --best-rate --set L=4 mu=1 eta=0.25'],
  ['analyze', 'analyze data.csv --loss huber --ridge 1 --target 0.001'],
  ['builtins', 'builtins convex'],
  ['new', 'new method my-step'],
  ['report', 'report gd/pl-linear'],
];

/** These results have no field `passed`, since their command exits with 0 whenever it prints one. */
const CANNOT_FAIL = ['list', 'builtins', 'show', 'run', 'rate', 'analyze', 'new'];

const problem = { scenario: 'convex/huber', instance: { L: 1, kink: 1, start: 2 } };
/** Requests to `serve` for the results that no command prints. */
const SERVED: readonly (readonly [schema: string, method: string, params: object])[] = [
  ['bound', 'bound', { symbols: { L: 1, D: 1, h: 1, k: 1 } }],
  ['results', 'run', { theorem: undefined, curves: [{ theorem: GD, at: { h: [1] } }], on: problem, steps: 3 }],
  ['problem', 'problem', { problem }],
  ['problem', 'testProblems', { count: 0, set: { h: 1 } }],
  ['iterate', 'checkIterate', { problem, k: 1, iterates: [[1]], set: { h: 1 } }],
  ['prove-result', 'prove', { latex: true }],
];

/** Forbids undocumented fields. The published schemas allow them, but this test should detect them. */
function closed(schema: unknown): unknown {
  if (Array.isArray(schema)) return schema.map(closed);
  if (typeof schema !== 'object' || schema === null) return schema;
  const inner = Object.fromEntries(Object.entries(schema).map(([name, value]) => [name, closed(value)]));
  return { ...(typeof inner.properties === 'object' ? { additionalProperties: false } : {}), ...inner };
}

const ajv = new Ajv({ allowUnionTypes: true, allErrors: true });
const schemas = new Map(
  readdirSync(SCHEMAS).map((file) => {
    const schema = JSON.parse(readFileSync(join(SCHEMAS, file), 'utf8'));
    return [file.replace('.json', ''), ajv.compile(closed(schema) as object)];
  }),
);

/** Validates each JSON line of a text, and returns the errors. */
function errors(name: string, text: string): string[] {
  const lines = text.trimEnd().split('\n');
  const isValid = schemas.get(name)!;
  return lines.flatMap((line) =>
    isValid(JSON.parse(line)) ? [] : isValid.errors!.map((error) => `${error.instancePath} ${ajv.errorsText([error])}`),
  );
}

describe('JSON Schemas of the package', () => {
  it('describe all JSON that the commands print or write, whose `passed` agrees with the exit status', async () => {
    const folder = emptyFolder();
    writeText(folder, 'data.csv', 'x,y\n1,1\n2,0.5\n3,0.25\n');
    writeText(
      folder,
      'surviving-mutant.json',
      JSON.stringify({ where: ['a > 1'], claim: 'a <= a^2', mutants: { 'a^3': 'is true' } }),
    );
    const seen = new Set<string>();
    for (const [name, line] of PRINTED) {
      const { status, stdout, stderr } = await boundlab([...line.split(' '), '--json'], folder);
      expect({ line, errors: stdout ? errors(name, stdout) : stderr }).toEqual({ line, errors: [] });
      const passed = jsonLines<{ passed?: boolean }>({ stdout }).map(
        (result) => result.passed ?? CANNOT_FAIL.includes(name),
      );
      expect({ line, passed: passed.every(Boolean) }).toEqual({ line, passed: status === 0 });
      seen.add(name);
    }
    for (const file of ['certificate.json', 'proof.json', 'my-bound.counterexample.json']) {
      const name = file.split('.').at(-2)!;
      expect(errors(name, readFileSync(join(folder, file), 'utf8').replaceAll('\n', ''))).toEqual([]);
      seen.add(name);
    }
    const { inline } = JSON.parse(readFileSync(join(folder, 'my-bound.counterexample.json'), 'utf8'));
    expect(errors('theorem', JSON.stringify(inline))).toEqual([]);
    seen.add('theorem');
    for (const [name, method, params] of SERVED) {
      const { data } = exchange([request(method, { theorem: GD, ...params })]).at(-1).result;
      expect({ method, errors: errors(name, JSON.stringify([data].flat()[0])) }).toEqual({ method, errors: [] });
      seen.add(name);
    }
    expect([...schemas.keys()].filter((name) => !seen.has(name))).toEqual([]);
  }, 300_000);
});
