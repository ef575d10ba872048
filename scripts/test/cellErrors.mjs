/** Judges the outputs of an executed notebook. */

/** A cell shows one of these verdicts if and only if it has the tag `expects-VERDICT`. */
const FAILURES = ['violated', 'inconclusive'];

/** Collects the errors of all cells. Output on stderr counts too, because tslab reports type errors only there. */
export function cellErrors({ cells }) {
  return cells.flatMap((cell, i) =>
    [...exceptionsOf(cell), ...surprisesOf(cell)].map((error) => `cell ${i + 1}: ${error}`),
  );
}

function exceptionsOf({ outputs = [] }) {
  return outputs.flatMap((output) => {
    if (output.output_type === 'error') return `${output.ename} ${output.evalue}`;
    return output.name === 'stderr' ? [output.text].flat().join('').trim() : [];
  });
}

function surprisesOf({ outputs = [], metadata: { tags = [] } }) {
  const shown = JSON.stringify(outputs).toLowerCase();
  return FAILURES.flatMap((verdict) => {
    const tag = `expects-${verdict}`;
    if (shown.includes(verdict) === tags.includes(tag)) return [];
    return tags.includes(tag)
      ? `it has the tag ${tag}, but does not show "${verdict}"`
      : `it shows "${verdict}"; if that is intended, give it the tag ${tag}`;
  });
}
