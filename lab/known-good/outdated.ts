// Names the existing tests that a commit changes, as somebody would who reads its diff.

const titles = [
  /^\s*(?:it|test|describe|suite|specify|context)(?:\.\w+)*\s*\(?\s*(["'`])(?<title>.+?)\1/u,
  /^\s*[\]`]\)?\s*\(\s*(["'`])(?<title>.+?)\1\s*,/u,
  /^exports\[`(?<title>.+) \d+`\]/u,
  /^\s*(?:async )?def (?<title>test\w*)/u,
  /^func (?:\(.*?\) )?(?<title>(?:Test|Example|Fuzz)\w*)\(/u,
  /^\s*(?:pub )?(?:async )?fn (?<title>\w+)\(\)/u,
  /^\s*(?:public )?void (?<title>\w+)\(/u,
];
const opensTable = /^\s*(?:@|#\[|(?:it|test|describe)(?:\.\w+)*\.(?:each|for)\b)/u;
const declaration = /^(?:export )?(?:(?:const|let|var|func|function|def|class|static) )?(\w+)/u;

/** Without the placeholders that a runner fills in for each row of a table. */
function titleIn(line: string): string | undefined {
  const title = titles.map((shape) => shape.exec(line)?.groups?.["title"]).find(Boolean);
  const parts = title?.replace(/\\(.)/gu, "$1").split(/%[a-z#]|\$\{.*?\}|\$\w+/u);
  return parts?.toSorted((a, b) => b.length - a.length)[0]?.trim();
}

/** The line itself, and then each line that opens a block around it. */
function enclosing(lines: readonly string[], index: number): readonly number[] {
  const found: number[] = [];
  for (let [at, depth] = [index, Infinity]; at >= 0 && depth > 0; at -= 1) {
    const line = lines[at] ?? "";
    const indent = line.search(/\S/u);
    const isCloser = /^\s*[)\]}]/u.test(line) && titleIn(line) === undefined;
    if (indent < 0 || indent >= depth || isCloser) continue;
    found.push(at);
    depth = indent;
  }
  return found;
}

function testAt(lines: readonly string[], index: number): string | undefined {
  for (const at of enclosing(lines, index)) {
    const line = lines[at] ?? "";
    // The rows of a table stand above their test's title.
    const below = opensTable.test(line) ? lines.slice(at) : [line];
    const title = below.map(titleIn).find(Boolean);
    if (title) return title;
  }
  return undefined;
}

/**
 * A changed line outside any test belongs to a table or a helper, so the tests that use it count.
 * @param replaced line numbers, from 1.
 */
export function changedTests(text: string, replaced: readonly number[]): readonly string[] {
  const lines = text.split("\n");
  const found = replaced.flatMap((number) => {
    if (lines[number - 1]?.trim() === "") return [];
    const own = testAt(lines, number - 1);
    if (own) return [own];
    const top = lines[enclosing(lines, number - 1).at(-1) ?? -1] ?? "";
    const name = declaration.exec(top)?.[1];
    if (name === undefined || ["import", "from", "use", "package"].includes(name)) return [];
    const uses = new RegExp(`\\b${name}\\b`, "u");
    return lines.flatMap((line, at) => (uses.test(line) ? (testAt(lines, at) ?? []) : []));
  });
  return [...new Set(found)];
}
