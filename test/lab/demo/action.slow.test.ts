// The workflow file from label to merge, job by job, beside the App on the same issue.
import { describe, expect, it, onTestFinished } from "vitest";
import { bookKey, maintainer, repository } from "../../../lab/demo/action-forge.ts";
import { workOnForge } from "../../../lab/demo/forge-host.ts";
import { setUpAction, solveIssue } from "../../../lab/demo/maintainer.ts";
import { findRepository } from "../../../lab/forge/admin.ts";
import type { Forge } from "../../../lab/forge/forge.ts";
import { git } from "../../../lab/forge/git.ts";
import { permissions } from "../../../src/adapters/github/app-manifest.ts";
import { secretNames, workflowPath } from "../../../src/cli/init/workflow.ts";
import { chooseModel } from "../../../src/cli/model.ts";
import { keys } from "../../keys.ts";
import { until } from "../../until.ts";
import { actionStage, openGround } from "./action-stage.ts";
import { issue, library } from "./rounding.ts";

/** What a person finds in the repository, without the run's name, logins and the workflow file. */
async function stateOf(forge: Forge) {
  const found = findRepository(forge.world, repository);
  if (found === null) throw new Error("no repository");
  const plain = (text: string): string => text.replace(/(\d+\/)?\b1-[a-z0-9]{4,}\b/g, "RUN");
  const gates = [...found.runs.values()].filter(({ name }) => name === "quorum/gate");
  const files = (await git(found.dir, ["ls-tree", "-r", "main"])).split("\n");
  const branches = await git(found.dir, ["for-each-ref", "--format=%(refname)", "refs/heads"]);
  return {
    files: files.filter((line) => !line.endsWith(workflowPath)),
    branches: plain(branches).split("\n"),
    threads: [...found.issues.values()].map(({ title, state, pull }) => ({
      title,
      state: pull?.mergedAt ? "merged" : state,
      branches: pull && plain(`${pull.headRef} into ${pull.baseRef}`),
      gates: gates.flatMap((one) => (one.suite.headSha === pull?.headSha ? [one.conclusion] : [])),
    })),
    markers: [...found.comments.values()].flatMap(({ issue: { number }, body }) =>
      (body.match(/<!-- quorum:.*? -->/g) ?? []).map((one) => `#${number} ${plain(one)}`),
    ),
  };
}

async function withApp() {
  const ground = await openGround();
  const chosen = await chooseModel({ answers: ground.book }, "1", null, ground.stop);
  const { forge, run, close } = await workOnForge({
    ...ground,
    ...chosen,
    name: "plaintable",
    fill: async ({ admin }, name) => {
      await admin.pushDirectory(name, library, "The library");
    },
    issue,
    seed: "1",
    test: null,
    spacingMs: 0,
    say: () => {},
  });
  onTestFinished(close);
  const isGreen = async () => (await stateOf(forge)).threads.at(-1)?.gates.at(-1) === "success";
  await until("the App's final gate", isGreen);
  await forge.admin.mergePull(repository, maintainer, run.final.number ?? 0);
  return forge;
}

describe("the Action", () => {
  it("ends as the App does, although one job is killed and one cancelled", async () => {
    const stage = await actionStage();
    await setUpAction(stage, bookKey);
    const [run, app] = await Promise.all([solveIssue(stage, issue), withApp()]);
    expect(stage.jobs()).toEqual([
      "issues.labeled success",
      "issue_comment.created killed",
      "schedule cancelled",
      "schedule success",
      "pull_request.opened success",
      "workflow_run.completed success",
      "pull_request.closed success",
      "issues.closed success",
    ]);
    expect(run?.phase.kind).toBe("done");
    const [mine, theirs] = [await stateOf(stage.forge), await stateOf(app)];
    expect(mine.threads.map(({ state }) => state).join(" ")).toBe("closed merged merged merged");
    // The Action's run asks for approval of its brief, for approval of CI, and for a review. The
    // App's may be merged before it asks.
    const asked = expect.stringContaining("#1 <!-- quorum:ask ");
    const shared = theirs.markers.filter((marker) => !marker.includes("quorum:ask"));
    // With the workflow's token, the gate that asked stays below the one that passed.
    const threads = theirs.threads.map((thread, i) =>
      i < 2 ? thread : { ...thread, gates: thread.gates.toSpliced(1, 0, "action_required") },
    );
    const onPull = expect.stringContaining("#4 <!-- quorum:ask ");
    expect(mine).toEqual({ ...theirs, threads, markers: [...shared, asked, onPull, asked] });
  });

  it("needs no approval of CI, and not the setting, with an App's token", async () => {
    const stage = await actionStage();
    const { admin, runner } = stage;
    const hook = { events: [], webhookUrl: null, webhookSecret: "" };
    const app = await admin.createApp({ slug: "helper", permissions, keys, ...hook });
    await admin.install("helper", [repository]);
    runner.setSecret(repository, secretNames.appId, String(app.appId));
    runner.setSecret(repository, secretNames.privateKey, app.privateKeyPem);
    await setUpAction(stage, bookKey, { usesApp: true });
    await stage.label("quorum:auto");
    await runner.settled();
    expect((await stage.runs()).map(({ phase }) => phase.kind)).toEqual(["review"]);
    expect(stage.jobs()).toContain("workflow_run.completed success");
    const { threads } = await stateOf(stage.forge);
    expect(threads.map(({ state, gates }) => `${state} ${gates.at(-1)}`).slice(1)).toEqual([
      "merged success",
      "merged success",
      "open success",
    ]);
    const opening = admin
      .requests()
      .filter((one) => one.status === 201 && one.path.endsWith("/pulls"));
    expect(opening.map(({ by }) => by)).toEqual(["helper", "helper", "helper"]);
  });
});
