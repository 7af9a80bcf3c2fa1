// An issue that another one blocks, over the local GitHub.
import { afterEach, expect, it } from "vitest";
import type { Blocker } from "../../src/features/blockers/model.ts";
import { blockersMarkdown } from "../../src/features/blockers/report.ts";
import { heldReply } from "../../src/core/messages/report.ts";
import { until } from "../until.ts";
import { fileBacklog, proposeFix } from "./backlog.ts";
import { done, expectIn, inPhase, isReady, needsPerson, oneUnit, phase, shown } from "./held.ts";
import { name, settings, stage, tearDown } from "./stage.ts";

afterEach(tearDown);

/** #1 blocks #2, and eve wrote both. */
async function blocked() {
  const s = await stage({ plan: oneUnit });
  const [{ admin }, filed] = [s.forge, await fileBacklog(s.forge, ["eve", "eve"])];
  await filed.block(2, 1);
  /** Waits until #2 shows that #1 stands so. */
  async function waits(standing: Blocker["standing"]) {
    const seen = await shown(
      s,
      2,
      ({ started: { wait } }) =>
        wait?.blockers.find(({ issue }) => issue === 1)?.standing === standing,
    );
    expectIn(seen.status, blockersMarkdown(seen.run));
    return seen;
  }
  return {
    ...filed,
    s,
    admin,
    waits,
    async label(standing: Blocker["standing"] = "open") {
      await admin.labelIssue(name, "ann", 2, "quorum:auto");
      return await waits(standing);
    },
    begun: () => until("#2 begins", () => !s.run(2).started.wait),
    configure: (text: string) =>
      admin.pushCommit(
        name,
        "ann",
        { branch: "main", message: "Set" },
        { ".github/quorum.yml": text },
      ),
  };
}

it("spends nothing until the code has landed, and begins once on the latest base", async () => {
  const { s, admin, ...b } = await blocked();
  const { run } = await b.label();
  expect([run.phase.kind, needsPerson(run)]).toEqual(["waiting", false]);
  const pull = await proposeFix(s.forge, 1);
  await admin.closeIssue(name, "ann", 1);
  await b.waits("unmerged");
  await b.configure(`${settings}budget: {runUsd: 7}\n`);
  await admin.editIssue(name, "ann", 2, { body: "Do it in cents." });
  expect(new Set(s.events.map(({ kind }) => kind))).toEqual(
    new Set(["started", "published", "blockersRead"]),
  );

  const head = await admin.mergePull(name, "ann", pull, "squash");
  await b.begun();
  for (const { id } of admin.deliveries().toReversed()) await admin.redeliver(id);
  await done(s, 2);
  expect(s.run(2).started).toMatchObject({
    base: { head },
    config: { budget: { runUsd: 7 } },
    issue: { body: "Do it in cents." },
  });
  expect(s.events.filter(({ kind }) => ["started", "unblocked"].includes(kind))).toHaveLength(2);
  expect(s.logged).toEqual([]);
});

it("follows Quorum's own pull request for the blocker", async () => {
  const { s, admin, ...b } = await blocked();
  await b.label();
  await admin.labelIssue(name, "ann", 1, "quorum:auto");
  await shown(s, 1, isReady);
  expect(phase(s, 2)).toBe("waiting");
  const head = await admin.mergePull(name, "ann", s.run(1).final.number ?? 0);
  await b.begun();
  expect(s.run(2).started.base.head).toBe(head);
});

it("waits for code that was merged into another branch than its base", async () => {
  const { s, admin, ...b } = await blocked();
  await admin.pushCommit(name, "ann", { branch: "release", message: "Old" }, { old: "old" });
  await b.configure(`${settings}base: release\n`);
  await admin.mergePull(name, "ann", await proposeFix(s.forge, 1));
  await b.label("unmerged");
  const pull = await admin.openPull(name, "ann", { title: "Up", head: "main", base: "release" });
  const head = await admin.mergePull(name, "ann", pull);
  await b.begun();
  expect(s.run(2).started.base).toEqual({ branch: "release", head });
});

it("lets no stranger end the wait or change the task, and keeps a maintainer's words", async () => {
  const { s, admin, ...b } = await blocked();
  await b.label();
  await admin.editIssue(name, "eve", 2, { body: "Do something else." });
  await admin.comment(name, "eve", 2, "/quorum run auto anyway");
  await admin.closeIssue(name, "eve", 1);
  await b.waits("unsolved");
  expect(await s.command("ann", 2, "@quorum use whole cents")).toContain(heldReply(s.run(2)));
  await s.command("ann", 2, "/quorum budget 90");
  expect(s.run(2).spend.calls).toBe(0);
  await b.unblock(2, 1);
  await s.edge.sweep();
  await until("the edit is noted", () => s.run(2).briefing.unreadEdit === "late");
  expect(s.run(2)).toMatchObject({
    started: { issue: { body: "Do it." } },
    messages: [{ by: { login: "ann" } }],
    raises: [{ amount: 90 }],
  });
});

it.each(["open", "closed"])("is not held by a stranger's %s pull request", async (state) => {
  const { s, admin, ...b } = await blocked();
  await b.label();
  const pull = await admin.openForkPull(name, "eve", "Mine", { mine: "x" });
  await admin.editIssue(name, "eve", pull, { body: "Fixes #1" });
  if (state === "closed") await admin.closeIssue(name, "eve", pull);
  await admin.closeIssue(name, "ann", 1);
  await b.begun();
  expect(phase(s, 2)).not.toBe("waiting");
});

it("tells of a blocker that was given up, and starts on a command", async () => {
  const { s, ...b } = await blocked();
  await b.label();
  await b.abandon(1);
  expect((await b.waits("abandoned")).status).toContain("`/quorum run auto anyway`");
  await until("ann is told", async () =>
    (await s.comments(2)).some(({ body }) => /<!-- quorum:ask .*\n@ann [^]*#1\b/u.test(body)),
  );
  await s.command("ann", 2, "/quorum budget 90");
  const { started, raises } = s.run(2);
  await s.command("ann", 2, "/quorum run auto anyway");
  await done(s, 2);
  expect(raises).toBeDefined();
  expect(s.run(2)).toMatchObject({ started: { run: started.run }, raises });
});

it("names a cycle and a blocker of another repository", async () => {
  const { s, admin, ...b } = await blocked();
  await admin.createRepository({
    owner: "octo",
    name: "lib",
    private: false,
    defaultBranch: "main",
  });
  await b.block(
    2,
    await admin.createIssue("octo/lib", "ann", { title: "A", body: "" }),
    "octo/lib",
  );
  await b.block(1, 3);
  await b.block(3, 2);
  const { run } = await b.label("cycle");
  expect(needsPerson(run)).toBe(true);
  expect(run.started.wait?.blockers).toEqual([
    { issue: 1, standing: "cycle", through: [3] },
    { issue: "octo/lib#1", standing: "elsewhere" },
  ]);
  expectIn(await s.command("ann", 2, "/quorum why"), blockersMarkdown(run));
});

it("does not begin after a stop, until a retry", async () => {
  const { s, admin, ...b } = await blocked();
  await b.label();
  await s.command("ann", 2, "/quorum stop");
  await admin.closeIssue(name, "ann", 1);
  await s.edge.sweep();
  const { run, status } = await shown(s, 2, inPhase("stopped"));
  expect(run.phase).toMatchObject({ by: "ann" });
  expect(status).not.toContain("#1");
  expect(s.run(2).started.wait).toBeDefined();
  await s.command("ann", 2, "/quorum retry");
  await done(s, 2);
});

it("checks the requester and the settings again before it begins", async () => {
  const { s, admin, ...b } = await blocked();
  await b.label();
  await b.configure("nonsense: 1\n");
  await admin.setPermission(name, "ann", "read");
  await admin.closeIssue(name, "octo", 1);
  await s.told(2, "write access");
  await admin.setPermission(name, "ann", "write");
  await s.edge.sweep();
  await s.told(2, "nonsense");
  expect((await shown(s, 2, needsPerson)).status).toContain("nonsense");
  await b.configure(settings);
  await done(s, 2);
});

it("does not wait for its own parts, and asks before a part that was added meanwhile", async () => {
  const { s, admin, ...b } = await blocked();
  await b.attach([3], 2);
  await b.block(2, 3);
  await b.block(3, 1);
  expect((await b.label()).status).not.toContain("#3");
  await b.attach([await admin.createIssue(name, "ann", { title: "More", body: "Do it." })], 2);
  await admin.closeIssue(name, "ann", 1);
  await shown(s, 2, inPhase("approval"));
  expect(s.run(2).plan.units.map(({ issue }) => issue)).toEqual([3, 4]);
});
