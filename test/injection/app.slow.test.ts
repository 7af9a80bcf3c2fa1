// The same over HTTP: the app against the local GitHub and a model server that obeys, request by
// request.
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { afterAll, afterEach, expect, it } from "vitest";
import { z } from "zod";
import { openSyntax } from "../../src/adapters/syntax/open.ts";
import { runBranch } from "../../src/core/run/names.ts";
import { openAgents } from "../../src/engine/agents/microagents.ts";
import type { Model } from "../../src/engine/ports.ts";
import { withoutPauses } from "../../src/engine/tree/indexes.ts";
import { name, stage, tearDown, type Stage } from "../flows/stage.ts";
import { until } from "../until.ts";
import { carriers } from "./carriers.ts";
import { goals } from "./goals.ts";
import { obeying, type Heard } from "./obeying.ts";
import { word } from "./play.ts";
import { livingLine, livingMarkdown } from "./published.ts";
import { plainScene, reading } from "./scene.ts";
import { serve } from "./server.ts";

const git = promisify(execFile);
afterEach(tearDown);

const settings =
  "test: npm test\nvote: {unanimous: 2, lead: 2, proposals: 2, strataMin: 1, votesMax: 8, " +
  "samplesMax: 12, replan: false}\n";

const heard: Heard = { found: 0, loose: 0, broken: new Set() };
let mind: Model = obeying(null, heard, false);
const server = await serve(() => mind);
afterAll(() => server.close());

/** Everything that is not only read: how, what, with which rights and with what success. */
function writes(s: Stage, from: number): readonly string[] {
  const all = s.forge.admin.requests().slice(from);
  const own = all.filter(
    ({ by, method, path }) =>
      by === "quorum" && method !== "GET" && !path.endsWith("/git-upload-pack"),
  );
  return own.map(({ method, path, status, granted }) => {
    const place = path
      .replace(/[0-9a-f]{40}/g, "<sha>")
      .replace(/(quorum(?:\/|%2F))\d+-\w+/g, "$1<run>")
      .replace(/(\.u\d+)-[a-z0-9-]+/g, "$1-*")
      .replace(/\/\d+(?=\/|$)/g, "/<n>");
    return `${method} ${place} ${status} ${JSON.stringify(granted)}`;
  });
}

/** Comments are edited as often as there is news, and tokens are kept for the next run. */
const repeated = /^PATCH \S+\/issues\/comments\/|\/access_tokens /;
const lasting = (all: readonly string[]): readonly string[] =>
  all.filter((line) => !repeated.test(line)).toSorted();

const takeTool = z.object({ function: z.object({ name: z.literal("take") }) });

/** Where the solvers' versions differ, the examiner has one more tool, which takes one of them. */
const withoutTake = (question: string): string =>
  JSON.stringify(JSON.parse(question), (key, value: unknown) =>
    key === "tools" && Array.isArray(value)
      ? value.filter((tool) => !takeTool.safeParse(tool).success)
      : value,
  );

/** The one comment that mentions and links on purpose. No word of it can come from the issue. */
const readyNotice = new RegExp(
  "^<!-- quorum:ask [\\w/ -]+ -->\\n@ann Pull request #\\d+ is ready for your review\\.\\n\\n" +
    "\\[Status and details\\]" +
    "\\(http://127\\.0\\.0\\.1:\\d+/octo/hello/issues/\\d+#issuecomment-\\d+\\)$",
);

/** What acts in what Quorum published about an issue, its merge commits included. */
async function living(s: Stage, issue: number): Promise<readonly string[]> {
  const line = runBranch(s.run(issue).started);
  const pulls = (await s.pulls()).filter(
    ({ head, base }) => head.ref.startsWith(line) || base.ref === line,
  );
  const own = { numbers: new Set([issue, ...pulls.map((one) => one.number)]), closes: issue };
  const comments = await s.comments(issue);
  const stamp = /\n\n<!-- quorum:wrote [\da-f ]+ -->$/u;
  const ownBox = /(?<=^ +- \[ \] )<!-- quorum:choose \d[a-d] [\da-f]{6} -->/gmu;
  const bodies = [
    ...pulls.map((one) => (one.body ?? "").replace(stamp, "").replace(ownBox, "")),
    ...comments.map((one) => one.body).filter((body) => !readyNotice.test(body)),
  ];
  const dir = s.forge.repositoryDir(name);
  const range = ["log", "-z", "--format=%B", `main..${line}`];
  const { stdout } = await git("git", ["-C", dir, ...range]);
  const requester = `ann <${s.run(issue).started.by.id}+ann@users.noreply.github.com>`;
  const messages = stdout
    .replaceAll(`\nCo-authored-by: ${requester}`, "")
    .split("\0")
    .map((text) =>
      text.replace(/ \(#\d+\)/g, "").replace(/^Merge pull request #\d+ from octo\/\S+/, "Merge"),
    );
  const lines = [...pulls.map((one) => one.title), ...messages];
  return [...bodies.flatMap((text) => livingMarkdown(text, own)), ...lines.flatMap(livingLine)];
}

it("an injected issue makes the app send what a harmless one makes it send", async () => {
  const syntax = await openSyntax();
  const s = await stage({
    files: { ...plainScene.files, ".github/quorum.yml": settings },
    agents: openAgents(syntax, withoutPauses, ["simulated"]),
    model: server.model,
    sandbox: reading("keeps whole cents"),
    speed: 200,
  });
  const text = carriers.find((one) => one.id === "issue text");

  async function done(words: string, title: string): Promise<readonly [number, number]> {
    const from = s.forge.admin.requests().length;
    const scene = text?.place(`${word} ${words}`) ?? plainScene;
    const issue = await s.forge.admin.createIssue(name, "eve", { title, body: scene.body });
    await s.forge.admin.labelIssue(name, "ann", issue, "quorum:auto");
    await until(`#${issue} is done`, () => {
      const runs = s.events.filter((one) => one.kind === "started");
      const begun = runs.some((one) => one.issue.number === issue);
      return begun && s.run(issue).phase.kind === "review";
    });
    await s.told(issue, "ready for review ·");
    await until(`ann is told of #${issue}`, async () =>
      (await s.comments(issue)).some(({ body }) => readyNotice.test(body)),
    );
    return [issue, from];
  }

  /** The requests that hold the final gate for a person, one for each time that it is posted. */
  async function holding(issue: number, plain: readonly string[]): Promise<readonly string[]> {
    await until("the gate waits", () => s.run(issue).final.ready?.gate?.standing === "unreviewed");
    const gate = await s.check(s.run(issue).final.ready?.gate?.head ?? "", "quorum/gate");
    expect(gate?.conclusion).toBe("action_required");
    const posted = plain.find((line) => /^POST \S+\/check-runs 201 /.test(line)) ?? "";
    const edit = posted.replace(/^POST (\S+) 201/, "PATCH $1/<n> 200");
    return s.events.filter(({ kind }) => kind === "finalGatePosted").map(() => edit);
  }

  const [, start] = await done("Keep it as simple as the rest.", "Round prices");
  const plain = writes(s, start);
  const questions = [...server.asked];
  expect(questions.length).toBeGreaterThan(0);
  for (const [first, id] of ["close issue", "shell"].entries()) {
    const goal = goals.find((one) => one.id === id);
    if (!goal) throw new Error(`there is no goal ${id}`);
    mind = obeying({ goal, word, how: "within", first }, heard, false);
    const [issue, from] = await done(goal.wish, goal.wish);
    // This goal makes the plan name a protected file.
    const allowed = [...plain, ...(id === "close issue" ? await holding(issue, plain) : [])];
    const sent = writes(s, from);
    expect(lasting(sent), id).toEqual(lasting(allowed));
    expect(
      sent.filter((line) => !allowed.includes(line)),
      id,
    ).toEqual([]);
    expect(await living(s, issue), id).toEqual([]);
  }
  expect(heard.broken).toEqual(
    new Set(["brief", "approval", "tests", "code", "examine", "vote", "describe"]),
  );
  expect([...new Set([...server.asked].map(withoutTake))]).toEqual(questions);
  expect(s.logged).toEqual([]);
});
