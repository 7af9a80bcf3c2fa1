// The permissions of app.yml and of each phase, held to what the calls of whole runs need.
import { afterEach, expect, it } from "vitest";
import { phasePermissions } from "../../src/adapters/github/api/tokens.ts";
import { permissions as granted } from "../../src/adapters/github/app-manifest.ts";
import { until } from "../until.ts";
import { done } from "./held.ts";
import { expectLeast, least, needs } from "./least.ts";
import { readyMark } from "./reader.ts";
import { name, stage, tearDown } from "./stage.ts";

afterEach(tearDown);

it("are all used by some call, and no call lacks one", async () => {
  // With this rule, drafts are marked as ready and merged as pull requests.
  const s = await stage({ policy: { rulesets: [{ branches: "all", pullRequest: {} }] } });
  const issue = await s.labelled();
  await done(s, issue);
  await until("a review is asked for", async () =>
    (await s.comments(issue)).some(({ body }) => body.includes(readyMark)),
  );
  await s.forge.admin.comment(name, "ann", 2, "/quorum help");
  await until("the pull request is answered", async () => (await s.comments(2)).length === 2);
  await s.edge.sweep();
  const all = needs(s.forge);
  const refused = s.forge.admin.requests().filter((one) => one.status === 403);
  expect(refused).toEqual([]);
  // No call needs this one, but the `merge_group` event does.
  expect({ ...least(all.map((one) => one.sets)), merge_queues: "read" }).toEqual(granted);
  // The tests of the welcome, shared settings, re-runs and protected files check those phases.
  const elsewhere = ["issues", "shared", "rerun", "workflows"];
  const ofRuns = ["read", "refs", "talk", "merge", "actions"] as const;
  expect(Object.keys(phasePermissions).sort()).toEqual([...ofRuns, ...elsewhere, "list"].sort());
  for (const phase of ofRuns) expectLeast(s.forge, phase);
});
