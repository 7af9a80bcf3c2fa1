// Workspaces through the queue: an owner without a sandbox, and two workers that have one each.
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import type { OpenSandbox } from "../../../../src/adapters/sandbox/sandbox.ts";
import type { Sandbox } from "../../../../src/core/verify/sandbox-port.ts";
import { agentIn, workspaceContract } from "../../../contract/workspace.ts";
import { processesWith } from "../../sandbox/host.ts";
import { file } from "../../sandbox/job.ts";
import { isolates, opened } from "../../sandbox/opened.ts";
import { hasPostgres, needsPostgres, usePostgres } from "../stage.ts";
import { emptied, jobWorker, projectOf, treeOf, until, withQueues } from "./stage.ts";

const postgres = usePostgres(withQueues);

describe.skipIf(!hasPostgres || !isolates)(`a queued job${needsPostgres}`, () => {
  let machines: OpenSandbox[] = [];
  let workers: Awaited<ReturnType<typeof jobWorker>>[] = [];
  let sandbox: Sandbox;
  /** The index of the worker that got each job, and each release. */
  let [ran, released]: [number[], number[]] = [[], []];

  beforeAll(async () => {
    machines = [await opened({ slots: 1 }), await opened({ slots: 1 })];
  });
  afterAll(() => Promise.all(machines.map((machine) => machine.end())));
  beforeEach(async () => {
    const url = await postgres.create();
    [workers, ran, released] = [[], [], []];
    for (const [index, machine] of machines.entries()) {
      const run: Sandbox["run"] = (job) => (ran.push(index), machine.run(job));
      const release = (name: string) => (released.push(index), machine.release(name));
      workers.push(await jobWorker(url, { sandbox: { ...machine, run, release } }));
    }
    ({ sandbox } = await jobWorker(url));
  });

  // The other cases differ only in what happens inside the worker's own sandbox.
  workspaceContract(() => sandbox, true, [
    "reports contents",
    "makes the files equal to the tree",
    "keeps ignored files",
    "keeps nothing without a name",
    "runs commands one after the other",
    "runs setup once",
    "says what cannot be part of a solution",
    "follows a file that becomes a folder",
    "says why it cannot run a command",
  ]);

  it("waits for the worker that has its folder, which also gets the release", async () => {
    const base = treeOf({ a: "base\n" });
    const workspace = { name: "w", start: treeOf({ a: "start\n" }) };
    const agent = agentIn(sandbox, { a: "edit\n" }, { project: projectOf("a/a", base), workspace });
    expect((await agent.run("touch ~/h; git show HEAD:a")).output).toBe("start\n");
    for (let n = 0; n < 8; n += 1) expect((await agent.run("ls ~")).output).toBe("h\n");
    await sandbox.release?.("w");
    expect([new Set(ran).size, released]).toEqual([1, [ran[0]]]);
    for (const { db } of workers) await emptied(db);
  });

  it.each(["between two commands", "during one"])(
    "loses no edit with a worker %s",
    async (when) => {
      const agent = agentIn(sandbox, { a: "0\n" });
      await agent.run("echo 1 >> a; touch ~/h");
      const leave = async () => workers[ran[0] ?? -1]?.member.leave();
      if (when !== "during one") await leave();
      const next = agent.run("echo 2 >> a; if [ -e ~/h ]; then sleep $((42000 + 87)); fi");
      if (when === "during one") {
        await until(() => expect(processesWith("42087")).not.toEqual([]));
        await leave();
      }
      expect(await next).toMatchObject({ isNew: true, changes: { a: file("0\n1\n2\n") } });
      expect(await agent.run("true")).toMatchObject({ isNew: false });
    },
  );
});
