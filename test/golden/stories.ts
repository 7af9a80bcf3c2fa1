// Runs worth keeping: played in virtual time, recorded once, folded for ever.
import { answeredBacklog } from "../features/early-decisions/story.ts";
import { playedWithoutBrowser } from "../features/application/blind.ts";
import * as planning from "./planning.ts";
import * as ports from "./ports.ts";
import { runWithProvider } from "../../lab/provider/run.ts";
import { asPart, unit } from "../../lab/simulate/plans.ts";
import { noRules } from "../../src/core/ci/branch-rules.ts";
import { defaultConfig, type Config } from "../../src/core/config/settings.ts";
import { no, sha } from "../../src/core/kernel.ts";
import type { Event } from "../../src/core/run/event.ts";
import { blockedUnits } from "../../src/core/run/next.ts";
import type { Run } from "../../src/core/run/state.ts";
import { haltingFailure } from "../../src/engine/loop/failures.ts";
import { awaitedPackages } from "../../src/features/new-packages/run.ts";
import { syntax } from "../core/context/repository.ts";
import { treeOf } from "../core/patch/trees.ts";
import { claim, fault, wanted } from "../core/run/answers.ts";
import { maintainer, planOf } from "../core/run/facts.ts";
import { caching } from "../engine/caching.ts";
import { diamond, eventful } from "../engine/eventful.ts";
import { flagging } from "../engine/flagging.ts";
import { heldCi } from "../engine/held-ci.ts";
import { lateTests } from "../engine/late-tests.ts";
import { pushOnto } from "../engine/pushing.ts";
import { minute, stage, type Play, type Stage } from "../engine/stage.ts";
import { eventfulBacklog, reorderedBacklog } from "../features/backlog/backlog.ts";
import { twoMilestones } from "../features/milestones/story.ts";
import { inner, parted, twiceRed } from "../features/child-runs/parted.ts";
import {
  chain,
  issues,
  lineOfIssues,
  lineOfUnits,
  stuckMerges,
} from "../core/assembly-line/line.ts";
import { answerWith, describing, editing } from "../core/editor/editing.ts";
import { referring } from "../features/linked-material/referring.ts";
import { brokenLater, later, measuring } from "../features/measurements/measuring.ts";
import { overrulingBacklog } from "../features/memory/story.ts";
import { needy } from "../features/setup-agent/needy.ts";
import { probes, regression } from "../flows/checking.ts";
import { commands } from "./commands.ts";
import { contracts } from "./contracts.ts";
import { followed, inspected, waived } from "./followed.ts";
import { storedEventsOf } from "./golden.ts";
import { mended } from "./mended.ts";
import { followedUp, overruled, searchedDeeply } from "./overruled.ts";
import { proofs } from "./proofs.ts";
import { takenUp } from "./taken-up.ts";
import { tidied } from "./tidied.ts";

/** A run with the settings of its story changed, as far as it came. */
type Story = () => Promise<Pick<Stage, "journal" | "started">>;

const usual = stage().started.config;
const voting = (vote: Partial<Config["vote"]>): Pick<Config, "vote"> => ({
  vote: { ...usual.vote, ...vote },
});

async function played(play: Play, ms = 24 * 60 * minute): Promise<Stage> {
  const one = stage(play);
  await one.play(ms);
  return one;
}

async function waitsForBlocker(): Promise<Stage> {
  const blockers = [{ issue: 3, standing: "open" }] as const;
  const one = await played(
    { terms: { wait: { blockers, author: null, labels: [], parts: [] } } },
    minute,
  );
  const found = { blockers: [{ issue: 3, standing: "unmerged" }] } as const;
  void one.engine().tell(one.started.run, { kind: "blockersRead", at: one.time.now(), found });
  await one.play(minute);
  return one;
}

/** Plays on until the run is as wanted, for an hour at most. */
async function until(one: Stage, wanted: (run: Run) => boolean): Promise<void> {
  await one.play(1000);
  for (let s = 0; s < 3600 && !wanted(one.run()); s += 1) await one.play(1000);
  if (!wanted(one.run())) throw new Error("the run never came to what the story wants");
}

type Order = Extract<Event["kind"], "approved" | "rejected" | "stopped" | "retried">;

async function order(one: Stage, kind: Order, because = ""): Promise<void> {
  const said = { at: one.time.now(), by: maintainer };
  const event: Event = kind === "rejected" ? { kind, because, ...said } : { kind, ...said };
  const told = one.engine().tell(one.started.run, event);
  await one.play(1000);
  if (!(await told)) throw new Error(`the run did not take ${kind}`);
}

const isBlocked = (run: Run): boolean =>
  run.phase.kind === "blocked" || blockedUnits(run).length > 0;

/** The run asks a question, and a maintainer chooses the first option. */
async function decided(play: Play): Promise<Stage> {
  const one = stage(play);
  await until(one, isBlocked);
  const said = { at: one.time.now(), by: maintainer, key: "comment 1", text: "a" };
  void one.engine().tell(one.started.run, { kind: "chosen", unit: null, ...said });
  await one.play();
  return one;
}

async function withPackage(isFar: (run: Run) => boolean): Promise<Stage> {
  const units = [{ ...unit("u1"), packages: [wanted("b 2 in requirements.txt")] }];
  const one = stage({ base: treeOf({ "requirements.txt": "a\n" }), plan: { units } });
  await until(one, (run) => awaitedPackages(run).length > 0);
  const said = { at: one.time.now(), by: maintainer, packages: ["b"] };
  void one.engine().tell(one.started.run, { kind: "approved", ...said });
  await until(one, isFar);
  return one;
}

/** CI runs on the run branch alone, for a minute after each merge. */
async function onLine(green: boolean): Promise<Stage> {
  const one: Stage = stage({
    terms: { ciRoute: "final" },
    watch(event) {
      if (event.kind !== "merged") return;
      one.github.ci.set(event.targetHead, { at: one.time.now() + 90_000, green });
    },
  });
  await until(one, (run) => run.phase.kind === "done" || isBlocked(run));
  return one;
}

export const stories: Readonly<Record<string, Story>> = {
  async "series-of-commits"() {
    const one = editing([answerWith("1-250", "251-500", "501-751")]);
    await one.play(60 * minute);
    return one;
  },
  "without-browser": () => playedWithoutBrowser(),
  async described() {
    const one = describing(["<overview>\nIt is new. Days are refused [F1].\n</overview>"]);
    await one.play(60 * minute);
    return one;
  },
  async "described-with-asides"() {
    const one = describing([
      "<overview>\nDays are refused [F1].\nsame: F1\nkeep: none\n</overview>",
    ]);
    await one.play(60 * minute);
    return one;
  },
  "tasks-of-a-voter": () =>
    played({
      agents: (given) => ({
        ...given,
        async sample(...question) {
          const answer = await given.sample(...question);
          const { task } = question[0];
          if (task.role !== "vote" || !task.patch.examination) return answer;
          const tasks = [claim("A word is said.", "say()", "right")];
          const surprises = [{ ...fault("No word is refused.", "say(0)"), isRare: true } as const];
          const found = { isCorrected: false, findings: [], tasks, surprises };
          return {
            ...task.patch,
            kind: "code",
            examination: { ...task.patch.examination, ...found },
          };
        },
      }),
    }),
  "own-tests": () =>
    played({
      plan: diamond,
      troubles: { "Unit u2": "misreading", "Unit u3": "regression" },
      config: { vote: defaultConfig.vote },
    }),
  specification: () =>
    played(
      {
        unclear: true,
        base: treeOf({ "spec.md": "# Words\nEach file says right." }),
        terms: { issue: { number: 7, title: "Words", body: "Specification: spec.md" } },
      },
      5 * minute,
    ),
  "specification-as-a-backlog": () =>
    played(
      {
        plan: {
          units: diamond.units.map((one) => ({ ...one, child: true, newIssue: "capability" })),
        },
        inner: planOf(unit("u1")),
      },
      20 * minute,
    ),
  async "base-renamed"() {
    const one = await played(
      { plan: diamond, config: { merge: { ...usual.merge, into: "base" } } },
      22_000,
    );
    void one
      .engine()
      .tell(one.started.run, { kind: "baseRenamed", at: one.time.now(), to: "trunk" });
    await one.play(1000);
    return one;
  },
  "fixes-last": () =>
    played({
      config: { merge: { ...usual.merge, into: "base" } },
      terms: { baseChoice: { by: "default", isDefault: true } },
    }),
  "advisory-unchecked": () => withPackage((run) => run.units[0]?.prepared !== undefined),
  "models-replaced": () =>
    played(
      {
        terms: { models: [{ name: "gone", weight: 1 }] },
        agents: (agents) => ({ ...agents, models: ["new"] }),
      },
      5000,
    ),
  "call-waits": () =>
    played(
      {
        model: (model) => ({
          ...model,
          sample: async () => ({ kind: "failed", because: "429", retryAfterMs: 3_600_000 }),
        }),
      },
      5000,
    ),
  "time-limit-met": async () => (await lateTests()).one,
  "short-of-money"() {
    const workload = { steps: 16, readTokens: 2000, outputTokens: 7000 };
    const provider = { api: "responses", tokensPerMinute: 1e7, atLimit: "announces" } as const;
    return runWithProvider({ ...provider, workload, budgetUsd: 3.6 }, syntax);
  },
  material: () => played(referring(), 22_000),
  ...tidied,
  "setup-agent": () => played(needy(undefined, { plan: parted, inner }).play),
  "setup-failed": () =>
    played(needy(["ANSWER\ngiveUp: no idea"], { terms: { ciRoute: "none" } }).play),
  plain: () => played({}),
  "cached-input": () => played({ plan: { units: [unit("u1")] }, model: caching }),
  "under-way": () => played({ plan: diamond }, 22_000),
  "much-trouble": () => played(eventful()),
  crashes: () => played({ ...eventful(), commitMs: 20, dies: (n) => (n % 41 ? null : "after") }),
  async approved() {
    const config = { ...voting({}), approval: "always" } as const;
    const one = stage({ config });
    await until(one, (run) => run.phase.kind === "approval");
    await order(one, "rejected", "too coarse");
    await order(one, "retried");
    await until(one, (run) => run.phase.kind === "approval");
    await order(one, "approved");
    await one.play();
    return one;
  },
  ...planning,
  async "single-with-comments"() {
    const one = stage({ plan: { units: [unit("u1")] } });
    const issue = { ...one.started.issue, comments: [{ by: "ann", body: "Keep the old name." }] };
    void one.engine().start({ ...one.started, issue });
    await one.play();
    return one;
  },
  "no-change": () => played({ plan: { units: [] } }),
  "chosen-for-run": () => decided({ plan: { units: [unit("u1")] }, unclear: true }),
  repaired: () => played({ troubles: { "Unit u1": "regression" }, config: voting({ scripts: 1 }) }),
  "new-brief": () =>
    played({ troubles: { "Unit u1": "too hard" }, config: voting({ replan: true }) }),
  async "format1-raised"() {
    const one = await takenUp([storedEventsOf("format1/half-done")]);
    await one.play();
    return one;
  },
  async measured() {
    const one = stage(measuring(() => "p99_ms: 312"));
    await until(one, (run) => run.units[1]?.gatePosted?.conclusion === "action_required");
    return one;
  },
  async "approved-by-button"() {
    const one = stage({ troubles: { "Unit u1": "too large" }, terms: { otherCi: ["Jenkins"] } });
    await until(one, (run) => run.ci.silent.length > 0);
    const head = one.run().units[0]?.branch;
    if (!head) throw new Error("the unit was not pushed");
    const said = { at: one.time.now(), by: maintainer, key: "check:1", head };
    void one.engine().tell(one.started.run, { kind: "approved", ...said });
    await one.play();
    return one;
  },
  async "kept-large"() {
    const flagged = [{ id: "suppression", path: "u1/s1.txt", line: 1, text: "# noqa" }];
    const one = stage({
      troubles: { "Unit u1": "too large" },
      config: { vote: { ...defaultConfig.vote, replan: true }, redFlags: { large: "person" } },
      agents: (usual) => ({
        ...usual,
        async sample(...given) {
          const answer = await usual.sample(...given);
          return answer.kind === "code" ? { ...answer, warned: ["suppression"], flagged } : answer;
        },
      }),
    });
    await until(one, (run) => Boolean(run.units[0]?.gatePosted));
    return one;
  },
  async "solved-ahead"() {
    const one = stage({
      plan: planOf(unit("u1"), unit("u2", ["u1"]), unit("u3", ["u2"])),
      troubles: { "Unit u1": "too large" },
      config: { vote: defaultConfig.vote, redFlags: { large: "person" } },
    });
    await until(one, (run) => run.units[2]?.phase.kind === "elected");
    return one;
  },
  async "unread-changes"() {
    const one = stage({
      plan: planOf(unit("u1")),
      config: { vote: defaultConfig.vote },
      agents: (usual) => ({
        ...usual,
        async sample(action, place, call) {
          const answer = await usual.sample(action, place, call);
          const isJudge = action.task.role === "examine" || action.task.role === "vote";
          const hasPatch = answer.kind === "code" || answer.kind === "vote";
          return isJudge && hasPatch ? { ...answer, unread: ["src/long.js"] } : answer;
        },
      }),
    });
    await until(one, (run) => Boolean(run.units[0]?.gatePosted));
    return one;
  },
  "gathered-doubts": () =>
    played({
      plan: planOf(asPart(unit("u1")), unit("u2", ["u1"])),
      inner: planOf(unit("u1")),
      agents: flagging("api-broken"),
      config: { vote: defaultConfig.vote },
      terms: { hasCiAfterMerge: true },
    }),
  drafted: () =>
    played({
      plan: planOf(unit("u1")),
      config: { vote: defaultConfig.vote },
    }),
  "beside-base-tests": () => {
    const one: Stage = stage({
      plan: planOf(unit("u1")),
      config: { vote: defaultConfig.vote },
      sandbox: (usual) => ({
        async run(job) {
          await new Promise<void>((resolve) => one.time.at(one.time.now() + minute, resolve));
          return usual.run(job);
        },
      }),
    });
    return one.play(minute - 1000).then(() => one);
  },
  "accepts-guesses": () => played({ config: { vote: defaultConfig.vote } }),
  async "format-raised"() {
    const events = storedEventsOf("judges-by-issue");
    const one = await takenUp([
      events.slice(
        0,
        events.findIndex(({ kind }) => kind === "observed"),
      ),
    ]);
    await one.play();
    return one;
  },
  "wrong-environment": () =>
    played(
      {
        agents: (usual) => ({
          ...usual,
          sample: async (action, ...rest) =>
            action.task.role === "code"
              ? { kind: "spoiled", flag: "declined", cause: "no cmake", blamesEnvironment: true }
              : usual.sample(action, ...rest),
        }),
      },
      minute,
    ),
  "answers-only": () =>
    played({
      sandbox: () => ({ run: async () => ({ kind: "finished", code: 127, output: "", ms: 1 }) }),
      terms: { issue: { number: 7, title: "How do I round?", body: "" } },
    }),
  async stopped() {
    const one = await played({}, 9000);
    await order(one, "stopped");
    await one.play(minute);
    await order(one, "retried");
    await one.play();
    return one;
  },
  "child-run": () => played({ plan: parted, inner }),
  async "child-stopped"() {
    const one = stage({ plan: parted, inner });
    const isUnderWay = (run: Run): boolean => run.units.some(({ child }) => child?.run != null);
    await until(one, isUnderWay);
    await order(one, "stopped");
    await one.play(minute);
    return one;
  },
  async "child-given-up"() {
    const one = stage({ plan: parted, inner, green: twiceRed() });
    for (const _ of [1, 2]) {
      await until(one, isBlocked);
      await order(one, "retried");
    }
    await one.play();
    return one;
  },
  async "budget-raised"() {
    const one = stage({ config: { budget: { ...usual.budget, runUsd: 15e-6 } } });
    await until(one, isBlocked);
    const { run, by } = one.started;
    const raise = { key: "comment:1", limit: "runUsd", amount: 1 } as const;
    void one.engine().tell(run, { kind: "budgetRaised", at: one.time.now(), by, ...raise });
    await one.play();
    return one;
  },
  async "command-refused"() {
    const one = stage({ config: { budget: { ...usual.budget, runUsd: 15e-6 } } });
    await until(one, isBlocked);
    const { run, by } = one.started;
    const sent = { at: one.time.now(), by, key: "comment:1" };
    void one.engine().tell(run, { kind: "commandRefused", ...sent, reply: "Nothing was done." });
    await one.play();
    return one;
  },
  async "no-money"() {
    const one = stage({ config: { budget: { ...usual.budget, runUsd: 15e-6 } } });
    await until(one, isBlocked);
    return one;
  },
  async "taken-over"() {
    let done = false;
    const one: Stage = stage({
      repository: (inner) => ({
        ...inner,
        async merge(pass) {
          if (done) return inner.merge(pass);
          done = true;
          pushOnto(one, "quorum/7-aaaa");
          pushOnto(one, "quorum/7-aaaa.u1-unit-u1");
          return no("head moved");
        },
      }),
    });
    await until(one, isBlocked);
    await order(one, "retried");
    await one.play();
    return one;
  },
  async "measured-on-the-line"() {
    const one = stage({ ...measuring(later("p99_ms: 12", "p99_ms: 312")), plan: brokenLater });
    await until(one, isBlocked);
    await order(one, "retried");
    await until(one, isBlocked);
    await order(one, "approved");
    await one.play();
    return one;
  },
  "new-package": () => withPackage((run) => run.phase.kind === "done"),
  "merge-deferred"() {
    let isBlockedByRules = true;
    return played({
      config: { merge: { into: "base" } },
      terms: { rules: { base: { ...noRules, approvals: 1 }, own: noRules }, ciSkipsDrafts: true },
      repository: (inner) => ({
        ...inner,
        async merge(pass) {
          if (!isBlockedByRules) return await inner.merge(pass);
          isBlockedByRules = false;
          return no({ queued: false, because: "a review is required" });
        },
      }),
    });
  },
  async "workflow-token"() {
    const ci = heldCi();
    const one = stage(ci.play);
    await until(one, (run) => run.final.ci?.unapproved !== undefined);
    ci.approve(one.run().branch.head);
    await one.play();
    return one;
  },
  conventions: () =>
    played({ terms: { conventions: { coAuthor: "ann <1+ann@example.org>", docs: true } } }),
  notes: () => played({ terms: { notes: ["`.github/quorum.YML` is not read."] } }),
  followed,
  waived,
  inspected,
  overruled,
  "searched-deeply": searchedDeeply,
  async messages() {
    const one = stage({ terms: { follows: true } });
    await until(one, ({ phase }) => phase.kind === "review");
    const quoted = [{ by: "bob", text: "It is slow." }];
    const words = { text: "Fix that.", on: one.started.issue.number, isAddressed: true, quoted };
    const sent = { at: one.time.now(), by: maintainer, key: "comment:1:words" };
    void one.engine().tell(one.started.run, { kind: "messageHeard", ...sent, words });
    await one.play(20 * minute);
    return one;
  },
  "follow-up": followedUp,
  "pull-checked": () =>
    played({
      terms: { check: { head: stage().started.base.head, branch: "feature", isCommanded: true } },
      agents: (agents) => ({ ...agents, check: async () => regression }),
    }),
  "pull-checked-again": () =>
    played({
      terms: { check: { head: stage().started.base.head, branch: "feature", probes } },
      agents: (agents) => ({ ...agents, check: async () => ({ ...regression, probes }) }),
    }),
  "unreached-lines": () =>
    played({
      agents: (agents) => ({
        ...agents,
        observe: async (...all) => ({ ...(await agents.observe(...all)), unreached: ["a.js:3"] }),
      }),
    }),
  "fork-not-checked": () =>
    played({
      terms: { check: { head: stage().started.base.head, branch: null, refusal: "a fork" } },
    }),
  contracts,
  proofs: () => played(proofs),
  "generated-files": () => played(commands),
  ...mended,
  backlog: eventfulBacklog,
  "overtaking-in-a-backlog": eventfulBacklog,
  "answered-in-a-backlog": answeredBacklog,
  "reordered-backlog": reorderedBacklog,
  "overruled-in-a-backlog": overrulingBacklog,
  async "part-of-a-backlog"() {
    const one = await eventfulBacklog();
    return { journal: one.journal, started: one.child(one.a)?.started ?? one.started };
  },
  "first-milestone": twoMilestones,
  async "second-milestone"() {
    const one = await twoMilestones();
    return { journal: one.journal, started: one.next().started };
  },
  async "units-on-a-line"() {
    const one = lineOfUnits({ plan: chain(2) });
    await one.play(9 * minute);
    return one;
  },
  async "issue-on-a-line"() {
    const one = lineOfIssues({ plan: issues(2) });
    await one.play();
    return { journal: one.journal, started: one.child(one.b)?.started ?? one.started };
  },
  async "issue-before-its-turn"() {
    const one = lineOfIssues({ plan: issues(2), repository: stuckMerges });
    await one.play(60 * minute);
    return { journal: one.journal, started: one.child(one.b)?.started ?? one.started };
  },
  "waits-for-blocker": waitsForBlocker,
  async unblocked() {
    const one = await waitsForBlocker();
    const { wait: _over, ...started } = one.started;
    void one.engine().tell(started.run, { kind: "unblocked", at: one.time.now(), started });
    await one.play(60 * minute);
    return one;
  },
  "risk-learned": () => played({ terms: { risk: "due" } }),
  imported: () => played({ terms: { imported: true } }),
  "ci-on-the-line": () => onLine(true),
  "line-is-red": () => onLine(false),
  "github-is-down": () => played(ports.githubIsDown()),
  "missed-by-tries": () => played(ports.missedByTries()),
  "corrected-pull": () =>
    played({
      config: { vote: defaultConfig.vote },
      terms: {
        corrects: {
          base: sha("e3b0c44298fc1c149afbf4c87b0cafbc00000001"),
          files: ["u1/s1.txt"],
          tests: [],
        },
      },
    }),
  "long-suite": () => played(ports.longSuite()),
  "without-tests": () => played(ports.withoutTests),
  summarized: () => played(ports.summarized),
  limitations: () => played(ports.limited),
  bug: () => played(ports.bug),
  async "gates-held"() {
    const one = await played({ terms: { follows: true } }, 30 * minute);
    void one.engine().tell(one.started.run, haltingFailure("A planted bug", one.time.now()));
    await one.play(minute);
    void one
      .engine()
      .tell(one.started.run, { kind: "retried", at: one.time.now(), by: maintainer });
    await one.play(minute);
    return one;
  },
};
