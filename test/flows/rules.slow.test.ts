// Branch rules on the local GitHub: named before work starts, and followed when Quorum merges.
import { afterEach, describe, expect, it } from "vitest";
import type { CiResult } from "../../lab/forge/forge.ts";
import type { Policy, Ruleset } from "../../lab/forge/policy.ts";
import { unit } from "../../lab/simulate/plans.ts";
import { noRules } from "../../src/core/ci/branch-rules.ts";
import { rulesMarkdown } from "../../src/core/report/run-conditions.ts";
import { planOf } from "../core/run/facts.ts";
import { until } from "../until.ts";
import { done, firstMerged, oneUnit, phase } from "./held.ts";
import { name, settings, stage, tearDown, type Scene, type Stage } from "./stage.ts";
import { shows, unitBlocked, unitQueued } from "./status.ts";

afterEach(tearDown);

const onMain = (rules: Omit<Ruleset, "branches">): Policy => ({
  rulesets: [{ branches: ["main"], ...rules }],
});
const intoBase = { ".github/quorum.yml": `${settings}merge: {into: base}\n` };

/** A run that merges its two units into main. The first pull request is #2. */
async function merging(policy: Policy, more: Scene = {}) {
  const s = await stage({ policy, files: intoBase, ...more });
  await s.forge.admin.setPermission(name, "eve", "write");
  return { s, issue: await s.labelled(), admin: s.forge.admin };
}

const merges = (s: Stage) =>
  s.forge.admin
    .requests()
    .filter((one) => one.method === "PUT")
    .map((one) => one.status);

async function refusal(policy: Policy, files = {}) {
  const s = await stage({ policy, files });
  const { admin } = s.forge;
  const issue = await admin.createIssue(name, "eve", { title: "Do it", body: "Please." });
  await admin.labelIssue(name, "ann", issue, "quorum:auto");
  await until("an answer", async () => (await s.comments(issue)).length > 0);
  expect(s.events).toEqual([]);
  return (await s.comments(issue))[0]?.body;
}

describe("before work starts", () => {
  const named = {
    rulesets: [{ branches: "all", namePattern: "^(feature|fix)/[a-z0-9-]+$" }],
  } as const;

  it("a rule for the names of branches refuses the issue, and names the setting", async () => {
    expect(await refusal(named)).toContain("`pulls.branchPrefix`");
  });

  it("a prefix meets that rule", async () => {
    const files = { ".github/quorum.yml": "pulls: {branchPrefix: feature/}\n" };
    const s = await stage({ policy: named, files, plan: planOf(unit("u1"), unit("u2")) });
    await done(s, await s.labelled());
    const branches = (await s.pulls()).map(({ head }) => head.ref);
    expect(branches).toEqual(branches.map(() => expect.stringMatching(/^feature\/quorum-1-/u)));
    expect(branches).toHaveLength(3);
  });

  it("a rule for the authors' addresses refuses the issue only if Quorum fails it", async () => {
    const policy = (authorPattern: string) =>
      ({ rulesets: [{ branches: "all", authorPattern }] }) as const;
    expect(await refusal(policy("@example\\.com$"))).toContain("author address");
    const s = await stage({ policy: policy("@users\\.noreply\\.") });
    await done(s, await s.labelled());
  });

  it("the brief's comment says what rulesets and branch protection will need", async () => {
    const s = await stage({
      policy: {
        rulesets: [
          { branches: ["main"], pullRequest: { approvals: 1, codeOwners: true }, signatures: true },
          { branches: ["main"], deployments: ["staging"] },
          {
            branches: ["main"],
            classic: true,
            pullRequest: { approvals: 2, conversations: true },
            linearHistory: true,
            checks: ["test"],
          },
        ],
      },
    });
    const issue = await s.labelled("quorum");
    expect(await s.told(issue, "/quorum approve")).toContain(rulesMarkdown(s.run(issue))[0]);
    expect(s.run(issue).started.rules?.base).toEqual({
      ...noRules,
      pullRequest: true,
      approvals: 2,
      codeOwners: true,
      conversations: true,
      checks: ["test"],
      deployments: ["staging"],
      signatures: true,
      linearHistory: true,
      methods: ["squash"],
    });
  });

  it("a run that could not create its branch is refused", async () => {
    const said = await refusal({ rulesets: [{ branches: "all", restrictsCreation: true }] });
    expect(said).toContain("`quorum/**`");
  });

  it("a run that could merge by no method is refused", async () => {
    const said = await refusal(
      { ...onMain({ linearHistory: true }), methods: ["merge"] },
      intoBase,
    );
    expect(said).toContain("`merge.into: base`");
  });

  it.each<Policy>([{}, { bypassField: "absent" }])(
    "a ruleset that the app may bypass is no obstacle: %j",
    async (policy) => {
      const ruleset = { branches: "all", restrictsCreation: true, bypass: ["quorum"] } as const;
      const s = await stage({ plan: oneUnit, policy: { ...policy, rulesets: [ruleset] } });
      await done(s, await s.labelled());
    },
  );

  it("a ruleset that does not say who may bypass it is named when it refuses", async () => {
    const rulesets = [{ branches: "all", restrictsCreation: true }] as const;
    const s = await stage({ policy: { rulesets, bypassField: "absent" } });
    await s.told(await s.labelled(), /quorum\/1-.*bypass that rule.*`\/quorum retry`/u);
  });
});

it("merges through pull requests where every branch requires them, after a warning", async () => {
  const s = await stage({ policy: { rulesets: [{ branches: "all", pullRequest: {} }] } });
  const issue = await s.labelled();
  await done(s, issue);
  await s.told(issue, "`quorum/**`");
  expect(merges(s)).toEqual([200, 200]);
});

it("makes a second attempt without a merge commit, which linear history forbids", async () => {
  let runs = 0;
  const ci = async () =>
    ({ conclusion: (runs += 1) > 1 ? "success" : "failure", output: "" }) as const;
  const s = await stage({ ci, policy: { rulesets: [{ branches: "all", linearHistory: true }] } });
  await firstMerged(s, await s.labelled());
  expect(s.events.filter((one) => one.kind === "pushed" && one.unit === 0)).toHaveLength(2);
});

describe("into the base branch", () => {
  it.each<[string, Policy]>([
    ["linear history", onMain({ linearHistory: true })],
    ["protection with linear history", onMain({ linearHistory: true, classic: true })],
    ["a ruleset's merge methods", onMain({ pullRequest: { methods: ["rebase"] } })],
    ["signed commits", { ...onMain({ signatures: true }), methods: ["rebase", "squash"] }],
    ["the gate as a required check", onMain({ checks: ["quorum/gate"] })],
  ])("the first merge request succeeds with %s", async (_, policy) => {
    const { s, issue } = await merging(policy, { plan: oneUnit });
    await done(s, issue);
    expect(merges(s)).toEqual([200]);
  });

  it("waits for a required review, and merges without a retry", async () => {
    const { s, issue, admin } = await merging(onMain({ pullRequest: { approvals: 1 } }));
    for (const pull of [2, 3]) {
      await s.told(issue, new RegExp(`At least 1 approving review is required.*#${pull}\\b`, "u"));
      await admin.review(name, "ann", pull, "APPROVE");
    }
    await done(s, issue);
    expect(merges(s)).toEqual([405, 200, 405, 200]);
  });

  it("waits for a deployment, of which no webhook tells", async () => {
    const { s, issue, admin } = await merging(onMain({ deployments: ["staging"] }));
    await s.told(issue, "Missing successful active staging deployment");
    await admin.amendPull(name, 2, { deployed: ["staging"] });
    await until("the first merge", () => s.run(issue).merged === 1);
  });

  it("waits for a conversation to be resolved", async () => {
    const policy = onMain({ pullRequest: { approvals: 1, conversations: true } });
    const { s, issue, admin } = await merging(policy);
    await s.told(issue, /At least 1 approving review.*#2\b/u);
    await admin.amendPull(name, 2, { unresolved: true });
    const polls = () => s.events.filter((one) => one.kind === "pullPolled").length;
    const before = polls();
    await admin.review(name, "ann", 2, "APPROVE");
    await until("the review is seen", () => polls() > before);
    expect(s.run(issue).merged).toBe(0);
    await admin.amendPull(name, 2, { unresolved: false });
    await until("the first merge", () => s.run(issue).merged === 1);
    expect(merges(s).slice(0, 2)).toEqual([405, 200]);
  });
});

describe("a merge queue", () => {
  const policy = onMain({ mergeQueue: true });
  const queued = (s: Stage, pull: number, is = true) =>
    until(`#${pull} ${is ? "enters" : "leaves"} the queue`, async () => {
      const exists = (await s.pulls()).some((one) => one.number === pull);
      return exists && ((await s.forge.admin.mergeGroup(name, pull)) !== null) === is;
    });

  it("merges each unit, also when the base moves meanwhile", async () => {
    const { s, issue, admin } = await merging(policy, { plan: planOf(unit("u1"), unit("u2")) });
    await queued(s, 2);
    await shows(s, issue, unitQueued);
    await admin.pushCommit(name, "ann", { branch: "main", message: "Other" }, { "a.txt": "a" });
    expect(await admin.advanceQueue(name, 2)).toBe("waits");
    expect(await admin.advanceQueue(name, 2)).toBe("merged");
    await queued(s, 3);
    expect(await admin.advanceQueue(name, 3)).toBe("merged");
    await done(s, issue);
    expect(merges(s)).toEqual([]);
    expect(s.events.filter((one) => one.kind === "pushed")).toHaveLength(2);
  });

  it("takes a pull request whose base moved during CI, without a rebuild", async () => {
    const ci = Promise.withResolvers<CiResult>();
    const { s, admin } = await merging(policy, { ci: () => ci.promise });
    await until("it is proposed", async () => (await s.pulls()).length > 0);
    await admin.pushCommit(name, "ann", { branch: "main", message: "Other" }, { "a.txt": "a" });
    ci.resolve({ conclusion: "success", output: "ok" });
    await queued(s, 2);
    expect(s.events.filter((one) => one.kind === "pushed")).toHaveLength(1);
  });

  it("is left when the run stops, and entered again on a retry", async () => {
    const { s, issue } = await merging(policy);
    await queued(s, 2);
    await s.command("ann", issue, "/quorum stop");
    await queued(s, 2, false);
    await s.command("ann", issue, "/quorum retry");
    await queued(s, 2);
  });

  it("is left when somebody requests changes", async () => {
    const { s, admin } = await merging(policy);
    await queued(s, 2);
    await admin.review(name, "ann", 2, "REQUEST_CHANGES", "No.");
    await queued(s, 2, false);
  });

  it("that removes the pull request blocks the unit until a retry", async () => {
    const { s, issue, admin } = await merging(policy);
    await queued(s, 2);
    await shows(s, issue, unitQueued);
    await admin.dequeue(name, 2);
    expect(await shows(s, issue, unitBlocked)).toContain("`/quorum retry`");
    expect(s.events.filter(({ kind }) => kind === "displaced")).toMatchObject([
      { because: "dequeued" },
    ]);
    expect(phase(s, issue)).toBe("units");
    await s.command("ann", issue, "/quorum retry");
    await queued(s, 2);
  });
});
