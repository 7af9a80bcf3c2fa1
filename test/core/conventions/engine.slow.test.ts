// The documentation that comes with code, in an agent's try in the real sandbox.
import { describe, expect, it } from "vitest";
import { assert } from "../../../src/core/kernel.ts";
import { conventionsIn } from "../../../src/core/conventions/model/find.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";
import {
  ask,
  coding,
  examining,
  inSandbox,
  passing,
  right,
  source,
  swap,
  type Scene,
} from "../../engine/agents/workplace.ts";

const sandboxed = await inSandbox();

function place(files: Scene["files"] & object, more: Scene = {}) {
  const given = sandboxed({ files, config: { test: passing }, ...more });
  const conventions = conventionsIn(given.tree, []).found;
  return { ...given, run: { ...given.run, started: { ...given.run.started, conventions } } };
}

const answer = (...edits: readonly string[]): string => `ANSWER anew\n${edits.join("")}`;
const write = (path: string, text: string, how = "new"): string =>
  `@@ ${path} ${how}\n\`\`\`\`\n${text}\n\`\`\`\`\n`;
const fix = swap(right);
const manifest = { "package.json": `{ "name": "money", "main": "${source}" }` };
const changesets = { ...manifest, ".changeset/config.json": "{}" };
const changeset = (head: string, text = "Rounds better.") =>
  write(".changeset/a.md", `---\n${head}\n---\n\n${text}`);
const towncrier = { "towncrier.toml": '[tool.towncrier]\ndirectory = "news"' };
const log = { "CHANGELOG.md": "## Unreleased\n\n## 1.0\n- First.\n" };
const below = (line: string) => swap(`${line}\n- Better.`, line, "CHANGELOG.md");

describe.skipIf(!isolates)("a changelog entry", () => {
  it.each([
    [changesets, '"money": patch', changeset("cash: patch"), changeset("money: patch")],
    [towncrier, "news/7.TYPE.rst", write("news/7.fix.rst", "A."), write("news/7.bugfix.rst", "A.")],
    [log, "unreleased section", below("- First."), below("## Unreleased")],
  ])("of %j is asked for, and goes back until it is right", async (files, hint, bad, good) => {
    const replies = [answer(fix), answer(fix, bad), answer(fix, good)];
    const done = await ask(place(files, { limits: { filesPerUnitMax: 1 } }), coding, ...replies);
    expect(done.seen[0]).toContain(hint);
    expect(done.told).toEqual([
      expect.stringContaining("ANSWER as it is"),
      expect.stringMatching(/names no package|wrong name|belongs in its unreleased/),
    ]);
    expect(done.answer).toMatchObject({ docs: { brought: ["changelog"], lacks: [] } });
  });

  it("can be deleted and created under the right name", async () => {
    const wrong = answer(fix, write("news/7.fix.rst", "A."));
    const renamed = `ANSWER\n@@ news/7.fix.rst delete\n${write("news/7.bugfix.rst", "A.")}`;
    const done = await ask(place(towncrier), coding, wrong, renamed);
    expect(done.told).toEqual([expect.stringContaining("wrong name")]);
    expect(done.answer).toMatchObject({ docs: { brought: ["changelog"], lacks: [] } });
  });

  it("makes no other version by its wording, and is missed in an answer without one", async () => {
    const replies = [
      [answer(fix), "ANSWER as it is"],
      [answer(fix, changeset("money: patch"))],
      [answer(fix, changeset("money: patch", "Other words."))],
    ];
    const all = await Promise.all(replies.map((one) => ask(place(changesets), coding, ...one)));
    const patches = all.flatMap(({ answer: one }) => (one.kind === "code" ? [one] : []));
    expect(patches[1]?.key).toBe(patches[2]?.key);
    expect(patches.map(({ docs }) => docs?.lacks)).toEqual([["changelog"], [], []]);
  });
});

const library = {
  ...manifest,
  "src/money.mjs":
    "/** A. */\nexport function toCents(x) {}\n/** B. */\nexport function toText(x) {}\n",
  "README.md": "## `toCents(x)`\n\n## `toText(x)`\n\n```js\ntoText(1); // => 'old'\n```\n",
};
const half = (comment: string) =>
  write("src/money.mjs", `${comment}export function half(x) {\n  return x / 2;\n}`, "append");
const block = (code: string) =>
  write("README.md", `\`half()\`\n\n\`\`\`js\n${code}\n\`\`\``, "append");

describe.skipIf(!isolates)("a new public function", () => {
  it.each([
    ["Adds half.", true],
    ["Adds half, which must not round. Describe it in the README.", true],
    ["Adds half. No README change is needed.", false],
    ["Adds half. Leave `README.md` alone.", false],
    ["Adds half; the documentation stays as it is.", false],
  ])("of the unit %j is owed to the README, which is then shown: %s", async (does, isOwed) => {
    const replies = [answer(half("/** Halves. */\n")), "ANSWER as it is"];
    const done = await ask(
      place(library, { unit: { does, files: ["src/money.mjs"] } }),
      coding,
      ...replies,
    );
    expect(done.seen[0]?.includes("## `toCents(x)`")).toBe(isOwed);
    expect(done.told.join().includes("Describe `half` in README.md")).toBe(isOwed);
    expect(done.answer).toMatchObject({ docs: { lacks: [] } });
  });

  it("is not demanded again of an agent who continues a patch that lacks it", async () => {
    const given = place({ ...library, ...log });
    const { answer: declined } = await ask(given, coding, answer(half("")), "ANSWER as it is");
    assert(declined.kind === "code", "the first answer counts");
    const corrected = await ask(given, examining(declined), `ANSWER\n${fix}`);
    expect(corrected.told).toEqual([]);
    expect(corrected.answer).toMatchObject({ docs: { lacks: ["changelog", "comments"] } });
    const third = write(
      "src/money.mjs",
      "export function third(x) {\n  return x / 3;\n}",
      "append",
    );
    const added = await ask(given, examining(declined), `ANSWER\n${third}`, "ANSWER as it is");
    expect(added.told).toEqual([expect.stringContaining("Describe `third`")]);
    expect(added.told[0]).not.toContain("Describe `half`");
  });

  it("needs a doc comment and a README section like the others, with true examples", async () => {
    const comment = "/**\n * Halves.\n * @example\n * half(4) // => 2\n */\n";
    const example = 'import { round } from "money";\nlet n = half(3); // => 1.5\nn += 1;\nround(n)';
    const done = await ask(
      place(library),
      coding,
      answer(half("")),
      answer(half(comment), block(`${example}\n// => 2`)),
      answer(half(comment), block(`${example}\n// => 3`)),
    );
    expect(done.told[0]).toMatch(/half in src\/money.mjs needs a doc[^]*Describe `half` in README/);
    expect(done.told[1]).toContain("An example in README.md fails: round(n) gives 3, not 2");
    expect(done.answer).toMatchObject({
      docs: { adds: true, brought: ["comments", "readme"], lacks: [], ran: 2, unrun: 0 },
    });
  });

  it.each([
    ["({ b: half(1), a: [1] }); // => {\n//   'a': [1],\n//   b: 0.50,\n// }", 1],
    ["console.log(half(2)); // => half of it", 1],
    ["half(1n); // throws TypeError", 1],
    ["half(price); // => 2", 0],
    ["half(x: number, ...)", 0],
    ['import a from "not-installed";\na(half(1));', 0],
    ["half(Math.random()); // => 0.25", 0],
  ])("is not kept out by %j, of which %i ran", async (code, ran) => {
    const done = await ask(place(library), coding, answer(half("/** C. */\n"), block(code)));
    expect(done.told).toEqual([]);
    expect(done.answer).toMatchObject({ docs: { ran, unrun: 1 - ran } });
  });

  it("counts with a wrong example, which is then named", async () => {
    const wrong = answer(half("/** C. */\n"), block("half(2); // => 7"));
    const done = await ask(place(library), coding, wrong, "ANSWER as it is");
    expect(done.answer).toMatchObject({
      kind: "code",
      docs: { ran: 0, unrun: 0, wrong: [expect.stringContaining("gives 1, not 7")] },
    });
  });

  it("is not blamed for an example that fails on today's code too", async () => {
    const more = swap("'old'\nhalf(2); // => 1", "'old'", "README.md");
    const done = await ask(place(library), coding, answer(half("/** C. */\n"), more));
    expect(done.answer).toMatchObject({ docs: { ran: 0, unrun: 1 } });
  });

  it("has its doctests run, in its docstring and in the README", async () => {
    const old = 'def one():\n    """A."""\n\n\ndef two():\n    """B."""\n';
    const add = (text: string) =>
      write("calc/ops.py", `def half(x):\n${text}    return x / 2`, "append");
    const docstring = '    """Halves.\n\n    >>> n = half(3)\n    >>> n\n    1.5\n    """\n';
    const readme = (from: string) =>
      write("README.md", `\`\`\`python\nfrom ${from} import half\nhalf(1)  # => 0.5\n\`\`\``);
    const done = await ask(
      place({ "calc/__init__.py": "", "calc/ops.py": old }),
      coding,
      answer(add("")),
      answer(add(docstring.replace("1.5", "1")), readme("calc")),
      answer(add(docstring), readme("calc.ops")),
    );
    expect(done.told[0]).toContain("half in calc/ops.py needs a doc comment");
    expect(done.told[1]).toContain("n gives 1.5, not 1");
    expect(done.told[1]).toContain("README.md fails: ImportError: cannot import name");
    expect(done.answer).toMatchObject({ docs: { ran: 2, unrun: 0 } });
  });
});
