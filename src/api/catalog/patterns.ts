/** Matches theorem ids against patterns such as 'gd/*'. */

/** Returns the ids that equal an argument or match it as a pattern. */
export const matchingIds = (argument: string, ids: readonly string[]): string[] =>
  ids.filter((id) => matches(argument, id));

/** Returns whether an argument is an id, pattern or path rather than a keyword: 'gd/*', './folder'. */
export const isName = (argument: string): boolean => /^(?:[a-z*][a-z0-9*?-]*\/|\.{0,2}\/)[\w*?./-]*$/.test(argument);

/** Matches a pattern with * and ?. Unlike a regular expression, it needs at most pattern.length * text.length steps. */
function matches(pattern: string, text: string): boolean {
  let i = 0;
  let star = -1;
  let from = 0;
  for (let at = 0; at < text.length;)
    if (pattern[i] === '*') [star, from] = [i++, at];
    else if (pattern[i] === '?' || pattern[i] === text[at]) {
      i++;
      at++;
    } else if (star >= 0) [i, at] = [star + 1, ++from];
    else return false;
  return /^\**$/.test(pattern.slice(i));
}
