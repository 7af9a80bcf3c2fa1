// The limit on neutral gates, and a head that a live run does not know as its own yet.
import { afterEach, expect, it } from "vitest";
import { makeChecks } from "../../../../src/adapters/github/repository/ci-and-own-checks.ts";
import type { Runs } from "../../../../src/adapters/github/runs-port.ts";
import { makeNeutralGates } from "../../../../src/adapters/github/trigger/neutral-gate.ts";
import { noRules } from "../../../../src/core/ci/branch-rules.ts";
import { nock } from "../../../nock.ts";
import { started } from "../started.ts";
import {
  appId,
  bench,
  fakeRuns,
  host,
  R,
  repo,
  shaOf,
  standingClock,
  tokensFor,
} from "../world.ts";

afterEach(() => nock.cleanAll());

function stage(runs: Runs) {
  const [clock, { api }] = [standingClock(), bench()];
  const repository: ReturnType<Parameters<typeof makeNeutralGates>[0]["repository"]> = {
    ...makeChecks(api, appId),
    rules: async () => ({ ...noRules, checks: ["quorum/gate"] }),
    checkOnce: async (_draft, isWanted) => (await isWanted?.()) ?? true,
  };
  const gates = makeNeutralGates({ runs, clock, api: () => api, repository: () => repository });
  const pushed = () =>
    gates.pull({ repository: repo, head: shaOf("a"), branch: null, base: "main" });
  return { clock, pushed };
}

it("a flood of pushes gets 150 neutral gates an hour", async () => {
  const { clock, pushed } = stage(fakeRuns());
  const results = await Promise.all(Array.from({ length: 160 }, pushed));
  expect(results.filter((one) => one === "posted")).toHaveLength(150);
  clock.move(3_600_000);
  expect(await pushed()).toBe("posted");
});

it("a fork's head that a live run's branch shows gets none", async () => {
  tokensFor();
  const branch = "quorum/7-abcd.u1-a";
  const refs = [{ ref: `refs/heads/${branch}`, object: { sha: shaOf("a"), type: "commit" } }];
  nock(host)
    .get(new RegExp(`^${R}/git/matching-refs/`))
    .reply(200, refs);
  const run = { id: started.run, repository: repo, issue: 7, base: "main" };
  const { pushed } = stage({
    ...fakeRuns(),
    live: () => [{ ...run, branchStart: "quorum/", isWorking: true, isStalled: false }],
    judges: (_repository, _head, named) => named === branch,
  });
  expect(await pushed()).toBe("a live run's");
});
