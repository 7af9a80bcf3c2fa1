// The demo of one feature, which the README and the manual begin with.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { openJournal } from "../../../src/adapters/sqlite/journal.ts";
import { bundledBook, chooseModel } from "../../../src/cli/model.ts";
import { packageFile } from "../../../src/core/package-files.ts";

const commits = [
  ["Split a query into tokens", "src/tokens.js test/tokens.test.js"],
  ["Parse a query into a tree", "src/parse.js test/parse.test.js"],
  [
    "Pick the rows that meet a query",
    "README.md src/index.js src/pattern.js src/query.js test/pattern.test.js test/query.test.js",
  ],
  ["Ignore case in `contains`", "README.md src/query.js test/query.test.js"],
] as const;

const inOneLine = (text: string): string => text.trim().replace(/\s+/gu, " ");

describe("the demo of one feature", () => {
  const folder = mkdtempSync(join(tmpdir(), "quorum-series-"));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  let output = "";
  /** The output without its times and its layout. */
  let story = "";
  beforeAll(() => {
    const env = { ...process.env, TMPDIR: folder, QUORUM_SEED: "5" };
    const args = [packageFile("bin/quorum.js"), "demo", "--series"];
    output = execFileSync(process.execPath, args, { env, encoding: "utf8" });
    story = inOneLine(output.replace(/^ *[\d.]+s /gmu, ""));
  }, 300_000);

  function git(...args: readonly string[]): string {
    const [, dir = ""] = /^The commits: git -C (.+) log main$/mu.exec(output) ?? [];
    return execFileSync("git", ["-C", dir, ...args], { encoding: "utf8" });
  }

  it("starts on all of today's rules, with one solver beside the brief", () => {
    const journal = openJournal(/--journal (.+)$/mu.exec(output)?.[1] ?? "");
    const events = journal.all().flatMap((run) => [...journal.read(run)].flat());
    journal.close();
    expect(events.filter(({ kind }) => kind === "earlySolutionWritten")).toHaveLength(1);
  });

  it("tells the solution, the corrected fault and the votes as the manual shows them", () => {
    const manual = readFileSync(packageFile("docs/how-it-works.md"), "utf8");
    const shown = inOneLine(/^```text\n([^]*?)^```/mu.exec(manual)?.[1] ?? "");
    expect(shown).toMatch(
      /^a solver .* examiner .* voter 1 finds .* before: .* voter 2 approves$/u,
    );
    expect(story).toContain(`with quorum:auto ${shown}`);
  });

  // The editor works while the suite runs, so either may end first.
  const sideBySide = ["the whole suite: 85 tests pass", "orders the patch into 3 commits"];
  it.each(sideBySide)("tells every step from `%s` on in its order", (first) => {
    const steps = [
      first,
      "pull request #2 says: `query(table, text)` picks rows",
      '| `query(trips, "days >")` | `throws SyntaxError',
      "Decisions: 1. `contains` tells upper from lower case. - 1b: It ignores case.",
      "/quorum choose 1b an agent changes the code",
      "a fresh voter approves",
      `'city contains "oslo"').rows before: [] after: [["Oslo", "10"]]`,
      "the whole suite: 86 tests pass",
      "maintainer merges #2 into main main passes the held-back tests",
    ];
    const found = steps.filter((step) => story.includes(step));
    expect(found.toSorted((a, b) => story.indexOf(a) - story.indexOf(b))).toEqual(steps);
  });

  it("fits two screens, without ids of units, recipes or estimates", () => {
    expect(output.split("\n").length).toBeLessThan(70);
    expect(story).not.toMatch(/\bu\d\b|recipe|toolchain|estimate/u);
  });

  it("leaves each commit with its files on main, and the voter's test", () => {
    const log = git("log", "--reverse", "--format=%s", "--name-only", "main^..main^2");
    expect(inOneLine(log)).toBe(commits.flat().join(" "));
    expect(git("show", "main:test/query.test.js")).toContain("a range compares numbers by value");
  });

  it("ends with its summary", () => {
    expect(JSON.parse(output.trim().split("\n").at(-1) ?? "")).toMatchObject({
      run: "done",
      pullRequests: [2],
      spoiled: {},
      faultsCorrected: 1,
      overruled: 1,
      wrongMerged: 0,
      testsPassed: true,
    });
  });
});

it("lets only the book of the demo's own issue run without a sandbox", async () => {
  const own = packageFile("sample/series/answers.yaml");
  const isBundled = async (values: { answers?: string }) =>
    (await chooseModel(values, "1", own, new AbortController().signal)).bundled;
  expect([await isBundled({}), await isBundled({ answers: bundledBook })]).toEqual([true, false]);
});

it("refuses --action, whose maintainer expects several units", () => {
  const args = [packageFile("bin/quorum.js"), "demo", "--series", "--action"];
  expect(spawnSync(process.execPath, args, { encoding: "utf8" })).toMatchObject({
    status: 2,
    stderr: expect.stringContaining("one or the other"),
  });
});
