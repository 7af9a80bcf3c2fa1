// Layers behave the same as overlays and, where those cannot be mounted, as copies.
import { chmodSync, mkdtempSync, readFileSync, rmSync, statSync, symlinkSync } from "node:fs";
import { release, tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { findTools, systemFolders } from "../../../src/adapters/sandbox/find-tools.ts";
import type { OpenSandbox } from "../../../src/adapters/sandbox/sandbox.ts";
import { archOf } from "../../../src/adapters/sandbox/seccomp.ts";
import { selfTest } from "../../../src/adapters/sandbox/self-test.ts";
import { assert } from "../../../src/core/kernel.ts";
import type { SandboxJob } from "../../../src/core/verify/sandbox-port.ts";
import { write } from "../../cli/halves.ts";
import { agentIn } from "../../contract/workspace.ts";
import { processesWith } from "./host.ts";
import { file, job, projectWith, treeOf } from "./job.ts";
import { eventually, finished, isolates, needsBubblewrap, opened } from "./opened.ts";

const base = { kept: "1\n", changed: "1\n", deleted: "1\n", link: file("kept", "120000") };
const project = projectWith(treeOf(base));
const hasOverlays = release().localeCompare("6.6", "en", { numeric: true }) >= 0;

describe.skipIf(!isolates).each(["overlayfs", "tmpfs"])(
  `layers on %s${needsBubblewrap}`,
  (kind) => {
    let folder = "";
    let sandbox: OpenSandbox;
    const run = (one: SandboxJob) => sandbox.run({ ...one, project });
    const printed = async (command: string, files = {}) =>
      finished(await run(job(command, { tree: treeOf(files) }))).output;

    beforeAll(async () => {
      const tools = findTools(systemFolders);
      assert(tools.ok, "no tools");
      folder = mkdtempSync(join(tmpdir(), "layers, a:b-"));
      write(folder, {
        bwrap: `#!/bin/sh\n[ "$1" = --args ] && exec ${tools.value.bwrap} "$@"`,
        "node_modules/a/open": "open\n",
        "node_modules/a/closed": "closed\n",
      });
      for (const name of [".", "bwrap"]) chmodSync(join(folder, name), 0o755);
      chmodSync(join(folder, "node_modules/a/closed"), 0o600);
      symlinkSync(join(folder, "own"), join(folder, "node_modules/own"));
      const installed = [
        { language: "javascript", folders: ["node_modules"], summary: "", inputs: [] },
      ] as const;
      sandbox = await opened({
        local: { path: folder, origin: null, installed, read: () => null },
        toolFolders: [...(kind === "tmpfs" ? [folder] : []), ...systemFolders],
        spaceMaxMb: 16,
        memoryMaxMb: 200,
      });
    });
    afterAll(async () => {
      await sandbox.close();
      rmSync(folder, { recursive: true });
    });

    it.skipIf(!hasOverlays)("use that file system", async () => {
      expect(await printed("stat -fc %T . ~")).toBe(`${kind}\n${kind}\n`);
    });

    it("can be changed by a job, for that job only", async () => {
      const command = "cd node_modules; echo more >> a/open; cat a/*; rm -r a; mkdir a; ls a";
      expect(await printed(command)).toBe("closed\nopen\nmore\n");
      expect(await printed(command)).toBe("closed\nopen\nmore\n");
      const original = join(folder, "node_modules/a/open");
      expect(readFileSync(original, "utf8")).toBe("open\n");
      expect(statSync(original).uid).toBe(process.getuid?.());
    });

    it("lie below the tree, and link to its packages", async () => {
      const files = { "node_modules/a/open": "tree\n", "own/b": "own\n" };
      expect(await printed("cat node_modules/*/*", files)).toBe("closed\ntree\nown\n");
    });

    it("come with a .git that shows the change", async () => {
      const files = { kept: base.kept, link: base.link, changed: "2\n", added: "" };
      const output = await printed("git rev-parse --show-toplevel; git status -s", files);
      expect(output).toBe("/w\n M changed\n D deleted\n?? added\n");
    });

    it("limit what is written, but not the size of the tree", async () => {
      const fill = "for d in . ~; do head -c 20M /dev/zero > $d/x; done 2>&1 | grep -c 'No space'";
      const files = { large: file(new Uint8Array(70_000_000)) };
      expect(await printed(`wc -c < large; ${fill}`, files)).toBe("70000000\n2\n");
    });

    it("keep the limits on time and memory, and leave no process", async () => {
      const slow = job("setsid sleep 86451 & sleep 86451", { limitMs: 500 });
      expect(await run(slow)).toMatchObject({ which: "wall" });
      await eventually(() => expect(processesWith("86451")).toEqual([]));
      const large = job("node -e 'b = Buffer.alloc(3e8, 1); setInterval(() => b, 99)'");
      expect(await run(large)).toMatchObject({ which: "memory" });
    });

    it("can be changed in a workspace, for that workspace only and without a report", async () => {
      const [one, other] = [
        agentIn(sandbox, base, { project }),
        agentIn(sandbox, base, { project }),
      ];
      const first = await one.run(`
        stat -fc %T . | grep -c overlay; cd node_modules; echo more >> a/open; rm a/closed
        mkdir b; : > b/new; cd ..; echo '!node_modules' > .gitignore; git mv kept moved`);
      expect(Object.keys(first.changes)).toEqual([".gitignore", "kept", "moved"]);
      if (hasOverlays && kind === "overlayfs") expect(first.output).toBe("1\n");
      one.edit({ changed: "edited\n" });
      const show = "cat node_modules/a/* changed";
      expect((await one.run(show)).output).toBe("open\nmore\nedited\n");
      expect((await other.run(show)).output).toBe("closed\nopen\n1\n");
      expect(readFileSync(join(folder, "node_modules/a/open"), "utf8")).toBe("open\n");
    });

    it("pass the self-test in a workspace", async () => {
      const inWorkspace = { run: (one: SandboxJob) => run({ ...one, workspace: { name: null } }) };
      expect(await selfTest(inWorkspace, archOf(process.arch) ?? "x64", folder)).toBeNull();
    });

    it("pass the self-test", async () => {
      expect(await selfTest({ run }, archOf(process.arch) ?? "x64", folder)).toBeNull();
    });
  },
);
