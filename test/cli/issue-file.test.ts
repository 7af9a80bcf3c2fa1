// Issue files as editors and shells write them.
import { expect, it } from "vitest";
import { splitIssue, withTitle } from "../../src/cli/issue-file.ts";
import { decodeTypedText } from "../../src/cli/typed-text.ts";

const text = "\uFEFF# Größe\r\n\r\n    code\r\nmore\r\n";

it.each([
  ["UTF-8", Buffer.from(text)],
  ["UTF-16LE", Buffer.from(text, "utf16le")],
  ["UTF-16BE", Buffer.from(text, "utf16le").swap16()],
])("reads %s with a byte order mark and CRLF", (_, bytes) => {
  expect(splitIssue(decodeTypedText(bytes) ?? "")).toEqual({
    title: "Größe",
    body: "    code\nmore",
  });
});

it("guesses no other encoding", () => {
  expect(decodeTypedText(Buffer.from("Größe", "latin1"))).toBeNull();
  expect(decodeTypedText(Buffer.from("Size", "utf16le"))).toBeNull();
});

it.each(["Size\ntext", "Привет\nмир", "It’s\nő"])(
  "refuses %j in UTF-16 without a mark",
  (words) => {
    expect(decodeTypedText(Buffer.from(words, "utf16le"))).toBeNull();
    expect(decodeTypedText(Buffer.from(words, "utf16le").swap16())).toBeNull();
  },
);

it("refuses UTF-32, whose mark begins like that of UTF-16", () => {
  const points = Uint32Array.from("\uFEFFSize\ntext", (one) => one.charCodeAt(0));
  expect(decodeTypedText(new Uint8Array(points.buffer))).toBeNull();
});

it.each(["utf8", "utf16le"] as const)("reads a log with NULs in %s", (encoding) => {
  const bytes = Buffer.from("\uFEFF# Si\0ze\n\nfirst\0\n\0\0\0second\0\n", encoding);
  expect(decodeTypedText(bytes)).toBe("# Size\n\nfirst\nsecond\n");
});

it.each(["\x1b[1m# Round halves\x1b[0m", "# \x1b[31mRound\x1b[0m halves", "\x1b[1m\nRound halves"])(
  "takes the title of %j without its colours",
  (line) => expect(withTitle(splitIssue(`${line}\n\nText`)).title).toBe("Round halves"),
);

it("keeps a number sign that marks no heading", () => {
  expect(splitIssue("#include fails\nText").title).toBe("#include fails");
});

it("takes a single paragraph as the text, and its beginning as the title", () => {
  const body = "Round halves away from zero. ".repeat(8).trim();
  expect(splitIssue(`${body}\n`)).toEqual({ title: `${body.slice(0, 99)}…`, body });
});

it.each([
  ["# Round halves\n\nThey go up.", "Round halves"],
  ["Round halves", "Round halves"],
  ["## Goal\nSort by\nsize. Ties stay.\n\n## More", "Sort by size"],
  ["# Bug report\n<!-- Be brief -->\n### Summary\n```\nlog\n```\nIt hangs.", "It hangs"],
  [`Add \`a. b\`, e.g. here. ${"More words. ".repeat(9)}\n\nRest`, "Add `a. b`, e.g. here"],
  ["Round halves. ".repeat(9), "Round halves"],
  ["seventeen ".repeat(12), `${"seventeen ".repeat(9).trim()}…`],
])("gives %j a title, and loses no word", (file, expected) => {
  const { title, body } = withTitle(splitIssue(file));
  expect(title).toBe(expected);
  expect(`${title}${body}`.replace(/[\s#]/g, "")).toContain(file.replace(/[\s#]/g, ""));
});
