// What somebody without access gets out of the settings check by opening pull requests.
import { afterEach, expect, it } from "vitest";
import { makeChecks } from "../../../../src/adapters/github/repository/ci-and-own-checks.ts";
import { makeReplyLimit } from "../../../../src/adapters/github/trigger/reply.ts";
import { checkSettings } from "../../../../src/adapters/github/trigger/settings-check.ts";
import type { CheckDraft } from "../../../../src/engine/ports.ts";
import { nock } from "../../../nock.ts";
import { appId, bench, host, R, repo, shaOf, standingClock, tokensFor } from "../world.ts";

afterEach(() => nock.cleanAll());

function serve(repository: string, path: string, text: string): void {
  nock(host)
    .persist()
    .get(new RegExp(`^${repository}/contents/`))
    .reply(200, [{ path, type: "file", sha: shaOf("b"), size: text.length }])
    .get(new RegExp(`^${repository}/git/blobs/`))
    .reply(200, { content: Buffer.from(text).toString("base64") });
}

/** Each pull request proposes these settings. */
function stage(text: string) {
  tokensFor(3);
  const path = ".github/quorum.yml";
  serve(R, path, text);
  nock(host)
    .persist()
    .get(/\/pulls\/\d+\/files/)
    .reply(200, [{ filename: path, status: "modified" }]);
  const { api } = bench();
  const posted: CheckDraft[] = [];
  const checkOnce = async (draft: CheckDraft) => posted.push(draft) > 0;
  const parts = {
    api: () => api,
    repository: () => ({ ...makeChecks(api, appId), checkOnce }),
    replyLimit: makeReplyLimit(standingClock()),
  };
  const open = (number: number, branch: string | null) =>
    checkSettings(parts, { repository: repo, head: shaOf("a"), branch, base: "main" }, number);
  return { posted, open };
}

it("a flood from forks gets 30 checks an hour, and takes none from a branch", async () => {
  const { posted, open } = stage("budget: {runUsd: 1}");
  for (let number = 1; number <= 40; number += 1) await open(number, null);
  expect(posted).toHaveLength(30);
  expect(await open(41, "tune")).toBe("settings checked: success");
});

it("a fork learns nothing about shared settings, which may be private", async () => {
  const { posted, open } = stage("extends: internal");
  serve("/repos/octo/\\.github", ".github/quorum/internal.yml", "codename: 1");
  await open(1, null);
  await open(2, "tune");
  expect(posted.map((one) => JSON.stringify(one).includes("codename"))).toEqual([false, true]);
});
