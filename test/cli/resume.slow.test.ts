// `run` and `demo` ended before their time: killed, told to, or out of room; and gone on with.
import { execFile } from "node:child_process";
import { once } from "node:events";
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { readRecords } from "../../src/adapters/git/repository.ts";
import { openJournal } from "../../src/adapters/sqlite/journal.ts";
import { openCheckout } from "../../src/cli/checkout/checkout.ts";
import { splitIssue } from "../../src/cli/issue-file.ts";
import { writeInputs } from "../../src/cli/resume.ts";
import type { Event } from "../../src/core/run/event.ts";
import { holdingServer } from "../adapters/models/holding.ts";
import { isolates, needsBubblewrap } from "../adapters/sandbox/opened.ts";
import { top } from "../tidy/source.ts";
import { until } from "../until.ts";
import * as halves from "./halves.ts";
import { inProcess } from "./in-process.ts";
import { open, quorum, type Ended } from "./quorum.ts";

const execute = promisify(execFile);
const folder = mkdtempSync(join(tmpdir(), "quorum-going-"));
afterAll(() => rmSync(folder, { recursive: true }));
const path = (name: string): string => join(folder, name);
const repo = path("halves");
const judge = halves.nodeTest;
/** A machine that is busy with other things takes its time. */
const busyMs = 180_000;

const line = (keep: string, issue = "issue.md", book = "good.json"): readonly string[] => {
  const files = ["--issue", path(issue), "--answers", path(book), "--keep", path(keep)];
  return ["run", "--repo", repo, ...files];
};

/** Starts a command, sends it a signal when it has said so much, and waits for its end. */
async function ended(
  args: readonly string[],
  env: Readonly<Record<string, string>>,
  after: RegExp,
  signal: NodeJS.Signals,
): Promise<Ended> {
  const child = open(args, env);
  let [out, err, sent] = ["", "", false];
  child.stderr.setEncoding("utf8").on("data", (text: string) => (err += text));
  child.stdout.setEncoding("utf8").on("data", (text: string) => {
    out += text;
    if (!sent && after.test(out)) sent = child.kill(signal);
  });
  return await new Promise((resolve) => {
    child.once("close", (code) => resolve({ code, out, err }));
  });
}

function factsIn(keep: string): { readonly runs: number; readonly facts: readonly Event[] } {
  const journal = openJournal(join(path(keep), "journal.db"));
  const runs = journal.all();
  const facts = runs.flatMap((id) => [...journal.read(id)].flat());
  journal.close();
  return { runs: runs.length, facts };
}

/** Every sample of a run by its election and number. */
const samplesOf = (facts: readonly Event[]): readonly string[] =>
  facts.flatMap((fact) =>
    fact.kind === "answered"
      ? [[fact.unit, fact.attempt, fact.sample.role, fact.sample.round, fact.sample.n].join()]
      : [],
  );

/** The base branches of a run's pull requests. */
function basesIn(keep: string): readonly string[] {
  const owner = join(path(keep), "forge", "maintainer");
  return readRecords(join(owner, ...readdirSync(owner))).pulls.map(({ base }) => base);
}

const sandboxed = describe.skipIf(!isolates);

sandboxed(`a run that ended before its time${needsBubblewrap}`, () => {
  beforeAll(() => {
    mkdirSync(repo);
    halves.repository(repo, halves.configured);
    halves.write(repo, halves.installed);
    halves.write(folder, { "issue.md": halves.issue, "other.md": "# Other\n\nSomething else.\n" });
    writeFileSync(path("good.json"), halves.book([halves.rightCode]));
    writeFileSync(path("two.json"), halves.twoUnits(halves.rightCode));
  });

  // What was told last may not be in the journal yet: then it is found where it was done.
  it.each([
    ["push", "u1 committed as", "good.json", { opened: 1, merged: 0, finalOpened: 0 }],
    ["merge", "u1 merged as", "two.json", { opened: 2, merged: 2, finalOpened: 1 }],
  ])(
    "by kill -9 after a %s resumes the run, and buys no sample and opens nothing twice",
    async (what, said, book, counts) => {
      const env = { TMPDIR: folder, QUORUM_SEED: "7" };
      const keep = `killed after a ${what}`;
      const args = line(keep, "issue.md", book);
      const NODE_OPTIONS = `--import=${new URL("killed-after.ts", import.meta.url).href}`;
      const killed = await quorum(args, { ...env, NODE_OPTIONS, KILLED_AFTER: said });
      expect(killed.code).toBeNull();
      const before = factsIn(keep).facts;
      const again = await inProcess(args, env);
      expect(again).toMatchObject({ code: 0, err: "" });
      expect(again.out).toMatch(/^resuming the run in .+: working/m);
      const { runs, facts } = factsIn(keep);
      expect(runs).toBe(1);
      expect(facts.slice(0, before.length)).toEqual(before);
      const samples = samplesOf(facts);
      // A brief, a solution, an examination and a vote.
      expect(samples.length).toBeGreaterThanOrEqual(4);
      expect(new Set(samples).size).toBe(samples.length);
      for (const [event, count] of Object.entries(counts))
        expect(facts.filter(({ kind }) => kind === event)).toHaveLength(count);
      const units = Array(counts.merged).fill(expect.stringMatching(/^quorum\//));
      expect(basesIn(keep)).toEqual([...units, "main"]);
      const third = await inProcess(args, env);
      expect(third).toMatchObject({ code: 0, err: "" });
      expect(factsIn(keep).facts).toHaveLength(facts.length);
    },
    busyMs,
  );

  it("resumes for the same issue and repository, with the same seed, and no other", async () => {
    const keep = "begun";
    mkdirSync(path(keep));
    const { head } = openCheckout(repo);
    const [title = "", body = ""] = halves.issue.replace("# ", "").trim().split("\n\n");
    const order = { repo, head, title, body, judge, models: ["book"], seed: "7" };
    writeInputs(path(keep), order);
    const other = await inProcess(line(keep, "other.md"));
    expect(other).toMatchObject({ code: 1, out: "" });
    expect(other.err).toMatch(/^--keep .+ holds a run for another issue.+“Round halves.+started\./);
    const seed = await inProcess(line(keep), { QUORUM_SEED: "other" });
    const test = await inProcess([...line(keep), "--test", "true"]);
    expect(seed.err).toMatch(/^--keep .+ holds a run with QUORUM_SEED=7, not other\./);
    expect(test.err).toMatch(/holds a run that is tested with: node --test \S+; not with: true\./);
    const elsewhere = path("elsewhere");
    cpSync(repo, elsewhere, { recursive: true });
    const moved = await inProcess(line(keep).map((one) => (one === repo ? elsewhere : one)));
    expect(moved.err).toMatch(/holds a run on .+halves, not on .+elsewhere\./);
  });

  it(
    "by Ctrl-C leaves its first solution on a branch and no staged file, and says how it resumes",
    async () => {
      const temporary = path("tmp");
      mkdirSync(temporary);
      const args = line("none").slice(0, -2);
      const { code, out, err } = await ended(
        args,
        { TMPDIR: temporary, QUORUM_SEED: "7" },
        /solution \d: version/,
        "SIGINT",
      );
      expect([code, out]).toEqual([130, expect.stringContaining("It is an unverified draft.")]);
      const [, copy = ""] = /git -C \S+ fetch (\S+)/.exec(out) ?? [];
      const [, branch = ""] = / merge (quorum\/\S+\.draft)$/m.exec(out) ?? [];
      expect(halves.git(copy, "show", `${branch}:src/round.js`)).toContain(halves.rightCode);
      const [, kept = ""] = /^the copy and the journal are kept in (.+)$/m.exec(out) ?? [];
      expect(err).toContain("Ending: saving work in progress.");
      expect(err).toContain(
        `Ended by SIGINT. The same command with --keep ${kept} resumes the run.`,
      );
      expect(readdirSync(temporary)).toEqual([kept.slice(temporary.length + 1)]);
      const again = await inProcess([...args, "--keep", kept], { TMPDIR: temporary });
      expect(again).toMatchObject({ code: 0, err: "" });
      const samples = samplesOf(factsIn(kept.slice(folder.length + 1)).facts);
      expect(new Set(samples).size).toBe(samples.length);
    },
    busyMs,
  );

  it(
    "by SIGINT or SIGTERM aborts the model call in flight and sends none that is queued",
    { timeout: busyMs },
    async ({ onTestFinished }) => {
      const keep = "signalled";
      const server = await holdingServer("");
      onTestFinished(server.close);
      const interrupt = async (calls: number, signal: NodeJS.Signals, code: number) => {
        const files = ["--repo", repo, "--issue", path("issue.md"), "--keep", path(keep)];
        const child = open(["run", ...files], {
          TMPDIR: folder,
          QUORUM_DATA: path(`${keep}-data`),
          OPENAI_BASE_URL: server.url,
          QUORUM_MODEL: "small",
          QUORUM_MODEL_CONCURRENCY: "1",
        });
        const closed = once(child, "close");
        await until("a call", () => server.calls.received === calls || child.exitCode !== null);
        child.kill(signal);
        expect(await closed).toEqual([code, null]);
        await until("its connection is closed", () => server.calls.aborted >= calls);
        expect(server.calls).toEqual({ received: calls, aborted: calls });
      };
      // First during the self-check, which a kept run skips; then in the run; then after a restart.
      await interrupt(1, "SIGTERM", 143);
      const { path: at, head } = openCheckout(repo);
      const order = { repo: at, head, ...splitIssue(halves.issue), judge, seed: "7" };
      mkdirSync(path(keep), { recursive: true });
      writeInputs(path(keep), { ...order, models: ["small"] });
      await interrupt(2, "SIGINT", 130);
      await interrupt(3, "SIGTERM", 143);
      const kinds = factsIn(keep).facts.map(({ kind }) => kind);
      expect(kinds.filter((kind) => /called|actionFailed/.test(kind))).toEqual([
        "called",
        "called",
      ]);
    },
  );

  it(
    "by a full disk says so and ends; with room the same command resumes",
    async () => {
      const disk = path("disk");
      mkdirSync(disk);
      const node = [process.execPath, join(top, "bin/quorum.js"), ...line("disk/run")];
      const command = node.map((word) => `'${word}'`).join(" ");
      const script =
        `head -c 1750000 /dev/zero > '${disk}/filler'; ${command} > '${folder}/full' 2>&1; ` +
        `echo "ended with $?" >> '${folder}/full'; rm '${disk}/filler'; ${command} 2>&1`;
      const cage = ["--dev-bind", "/", "/", "--size", "2000000", "--tmpfs", disk];
      const env = { ...process.env, TMPDIR: folder, QUORUM_SEED: "7" };
      const done = await execute("bwrap", [...cage, "--", "sh", "-c", script], { env });
      const full = readFileSync(path("full"), "utf8");
      expect(full).toMatch(/^The disk is full \(.+\)\.\nProgress so far is saved in /m);
      expect(full).toMatch(/\nThe same command resumes the run.+\nended with 1\n$/);
      expect(full).not.toMatch(/^error:/m);
      expect(done.stdout).toMatch(/^Quorum: done /m);
    },
    busyMs,
  );
});

describe("a demo that ended before its time", () => {
  it(
    "by SIGTERM leaves nothing behind, and says that it cannot be resumed",
    async () => {
      const temporary = path("demo");
      mkdirSync(temporary);
      const env = { TMPDIR: temporary };
      const { code, out, err } = await ended(["demo"], env, /s brief/, "SIGTERM");
      expect(code).toBe(143);
      expect(out).toContain(`forge, journal and inbox are in ${temporary}/quorum-demo-`);
      expect(err).toContain("Ended by SIGTERM. Its files are removed: a demo cannot be resumed");
      expect(readdirSync(temporary)).toEqual([]);
    },
    busyMs,
  );
});
