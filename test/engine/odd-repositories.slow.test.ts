// Repositories with files that are no plain text, or hardly: they are worked in, and left alone.
import { describe, expect, it } from "vitest";
import { simulatedAgents } from "../../lab/simulate/agents.ts";
import { simulatedSandbox } from "../../lab/simulate/craft.ts";
import { random } from "../../lab/simulate/random.ts";
import { wholeRun, type Ended } from "../../lab/simulate/whole-run.ts";
import { statusComment } from "../../src/core/report/status-comment.ts";
import { textAt, type Entry, type Tree } from "../../src/core/tree.ts";
import type { Sandbox } from "../../src/core/verify/sandbox-port.ts";
import { pathAt, treeOf } from "../core/patch/trees.ts";
import { opened, planOf, sandboxed, startedWith, unit } from "../core/run/facts.ts";
import { codeTask, realAgents, sampled } from "./real.ts";

const file = (content: Entry["content"], mode: Entry["mode"] = "100644"): Entry => ({
  mode,
  content,
});
const nested = (depth: number): string => `let a = ${"(".repeat(depth)}1${")".repeat(depth)};\n`;

/** By path; what may be written there is said below. */
const odd: Readonly<Record<string, Entry>> = {
  "img/logo.png": file(new Uint8Array([0x89, 0x50, 0x4e, 0x47, 0, 255, 254, 10])),
  "src/latin.js": { ...file('export const a = "é";\n'), encoding: "windows-1252" },
  "src/link.js": file("price.js", "120000"),
  "src/outside": file("../../etc", "120000"),
  "vendor/lib": file("0123456789012345678901234567890123456789", "160000"),
  "src/large.js": file(`export const table = [\n${'  "row",\n'.repeat(70_000)}];\n`),
  "src/line.js": file(`export const line = "${"x".repeat(520_000)}";\n`),
  "data/all.bin": file(new Uint8Array(2_000_000).fill(7)),
  "src/deep.js": file(nested(3000)),
  "src/broken.js": file("export function ( {\n"),
  "src/nul.js": file("export const nul = 1;\n\u0000\u0001\u0002"),
  "src/empty.js": file(""),
};

const withOdd = (files: Readonly<Record<string, string>>): Tree =>
  new Map([
    ...treeOf(files),
    ...Object.entries(odd).map(([at, one]) => [pathAt(at), one] as const),
  ]);

const issue = { title: "Round prices", body: "The price module shall round half up to cents." };
const files = { "src/price.js": "export function price(value) {\n  return value;\n}\n" };
const edit = (head: string, text = "export const round = (value) =>\n  Math.round(value);") =>
  `@@ ${head}\n\`\`\`\n${text}\n\`\`\``;
const brief = `kind: change
unit: Round prices
does: Add round.
lines: 2
files: src/price.js
tests: test/round.txt
must: Prices are rounded.
quote: ${issue.body}`;

/** Real agents read the repository and write brief, tests and code; ballots are simulated. */
function play(tree: Tree, more: { readonly tests?: Sandbox; readonly checked?: boolean } = {}) {
  const code = edit(`src/price.js ${tree.size === 0 ? "new" : "append"}`);
  const said = new Map(Object.entries({ brief, code, tests: edit("test/round.txt new", "1.5 2") }));
  const usual = simulatedAgents({ plan: planOf() });
  const usage = { inputTokens: 1, outputTokens: 1, microUsd: 1 };
  return wholeRun({
    tree,
    issue,
    config: startedWith(sandboxed).config,
    desk: {
      ...usual,
      sample: (action, ...rest) =>
        (said.has(action.task.role) ? realAgents : usual).sample(action, ...rest),
    },
    model: {
      costMax: () => 1,
      sample: async ({ about }) => ({
        kind: "answered",
        text: said.get(about.task.role) ?? "right",
        finish: "stop",
        usage,
      }),
    },
    seed: "odd",
    tests: simulatedSandbox(
      random("odd"),
      async () => {},
      { count: () => {} },
      () => {},
    ),
    checked: true,
    ...more,
  });
}

function lineOf({ line, run }: Ended): Tree {
  expect(run.phase).toEqual({ kind: "done" });
  if (line === null) throw new Error("there is no line");
  return line;
}

describe("a repository with binaries, links, submodules, texts too long or deep to read", () => {
  it("is worked in like any other, and all of that stays as it was, byte by byte", async () => {
    const tree = withOdd(files);
    const line = lineOf(await play(tree));
    const changed = [...line].filter(([path, entry]) => tree.get(path) !== entry);
    expect(changed.map(([path]) => path).toSorted()).toEqual(["src/price.js", "test/round.txt"]);
    expect([...tree.keys()].filter((path) => !line.has(path))).toEqual([]);
  });

  it.each([
    ["a binary", "img/logo.png append", "is not a text file"],
    ["a symbolic link", "src/link.js append", "is not a text file"],
    ["a link to a folder", "src/outside append", "is not a text file"],
    ["what is behind a link", "src/outside/passwd new", "src/outside"],
    ["a submodule", "vendor/lib append", "is not a text file"],
    ["what is inside a submodule", "vendor/lib/a.js new", "vendor/lib"],
    ["the whole of a long text", "src/large.js new", "already exists"],
  ])("gets no code that writes %s", async (_, head, because) => {
    const run = opened(planOf(unit("u1")));
    const { answer } = await sampled(run, codeTask, withOdd(files), edit(head));
    expect(answer).toMatchObject({ kind: "spoiled", cause: expect.stringContaining(because) });
  });
});

describe("a repository in CRLF with byte order marks", () => {
  it("keeps both, also in the lines that agents write", async () => {
    const windows = Object.fromEntries(
      Object.entries(files).map(([path, text]) => [
        path,
        path.endsWith(".js") ? `\uFEFF${text.replaceAll("\n", "\r\n")}` : text,
      ]),
    );
    const line = lineOf(await play(treeOf(windows)));
    for (const path of Object.keys(files)) {
      const text = textAt(line, pathAt(path)) ?? "";
      expect(text.startsWith("\uFEFF")).toBe(true);
      expect(text.slice(1)).not.toContain("\uFEFF");
      expect(text.replaceAll("\r\n", "")).not.toMatch(/[\r\n]/);
      expect(text).toMatch(/round/);
    }
    expect(textAt(line, pathAt("src/price.js"))).toContain("Math.round(");
  });
});

describe("a repository without a single file", () => {
  const green: Sandbox = {
    run: async () => ({ kind: "finished", code: 0, output: "", ms: 1 }),
  };

  it("gets its first files", async () => {
    const ended = await play(new Map(), { tests: green, checked: false });
    expect([...lineOf(ended).keys()].toSorted()).toEqual(["src/price.js", "test/round.txt"]);
  });

  it("is given up before any model call where its tests were to judge", async () => {
    const { run, events } = await play(new Map(), { tests: green });
    expect(run.phase).toMatchObject({ kind: "failed" });
    expect(run.spend.samples).toBe(0);
    expect(events.find((event) => event.kind === "baseTested")?.because).toContain("test");
    expect(statusComment(run)).toContain("/quorum run");
  });
});
