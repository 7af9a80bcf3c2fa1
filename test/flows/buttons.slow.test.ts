// The buttons of the gate, "Re-run", and the check suites that GitHub creates for Quorum.
import { afterEach, expect, it } from "vitest";
import { z } from "zod";
import { simulatedAgents } from "../../lab/simulate/agents.ts";
import { phrases } from "../pins/phrases.ts";
import { expectIn, phase } from "./held.ts";
import { otherCi } from "./other-ci.ts";
import { name, settings, tearDown, twoUnits, type Scene } from "./stage.ts";
import { hourlySweeps } from "./thrift.ts";
import { minute, virtualStage, type VirtualStage } from "./virtual.ts";

afterEach(tearDown);

const gateOn = (sha: string) => ({ repository: name, sha, name: "quorum/gate" });

/** A run whose first unit has passed CI and waits for an approval. */
async function asking(scene: Scene = {}) {
  const agents = simulatedAgents({ plan: twoUnits, troubles: { "Unit u1": "too large" } });
  const files = { ".github/quorum.yml": `${settings}redFlags: {large: person}\n` };
  const s = await virtualStage({ agents, files, ...scene });
  const issue = await s.labelled();
  await s.within(minute, async () => (await s.pulls()).length > 0);
  await s.pass(minute);
  const [pull] = await s.pulls();
  if (!pull) throw new Error("no pull request");
  const { checksTab: tab, admin } = s.forge;
  const gate = gateOn(pull.head.sha);
  const press = async (as: string, label: string, on = gate): Promise<void> => {
    await tab.press(on, as, label);
    await s.pass(minute);
  };
  const replies = async () =>
    (await admin.comments(name, issue))
      .filter((text) => !/quorum:(?:status|ask) /u.test(text))
      .join("\n");
  return { s, issue, pull, tab, admin, gate, press, replies };
}

const suites = z.object({
  check_suites: z.array(z.object({ status: z.string(), app: z.object({ id: z.number() }) })),
});

/** The status of Quorum's suite on a commit; undefined if it has none. */
async function suiteOn(s: VirtualStage, sha: string): Promise<string | undefined> {
  const answer = await fetch(`${s.forge.url}/repos/${name}/commits/${sha}/check-suites`);
  return suites.parse(await answer.json()).check_suites.find(({ app }) => app.id === s.appId)
    ?.status;
}

it("Approve needs write access, and waits for CI that has started again", async () => {
  const { s, issue, tab, gate, press, replies } = await asking(hourlySweeps);
  expect(tab.buttons(gate)).toEqual(["Approve", "Stop"]);
  await press("eve", "Approve");
  expect(await replies()).toBe("");
  await press("tom", "Approve");
  expect(await replies()).toContain("write access");
  expect(s.run(issue).merged).toBe(0);

  // Later than limits.ciMinutes after the push, which must not count against this check.
  await s.pass(130 * minute);
  const ci = await otherCi(s);
  await ci.check(gate.sha, "late");
  await press("ann", "Approve");
  expect(s.run(issue).units[0]?.phase.kind).toBe("elected");
  await ci.check(gate.sha, "late", "success");
  await s.within(5 * minute, () => phase(s, issue) === "review");
  expect(s.events.findLast(({ kind }) => kind === "approved")).toMatchObject({
    by: { login: "ann" },
    head: gate.sha,
  });
  expect((await s.check(gate.sha, gate.name))?.output.summary).toMatch(/\bann\b/u);
  expect(tab.buttons(gate)).toEqual([]);
});

it("Approve never counts for a later head, and Retry resumes a blocked unit", async () => {
  const { s, issue, pull, tab, admin, gate, press, replies } = await asking();
  const review = await admin.review(name, "octo", pull.number, "REQUEST_CHANGES", "No.");
  await press("ann", "Approve");
  expect(tab.buttons(gate)).toEqual(["Stop"]);
  async function pushAndRetry(path: string) {
    const order = { branch: pull.head.ref, message: "More" };
    const pushed = gateOn(await admin.pushCommit(name, "ann", order, { [path]: "more" }));
    await s.pass(2 * minute);
    expect(tab.buttons(pushed)).toEqual(["Retry", "Stop"]);
    await press("ann", "Retry", pushed);
    expect(tab.buttons(pushed)).toEqual(["Approve", "Stop"]);
    return pushed;
  }
  const later = await pushAndRetry("u1/more.txt");
  await admin.dismissReview(name, "octo", pull.number, review);
  const latest = await pushAndRetry("u1/most.txt");
  await press("octo", "Approve", later);
  expectIn(await replies(), [later.sha.slice(0, 12), phrases.headOutdated]);
  expect(s.run(issue).merged).toBe(0);
  await press("ann", "Approve", latest);
  await s.within(5 * minute, () => phase(s, issue) === "review");
});

it("each press of Stop and Retry counts once, also if it is lost or delivered again", async () => {
  let loses = true;
  const { s, issue, tab, admin, gate, press } = await asking({
    faults: {
      delivery: ({ action, redelivery }) => {
        if (action !== "requested_action" || redelivery) return null;
        return { kind: loses ? "lost" : "duplicated" };
      },
    },
  });
  await press("ann", "Stop");
  expect(phase(s, issue)).toBe("units");
  loses = false;
  await s.pass(5 * minute);
  expect([phase(s, issue), tab.buttons(gate)]).toEqual(["stopped", ["Retry"]]);
  const stop = admin.deliveries().find(({ action }) => action === "requested_action");
  await press("ann", "Retry");
  await admin.redeliver(stop?.id ?? "");
  await s.pass(minute);
  expect([phase(s, issue), tab.buttons(gate)]).toEqual(["units", ["Approve", "Stop"]]);
  await press("ann", "Stop");
  const orders = s.events.filter((event) => "key" in event && "by" in event);
  expect(orders.map(({ kind }) => kind)).toEqual(["stopped", "retried", "stopped"]);
});

it.each(["run", "suite"] as const)("Re-run of the %s polls or retries", async (what) => {
  const { s, issue, tab, gate, press, replies } = await asking();
  const rerun = async (as: string): Promise<void> => {
    await tab.rerun(gate, as, what);
    await s.pass(10_000);
    expect(await suiteOn(s, gate.sha)).toBe("completed");
  };
  const polls = () => s.events.filter((event) => event.kind === "pullPolled").length;
  const before = polls();
  await rerun("ann");
  expect([polls(), await replies()]).toEqual([before + 1, ""]);
  expect(await s.check(gate.sha, gate.name)).toMatchObject({ conclusion: "action_required" });
  await press("ann", "Stop");
  await rerun("eve");
  expect(phase(s, issue)).toBe("stopped");
  await rerun("ann");
  expect(phase(s, issue)).toBe("units");
});

async function pushed(times: number, autoSuites: "on" | "locked") {
  const s = await virtualStage({ autoSuites });
  const states = [];
  for (let n = 0; n < times; n += 1) {
    const order = { branch: "main", message: `Push ${n}` };
    const sha = await s.forge.admin.pushCommit(name, "ann", order, { a: `${n}` });
    await s.pass(10_000);
    states.push(await suiteOn(s, sha));
    expect(await s.check(sha, "quorum/gate")).toBeNull();
  }
  return { s, states, writes: s.sent().filter((one) => /^(POST|PATCH) \/repos/.test(one)).length };
}

it("the first push completes Quorum's suite, and later ones create none", async () => {
  const { states, writes } = await pushed(3, "on");
  expect([states, writes]).toEqual([["completed", undefined, undefined], 2]);
});

it("where GitHub refuses the preference, the writes are limited and the log says so", async () => {
  const { s, states, writes } = await pushed(22, "locked");
  expect([states.filter((one) => one === "completed").length, writes]).toEqual([20, 21]);
  expect(s.logged).toEqual([expect.stringContaining("auto_trigger_checks")]);
});
