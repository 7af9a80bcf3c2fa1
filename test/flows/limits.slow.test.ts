// GitHub's rate limits, met by a whole run on the local GitHub: obeyed, told, and outlived.
import { afterEach, describe, expect, it } from "vitest";
import type { FaultPlan } from "../../lab/forge/forge.ts";
import { phrases } from "../pins/phrases.ts";
import { oneUnit } from "./held.ts";
import { name, tearDown, type Scene, type Stage } from "./stage.ts";
import { minute, virtualStage } from "./virtual.ts";

afterEach(tearDown);

/** The requests of Quorum itself, but for its tokens. */
const asked = (s: Stage) =>
  s.forge.admin.requests().filter(({ by, path }) => by === "quorum" && !/\/app\//.test(path));

/** Plays a run of one unit until its pull request is ready. */
async function finished(scene: Scene) {
  const s = await virtualStage({ plan: oneUnit, ...scene });
  const issue = await s.forge.admin.createIssue(name, "eve", { title: "Do it", body: "Please." });
  await s.forge.admin.labelIssue(name, "ann", issue, "quorum:auto");
  await s.within(30 * minute, () => s.engine.live().some((run) => run.phase.kind === "review"));
  return { s, issue };
}

describe("a secondary limit", () => {
  it("pauses all requests for as long as GitHub asks", async () => {
    const status = 403;
    let hit = false;
    const limited: FaultPlan = {
      api({ method, path }) {
        if (hit || method !== "POST" || !path.endsWith("/git/commits")) return null;
        hit = true;
        return { kind: "limited", status, retryAfterSeconds: 2 };
      },
    };
    const { s } = await finished({ faults: limited });
    const all = asked(s);
    const at = all.findIndex((one) => one.status === status);
    const pause = (all[at + 1]?.at ?? 0) - (all[at]?.at ?? 0);
    expect(pause).toBeGreaterThanOrEqual(1900);
    const commits = all.filter((one) => one.path.endsWith("/git/commits") && one.status === 201);
    expect(commits).toHaveLength(1);
    expect(s.logged.join()).toContain(`${phrases.pauseAskedFor} 2 s`);
  });
});

describe("the primary limit", () => {
  it("is waited out until its window ends, and the run goes on by itself", async () => {
    const { s, issue } = await finished({ rateLimit: { requests: 25, windowMs: minute } });
    expect(asked(s).length).toBeGreaterThan(25);
    expect(s.run(issue).merged).toBe(1);
    const refused = asked(s).filter((one) => one.status === 403);
    expect(refused.length).toBeLessThan(10);
  });
});
