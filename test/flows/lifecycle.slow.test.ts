// What happens to an installation or a repository in the middle of a run, with and without its
// webhook, under a virtual clock.
import { once } from "node:events";
import { afterEach, describe, expect, it } from "vitest";
import type { Admin } from "../../lab/forge/admin.ts";
import type { FaultPlan } from "../../lab/forge/forge.ts";
import { permissions } from "../../src/adapters/github/app-manifest.ts";
import type { Model } from "../../src/engine/ports.ts";
import { phrases } from "../pins/phrases.ts";
import { until } from "../until.ts";
import { oneUnit, phase } from "./held.ts";
import { name, settings, tearDown, twoUnits, type Scene } from "./stage.ts";
import { minute, virtualStage, type VirtualStage } from "./virtual.ts";

afterEach(tearDown);

const hour = 60 * minute;
const sweepMs = 5 * minute;

type Change = (admin: Admin, installation: number) => Promise<unknown>;

/** A run whose agents are writing code until `release`. While `silence.on`, no webhook arrives. */
async function voting(scene: Scene = {}) {
  const silence = { on: false };
  const faults: FaultPlan = { delivery: () => (silence.on ? { kind: "lost" } : null) };
  const gate = Promise.withResolvers<void>();
  const calls = { code: 0, all: 0 };
  const model: Model = {
    costMax: () => 1,
    async sample({ about }, _draw, signal) {
      calls.all += 1;
      if (about.task.role === "code" && signal) {
        calls.code += 1;
        await Promise.race([gate.promise, once(signal, "abort")]);
      }
      const usage = { inputTokens: 1, outputTokens: 1, microUsd: 1 };
      return { kind: "answered", text: "right", finish: "stop", usage };
    },
  };
  const s = await virtualStage({ faults, model, ...scene });
  const { admin } = s.forge;
  await admin.createUser("acme", "Organization");
  await admin.setPermission(name, "eve", "write");
  const issue = await s.labelled();
  await s.within(minute, () => calls.code > 0);
  await s.pass(minute);
  return { s, admin, issue, silence, calls, release: () => gate.resolve() };
}

/** An installation of another owner, which will cover a repository that is transferred there. */
async function installedAtAcme(admin: Admin): Promise<number> {
  await admin.createRepository({ owner: "acme", name: "other", defaultBranch: "main" });
  return await admin.install("quorum", ["acme/other"]);
}

const pullsOf = async (s: VirtualStage) =>
  (await s.pulls()).map(({ base, merged_at: merged }) => [
    base.ref.replace(/^quorum.*/, "run branch"),
    merged === null ? "open" : "merged",
  ]);

const { statuses: _, ...fewer } = permissions;
const install: Change = (admin) => admin.install("quorum", [name]);

const losses: readonly [what: string, cause: string, lose: Change, restore: Change][] = [
  ["the app is uninstalled", phrases.appUninstalled, (a, id) => a.uninstall(id), install],
  [
    "the app is suspended",
    phrases.appSuspended,
    (a, id) => a.suspend(id),
    (a, id) => a.unsuspend(id),
  ],
  [
    "the repository is removed",
    phrases.repositoryRemoved,
    (a, id) => a.takeFrom(id, name),
    install,
  ],
  [
    "the repository is transferred to an owner without the app",
    phrases.repositoryTransferred,
    (a) => a.transferRepository(name, "acme"),
    (a) => a.install("quorum", ["acme/hello"]),
  ],
  [
    "the repository is archived",
    phrases.repositoryArchived,
    (a) => a.setArchived(name, true),
    (a) => a.setArchived(name, false),
  ],
  [
    "a permission is withdrawn",
    "statuses=read",
    (a, id) => a.setPermissions(id, fewer),
    (a, id) => a.setPermissions(id, permissions),
  ],
];

const restricted = (how: "ip allow list" | "sso"): [Change, Change] => [
  (a) => a.restrict("octo", how),
  (a) => a.restrict("octo", null),
];

/** GitHub sends no webhook about these. */
const restrictions: typeof losses = [
  ["an IP allow list is enabled", phrases.addressBlocked, ...restricted("ip allow list")],
  ["single sign-on is enforced", phrases.signOnRequired, ...restricted("sso")],
];

describe.each([
  ["with its webhook", false, 10_000, losses],
  ["without a webhook", true, sweepMs + minute, [...losses, ...restrictions]],
])("%s", (_how, isSilent, noticeMs, cases) => {
  // A webhook only brings the news earlier, so the long wait and the merges are played once.
  const [idleMs, plan] = isSilent ? [hour, twoUnits] : [3 * sweepMs, oneUnit];

  it.each(cases)("%s: the run is blocked at no cost", async (what, cause, lose, restore) => {
    const { s, admin, issue, silence, calls, release } = await voting({ plan: oneUnit });
    silence.on = isSilent;
    await lose(admin, s.installation);
    await s.within(noticeMs, () => phase(s, issue) === "blocked");
    expect(s.logged.find((line) => line.startsWith("access lost"))).toContain(cause);

    const paid = calls.all;
    release();
    await s.pass(minute);
    const sent = s.sent().length;
    await s.pass(idleMs);
    expect(calls.all).toBe(paid);
    expect(s.sent().length - sent).toBeLessThanOrEqual((idleMs / sweepMs) * 10);

    await restore(admin, s.installation);
    await s.within(noticeMs, async () => (await s.status(issue))?.body.includes(cause) === true);
    silence.on = false;
    const where = what.includes("transferred") ? "acme/hello" : name;
    await admin.comment(where, "ann", issue, "/quorum retry");
    await s.within(hour, () => phase(s, issue) === "review");
    expect(await s.pulls()).toMatchObject([{ base: { ref: "main" } }]);
  });

  it.each<[string, string, Change]>([
    ["the repository is renamed", "main", (a) => a.renameRepository(name, "octo", "renamed")],
    [
      "the repository is transferred to another installation",
      "main",
      async (a) => a.transferRepository(name, "acme", await installedAtAcme(a)),
    ],
    ["the tokens are revoked", "main", (a) => a.revokeTokens()],
    ["the default branch is renamed", "trunk", (a) => a.renameDefaultBranch(name, "trunk")],
  ])("%s: the run continues", async (_what, base, change) => {
    const { s, admin, issue, silence, release } = await voting({ plan });
    silence.on = isSilent;
    await change(admin, s.installation);
    await s.pass(1000);
    release();
    await s.within(hour, () => phase(s, issue) === "review");
    const units = isSilent ? plan.units.map(() => ["run branch", "merged"]) : [];
    expect(await pullsOf(s)).toEqual([...units, [base, "open"]]);
    if (isSilent) return;
    expect(s.events.filter((event) => event.kind === "actionFailed")).toEqual([]);
  });

  it("an open pull request is merged into the renamed default branch", async () => {
    const files = { ".github/quorum.yml": `${settings}merge: {into: base}\n` };
    // CI ends after the first poll, or that poll could merge before the rename.
    let hasPolled = (): boolean => true;
    const ci = async () => {
      await until("the first poll", () => hasPolled());
      return { conclusion: "success", output: "" } as const;
    };
    const { s, admin, issue, silence, release } = await voting({ files, ci });
    hasPolled = () => s.events.some(({ kind }) => kind === "pullPolled");
    silence.on = true;
    release();
    await s.within(10_000, async () => (await s.pulls()).length > 0);
    expect(await pullsOf(s)).toEqual([["main", "open"]]);
    silence.on = isSilent;
    await admin.renameDefaultBranch(name, "trunk");
    await s.within(hour, () => phase(s, issue) === "done");
    expect(await pullsOf(s)).toEqual([
      ["trunk", "merged"],
      ["trunk", "merged"],
    ]);
  });
});

it("one installation that GitHub refuses does not hide the lost labels of another", async () => {
  const { s, admin, silence } = await voting();
  await installedAtAcme(admin);
  await admin.pushDirectory("acme/other", { "README.md": "other\n" }, "One");
  await admin.restrict("octo", "ip allow list");
  await admin.revokeTokens();
  await s.pass(minute);
  silence.on = true;
  await admin.createIssue("acme/other", "acme", { title: "Do it", labels: ["quorum"] });
  const answered = async () => (await admin.comments("acme/other", 1)).length > 0;
  await s.within(sweepMs + minute, answered);
  expect(s.logged.find((line) => line.startsWith("installation skipped"))).toContain("allow list");
});
