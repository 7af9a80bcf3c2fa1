// Splits lists in a signature, such as its parameters or the members of a union.

/** Splits outside of brackets and strings, up to the first bracket that closes nothing. */
export function split(
  text: string,
  by: string,
): { readonly pieces: readonly string[]; readonly end: number } {
  const pieces: string[] = [];
  let [depth, from, end] = [0, 0, text.length];
  const tokens = /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|[=-]>| [<>]+ |\W/g;
  for (const { 0: token, index } of text.matchAll(tokens)) {
    if ("([{<".includes(token)) depth += 1;
    else if (")]}>".includes(token)) depth -= 1;
    else if (token === by && depth === 0) {
      pieces.push(text.slice(from, index));
      from = index + 1;
    }
    if (depth >= 0) continue;
    end = index;
    break;
  }
  return {
    pieces: [...pieces, text.slice(from, end)].map((one) => one.trim()).filter(Boolean),
    end,
  };
}
