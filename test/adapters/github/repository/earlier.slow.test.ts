// What Quorum wrote under another bot account is still its own, and a person's never is.
import { afterEach, expect, it } from "vitest";
import { machineClock as clock } from "../../../../src/adapters/clock.ts";
import { defaultPacing, makeRateLimit } from "../../../../src/adapters/github/api/rate-limit.ts";
import { makeApi, makeOctokit } from "../../../../src/adapters/github/api/request.ts";
import { makeRepository } from "../../../../src/adapters/github/repository/repository.ts";
import { pathAt } from "../../../core/patch/trees.ts";
import { name, stage, tearDown, type Stage } from "../stage.ts";

afterEach(tearDown);

/** The repository with a workflow's token, after the App's. */
async function switched(s: Stage, earlier: readonly string[]) {
  const permissions = { contents: "write", issues: "write" } as const;
  const token = await s.forge.admin.createWorkflowToken(name, permissions);
  const tokens = { token: async () => token, grants: async () => true, drop: () => {} };
  const rateLimit = makeRateLimit(clock, { ...defaultPacing, spacingMs: 0 });
  const api = makeApi(
    { octokit: makeOctokit(s.forge.url, s.fetch), tokens, rateLimit, clock },
    s.ref,
  );
  const self = { appId: 15_368, login: "github-actions[bot]", earlier };
  return makeRepository({
    api,
    appId: self.appId,
    identity: async () => self,
    apiUrl: s.forge.url,
  });
}

const marker = "<!-- quorum:child 42/1-abcd u2 -->";

it("keeps the comment and the child issue of an earlier bot, but not a person's", async () => {
  const s = await stage();
  const parent = await s.forge.admin.createIssue(name, "eve", { title: "All", body: marker });
  await s.forge.admin.comment(name, "eve", parent, marker);
  const draft = { title: "A part", body: marker, marker, since: Date.now(), parent };
  const child = await s.repository.openIssue(draft);
  const comment = await s.repository.comment(parent, marker, "old");

  const now = await switched(s, ["eve", "quorum[bot]"]);
  expect(await now.openIssue(draft)).toBe(child);
  expect(await now.comment(parent, marker, "new")).toBe(comment);
  expect(await s.forge.admin.comments(name, parent)).toEqual([marker, `${marker}\nnew`]);
});

it("takes an earlier bot's commits for its own only with Quorum's trailer", async () => {
  const s = await stage();
  const [branch, base] = ["quorum/1-abcd", s.base];
  if (base === null) throw new Error("no base");
  const trailer = "\n\nQuorum-Run: 42/1-abcd";
  let head = base;
  for (const message of [`Ours${trailer}`, "Bump"]) {
    const changes = [{ path: pathAt("a"), entry: { mode: "100644", content: message } } as const];
    const expected = head === base ? null : head;
    const made = await s.repository.commit({
      branch,
      parents: [head],
      onto: head,
      changes,
      message,
      expected,
    });
    if (made.ok) head = made.value;
  }
  await s.forge.admin.pushCommit(name, "eve", { branch, message: `Mine${trailer}` }, { b: "b" });
  const top = (await s.repository.head(branch)) ?? base;
  const foreign = async (earlier: readonly string[]) =>
    (await (await switched(s, earlier)).compare(base, top)).commits.map((one) => one.subject);
  expect(await foreign([])).toEqual(["Ours", "Bump", "Mine"]);
  expect(await foreign(["eve", "quorum[bot]"])).toEqual(["Bump", "Mine"]);
});
