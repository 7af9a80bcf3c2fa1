// A part of a plan that is too large, over the local GitHub: its issue, its run, its pull request.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, it } from "vitest";
import type { CiJob, CiResult } from "../../lab/forge/forge.ts";
import { unit } from "../../lab/simulate/plans.ts";
import { gateCheck } from "../../src/core/pull-request/report.ts";
import { unitTable } from "../../src/core/report/unit-table.ts";
import type { Run } from "../../src/core/run/state.ts";
import { planOf, stateOf } from "../core/run/facts.ts";
import { childPart, inner } from "../features/child-runs/parted.ts";
import { until } from "../until.ts";
import { closedBy } from "./backlog.ts";
import { inPhase, isReady, shown } from "./held.ts";
import { stage, tearDown, type Scene, type Stage } from "./stage.ts";
import { playedOnce } from "./thrift.ts";

afterEach(tearDown);

const scene: Scene = {
  plan: planOf(unit("u1"), childPart("u2", ["u1"]), unit("u3", ["u2"])),
  inner,
};

/** The issue that the parent opened for its part. */
async function childOf(s: Stage, issue: number): Promise<number> {
  const named = (): number => stateOf(s.run(issue), 1).child?.issue ?? 0;
  await until("a child run", () => s.run(issue).units.length > 1 && named() > 0);
  await until("its start", () => stateOf(s.run(issue), 1).child?.run !== null);
  return named();
}

const passed = { conclusion: "success", output: "ok" } as const;
const isDone = (run: Run): boolean => run.phase.kind === "review";

/** What an undisturbed run with a child run leaves on GitHub. */
const finished = playedOnce(async () => {
  const titles: string[] = [];
  const sending = async (body: string) =>
    void titles.push(/"title":"([^"]*)/.exec(body)?.[1] ?? "");
  const s = await stage({ ...scene, sending });
  const issue = await s.labelled();
  const child = await childOf(s, issue);
  const [opened, subIssues] = [await s.issue(child), await s.subIssues(issue)];
  await until("the parent is done", () => isDone(s.run(issue)));
  const all = await s.pulls();
  const gates = await Promise.all(all.map(({ head }) => s.check(head.sha, "quorum/gate")));
  const { run: parent, status } = await shown(s, issue, isReady);
  const { run: own, status: said } = await shown(s, child, inPhase("done"));
  const logged = [...s.logged];
  return { issue, child, opened, subIssues, all, gates, titles, status, said, parent, own, logged };
});

it("a child's pull request does not show its last unit's passed gate as its own", async () => {
  const { issue, own, titles, gates } = await finished();
  const waiting = gateCheck(own, "final");
  expect(waiting).toMatchObject({
    status: "in_progress",
    title: expect.stringContaining(`#${issue}`),
  });
  expect(titles).toContain(waiting.title);
  for (const gate of gates) expect(gate?.conclusion).toBe("success");
});

describe("a part that is too large for its plan", () => {
  it("becomes an issue with a run of its own, and one pull request into the line", async () => {
    const { issue, child, opened, subIssues, all, status, said, parent, own, logged } =
      await finished();
    expect(opened).toMatchObject({ title: "Unit u2", user: { login: "quorum[bot]" } });
    expect(opened?.body).toMatch(new RegExp(`#${issue}\\b.*\\bu2\\b`, "u"));
    expect(opened?.body).toContain("What its own units do.");
    expect(subIssues).toEqual([child]);
    expect(own.started.issue.body).toContain("What its own units do.");
    const pulls = all.map((p) => ({
      from: p.head.ref.replace(/-unit-u.*$/, ""),
      to: p.base.ref,
      merged: p.merged_at !== null,
    }));
    const line = parent.branch.name;
    expect(pulls).toEqual([
      { from: `${line}.u1`, to: line, merged: true },
      { from: `${own.branch.name}.u1-inner-u1`, to: own.branch.name, merged: true },
      { from: `${own.branch.name}.u2-inner-u2`, to: own.branch.name, merged: true },
      { from: own.branch.name, to: line, merged: true },
      { from: `${line}.u3`, to: line, merged: true },
      { from: line, to: "main", merged: false },
    ]);
    expect(logged).toEqual([]);
    expect(all.at(-1)?.body).toContain(`Fixes #${issue}, fixes #${child}.`);
    const ofChild = all.find((p) => p.head.ref === own.branch.name);
    expect(ofChild?.body).toMatch(new RegExp(`#${issue}\\b.*#${child}\\b`, "u"));
    expect(closedBy(ofChild?.body)).toEqual([]);
    expect(stateOf(parent, 1)).toMatchObject({
      phase: { kind: "merged", won: null },
      pull: ofChild?.number,
    });
    expect(status).toContain(unitTable(parent, 8000));
    expect(said).toMatch(new RegExp(`#${issue}\\b.*\\bu2\\b.*\\bann\\b`, "u"));
    expect(own.final.stage).toBe("proposed");
  });

  it("shows on both issues what a person stopped, and goes on with its parent", async () => {
    const gate = Promise.withResolvers<CiResult>();
    // What the child's own units do hangs in CI until it is let go.
    const ci = (job: CiJob): Promise<CiResult> =>
      existsSync(join(job.dir, "11/s1.txt")) ? gate.promise : Promise.resolve(passed);
    const s = await stage({ plan: planOf(unit("u1"), childPart("u2", ["u1"])), inner, ci });
    const issue = await s.labelled();
    const child = await childOf(s, issue);
    expect(child).toBe(3);
    await s.told(issue, /\| u2 \| Unit u2 \| u1 \|[^|]*#3/u);
    expect(await s.command("ann", issue, "/quorum stop")).toMatch(/^Done/);
    const { run } = await shown(s, child, inPhase("stopped"));
    expect(run.phase).toMatchObject({ cause: expect.stringMatching(/#1\b.*\bann\b/u) });
    expect(await s.command("ann", issue, "/quorum retry")).toMatch(/^Done/);
    await until("it goes on", () => s.run(child).phase.kind === "units");
    gate.resolve(passed);
    await until("the parent is done", () => isDone(s.run(issue)));
  });
});
