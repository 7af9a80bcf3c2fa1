// Mining a real repository, from disk and over Git's protocol, and what each limit does.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ReadableStream } from "node:stream/web";
import { afterAll, describe, expect, it } from "vitest";
import { machineClock } from "../../../src/adapters/clock.ts";
import { gitPast } from "../../../src/adapters/git/history.ts";
import { gitRepository } from "../../../src/adapters/git/repository.ts";
import type { Api } from "../../../src/adapters/github/api/request.ts";
import { makePastReader } from "../../../src/adapters/github/repository/history.ts";
import { readHistoryTerms } from "../../../src/adapters/github/trigger/terms.ts";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { sha } from "../../../src/core/kernel.ts";
import type { PastReader } from "../../../src/engine/ports.ts";
import { dayOf } from "../../../src/engine/stores.ts";
import { mineHistory, miningLimits } from "../../../src/features/risk/engine.ts";
import { riskFromHistory } from "../../../src/features/risk/model.ts";
import { largeOnesFixed, lines, writeHistory, type Written } from "../../adapters/git/past.ts";
import { bench } from "../../adapters/github/world.ts";

const folder = mkdtempSync(join(tmpdir(), "quorum-past-"));
afterAll(() => rmSync(folder, { recursive: true }));

function repository(commits: readonly Written[]) {
  const dir = mkdtempSync(join(folder, "git-"));
  execFileSync("git", ["init", "--quiet", "--bare", "--initial-branch=main", dir]);
  return { dir, head: writeHistory(dir, commits) };
}

function served(dir: string): PastReader {
  const args = ["-c", "uploadpack.allowFilter=true", "upload-pack", "--stateless-rpc", dir];
  const env = { PATH: process.env["PATH"], GIT_PROTOCOL: "version=2" };
  const want: Api["want"] = async ({ parameters, shape }) => {
    const input = String(parameters?.["data"]);
    return shape.parse(ReadableStream.from([execFileSync("git", args, { env, input })]));
  };
  return makePastReader({ ...bench().api, want }, "");
}

const mined = (past: PastReader, head: string, limits: Partial<typeof miningLimits> = {}) =>
  mineHistory(
    past,
    sha(head),
    { clock: machineClock, stop: new AbortController().signal },
    { ...miningLimits, ...limits },
  );

const long = repository(largeOnesFixed);
const odd = "lib/:a b/é.js";
const branched = repository([
  { day: 0, message: "Start", files: { "a.js": lines("a", 9), lib: "a file" } },
  { day: 1, message: "", files: { lib: null, [odd]: lines("b", 2) } },
  { day: 2, message: "Begin", files: { "c.js": lines("c", 1) } },
  { day: 3, message: "Fix my own", files: { "c.js": lines("d", 3) } },
  { day: 4, message: "Merge branch 'c'", files: { "c.js": lines("d", 3) }, parents: [1, 3] },
  { day: 5, message: "Nothing", files: {} },
  { day: 6, message: "Fix b\n\n:100644 100644", files: { [odd]: "b(0);\ne();\n" } },
]);

describe.each([
  ["on disk", gitPast],
  ["over Git's protocol", served],
])("a history %s", (_, open) => {
  it("gives a model", async () => {
    expect(riskFromHistory(await mined(open(long.dir), long.head), dayOf)).toMatchObject({
      kind: "model",
      quality: { auc: 0.93, changes: 202, fixed: 47, until: "2022-05-24" },
    });
  });

  it("has a merged branch as one change, and leaves out the first commit", async () => {
    const on = (day: number): number => 1_600_000_000_000 + day * 86_400_000;
    expect(await mined(open(branched.dir), branched.head)).toEqual({
      newestAt: on(6),
      cut: null,
      changes: [
        { at: on(6), size: 1, fixedAt: null },
        { at: on(4), size: 3, fixedAt: null },
        { at: on(1), size: 2, fixedAt: on(6) },
      ],
    });
  });

  it.each([{ commits: 20 }, { requests: 2, files: 10 }, { allBytes: 1, files: 10 }])(
    "loses only its oldest changes to the limit %j",
    async (limits) => {
      const { changes, cut } = await mined(open(long.dir), long.head, { commits: 30, ...limits });
      const all = await mined(gitPast(long.dir), long.head, { commits: 30 });
      expect([cut, changes.length > 0, changes.length < 30]).toEqual(["limit", true, true]);
      expect(changes).toEqual(all.changes.slice(0, changes.length));
    },
  );

  it("gives no model if too little fits into memory", async () => {
    const risk = riskFromHistory(await mined(open(long.dir), long.head, { bytes: 5000 }), dayOf);
    expect(risk).toEqual({ kind: "none", cause: "limit" });
  });
});

it("names a shallow clone as the cause, however deep it is", async () => {
  const base = { head: long.head, tree: new Map(), config: defaultConfig };
  const clone = (depth: number): string => {
    const dir = join(folder, `depth-${depth}`);
    execFileSync("git", [
      "clone",
      "--quiet",
      "--bare",
      `--depth=${depth}`,
      `file://${long.dir}`,
      dir,
    ]);
    return dir;
  };
  const shallow = { kind: "none", cause: "shallow" };
  expect((await readHistoryTerms(gitRepository(clone(1)), base, null)).risk).toEqual(shallow);
  expect(riskFromHistory(await mined(gitPast(clone(150)), long.head), dayOf)).toEqual(shallow);
});
