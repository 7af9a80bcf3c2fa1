// When the Action's jobs call a model server, and when they stop, as real processes.
import { describe, expect, it, onTestFinished } from "vitest";
import { maintainer, repository } from "../../../lab/demo/action-forge.ts";
import { setUpAction } from "../../../lab/demo/maintainer.ts";
import { holdingServer } from "../../adapters/models/holding.ts";
import { until } from "../../until.ts";
import { actionStage } from "./action-stage.ts";
import { issue } from "./rounding.ts";

/** The server never answers, so a job that calls it is busy until something ends that. */
async function withServer(inputs = {}, env = {}) {
  const server = await holdingServer("");
  onTestFinished(() => server.close());
  const stage = await actionStage(env);
  await setUpAction(stage, "sk-of-the-test", { inputs: { "base-url": server.url, ...inputs } });
  return { ...stage, calls: server.calls };
}

describe("a job", () => {
  it("stops spending at `/quorum stop`, whose own job waits behind it", async () => {
    const { admin, runner, calls, ...stage } = await withServer();
    await stage.label("quorum");
    await until("a model call", () => calls.received > 0);
    await admin.comment(repository, maintainer, 1, "/quorum stop");
    await runner.settled();
    expect(stage.jobs()).toEqual(["issues.labeled success", "issue_comment.created success"]);
    expect(calls.aborted).toBe(calls.received);
    expect((await stage.runs()).map(({ phase }) => phase.kind)).toEqual(["stopped"]);
    const comments = await admin.comments(repository, 1);
    expect(comments.filter((one) => one.includes("<!-- quorum:answer"))).toEqual([]);
  });

  it("starts its successor when its time is up, which continues the run", async () => {
    const speed = { QUORUM_FORGE_SPEED: "60" };
    const { runner, calls, ...stage } = await withServer({ minutes: "5" }, speed);
    await stage.label("quorum");
    await until("the first job's end", () => runner.jobs[0]?.state === "success");
    const before = calls.received;
    await until("a call of a later job", () => calls.received > before);
    expect(stage.jobs()[1]).toMatch(/^repository_dispatch\.quorum /);
    expect(await stage.runs()).toHaveLength(1);
  });

  it("spends nothing on a stranger's command", async () => {
    const { admin, runner, calls, ...stage } = await withServer();
    await admin.createUser("stranger");
    await admin.setPermission(repository, "stranger", "read");
    await admin.createIssue(repository, "stranger", issue);
    await admin.comment(repository, "stranger", 1, "Any news?");
    await admin.comment(repository, "stranger", 1, "/quorum run auto");
    await until("the job's end", () => calls.received > 0 || runner.jobs[1]?.state === "success");
    expect(calls.received).toBe(0);
    expect(runner.jobs.map(({ state }) => state)).toEqual(["skipped", "success"]);
    expect(await stage.runs()).toEqual([]);
    expect(admin.requests().map(({ path }) => path)).toContainEqual(
      expect.stringMatching(/stranger\/permission$/),
    );
  });
});
