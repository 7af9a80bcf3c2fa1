// What runs inside is found inside, wherever on the host it lies and whoever may read it there.
import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, join } from "node:path";
import { describe, expect, it } from "vitest";
import { openStage } from "../../../src/adapters/sandbox/staging-folder.ts";
import { inFolder } from "./host.ts";
import { job, treeOf } from "./job.ts";
import { finished, isolates, needsBubblewrap, opened } from "./opened.ts";

const isRoot = process.getuid?.() === 0;

const npmProject = treeOf({
  "package.json": '{"scripts":{"test":"node test.js && node --version"}}',
  "test.js": "console.log('tested');",
});

describe.skipIf(!isolates)(`staging${needsBubblewrap}`, () => {
  it("runs a Node that lies below a 0700 folder, and npm with it", () =>
    inFolder(0o700, async (folder) => {
      const node = join(folder, ".nvm/versions/bin/node");
      mkdirSync(dirname(node), { recursive: true, mode: 0o700 });
      copyFileSync(realpathSync(process.execPath), node);
      chmodSync(node, 0o700);
      const sandbox = await opened({ slots: 1, node });
      const { output, code } = finished(await sandbox.run(job("npm test", { tree: npmProject })));
      await sandbox.close();
      expect([code, output.trim().split("\n").slice(-2)]).toEqual([0, ["tested", process.version]]);
    }));

  it("runs a Node that is a link in a node_modules/.bin", () =>
    inFolder(0o700, async (folder) => {
      const node = join(folder, "node_modules/.bin/node");
      mkdirSync(dirname(node), { recursive: true });
      symlinkSync(process.execPath, node);
      const sandbox = await opened({ slots: 1, node });
      expect(finished(await sandbox.run(job("node -v"))).output).toBe(`${process.version}\n`);
      await sandbox.close();
    }));

  it("works under a umask that hides files, and with a temporary folder that is closed", () =>
    inFolder(
      0o700,
      async () => {
        const old = process.umask(0o077);
        try {
          const sandbox = await opened({ slots: 1 });
          const tree = treeOf({ "a/b": "readable\n" });
          expect(finished(await sandbox.run(job("cat a/b", { tree }))).output).toBe("readable\n");
          await sandbox.close();
        } finally {
          process.umask(old);
        }
      },
      true,
    ));

  it("removes what a killed process left, and nothing that somebody still uses", () =>
    inFolder(
      0o755,
      async (folder) => {
        const living = openStage(null, folder);
        const orphans = ["stage-killed", "stage-reused"].map((name) => join(folder, name));
        const kept = ["stage-elsewhere", "stage-unclaimed", "other"].map((n) => join(folder, n));
        for (const made of [...orphans, ...kept])
          mkdirSync(join(made, "part"), { recursive: true });
        const mine = JSON.parse(readFileSync(join(living.folder, "owner"), "utf8"));
        const claim = (at: string | undefined, owner: object): void =>
          writeFileSync(join(at ?? "", "owner"), JSON.stringify({ ...mine, ...owner }));
        claim(orphans[0], { pid: 2 ** 22 + 1 });
        claim(orphans[1], { started: "1" });
        claim(kept[0], { pid: 2 ** 22 + 1, namespace: "pid:[1]" });
        const next = openStage(null, folder);
        // The removal of a large one would hold up the whole process.
        expect(orphans.filter((one) => existsSync(one))).toEqual(orphans);
        const names = [living.folder, next.folder, ...kept].map((path) => basename(path));
        await expect.poll(() => new Set(readdirSync(folder))).toEqual(new Set(names));
      },
      true,
    ));

  it.skipIf(!isRoot)("lets nobody but root and the dropped uid into the stage", async () => {
    const stage = openStage(60_600, process.execPath);
    const { mode, uid, gid } = statSync(stage.folder);
    await stage.close();
    expect([mode & 0o777, uid, gid]).toEqual([0o710, 0, 60_600]);
  });
});
