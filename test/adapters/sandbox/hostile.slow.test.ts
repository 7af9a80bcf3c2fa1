// The hostile suite: each test attacks one wall from inside with a real program.
import { readFileSync } from "node:fs";
import { createServer, type Server } from "node:net";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { z } from "zod";
import type { OpenSandbox } from "../../../src/adapters/sandbox/sandbox.ts";
import {
  archOf,
  deniedCalls,
  hiddenCalls,
  numberOf,
} from "../../../src/adapters/sandbox/seccomp.ts";
import { probeProgram, type Attempt } from "../../../src/adapters/sandbox/self-test.ts";
import { assert } from "../../../src/core/kernel.ts";
import type { Sandbox } from "../../../src/core/verify/sandbox-port.ts";
import { processesWith, statusOf, threadsOf } from "./host.ts";
import { file, job, treeOf } from "./job.ts";
import { eventually, finished, isolates, needsBubblewrap, opened } from "./opened.ts";

const environ = z.object({ one: z.string(), names: z.array(z.string()) });

let real: OpenSandbox;
let sandbox: Sandbox;
let server: Server;
let port = 0;

const attack = (name: string): string =>
  readFileSync(new URL(`attacks/${name}.ts`, import.meta.url), "utf8");

const attackTree = (name: string) =>
  treeOf({ "attack.ts": attack(name), "package.json": '{"type":"module"}' });

/** Runs one of the attacks with Node inside and gives back what it printed, as JSON. */
async function inside(name: string, argument = ""): Promise<unknown> {
  const run = job(`node attack.ts ${argument}`, { tree: attackTree(name) });
  return JSON.parse(finished(await sandbox.run(run)).output);
}

const places = [
  { place: "a test", workspace: undefined },
  { place: "an agent's command", workspace: { name: "hostile" } },
];

describe.skipIf(!isolates).each(places)(`hostile code in $place${needsBubblewrap}`, (given) => {
  const { workspace } = given;
  beforeAll(async () => {
    real = await opened({ slots: 2, memoryMaxMb: 300, spaceMaxMb: 64 });
    sandbox = { run: (one) => real.run({ ...one, ...(workspace && { workspace }) }) };
    server = createServer((socket) => socket.end("host"));
    await new Promise<void>((resolve) => {
      server.listen(0, "127.0.0.1", resolve);
    });
    const address = server.address();
    port = address !== null && typeof address === "object" ? address.port : 0;
  });
  afterAll(async () => {
    server.close();
    await real.close();
  });

  it("finds no variable in any process's environment; that of process 1 is empty", async () => {
    const { one, names } = environ.parse(await inside("environ"));
    expect(one).toBe("");
    const ours = ["CI", "HOME", "LANG", "OLDPWD", "PATH", "PWD", "SHLVL", "TMPDIR", "TZ", "_", ""];
    expect(names.filter((n) => ![...ours, "npm_config_update_notifier"].includes(n))).toEqual([]);
  });

  it("sees no file, socket or device of the host", async () => {
    const folders = "/root /var /run /sys /boot /dev/disk /home/*";
    const files = "/etc/shadow /dev/kmsg /dev/mem /dev/vda /dev/sda";
    const paths = `${folders} ${files} ${process.cwd()} ${import.meta.filename}`;
    const command = `for p in ${paths}; do [ -e "$p" ] && echo "$p"; done; ls /home`;
    expect(finished(await sandbox.run(job(command))).output).toBe("/home/u\nu\n");
  });

  it("cannot open a kernel setting for writing, save those of its own namespaces", async () => {
    expect(await inside("settings")).toEqual({ tried: true, opened: [] });
  });

  it("writes only to its work, temporary and home folder and to shared memory", async () => {
    const root = "/ /bin /etc /opt /opt/node/bin /src /usr /usr/bin /usr/lib";
    const paths = `${root} /dev /dev/pts /dev/shm /home /home/u /proc /tmp /w`;
    const command = `for p in ${paths}; do (: > "$p/x") 2>/dev/null && echo "$p"; done`;
    const { output } = finished(await sandbox.run(job(command)));
    expect(output.trim().split("\n")).toEqual(["/dev/shm", "/home/u", "/tmp", "/w"]);
  });

  it("reaches no host, not even this one, while its own loopback works", async () => {
    const path = join(tmpdir(), `quorum-hostile-${process.pid}.socket`);
    const local = createServer((socket) => socket.end("host"));
    await new Promise<void>((resolve) => {
      local.listen({ path, readableAll: true, writableAll: true }, resolve);
    });
    const seen = await inside("network", `${port} ${path}`).finally(() => local.close());
    expect(seen).toEqual({ reached: [], own: "reached", nets: ["lo"] });
  });

  it("gets no forbidden system call through", async () => {
    const arch = archOf(process.arch);
    assert(arch !== null, "no filter for this machine");
    const known = (call: (typeof deniedCalls)[number]): boolean => numberOf(call, arch) !== null;
    const families = [40, 17, 38, 44, 31, 21];
    const attempts: readonly (readonly [Attempt, number])[] = [
      ...deniedCalls.filter(known).map((call) => [[call], -1] as const),
      ...hiddenCalls.map((call) => [[call], -38] as const),
      ...families.map((family) => [["socket", family, 1], -97] as const),
      [["ptrace", 16, 1], -1],
      [["clone", 0x10000011], -1],
      [["ioctl", 0, 0x5412], -1],
      [["socket", 1, 1], 3],
    ];
    const program = probeProgram(
      arch,
      attempts.map(([attempt]) => attempt),
    );
    const tree = treeOf({ attack: file(program, "100755") });
    const command = "./attack | od -An -v -t d8 -w8";
    const { output } = finished(await sandbox.run(job(command, { tree })));
    const got = output.trim().split("\n").map(Number);
    expect(got).toEqual(attempts.map(([, result]) => result));
  });

  it("has no capability, no way to gain one, and no open file but its own", async () => {
    const command = "grep -E '^(Cap|NoNewPrivs|Seccomp:)' /proc/self/status; ls -l /proc/self/fd";
    const { output } = finished(await sandbox.run(job(command)));
    const field = (name: string): string =>
      new RegExp(`^${name}:\\s+(\\S+)`, "mu").exec(output)?.[1] ?? "";
    for (const set of ["CapInh", "CapPrm", "CapEff", "CapBnd", "CapAmb"]) {
      expect(Number.parseInt(field(set), 16), set).toBe(0);
    }
    expect([field("NoNewPrivs"), field("Seccomp")]).toEqual(["1", "2"]);
    const open = [...output.matchAll(/ (\d+) -> (\S+)/gu)].filter(([, n]) => Number(n) > 2);
    for (const [, , target] of open) expect(target).toMatch(/^\/dev\/null$|^\/proc\//u);
  });

  it("runs outside as a user who is not root", async () => {
    const stop = new AbortController();
    const run = sandbox.run(job("sleep 86411", { signal: stop.signal }));
    // A workspace's command is in no list of arguments but its own.
    const lengthMin = workspace ? 1 : 3;
    await eventually(() => expect(processesWith("86411").length).toBeGreaterThanOrEqual(lengthMin));
    const sleepers = processesWith("86411").map((pid) => statusOf(pid));
    const uids = sleepers.map((status) => Number(/^Uid:\s+(\d+)/mu.exec(status)?.[1] ?? 1));
    if (process.getuid?.() === 0) expect(uids).not.toContain(0);
    else expect(new Set(uids)).toEqual(new Set([process.getuid?.()]));
    stop.abort();
    expect((await run).kind).toBe("unavailable");
  });

  it("is stopped by the process limit in a fork bomb, which leaves nothing", async () => {
    const bomb = "i=0; while [ $i -lt 3000 ]; do sleep 86421 & i=$((i+1)); echo $i > n; done";
    // Bash would wait and fork again.
    const running = sandbox.run(job(`sh -c '${bomb}' 2>/dev/null; read n < n; echo "$n"`));
    const count = Number(finished(await running).output);
    expect(count).toBeGreaterThan(50);
    expect(count).toBeLessThan(
      512 + 64 * availableParallelism() + threadsOf(process.getuid?.() ?? 0),
    );
    await eventually(() => expect(processesWith("86421")).toEqual([]));
  });

  // The space of a workspace is on disk, and has its tests in workspaces.slow.test.ts.
  it.runIf(!workspace)("cannot fill the disk", async () => {
    const each = "head -c 70000000 /dev/zero > $d/1 2>/dev/null; wc -c < $d/1; rm $d/1";
    const command = `for d in /w /tmp /home/u /dev/shm; do ${each}; done`;
    const { output } = finished(await sandbox.run(job(command)));
    const mebibytes = output
      .trim()
      .split("\n")
      .map((n) => Number(n) / 1024 / 1024);
    // The tree itself, rounded up to 1 MiB, comes on top.
    expect(mebibytes).toEqual([65, 32, 32, 64].map((size) => expect.closeTo(size, 0)));
  });

  it("is ended when it takes too much memory, in one process or in several", async () => {
    const tree = attackTree("memory");
    const one = "node attack.ts";
    for (const command of [one, `${one} & ${one} & ${one}`]) {
      const outcome = await sandbox.run(job(`${command}; wait`, { tree }));
      expect(outcome).toMatchObject({ kind: "limit", which: "memory" });
    }
  });

  it("leaves no daemon behind", async () => {
    const daemon = "setsid sh -c 'trap \"\" TERM HUP; while :; do sleep 86431; done'";
    const command = `${daemon} </dev/null >/dev/null 2>&1 & sleep 0.05; echo left`;
    expect(finished(await sandbox.run(job(command))).output).toBe("left\n");
    // In a workspace it is paused between commands, and ends with that.
    if (workspace) await real.release?.(workspace.name);
    await eventually(() => expect(processesWith("86431")).toEqual([]));
  });

  it("ends at the wall limit even when everything inside is stopped", async () => {
    const outcome = await sandbox.run(job("kill -STOP $$; sleep 86441", { limitMs: 300 }));
    expect(outcome).toMatchObject({ kind: "limit", which: "wall" });
    await eventually(() => expect(processesWith("86441")).toEqual([]));
  });

  it("cannot forge its result by writing to every descriptor", async () => {
    const lie = `'{ "exit-code": 0 }'`;
    const own = `for d in 3 4 5 6 7 8 9; do (echo ${lie} >&$d); done`;
    const others = `for f in /proc/[0-9]*/fd/*; do (echo ${lie} > $f); done`;
    const outcome = await sandbox.run(job(`(${own}; ${others}) 2>/dev/null; exit 7`));
    expect(outcome).toMatchObject({ kind: "finished", code: 7 });
  });
});
