// The stories that the fault matrix plays. Together they reach every GitHub operation.
import { expect } from "vitest";
import { simulatedAgents } from "../../../lab/simulate/agents.ts";
import { unit } from "../../../lab/simulate/plans.ts";
import { ok } from "../../../src/core/kernel.ts";
import type { Event } from "../../../src/core/run/event.ts";
import type { Agents } from "../../../src/engine/agents/agents.ts";
import { OutsideError } from "../../../src/engine/ports.ts";
import { emptyResult } from "../../../src/features/check/model.ts";
import { checkTitle } from "../../../src/features/check/report/result.ts";
import { redCiOf } from "../../../src/features/red-ci/run.ts";
import { planOf } from "../../core/run/facts.ts";
import { agentsOfParts, childPart, inner } from "../../features/child-runs/parted.ts";
import { phrases } from "../../pins/phrases.ts";
import { fileBacklog } from "../backlog.ts";
import { checking, push, reports } from "../checking.ts";
import { otherCi } from "../other-ci.ts";
import { name, settings, type Scene } from "../stage.ts";
import { minute, type VirtualStage } from "../virtual.ts";
import { hesitant } from "./hesitant.ts";
import type { People } from "./people.ts";
import { askInThread } from "./thread.ts";

export interface Story {
  /** Makes a fresh scene, since its faults have state. */
  scene(): Scene;
  play(s: VirtualStage, people: People): Promise<void>;
  /** What the story's own people cause, whatever GitHub does. */
  readonly planned?: RegExp;
  /** Each pull request as "head → base state", in any order, without the names of runs. */
  readonly pulls: readonly string[];
  readonly runs: number;
}

const count = (s: VirtualStage, kind: Event["kind"]): number =>
  s.events.filter((event) => event.kind === kind).length;

async function labelled(s: VirtualStage, people: People, filed?: number): Promise<number> {
  const { admin } = s.forge;
  const issue =
    filed ?? (await admin.createIssue(name, "ann", { title: "Do it", body: "Please." }));
  const label = async (): Promise<void> => {
    await admin.unlabelIssue(name, "ann", issue, "quorum:auto");
    await admin.labelIssue(name, "ann", issue, "quorum:auto");
  };
  await people.insist("a run starts", label, () => count(s, "started") > 0);
  return issue;
}

async function command(s: VirtualStage, people: People, issue: number, verb: "stop" | "retry") {
  const say = () => s.forge.admin.comment(name, "ann", issue, `/quorum ${verb}`);
  const isStopped = () => s.run(issue).phase.kind === "stopped";
  await people.insist(verb, say, () => isStopped() === (verb === "stop"));
}

/** The first status comment is sent twice and gets no response, as a faulty proxy might cause. */
function doubling(fetcher: typeof fetch): typeof fetch {
  let isDue = true;
  return async (url, init) => {
    const isStatus = typeof init?.body === "string" && init.body.includes("quorum:status");
    if (!isDue || !isStatus) return await fetcher(url, init);
    isDue = false;
    for (const _ of [1, 2]) await (await fetcher(url, init)).arrayBuffer();
    throw new TypeError("fetch failed");
  };
}

/** A lost label, a child run, a manual commit, a closed issue, reviews and a renamed base. */
const interrupted: Story = {
  scene() {
    let isLost = true;
    const delivery = ({ action }: { readonly action: string | null }) => {
      if (action !== "labeled" || !isLost) return null;
      isLost = false;
      return { kind: "lost" } as const;
    };
    // Otherwise u2 may be elected first, and u1 would wait behind the CI that is held.
    const plan = planOf(unit("u1"), unit("u2", ["u1"]), childPart("u3", ["u1", "u2"]));
    const child = planOf(...inner.units.slice(0, 1));
    return { plan, inner: child, faults: { delivery }, wrap: doubling, autoSuites: "on" };
  },
  async play(s, people) {
    const { admin } = s.forge;
    people.holds = (index) => index === 1;
    const issue = await labelled(s, people);
    await people.until("u1 is merged", () => s.run(issue).merged === 1);
    const isOpen = async () => (await s.pulls()).find((one) => one.head.ref.includes(".u2"));
    await people.until("u2 is proposed", async () => (await isOpen()) !== undefined);
    const { number: pull = 0, head } = { ...(await isOpen()) };

    const close = () =>
      admin.reopenIssue(name, "ann", issue).then(() => admin.closeIssue(name, "ann", issue));
    await people.insist("closing stops it", close, () => s.run(issue).phase.kind === "stopped");
    await admin.reopenIssue(name, "ann", issue);
    const branch = head?.ref ?? "";
    await admin.pushCommit(
      name,
      "ann",
      { branch, message: "Add a logo" },
      { "logo.bin": { content: Uint8Array.of(255, 0), mode: "100644" } },
    );
    await admin.pushCommit(
      name,
      "ann",
      { branch: s.run(issue).branch.name, message: "Add" },
      { "NOTES.md": "mine\n" },
    );
    const rule = { branches: [s.run(issue).branch.name], pullRequest: { approvals: 1 } };
    await admin.setPolicy(name, { rulesets: [rule] });
    await admin.closePull(name, "ann", pull);
    await admin.renameDefaultBranch(name, "trunk");
    await command(s, people, issue, "retry");
    await people.until("the commit is taken over", () => count(s, "manualCommitsRead") > 0);
    people.holds = () => false;
    for (const index of [1, 2]) {
      const waits = () =>
        s.events.some((one) => one.kind === "mergeDeferred" && one.unit === index);
      await people.until("a review is required", waits);
      await admin.review(name, "ann", s.run(issue).units[index]?.pull ?? 0, "APPROVE");
    }
    await people.until("it is ready", () => s.run(issue).phase.kind === "review");

    await s.pass(minute);
    const files = await s.files((await s.head(s.run(issue).branch.name)) ?? "");
    const written = s.engine.read(s.run(issue).started.run)?.plan.units.flatMap((u) => u.files);
    expect(files).toEqual(
      expect.arrayContaining(["logo.bin", "NOTES.md", "11/s1.txt", ...(written ?? [])]),
    );
  },
  planned: new RegExp(`${phrases.foreignPush}|${phrases.foreignClose}`),
  pulls: [
    "run → trunk open",
    "run → run merged",
    ...["u1", "u1", "u2"].map((id) => `${id} → run merged`),
  ],
  runs: 2,
};

/** A refused check is not retried, so the author pushes until one commit has it. */
async function tuneSettings(s: VirtualStage, people: People): Promise<void> {
  let head = "";
  await people.until("the settings are checked", async () => {
    if (head && (await s.check(head, "quorum/settings"))) return true;
    const files = { ".github/quorum.yml": `# after ${head}\n` };
    head = await s.forge.admin.pushCommit(name, "ann", { branch: "other", message: "Tune" }, files);
    await s.pass(10 * minute);
    return false;
  });
}

/** A job fails, also when it is run again. A review is answered, at first without success. */
const mended: Story = {
  scene() {
    const plan = planOf(unit("u1"));
    const ci = "on: pull_request\njobs: {job: {steps: [{run: a}]}}\n";
    const files = { ".github/workflows/ci.yml": ci };
    return { agents: hesitant(plan), files, permissions: { actions: "write" } };
  },
  async play(s, people) {
    const { admin } = s.forge;
    let first: string | undefined;
    await admin.disturbCi(name, ({ sha, branch }) =>
      !branch.endsWith(".draft") && sha === (first ??= sha)
        ? { conclusion: "failure", output: "not ok" }
        : null,
    );
    const issue = await labelled(s, people);
    await people.until("it is ready", () => s.run(issue).merged === 1);
    const pull = s.run(issue).final.number ?? 0;
    await admin.reviewLines(name, "ann", pull, { comments: [{ path: "u1/s1.txt", body: "More" }] });
    const replies = async () => (await admin.threads(name, pull))[0]?.comments.slice(1) ?? [];
    const namesCommit = /\b[\da-f]{12}\b.*`u2\/s1\.txt`/;
    const isDone = async () => (await replies()).some(({ body }) => namesCommit.test(body));
    await people.until("the comment is addressed", isDone);
    expect(await replies()).toHaveLength(1);
  },
  planned: new RegExp(phrases.noAgentChanged),
  pulls: ["run → main open"],
  runs: 1,
};

/** Two checks want something of a person, whose edit starts the workflow anew. */
const edited: Story = {
  scene() {
    const ci = "on: {pull_request: {types: [opened, edited]}}\njobs: {job: {steps: [{run: a}]}}\n";
    const diagnose: NonNullable<Agents["diagnose"]> = async ({ checks }) =>
      ok(checks.map(({ name: check, of }) => ({ of, check, cure: "person", step: "Edit it." })));
    const agents = { ...simulatedAgents({ plan: planOf(unit("u1")) }), diagnose };
    return { agents, files: { ".github/workflows/ci.yml": ci } };
  },
  async play(s, people) {
    const { admin } = s.forge;
    const scanner = await otherCi(s, "scanner");
    await admin.disturbCi(name, () => ({ conclusion: "failure", output: "no title" }));
    const issue = await labelled(s, people);
    const isRead = (check: string) => () =>
      redCiOf(s.run(issue)).diagnoses.some((one) => one.check === check);
    await people.until("the job is read", isRead("job"));
    const { pull, branch: head } = s.run(issue).units[0] ?? {};
    const place = { path: "a", start_line: 1, end_line: 1, annotation_level: "failure" };
    const annotations = [{ ...place, message: "No." }];
    await scanner.check(head ?? "", "scan", "failure", { title: "", summary: "", annotations });
    await people.until("the scan is read", isRead("scan"));
    await admin.disturbCi(name, null);
    await scanner.check(head ?? "", "scan", "success");
    await admin.editPull(name, "ann", pull ?? 0, { title: "Do it well" });
    await people.until("it is ready", () => s.run(issue).phase.kind === "review");
  },
  pulls: ["run → main open"],
  runs: 1,
};

/** The model is unusable until the run has opened its draft, which a retry then replaces. */
const halted: Story = {
  scene() {
    const usual = simulatedAgents({ plan: planOf(unit("u1")) });
    const revoked = new OutsideError("the key is revoked", { outcome: "none", lasting: true });
    const sample: typeof usual.sample = (action, place, call) =>
      action.task.role === "examine" && !place.run.delivery?.pull
        ? Promise.reject(revoked)
        : usual.sample(action, place, call);
    return { agents: { ...usual, sample } };
  },
  async play(s, people) {
    const issue = await labelled(s, people);
    await people.until("the draft is closed", () => s.run(issue).delivery?.standing === "closed");
    const [draft, ...others] = (await s.pulls()).filter(({ head }) => head.ref.endsWith(".draft"));
    expect([draft, others]).toMatchObject([{ draft: true, state: "closed" }, []]);
    expect((await s.check(draft?.head.sha ?? "", "quorum/gate"))?.conclusion).toBe("failure");
  },
  planned: /the key is revoked/,
  pulls: ["run → main open"],
  runs: 1,
};

/** Units go into a protected base branch: one through its merge queue, one without. */
const ruled: Story = {
  scene: () => ({
    files: { ".github/quorum.yml": `${settings}merge: {into: base}\n`, DCO: "Sign off.\n" },
    policy: {
      rulesets: [
        { branches: ["main"], mergeQueue: true, checks: ["quorum/gate"] },
        { branches: "all", restrictsCreation: true, bypass: ["quorum"] },
      ],
    },
  }),
  async play(s, people) {
    const { admin } = s.forge;
    const issue = await labelled(s, people);
    await people.until("u1 is proposed", () => count(s, "opened") > 0);
    const pull = s.run(issue).units[0]?.pull ?? 0;
    const isQueued = async () => (await admin.mergeGroup(name, pull)) !== null;
    await people.until("u1 is queued", isQueued);
    await command(s, people, issue, "stop");
    await people.until("u1 leaves the queue", async () => !(await isQueued()));
    await command(s, people, issue, "retry");
    await people.until("u1 is queued again", isQueued);
    let since = Date.now();
    await people.until("the queue merges", async () => {
      if (!(await isQueued())) since = Date.now();
      else if ((await admin.advanceQueue(name, pull)) === "merged") return true;
      // GitHub's queue stops waiting for a required check.
      else if (Date.now() > since + 30 * minute) await admin.dequeue(name, pull);
      return false;
    });
    await admin.setPolicy(name, { rulesets: [{ branches: ["main"], checks: ["quorum/gate"] }] });

    const head = await admin.pushCommit(
      name,
      "ann",
      { branch: "other", message: "Other" },
      { a: "a" },
    );
    await s.pass(minute);
    const other = await admin.openPull(name, "ann", {
      title: "Other",
      head: "other",
      base: "main",
    });
    await people.until("it is done", () => s.run(issue).phase.kind === "done");
    await people.until(
      "the gate is neutral",
      async () => (await s.check(head, "quorum/gate"))?.conclusion === "neutral",
    );
    await s.forge.checksTab.rerun(
      { repository: name, sha: head, name: "quorum/gate" },
      "ann",
      "run",
    );
    await askInThread(s, other);
    await tuneSettings(s, people);
  },
  pulls: ["u1 → main merged", "u2 → main merged", "other → main open"],
  runs: 1,
};

/** A part that needs another, in a repository that deletes merged branches. */
const linked: Story = {
  scene: () => ({
    agents: agentsOfParts(planOf(childPart("u1"), childPart("u2", ["u1"]))),
    policy: { deletesMergedBranches: true },
  }),
  async play(s, people) {
    const issue = await labelled(s, people);
    await people.until("it is ready", () => s.run(issue).phase.kind === "review");
    await s.forge.admin.mergePull(name, "ann", s.run(issue).final.number ?? 0);
    await people.until("its branches are deleted", () => s.engine.live().length === 0);
  },
  pulls: ["run → main merged", ...["run", "run", "u1", "u1"].map((id) => `${id} → run merged`)],
  runs: 3,
};

/** A labelled pull request has a regression, which its next commit removes. */
const checked: Story = {
  scene: () => checking().scene,
  async play(s, people) {
    const { admin } = s.forge;
    const head = await push(admin, "regression");
    await s.pass(minute);
    const pull = await admin.openPull(name, "ann", {
      title: "Tidy",
      head: "feature",
      base: "main",
    });
    await admin.labelIssue(name, "ann", pull, "quorum:check");
    const says = (words: string) => async () =>
      (await reports(admin, pull)).some((one) => one.includes(words));
    await people.until("the regression is reported", says("total([])"));
    await push(admin, "passed");
    await people.until("the comment is rewritten", says(checkTitle(emptyResult)));
    await s.pass(minute);
    expect(await s.check(head, "quorum/check")).toMatchObject({
      conclusion: "failure",
      output: { annotations_count: 2 },
    });
  },
  pulls: ["feature → main open"],
  runs: 2,
};

/** Two sub-issues, of which the first is blocked by the second. */
const backlog: Story = {
  scene: () => ({}),
  async play(s, people) {
    const filed = await fileBacklog(s.forge, ["ann", "ann"]);
    await s.pass(minute);
    await filed.attach();
    await filed.block(1, 2);
    await s.pass(minute);
    const issue = await labelled(s, people, filed.parent);
    await people.until("it is ready", () => s.run(issue).phase.kind === "review");
    expect(s.run(issue).plan.units.map((one) => one.issue)).toEqual([2, 1]);
  },
  pulls: ["run → main open", "run → run merged", "run → run merged"],
  runs: 3,
};

/** An issue waits for its blocker, and its pull request is then the only member of a stack. */
const stacked: Story = {
  scene: () => ({
    plan: { units: [unit("u1")] },
    files: { ".github/quorum.yml": `${settings}merge: {into: base, approvals: 1}\n` },
  }),
  async play(s, people) {
    const { admin } = s.forge;
    const filed = await fileBacklog(s.forge, ["ann"]);
    await s.pass(minute);
    await filed.block(2, 1);
    await labelled(s, people, 2);
    await admin.closeIssue(name, "ann", 1);
    await people.until("u1 is proposed", () => count(s, "opened") > 0);
    const pull = s.run(2).units[0]?.pull ?? 0;
    await admin.stack(name, [pull]);
    await admin.review(name, "octo", pull, "APPROVE");
    await people.until("it is done", () => s.run(2).phase.kind === "done");
  },
  pulls: ["u1 → main merged"],
  runs: 1,
};

export const stories = {
  linked,
  interrupted,
  ruled,
  mended,
  edited,
  halted,
  checked,
  backlog,
  stacked,
};
