// The App on a file system of 16 MiB that fills up.
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, rmSync, statfsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, it, onTestFinished } from "vitest";
import { bare } from "../cli/quorum.ts";
import { name, stage, tearDown } from "../cli/verbs/app.ts";
import { top } from "../tidy/source.ts";
import { until } from "../until.ts";
import { quickPace, withoutSandbox } from "./quick.ts";

afterEach(tearDown);
const mounts = spawnSync("unshare", ["-rm", "true"]).status === 0;
const skipped = mounts ? "" : " (skipped: no user namespaces)";

it.runIf(mounts)(
  `refuses new runs until there is room, and continues open ones${skipped}`,
  async () => {
    const { forge, issue, env, dir } = await stage();
    const { admin } = forge;
    mkdirSync(env.QUORUM_DATA);
    const script = 'mount -t tmpfs -o size=16m tmpfs "$QUORUM_DATA" && exec "$@" start';
    const command = ["-rm", "sh", "-c", script, "sh", process.execPath, join(top, "bin/quorum.js")];
    const variables = { ...bare, ...env, ...quickPace, ...withoutSandbox };
    const app = spawn("unshare", command, { cwd: dir, env: variables });
    const closed = once(app, "close");
    onTestFinished(async () => {
      app.kill("SIGKILL");
      await closed;
    });
    let log = "";
    app.stdout.on("data", (text: Buffer) => (log += text.toString()));
    const says = (number: number, words: string) =>
      until(words, async () => (await admin.comments(name, number)).join().includes(words));
    await until("it listens", () => log.includes("Quorum listens"));
    await admin.labelIssue(name, "octo", issue, "quorum");
    await says(issue, "quorum:status");

    const disk = `/proc/${app.pid}/root${env.QUORUM_DATA}`;
    const { bavail, bsize } = statfsSync(disk);
    writeFileSync(join(disk, "filler"), Buffer.alloc(bavail * bsize - 1_500_000));
    const second = await admin.createIssue(name, "octo", { title: "Add c", body: "Export c = 3." });
    await admin.labelIssue(name, "octo", second, "quorum");
    await says(second, "low on storage");
    await admin.comment(name, "octo", issue, "/quorum stop");
    await says(issue, "topped by");
    expect(await admin.comments(name, second)).toHaveLength(1);
    expect(log).toContain("storage is low: new runs are refused");

    rmSync(join(disk, "filler"));
    await admin.comment(name, "octo", second, "/quorum run");
    await says(second, "quorum:status");
    expect(log).toContain("storage has room again");
    expect(log).not.toContain("cannot be written");
  },
);
