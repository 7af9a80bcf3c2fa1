// Whom the app serves where the operator lists no accounts.
import { expect, it } from "vitest";
import { makeAsApp } from "../../../../src/adapters/github/api/app.ts";
import { makeOctokit } from "../../../../src/adapters/github/api/request.ts";
import { makeTokens } from "../../../../src/adapters/github/api/tokens.ts";
import { OutsideError } from "../../../../src/engine/ports.ts";
import { keys } from "../../../keys.ts";
import { manualClock } from "../../models/manual-clock.ts";
import { silence } from "../world.ts";

function ownedBy(owner: object | null) {
  const github = { owner, status: 200, reads: 0 };
  const octokit = makeOctokit("https://github.test", () => {
    github.reads += 1;
    const { status } = github;
    return Promise.resolve(Response.json({ id: 1, owner: github.owner }, { status }));
  });
  const clock = manualClock();
  const tokens = makeTokens({ appId: 1, privateKey: keys.privateKey }, octokit, clock);
  const { serves } = makeAsApp({ octokit, tokens, clock, log: silence, accounts: undefined }, 1);
  return { github, clock, serves };
}

it.each([
  [{ login: "Octo" }, [true, false]],
  [{ slug: "an-enterprise" }, [true, true]],
  [null, [false, false]],
])("an app of %j serves octo and acme: %j", async (owner, served) => {
  const { serves, github } = ownedBy(owner);
  expect(await Promise.all(["octo", "acme"].map(serves))).toEqual(served);
  expect(github.reads).toBe(1);
});

it("follows a renamed owner, and no longer serves the old name", async () => {
  const { serves, github, clock } = ownedBy({ login: "octo" });
  await serves("octo");
  github.owner = { login: "acme" };
  clock.advance(61_000);
  expect([await serves("acme"), await serves("octo")]).toEqual([true, false]);
  expect(github.reads).toBe(2);
});

it("decides nothing while GitHub does not name the owner", async () => {
  const { serves, github } = ownedBy({ login: "octo" });
  github.status = 502;
  await expect(serves("octo")).rejects.toThrow(OutsideError);
  github.status = 200;
  expect(await serves("octo")).toBe(true);
});
