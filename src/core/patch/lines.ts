// The lines of a text, and which of them two texts share. The `diff` package would replace only the
// search below, and it breaks ties differently, which would change the diffs in prompts.

/** A line that is kept, removed or added. */
export interface Row {
  readonly sign: " " | "-" | "+";
  readonly text: string;
}

/** Time and memory grow with the square of this. */
const distanceMax = 2000;

/** Every line with its line ending; the last may have none. */
export const linesOf = (text: string): readonly string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? [];

/** The line ending that most lines of a text have; `\n` for a text of one line. */
export function endingOf(text: string): "\n" | "\r\n" {
  const windows = text.split("\r\n").length - 1;
  return windows * 2 > text.split("\n").length - 1 ? "\r\n" : "\n";
}

/**
 * All lines of both lists with the fewest removed and added (Myers 1986, "An O(ND) difference
 * algorithm"). Beyond 2,000 of those, all between the first and last difference count as replaced.
 */
export function compareLines(old: readonly string[], now: readonly string[]): readonly Row[] {
  const most = Math.min(old.length, now.length);
  let [head, tail] = [0, 0];
  while (head < most && old[head] === now[head]) head += 1;
  while (head + tail < most && old.at(-1 - tail) === now.at(-1 - tail)) tail += 1;
  const [a, b] = [old.slice(head, old.length - tail), now.slice(head, now.length - tail)];
  return [
    ...rows(" ", old.slice(0, head)),
    ...(shortest(a, b) ?? [...rows("-", a), ...rows("+", b)]),
    ...rows(" ", old.slice(old.length - tail)),
  ];
}

const rows = (sign: Row["sign"], lines: readonly string[]): readonly Row[] =>
  lines.map((text) => ({ sign, text }));

/** A path through the edit graph that has used up `x` old lines, last row first. */
interface Trail extends Row {
  readonly x: number;
  readonly before: Trail | null;
}

function shortest(a: readonly string[], b: readonly string[]): readonly Row[] | null {
  if (a.length === 0 || b.length === 0) return null;
  const furthest = new Map<number, Trail>([[0, { sign: " ", text: "", x: 0, before: null }]]);
  for (let distance = 1; distance <= distanceMax; distance += 1) {
    for (let k = -distance; k <= distance; k += 2) {
      const [left, above] = [furthest.get(k - 1), furthest.get(k + 1)];
      let at: Trail;
      if (above && (!left || left.x < above.x)) {
        at = { sign: "+", text: b[above.x - k - 1] ?? "", x: above.x, before: above };
      } else if (left) at = { sign: "-", text: a[left.x] ?? "", x: left.x + 1, before: left };
      else continue;
      while (at.x < a.length && a[at.x] === b[at.x - k]) {
        at = { sign: " ", text: a[at.x] ?? "", x: at.x + 1, before: at };
      }
      if (at.x === a.length && at.x - k === b.length) return unwound(at);
      furthest.set(k, at);
    }
  }
  return null;
}

function unwound(last: Trail): readonly Row[] {
  const found: Row[] = [];
  for (let at = last; at.before; at = at.before) found.push({ sign: at.sign, text: at.text });
  return found.reverse();
}
