// Briefs as models write them, and what their authors are told about mistakes.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { Requirement } from "../../../src/core/brief/brief.ts";
import { briefMistakes } from "../../../src/core/brief/checks-before-ballot.ts";
import { readBrief } from "../../../src/core/brief/read.ts";
import { dependencyOrderOf } from "../../../src/core/brief/unit-graph.ts";
import { askBrief } from "../../../src/core/prompts/brief.ts";
import { requirement } from "../run/answers.ts";
import { bounds } from "./bounds.ts";

const unit = (file: string) => `unit: Round\ndoes: Round it.\nfiles: ${file}\n`;
const must = "must: Halves go down.\nquote: should be -3\n";
const plain = `kind: change\n${unit("a.js#round")}${must}call: round(-2.5)\ngives: -3\n`;

function read(text: string, given: readonly Requirement[] = []) {
  const brief = readBrief(text, given);
  if (!brief.ok) throw new Error(brief.error);
  return brief.value;
}

describe("a brief", () => {
  it.each([
    ["a fence", `\`\`\`yaml\n${plain}\`\`\``],
    ["CRLF and blank lines", plain.replaceAll("\n", "\r\n\r\n")],
    ["indented keys", plain.replace(/^(?=does|files|quote|call|gives)/gmu, "  ")],
    ["bold keys", plain.replace(/^(\w+):/gmu, "**$1:**")],
    ["bullets", plain.replace(/^\w/gmu, (first) => `- ${first.toUpperCase()}`)],
    ["backticks", plain.replace(/^(files|call|gives): (.*)/gmu, "$1: `$2`")],
    ["prose around it", `Here it is.\n${plain}\nThat is all.`],
    ["an unknown key", plain.replace("must:", "ordinal: 0\nmust:")],
    ["empty optional lines", `${plain}outdated: none\ncontext: N/A\nafter: -\ntests: (none)`],
    ["a reason for none", `${plain}tests: none (docs, comments)\noutdated: none - all stay`],
    ["no kind", plain.replace("kind: change\n", "")],
  ])("reads the same with %s", (_, text) => {
    expect(read(text)).toEqual(read(plain));
  });

  it("names further toolchains, and the command that starts the application", () => {
    const lines = "toolchain: Python 3.7, `node18`\ntoolchain: rust 1.70\nstart: `serve -p $PORT`";
    expect(read(plain + lines)).toMatchObject({
      units: [{ toolchains: ["python3.7", "node18", "cargo1.70"], start: "serve -p $PORT" }],
    });
  });

  it.each(["python", "python 3", "cobol 85", "python >=3.7", "node 18; id", "constructor 1"])(
    "cannot name the toolchain %j",
    (text) => {
      expect(readBrief(`${plain}toolchain: ${text}`, [])).toMatchObject({ ok: false });
    },
  );

  it.each([
    "a.js, b.js",
    "`a.js`, `b.js`",
    "a.js\nfiles: b.js",
    "\n- a.js\n  - `b.js`",
    "a.js (new), b.js (f, g)",
  ])("lists files as %j", (files) => {
    expect(read(unit(files))).toMatchObject({ units: [{ files: ["a.js", "b.js"] }] });
  });

  it.each([
    ["30", 30],
    ["1200", 1200],
    ["120000", 120_000],
    ["about 1,200 files", 1200],
    ["1.200", 1200],
    ["12\u202f000", 12_000],
    ["1.2k", 1200],
    ["30, in 2 folders", 30],
  ])("reads the count %j whole", (text, count) => {
    const brief = read(`${unit("a.js")}mechanical: ${text}\nlines: ${text}`);
    expect(brief).toMatchObject({ units: [{ mechanical: count, lines: count }] });
  });

  it("reads a threshold whose digits are grouped", () => {
    const brief = read(`${plain}measure: size <= 12,000.5`);
    expect(brief).toMatchObject({ requirements: [{ measure: { value: 12_000.5 } }] });
  });

  it("keeps names of tests and paths whole", () => {
    const text = `${unit("app/(shop)/a.js")}outdated: none left, so it throws (sync)`;
    expect(read(text)).toMatchObject({
      units: [{ files: ["app/(shop)/a.js"], outdated: ["none left, so it throws (sync)"] }],
    });
  });

  it.each(["setup:\n```js\n", "setup: ```js\n"])(
    "takes no line of code after %j for a key",
    (head) => {
      const setup = "const o = {\nunit: 1 };";
      expect(read(`${head}${setup}\n\`\`\`\n${plain}`)).toMatchObject({
        requirements: [{ example: { setup } }],
      });
    },
  );

  it("takes no indented property for a key", () => {
    const setup = "const o = {\n  unit: 1,\n  files: 2 };";
    expect(read(`setup: ${setup}\n${plain}`)).toMatchObject({
      requirements: [{ example: { setup } }],
    });
  });

  it("takes no claim about what stays: that is measured", () => {
    const text = `${unit("a.js")}stays: As today.\ncall: f(119)\ngives: an hour`;
    expect(read(text)).toMatchObject({ requirements: [{ example: { expected: "", today: "" } }] });
  });

  it("numbers requirements, and orders units that share a file", () => {
    const text = `${plain}${unit("b.js")}${must}check: read\n${unit("a.js 1-9")}after: 2\n${must}measure: ms <= 2.5`;
    expect(read(text)).toMatchObject({
      units: [
        { requirements: ["R1"] },
        { needs: [] },
        { needs: ["u2", "u1"], requirements: ["R3"] },
      ],
      requirements: [
        { read: false },
        { read: true },
        { measure: { metric: "ms", op: "<=", value: 2.5 } },
      ],
    });
  });

  it("may be a reply or a question", () => {
    expect(read("kind: Answer\nreply: Set\nunit: day")).toEqual({
      kind: "answer",
      reply: "Set\nunit: day",
    });
    expect(read("kind: question\nquestion: Which?\noption: 0\noption: 1")).toMatchObject({
      question: { text: "Which?", options: ["0", "1"] },
    });
  });

  it.each(["", "Sure!", "kind: holds", "kind: question\noption: a", '{"units":[]}'])(
    "is not %j",
    (text) => {
      expect(readBrief(text, []).ok).toBe(false);
    },
  );
});

describe("the mistakes of a brief", () => {
  it.each([
    [unit("a.js"), "must:"],
    [plain.replace("should be -3", "should be fast"), "quote:"],
    [plain.repeat(4), "at most 3 units"],
    [`${plain}after: 1`, "after:"],
    [`${plain}files: b.js, c.js`, "at most 2 files"],
    [`${plain}files: package.json`, "package.json"],
    [`${plain}tests: ../a.js`, "../a.js"],
    [`${plain}tests: b.js`, "tests:"],
    [unit("test/a.js") + must, "files:"],
    [unit("none") + must, "files:"],
    [plain.replace("unit:", "part:"), "part:"],
  ])("are named one by one: %#", (text, named) => {
    expect(briefMistakes(read(text), bounds)).toEqual([expect.stringContaining(named)]);
  });

  it("include no size that the form does not limit", () => {
    const files = Array.from({ length: 25 }, (_, i) => `f${i}.js`).join(", ");
    const notes = Array.from({ length: 25 }, (_, i) => `design: t${i} => ${"So. ".repeat(400)}\n`);
    const brief = read(`${notes.join("")}${plain}files: ${files}`);
    expect(briefMistakes(brief, { ...bounds, filesMax: undefined })).toEqual([]);
  });

  it.each([{}, { hasEarlySolutions: true }, { awaitsApproval: true }, { splits: true }])(
    "name only limits that the form has told, with %j",
    (more) => {
      const packages = { manifests: ["package.json"], mistake: () => null };
      const all = { ...bounds, ...more, unitsMax: 7, filesMax: 4, runsCommands: true, packages };
      const excess = [
        plain,
        "files: b.js, c.js, d.js, e.js",
        `generate: ${"make ".repeat(70)}`,
        ...Array.from({ length: 51 }, (_, i) => `package: p${i} in package.json`),
      ].join("\n");
      const said = [excess, plain.repeat(8)]
        .flatMap((text) => briefMistakes(read(text), all))
        .join();
      const limits = said.match(/(?:\d+|two) (?:units|files|characters|packages)/gu) ?? [];
      expect(limits.length).toBeGreaterThanOrEqual(4);
      for (const limit of limits) expect(askBrief([], all, null).form).toContain(limit);
    },
  );

  it("do not count tests among the files", () => {
    expect(briefMistakes(read(`${plain}files: b.js, test/a.js`), bounds)).toEqual([]);
  });

  it("include a settled requirement that no unit covers", () => {
    const given = [requirement("R4"), requirement("R5"), requirement("R6", { kind: "stays" })];
    const mistakes = (text: string) => briefMistakes(read(text, given), { ...bounds, given });
    expect(mistakes(plain)).toEqual([]);
    expect(mistakes(`${plain}covers: R4\n${unit("b.js")}`)).toEqual(["No unit covers R5."]);
    expect(mistakes("kind: holds\nreply: Done.")).toHaveLength(1);
  });

  it("leave no units that could not be ordered", async () => {
    const piece = fc.oneof(
      fc.constantFrom(plain, unit("b.js")),
      fc.nat(3).map((n) => `after: ${n}`),
      fc.string(),
    );
    await fc.assert(
      fc.property(fc.array(piece), (pieces) => {
        const brief = read([plain, ...pieces].join("\n"));
        if (brief.kind !== "change" || briefMistakes(brief, bounds).length > 0) return;
        expect(dependencyOrderOf(brief)).toHaveLength(brief.units.length);
      }),
    );
  });
});

it("does not count documentation beside code toward the limit of files", () => {
  const documented = { ...bounds, isDocumentation: (path: string) => path.endsWith(".md") };
  const mistakes = (files: string) =>
    briefMistakes(read(`kind: change\n${unit(files)}tests: none\n${must}`), documented).join();
  expect(mistakes("a.js, b.js, README.md")).not.toContain("at most 2 files");
  expect(mistakes("a.js, b.js, c.js, README.md")).toContain("at most 2 files");
  expect(mistakes("a.md, b.md, c.md")).toContain("at most 2 files");
});
