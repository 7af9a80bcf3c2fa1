// Which pull request closes the issue, and what that does to the run.
import { afterEach, expect, it } from "vitest";
import type { FaultPlan } from "../../lab/forge/forge.ts";
import { unit } from "../../lab/simulate/plans.ts";
import { staysOpenText } from "../../src/core/report/run-conditions.ts";
import { planOf } from "../core/run/facts.ts";
import { expectIn, inPhase, shown } from "./held.ts";
import { name, settings, tearDown, type Scene } from "./stage.ts";
import { minute, virtualStage } from "./virtual.ts";

afterEach(tearDown);

const intoBase = { ".github/quorum.yml": `${settings}merge: {into: base}\n` };
/** Nobody can merge into `main` before a review. */
const reviewed = { rulesets: [{ branches: ["main"], pullRequest: { approvals: 1 } }] };

async function asked(scene: Scene, body = "Please.") {
  const s = await virtualStage(scene);
  const { admin } = s.forge;
  await admin.pushCommit(name, "ann", { branch: "lts", message: "Old" }, { "OLD.md": "old\n" });
  const issue = await admin.createIssue(name, "ann", { title: "Do it", body });
  await admin.labelIssue(name, "ann", issue, "quorum:auto");
  const isClosed = async () => {
    const authorization = `token ${await admin.createUserToken("octo")}`;
    const url = `${s.forge.url}/repos/${name}/issues/${issue}`;
    return (await (await fetch(url, { headers: { authorization } })).text()).includes(
      '"state_reason":"completed"',
    );
  };
  return {
    ...s,
    admin,
    number: issue,
    isClosed,
    openings: async () =>
      (await s.pulls()).map((pull) => /(?:Fixes )?#1\b/u.exec(pull.body ?? "")?.[0]),
    proposed: (count: number) =>
      s.within(20 * minute, async () => (await s.pulls()).length === count),
    ended: () => shown(s, issue, inPhase("done")),
    stops: () => s.events.filter(({ kind }) => kind === "stopped"),
  };
}

it("proposes units as drafts on quorum/ branches, and says Fixes only at the end", async () => {
  const s = await asked({});
  await s.proposed(3);
  const own = { head: { ref: expect.stringMatching(/^quorum\/1-/u) } };
  const units = { ...own, draft: true };
  expect(await s.pulls()).toMatchObject([units, units, { ...own, draft: false }]);
  expect(await s.openings()).toEqual(["#1", "#1", "Fixes #1"]);
  expect(await s.isClosed()).toBe(false);
});

it("closes the issue with the last unit that it merges into the base branch", async () => {
  const s = await asked({ files: intoBase });
  await s.ended();
  expect(await s.openings()).toEqual(["#1", "Fixes #1"]);
  expect([await s.isClosed(), s.stops()]).toEqual([true, []]);
});

it("moves Fixes to the unit that is left, and a merge by hand does not stop the run", async () => {
  const plan = planOf(unit("u1"), unit("u2"));
  let losesWebhooks = false;
  const delivery: FaultPlan["delivery"] = ({ event }) =>
    losesWebhooks && event !== "issues" ? { kind: "lost" } : null;
  const s = await asked({ files: intoBase, plan, policy: reviewed, faults: { delivery } });
  await s.proposed(1);
  await s.admin.review(name, "ann", 2, "REQUEST_CHANGES", "Not yet.");
  await s.proposed(2);
  expect(await s.openings()).toEqual(["#1", "#1"]);

  await s.admin.review(name, "ann", 3, "APPROVE");
  await s.within(20 * minute, async () => (await s.openings())[0] === "Fixes #1");
  await s.pass(minute);
  losesWebhooks = true;
  await s.admin.setPolicy(name, {});
  await s.admin.mergePull(name, "ann", 2);
  await s.ended();
  expect([await s.isClosed(), s.stops()]).toEqual([true, []]);
});

it("still stops for an issue that a person closes before the last merge", async () => {
  const s = await asked({ files: intoBase, plan: planOf(unit("u1")), policy: reviewed });
  await s.proposed(1);
  await s.pass(minute);
  await s.admin.closeIssue(name, "ann", s.number);
  await s.pass(minute);
  expect(s.run(s.number).phase.kind).toBe("stopped");
  expect(await s.pulls()).toMatchObject([{ state: "closed", merged_at: null }]);

  await s.admin.reopenIssue(name, "ann", s.number);
  await s.admin.comment(name, "ann", s.number, "/quorum retry");
  await s.pass(minute);
  await s.admin.setPolicy(name, {});
  await s.admin.mergePull(name, "ann", 2);
  await s.ended();
});

it("says that a merge into another branch leaves the issue open", async () => {
  const s = await asked({ files: intoBase }, "Base: lts");
  const { run, status } = await s.ended();
  expect(await s.isClosed()).toBe(false);
  for (const text of [(await s.pulls()).at(-1)?.body, status]) expectIn(text, [staysOpenText(run)]);
});
