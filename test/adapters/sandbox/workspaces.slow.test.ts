// Workspaces beyond the port's contract: git, the disk, links to the host, and the life of folders.
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { keptStorage } from "../../../src/adapters/sandbox/overlay-or-copy.ts";
import { combineProvisions } from "../../../src/adapters/sandbox/provision.ts";
import type { OpenSandbox } from "../../../src/adapters/sandbox/sandbox.ts";
import { openWorkspaces } from "../../../src/adapters/sandbox/workspaces/workspaces.ts";
import { agentIn } from "../../contract/workspace.ts";
import { inFolder, processesWith, statusOf } from "./host.ts";
import { file, job, projectWith, treeOf } from "./job.ts";
import { eventually, isolates, needsBubblewrap, opened } from "./opened.ts";

const server = `const fs = require("node:fs");
  require("node:http")
    .createServer(({ url }, reply) =>
      fs.readFile("site" + url, (_, it) => reply.end(it ?? "missing")))
    .listen(8000, () => fs.writeFileSync("/tmp/up", ""));`;

const waker = `#include <signal.h>
  #include <time.h>
  #include <unistd.h>
  void ignore(int number) {}
  int main(void) {
    signal(SIGCONT, ignore);
    struct sigevent event = { .sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGCONT };
    // Seldom, so that it does not wake while its own command is still ending.
    struct itimerspec period = { { 3, 0 }, { 3, 0 } };
    timer_t timer;
    timer_create(CLOCK_MONOTONIC, &event, &timer);
    timer_settime(timer, 0, &period, 0);
    for (;;) usleep(1000);
  }`;

describe.skipIf(!isolates)(`a workspace${needsBubblewrap}`, { timeout: 180_000 }, () => {
  let sandbox: OpenSandbox;
  beforeAll(async () => {
    sandbox = await opened({ slots: 1, spaceMaxMb: 16, generated: treeOf({ "gen/v.py": "1" }) });
  });
  afterAll(() => sandbox.close());

  it("shows the agent's edits in git, and not what setup rewrites", async () => {
    const files = { AUTHORS: "old\n", a: "old\n" };
    const project = { ...projectWith(treeOf(files)), id: "a/rewritten" };
    const setup = "echo built | tee AUTHORS >> a";
    const workspace = { name: "rewritten", start: treeOf(files) };
    const agent = agentIn(sandbox, { ...files, a: "edit\n" }, { project, workspace, setup });
    expect((await agent.run("git status -s -uno")).output).toBe(" M a\n");
  });

  it("has a git whose HEAD is the tree before the agent's first edit", async () => {
    const project = projectWith(treeOf({ a: "base\n", b: "b\n", gone: "" }));
    const files = { a: "start\n", b: "b\n", added: "needle\n" };
    const workspace = { name: "git", start: treeOf(files) };
    const agent = agentIn(sandbox, { ...files, a: "edit\n" }, { project, workspace });
    const first = await agent.run(`
      git status -s -uno; git diff | tail -2; git grep -l needle; git log --format=%s`);
    expect(first.output).toBe(" M a\n-start\n+edit\nadded\nEarlier work\nBase\n");
    expect((await agent.run("git stash -q")).changes).toEqual({ a: file("start\n") });
    expect((await agent.run("git stash pop -q")).changes).toEqual({ a: file("edit\n") });
    const moved = await agent.run("git checkout -- a && git mv b c && git commit -qm c");
    expect([moved.output, moved.changes]).toEqual([
      "",
      { a: file("start\n"), b: null, c: file("b\n") },
    ]);
  });

  it.runIf(existsSync("/usr/bin/python3"))("runs python, and never stale bytecode", async () => {
    const agent = agentIn(sandbox);
    for (const value of [1, 2, 3]) {
      agent.edit({ "m.py": `x = ${value}\n` });
      const { output, changes } = await agent.run("python -c 'import m; print(m.x)'");
      expect([output, changes]).toEqual([`${value}\n`, {}]);
    }
  });

  it.each([
    "(echo begun; sleep 600) 2>&1 | grep b | tail -5; echo later",
    "echo begun; tail -f /dev/null | cat",
    ...(existsSync("/usr/bin/python3")
      ? ["python3 -u - <<E | head\nimport time\nprint('begun')\ntime.sleep(600)\nE"]
      : []),
  ])("returns the output so far at the time limit of %j", async (command) => {
    const outcome = await agentIn(sandbox).run(command, { limitMs: 3000 });
    expect(outcome).toMatchObject({ kind: "limit", which: "wall", output: "begun\n" });
  });

  it("reports neither generated files nor changes to a submodule or an LFS file", async () => {
    const agent = agentIn(sandbox, {
      sub: { mode: "160000", content: "a".repeat(40), submodule: treeOf({ inner: "1" }) },
      big: { mode: "100644", content: "oid", lfs: Uint8Array.of(49) },
    });
    const first = await agent.run("echo 2 | tee gen/v.py sub/inner sub/new big");
    expect([first.changes, Object.keys(first.leftOut)]).toEqual([
      {},
      ["big", "sub/inner", "sub/new"],
    ]);
    expect((await agent.run("cat sub/inner big")).output).toBe("11");
  });

  it.each([
    ["bytes", "head -c 40M /dev/zero > /tmp/x"],
    ["empty files", "mkdir ~/x; cd ~/x; seq 9000 | xargs touch"],
  ])("ends a command that writes too many %s, and keeps its edits", async (_, fill) => {
    const agent = agentIn(sandbox);
    const first = await agent.run(`echo 1 > a; echo begun; ${fill}; sleep 600`);
    expect(first).toMatchObject({ kind: "finished", code: 137, changes: { a: file("1\n") } });
    expect(first.output).toMatch(/^begun\n.*wrote too much.*32 MiB/su);
    expect(await agent.run("cat a; ls -A ~ /tmp | grep x")).toMatchObject({
      output: "1\n",
      isNew: true,
    });
  });

  it("counts the space of all its commands together", async () => {
    const agent = agentIn(sandbox);
    expect((await agent.run("head -c 20M /dev/zero > ~/1")).output).toBe("");
    expect((await agent.run("head -c 20M /dev/zero > ~/2")).output).toContain("32 MiB");
  });

  it("neither reads nor writes through a link to the host", async () => {
    await inFolder(0o777, async (host) => {
      for (const name of ["a", "b"]) writeFileSync(join(host, name), "host");
      const agent = agentIn(sandbox, { "d/a": "1", "d/b": "1", f: "1" });
      const before = agent.tree;
      const first = await agent.run(`rm -r d f; ln -s ${host} d; ln -s ${host}/a f`);
      expect(first.changes).toEqual({ "d/a": null, "d/b": null });
      agent.tree = before;
      agent.edit({ "d/a": "2", f: "3" });
      expect((await agent.run("cat d/a d/b f")).output).toBe("213");

      // What setup does is not synced, so the tree's files still seem to lie below this link.
      const setup = `rm -r d; ln -s ${host} d`;
      const other = agentIn(sandbox, { "d/a": "1", "d/b": "1" }, { setup });
      await other.run("true");
      other.tree = treeOf({ "d/b": "2" });
      expect((await other.run("cat d/*")).output).toBe("2");
      expect(["a", "b"].map((name) => readFileSync(join(host, name), "utf8"))).toEqual([
        "host",
        "host",
      ]);
    });
  });

  it("pauses what a command leaves running, which then holds no slot", async () => {
    const agent = agentIn(sandbox);
    const writer = "setsid sh -c 'while :; do echo 53197 >> /tmp/log; done' >/dev/null 2>&1";
    await agent.run(`${writer} & until [ -s /tmp/log ]; do :; done`);
    const states = () =>
      processesWith("53197").map((pid) => /State:\s+(\w)/u.exec(statusOf(pid))?.[1]);
    await eventually(() => expect(new Set(states())).toEqual(new Set("T")));
    expect(sandbox.running).toBe(0);
    await sandbox.release(agent.name);
    expect(processesWith("53197")).toEqual([]);
  });

  it("keeps a server up between commands, which serves the agent's later edits", async () => {
    const agent = agentIn(sandbox, { "site/a": "1", "site/b": "1", "serve.cjs": server });
    const ask = (name: string) => `node -e 'fetch("http://localhost:8000/${name}")
      .then((reply) => reply.text()).then(console.log)'`;
    const first = await agent.run("node serve.cjs & until [ -e /tmp/up ]; do :; done; exit 3");
    expect(first).toMatchObject({ code: 3, output: "" });
    agent.tree = treeOf({ "site/a": "2", "site/new/c": "3", "serve.cjs": server });
    const second = await agent.run(`${["a", "b", "new/c"].map(ask).join("; ")}; echo 4 > d`);
    expect([second.output, second.changes]).toEqual(["2\nmissing\n3\n", { d: file("4\n") }]);
    const restart = "pkill -f serve.cjs; rm /tmp/up; node serve.cjs & until [ -e /tmp/up ]";
    expect((await agent.run(`${restart}; do :; done; ${ask("a")}`)).output).toBe("2\n");
    await sandbox.release(agent.name);
  });

  it.runIf(existsSync("/usr/bin/cc"))("ends paused processes if one wakes itself", async () => {
    const files = { "wake.c": waker };
    const agent = agentIn(sandbox, files, { project: projectWith(treeOf(files)) });
    await agent.run("cc -o /tmp/wake53198 wake.c && { /tmp/wake53198 & sleep 0.2; }");
    await eventually(() => expect(processesWith("wake53198")).toEqual([]));
    expect((await agent.run("echo on")).output).toBe(
      "[The processes that earlier commands left running have ended.]\non\n",
    );
  });

  it("keeps the processes of only the four latest workspaces", async () => {
    const agents = [0, 1, 2, 3, 4].map(() => agentIn(sandbox));
    for (const [i, agent] of agents.entries())
      await agent.run(`sleep $((53200 + ${i})) & sleep .1`);
    const alive = agents.map((_, i) => processesWith(`5320${i}`).length > 0);
    expect(alive).toEqual([false, true, true, true, true]);
    for (const { name } of agents) await sandbox.release(name);
  });

  it("begins anew after a job that was aborted halfway", async () => {
    const [agent, stop] = [agentIn(sandbox, { a: "1" }), new AbortController()];
    const more = { tree: agent.tree, workspace: { name: agent.name }, signal: stop.signal };
    const running = sandbox.run(job("echo 2 > a; sleep $((53100 + 11))", more));
    await eventually(() => expect(processesWith("53111")).not.toEqual([]));
    stop.abort();
    expect(await running).toMatchObject({ kind: "unavailable" });
    expect(await agent.run("cat a")).toMatchObject({ output: "1", isNew: true });
  });
});

it("a link on the way to a mount point is removed before the next command", async () => {
  await inFolder(0o755, async (top) => {
    mkdirSync(join(top, "tmp/tools"), { recursive: true });
    symlinkSync(top, join(top, "tmp/tools/python"));
    keptStorage(
      top,
      { top, layers: "none" },
      combineProvisions({ mounts: [{ from: top, at: "/tmp/tools/python/3" }] }),
    );
    expect(readdirSync(join(top, "tmp/tools"))).toEqual([]);
  });
});

describe("folders that are never released", () => {
  const wide = { foldersMax: 9, sharesMax: 9, idleMaxMs: 3_600_000 };
  const open = (top: string, bounds: Partial<typeof wide>) => {
    const site = {
      newFolder: () => mkdtempSync(join(top, "w-")),
      launch: async () => ({ kind: "finished", code: 0, output: "", ms: 1 }) as const,
      canOverlay: async () => false,
      owner: null,
      memoryMaxMb: 1024,
      generated: treeOf({ data: "x".repeat(900_000) }),
      spaceMaxMb: 1,
    };
    const workspaces = openWorkspaces(site, { ...wide, ...bounds });
    const run = (one: ReturnType<typeof job>) => workspaces.run(one, combineProvisions());
    return { workspaces, agents: [1, 2, 3].map(() => agentIn({ run })) };
  };

  it.each([{ foldersMax: 2 }, { sharesMax: 1 }])(
    "give way, oldest first, at %o",
    async (bounds) => {
      await inFolder(0o755, async (top) => {
        const { workspaces, agents } = open(top, bounds);
        const areNew = [];
        for (const index of [0, 1, 0, 2, 0, 1]) areNew.push((await agents[index]?.run(""))?.isNew);
        expect([areNew, readdirSync(top).length]).toEqual([
          [true, true, false, true, false, true],
          2,
        ]);
        await workspaces.close();
        expect(readdirSync(top)).toEqual([]);
      });
    },
  );

  it("are removed once they have been idle for long", async () => {
    await inFolder(0o755, async (top) => {
      await open(top, { idleMaxMs: 1 }).agents[0]?.run("");
      await eventually(() => expect(readdirSync(top)).toEqual([]));
    });
  });
});
