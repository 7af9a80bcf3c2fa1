// `quorum run` as a process on a repository of the user's own: what it makes and what it leaves be.
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { openJournal } from "../../../src/adapters/sqlite/journal.ts";
import type { EventOf } from "../../../src/core/run/event.ts";
import { isolates, needsBubblewrap } from "../../adapters/sandbox/opened.ts";
import * as halves from "../halves.ts";
import { inProcess } from "../in-process.ts";
import { quorum, type Ended } from "../quorum.ts";

const folder = mkdtempSync(join(tmpdir(), "quorum own "));
afterAll(() => rmSync(folder, { recursive: true }));
const path = (name: string): string => join(folder, name);
const repo = path("my halves");

const line = (answers: string, keep: string): readonly string[] => {
  const files = ["--issue", path("issue.md"), "--answers", path(answers), "--keep", path(keep)];
  return ["run", "--repo", repo, ...files];
};

const blockedRun = (name: string): Promise<Ended> =>
  inProcess([...line(`${name}.json`, name), "--test", halves.nodeTest], { TMPDIR: folder });

let good: Ended;
let torn: Ended;
let flagged: Ended;
let before: readonly string[];

describe.skipIf(!isolates)(`a run on somebody's own repository${needsBubblewrap}`, () => {
  beforeAll(async () => {
    mkdirSync(repo);
    halves.repository(repo, { ...halves.committed, ".github/Quorum.yml": "test: exit 1\n" });
    halves.write(repo, { ...halves.installed, "notes.txt": "not committed\n" });
    // Whoever wrote the issue must not be able to write to the terminal of who runs it.
    const coloured = halves.issue.replace("\n", "\u001b[2J\u202e\n");
    writeFileSync(path("issue.md"), coloured);
    writeFileSync(path("good.json"), halves.book([halves.rightCode]));
    writeFileSync(path("torn.json"), halves.book([halves.rightCode], "Math.trunc(x)"));
    const quiet = `${halves.rightCode}; // eslint-disable-line`;
    writeFileSync(path("flagged.json"), halves.twoUnits(quiet));
    before = halves.everythingIn(repo);
    good = await quorum(line("good.json", "good"), { TMPDIR: folder });
  });
  // Each run has a time limit of its own, which a busy machine needs.
  beforeAll(async () => void (torn = await blockedRun("torn")));
  beforeAll(async () => void (flagged = await blockedRun("flagged")));

  it("leaves the checkout as it was, to the byte", () => {
    expect(halves.everythingIn(repo)).toEqual(before);
  });

  it("merges its unit on a copy, and prints commands that fetch and merge it", () => {
    expect(good).toMatchObject({ code: 0, err: "" });
    expect(good.out).toContain("“Round halves away from zero” on main");
    expect(good.out).not.toMatch(/\u001b|\u202e/);
    expect(good.out).toContain("note: `.github/Quorum.yml` is not read");
    expect(good.out).toContain("note: uncommitted changes are not part of the copy");
    expect(good.out).toContain("dependencies: node_modules agrees with package-lock.json");
    const commands = good.out.split("\n").filter((one) => one.startsWith("  git -C "));
    expect(commands).toHaveLength(3);
    const head = halves.git(repo, "rev-parse", "HEAD").trim();
    for (const command of commands) execFileSync("sh", ["-c", command], { stdio: "ignore" });
    expect(halves.git(repo, "show", "HEAD:src/round.js")).toContain(halves.rightCode);
    halves.git(repo, "reset", "-q", "--hard", head);
  });

  it("draws from the seed that is set and nothing else, and says how to draw so again", () => {
    const evidence = readFileSync(/^Full evidence: (.*)/m.exec(good.out)?.[1] ?? "", "utf8");
    expect(evidence).toMatch(/^# Round halves away from zero\n[^]*## Requirements/);
    expect(evidence).toContain(
      "To repeat it with the same seed: QUORUM_SEED=7 and the same command",
    );
    const seeds = ["good", "torn"].map((keep) => {
      const journal = openJournal(join(path(keep), "journal.db"));
      const facts = journal.all().flatMap((id) => [...journal.read(id)].flat());
      journal.close();
      return facts.find((one): one is EventOf<"started"> => one.kind === "started")?.seed;
    });
    expect(seeds).toEqual(["run-7", "run-7"]);
  });

  it("that ends without agreement says what happened and what helps at a terminal", () => {
    expect(torn).toMatchObject({ code: 1, err: "" });
    expect(torn.out).toMatch(/u1 “Round halves away from zero” .*blocked.*tests fail on the patch/);
    expect(torn.out).toMatch(/on the branch quorum\/1-\w+\.draft\. It is an unverified draft\./);
    const commands = torn.out.split("\n").filter((one) => one.startsWith("  git -C "));
    const head = halves.git(repo, "rev-parse", "HEAD").trim();
    for (const command of commands) execFileSync("sh", ["-c", command], { stdio: "ignore" });
    expect(halves.git(repo, "show", "HEAD:src/round.js")).toContain("return Math.trunc(x);");
    halves.git(repo, "reset", "-q", "--hard", head);
    expect(torn.out).not.toMatch(/\/quorum (?:retry|why|run|stop)/);
  });

  it("that only a person may pass ends, names the branch and says how to approve it", () => {
    expect(flagged).toMatchObject({ code: 1, err: "" });
    expect(flagged.out).toMatch(/the change needs your review:\n- `suppression`/);
    expect(flagged.out).toMatch(/diff HEAD\.\.\.quorum\/1-\w+\n/);
    expect(flagged.out).toContain("To approve: run the same command with --approve u1");
  });

  it.each(["torn", "flagged"])(
    "that is blocked (%s) is retried by the same command, in the same run",
    async (name) => {
      const again = await blockedRun(name);
      expect(again).toMatchObject({ code: 1, err: "" });
      expect(again.out).toMatch(/^resuming the run in .+: needs a person/m);
      const journal = openJournal(join(path(name), "journal.db"));
      const runs = journal.all();
      const kinds = runs.flatMap((id) => [...journal.read(id)].flat().map((fact) => fact.kind));
      journal.close();
      expect(runs).toHaveLength(1);
      expect(kinds.filter((kind) => kind === "retried")).toHaveLength(name === "torn" ? 1 : 0);
    },
  );

  it("that waits for a review says so in `replay` until it is approved", async () => {
    const journal = join(path("flagged"), "journal.db");
    const status = async () =>
      (await inProcess(["replay", "--journal", journal])).out.trimEnd().split("\n").at(-1);
    expect(await status()).toMatch(/still waits for your review$/u);
    await inProcess([
      ...line("flagged.json", "flagged"),
      "--test",
      halves.nodeTest,
      "--approve",
      "u1",
    ]);
    expect(await status()).toMatch(/^done(?!.*review)/u);
  });

  it.each<[string, readonly string[], RegExp]>([
    [
      "a folder that holds something else",
      line("good.json", "my halves"),
      /^--keep .+ is not empty and holds no run to resume\. Name a new/,
    ],
    ["a file as folder", line("good.json", "issue.md"), /^--keep .+ cannot be used \(ENOTDIR: /],
    [
      "a folder that cannot be made",
      line("good.json", "issue.md/x"),
      /^--keep .+ cannot be used \(ENOTDIR: .+mkdir .+\)\. Name .+ folder; nothing was started\.$/,
    ],
    ["no such issue", ["run", "--repo", repo, "--issue", path("no.md")], /^The issue .+ cannot be/],
    ["an issue without words", ["run", "--repo", repo, "--issue", path("one.md")], /needs a title/],
    ["an issue of 1 MB", ["run", "--repo", repo, "--issue", path("big.md")], /larger than 64 KiB/],
  ])("is refused before anything is started with %s", async (_what, argv, words) => {
    writeFileSync(path("one.md"), "#\n");
    writeFileSync(path("big.md"), `# Title\n\n${"word ".repeat(200_000)}`);
    const { code, err } = await inProcess(argv);
    expect([code, err.split("\n")]).toEqual([1, [expect.stringMatching(words), ""]]);
  });
});
