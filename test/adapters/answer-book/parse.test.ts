// Reading an answer book: every mistake is named with its line.
import { describe, expect, it } from "vitest";
import { knownKeys } from "../../../src/adapters/answer-book/format.ts";
import { parseBook, readBook } from "../../../src/adapters/answer-book/parse.ts";
import { bookOf, documented, read as file } from "./stage.ts";

const head = "book: 3\nodds: { wrong: 0 }\n";

const codeOf = (...lines: readonly string[]): string =>
  `units:\n  - unit: a\n    code:\n${lines.map((line) => `      ${line}\n`).join("")}`;

function mistakes(text: string): readonly string[] {
  const read = parseBook(text);
  return read.ok ? [] : read.error;
}

describe("reading an answer book", () => {
  it("takes the smallest book: one unit and its right answer", () => {
    const { units } = bookOf("book: 3\nunits: [{ unit: A, code: { right: [{ text: x }] } }]");
    const code = { odds: { wrong: 0 }, right: [{ text: "x", weight: 1 }] };
    expect(units).toMatchObject([{ titles: ["A"], code }]);
  });

  it("takes the example of its page, which has every key", () => {
    expect(mistakes(documented)).toEqual([]);
    for (const key of knownKeys) expect(file("sample/answer-book.md")).toContain(`\`${key}\``);
  });

  it("names the unit of a mistake", () => {
    const units = [
      "  - { unit: A, code: { retry: {}, right: [{ text: x }] } }",
      "  - { unit: B, aliases: [A], code: { right: [{ text: x }] } }",
    ];
    expect(mistakes(["book: 3", "units:", ...units].join("\n"))).toEqual([
      "line 3, units[0] (A).code.retry: all shares are 0",
      'line 4, units[1] (B): "A" is answered twice; keep one entry',
    ]);
  });

  it("takes JSON as well", () => {
    expect(mistakes('{"book": 3, "units": []}')).toEqual([]);
  });

  it("applies changes in order to the first right answer", () => {
    const read = parseBook(
      "book: 3\nbrief:\n    right:\n      - text: one two one\n" +
        "      - change: [{ from: one, to: 1, all: true }]\n",
    );
    expect(read.ok).toBe(false);
    const quoted = parseBook(
      "book: 3\nbrief:\n    right:\n      - text: one two one\n" +
        '      - change: [{ from: one, to: "1", all: true }, { from: "1 two", to: "$&" }]\n',
    );
    expect(quoted.ok && quoted.value.brief?.right[1]?.text).toBe("$& 1");
  });

  it.each([
    [
      "an unknown key, with the nearest known one",
      codeOf("rigth: []"),
      ['line 6, units[0] (a).code.rigth: unknown key; did you mean "right"?'],
    ],
    [
      "a unit without a title",
      "units:\n  - code: { right: [{ text: x }] }\n",
      ["line 4, units[0].unit"],
    ],
    [
      "a change that finds nothing",
      codeOf("right:", "  - text: x", "  - change: [{ from: q, to: z }]"),
      [
        'line 8, units[0] (a).code.right[1].change[0].from: "q" does not occur in the first ' +
          "right answer",
      ],
    ],
    [
      "a change that finds too much",
      codeOf("right:", "  - text: x x", "  - change: [{ from: x, to: z }]"),
      ['"x" occurs 2 times; quote more of it, or add "all: true"'],
    ],
    [
      "a first right answer that is a change",
      codeOf("right:", "  - change: [{ from: x, to: z }]"),
      ['line 7, units[0] (a).code.right[0]: the first right answer must have "text"'],
    ],
    [
      "two texts in one answer",
      codeOf("right:", "  - text: x", "  - { text: y, change: [{ from: x, to: z }] }"),
      ['units[0] (a).code.right[1]: needs exactly one of "text" and "change"'],
    ],
    [
      "a wrong answer that does not say why",
      codeOf("right: [{ text: x }]", "wrong:", "  - text: y"),
      ["line 8, units[0] (a).code.wrong[0].why"],
    ],
    [
      "a share of wrong answers without one",
      codeOf("odds: { wrong: 9 }", "right: [{ text: x }]"),
      ['there is none to draw; write a wrong answer, or "odds: { wrong: 0 }"'],
    ],
    [
      "shares that are all nothing",
      "choice: { right: 0, other: 0, none: 0 }\n",
      ["line 3, choice: all shares are 0"],
    ],
  ])("names %s", (_, body, expected) => {
    const found = mistakes(head + body).join("\n");
    for (const part of expected) expect(found).toContain(part);
  });

  it("says where YAML breaks", () => {
    expect(mistakes("book: 3\nunits: [\n")[0]).toMatch(/^is not YAML: .* at line 3, column 1$/);
  });

  it("names several mistakes in the order of the file, without a parser's own words", () => {
    const units =
      "units:\n  - unit: a\n    code: { right: [] }\n" +
      "  - code: { right: [{ text: '' }] }\n    unit: 4\n";
    expect(mistakes(`book: 3\n${units}about: ''\nodds: { wrong: -1 }\n`)).toEqual([
      "line 4, units[0] (a).code.right: must not be empty",
      "line 5, units[1].code.right[0].text: must not be empty",
      "line 6, units[1].unit: must be a string",
      "line 7, about: must not be empty",
      "line 8, odds.wrong: must be at least 0",
    ]);
  });

  it("refuses a book of another version and an empty one", () => {
    expect(mistakes("book: 4\n")[0]).toContain("line 1, book:");
    expect(mistakes("")[0]).toBe("line 1, the book: must be a mapping");
  });

  it.each([1, 2])("names only the upgrade step for a book of format %i", (format) => {
    expect(mistakes(`book: ${format}\nsteps: []\n`)).toEqual([
      `line 1, book: format ${format} was removed; ` +
        `see the upgrade step for \`book: ${format}\` in Quorum's CHANGELOG.md`,
    ]);
  });

  it("refuses a text that expands without end", () => {
    const nine = (item: string) => `[${Array(9).fill(item).join()}]`;
    const names = "abcdefgh".split("");
    const lines = names.map((name, i) => `${name}: &${name} ${nine(i ? `*${names[i - 1]}` : "x")}`);
    expect(mistakes(["book: 3", ...lines].join("\n"))[0]).toContain("too many YAML aliases");
  });

  it("says what to do when there is no such file", async () => {
    const read = await readBook("no/such/answers.yaml");
    expect(read.ok ? "" : read.error[0]).toMatch(/no\/such.*cannot be read.*give the path/);
  });
});
