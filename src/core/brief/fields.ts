// Answers written as `key: value` lines, in which nothing needs escaping.

export interface Field {
  readonly key: string;
  readonly value: string;
}

/** The text without a code fence or backticks around all of it. */
export function stripFence(text: string): string {
  const trimmed = text.trim();
  const inner = /^(`{3,})[^\n`]*\n([^]*)\n\1$/u.exec(trimmed)?.[2];
  return inner ?? /^`([^`]*)`$/u.exec(trimmed)?.[1] ?? trimmed;
}

/**
 * The fields in order. Lines that name none of the keys go on with the value before, and so does
 * all inside a code fence; bullets, bold keys and letter case do not matter.
 * @param last a key whose value is all the rest of the text.
 */
export function readFields(text: string, keys: readonly string[], last = ""): readonly Field[] {
  const fields: { key: string; lines: string[] }[] = [];
  let fenced = false;
  let margin = 0;
  for (const line of stripFence(text).split(/\r?\n/u)) {
    const open = fields.at(-1);
    // In code, an indented `name:` is a property.
    const bare = open && /[{(,:]\s*$/u.test(open.lines.at(-1) ?? "") ? line : line.trimStart();
    const [, name = "", value = ""] =
      /^(?:[-*] )?\*{0,2}([a-z]+)(?::\*\*|\*\*:|:)(.*)/iu.exec(bare) ?? [];
    const key = name.toLowerCase();
    const indent = line.search(/[^\s*-]/u);
    const isCode =
      fenced || (open?.key === "interface" && indent > margin && !isClosed(open.lines));
    if (!isCode && open?.key !== last && keys.includes(key)) {
      fields.push({ key, lines: [value] });
      margin = indent;
    } else open?.lines.push(line);
    if (fields.length > 0 && line.split("```").length % 2 === 0) fenced = !fenced;
  }
  return fields.map(({ key, lines }) => ({ key, value: lines.join("\n").trim() }));
}

const isClosed = (lines: readonly string[]): boolean => lines.some((one) => one.includes("```"));

/** A value's first line, without backticks around it. */
export const firstLine = (value: string): string => stripFence(value.split("\n", 1)[0] ?? "");
