// What every Sandbox does with the jobs of a workspace.
import { randomUUID } from "node:crypto";
import { expect, it } from "vitest";
import { assert } from "../../src/core/kernel.ts";
import { withChanges, type Entry } from "../../src/core/tree.ts";
import type { Sandbox, SandboxJob } from "../../src/core/verify/sandbox-port.ts";
import { processesWith } from "../adapters/sandbox/host.ts";
import { file, job, treeOf } from "../adapters/sandbox/job.ts";
import { eventually } from "../adapters/sandbox/opened.ts";

/** An agent, which adds the changes of each command to its tree as the engine does. */
export function agentIn(
  sandbox: Sandbox,
  files: Readonly<Record<string, string | Entry>> = {},
  shared: Partial<SandboxJob> = {},
) {
  const agent = {
    name: randomUUID(),
    tree: treeOf(files),
    edit(edits: Readonly<Record<string, string | Entry>>): void {
      agent.tree = new Map([...agent.tree, ...treeOf(edits)]);
    },
    async run(command: string, more: Partial<SandboxJob> = {}) {
      const own = { tree: agent.tree, workspace: { name: agent.name }, limitMs: 120_000 };
      const outcome = await sandbox.run(job(command, { ...own, ...shared, ...more }));
      assert(outcome.kind !== "unavailable", JSON.stringify(outcome));
      assert(outcome.files !== undefined, "a workspace's job reports its files");
      const { changes, leftOut, isNew } = outcome.files;
      agent.tree = withChanges(agent.tree, changes);
      return {
        ...outcome,
        isNew,
        changes: Object.fromEntries(changes.map(({ path, entry }) => [path, entry])),
        leftOut: Object.fromEntries(leftOut.map(({ path, cause }) => [path, cause])),
      };
    },
    release: async () => sandbox.release?.(agent.name),
  };
  return agent;
}

const saying = (text: string): unknown => expect.stringContaining(text);

/** @param only how the names of the wanted cases begin; by default, all are. */
export function workspaceContract(sandboxOf: () => Sandbox, isPossible = true, only = [""]): void {
  type Start = (
    files?: Parameters<typeof agentIn>[1],
    shared?: Partial<SandboxJob>,
  ) => ReturnType<typeof agentIn>;
  const check = (name: string, body: (start: Start) => Promise<void>): void => {
    if (!only.some((start) => name.startsWith(start))) return;
    it.skipIf(!isPossible)(`in a workspace, ${name}`, { timeout: 180_000 }, async () => {
      const agents: ReturnType<Start>[] = [];
      await body((files, shared) => {
        const agent = agentIn(sandboxOf(), files, shared);
        agents.push(agent);
        return agent;
      }).finally(() => Promise.all(agents.map((agent) => agent.release())));
    });
  };

  check("reports contents, modes, deletions, new files and links, and each once", async (start) => {
    const agent = start({ a: "1\n", gone: "x", run: "x", same: "s", "d/moved": "m" });
    const first = await agent.run(`
      echo 2 > a; rm gone; chmod +x run; touch same; mv d e; ln -s e/moved link
      printf '\\0\\310' > raw; printf '\\357\\273\\277ä' > marked; mkdir empty; exit 3`);
    expect(first).toMatchObject({ code: 3, output: "", isNew: true });
    expect(first.changes).toEqual({
      a: file("2\n"),
      gone: null,
      run: file("x", "100755"),
      "d/moved": null,
      "e/moved": file("m"),
      link: file("e/moved", "120000"),
      raw: file(new Uint8Array([0, 200])),
      marked: file("\uFEFFä"),
    });
    const second = await agent.run("cat a link");
    expect([second.output, second.isNew, second.changes]).toEqual(["2\nm", false, {}]);
  });

  check(
    "keeps the bytes of a file in Latin-1, also from a command that destroys them",
    async (start) => {
      const latin = (text: string) => ({ ...file(text), encoding: "windows-1252" }) as const;
      const agent = start({ a: latin("ö\n") });
      const first = await agent.run("od -An -tx1 a; echo x >> a");
      expect([first.output, first.changes]).toEqual([" f6 0a\n", { a: latin("ö\nx\n") }]);
      const second = await agent.run("printf '\\357\\277\\275\\nx\\n' > a");
      expect([second.changes, second.leftOut]).toEqual([{}, { a: saying("not in UTF-8") }]);
      expect((await agent.run("od -An -tx1 a")).output).toBe(" f6 0a 78 0a\n");
    },
  );

  check("sees an edit that keeps a file's size and time", async (start) => {
    const agent = start({ a: "1\n" });
    const { changes } = await agent.run('cp -p a "$TMPDIR/a"; echo 2 > a; touch -r "$TMPDIR/a" a');
    expect(changes).toEqual({ a: file("2\n") });
  });

  check("makes the files equal to the tree, and rewrites no other", async (start) => {
    const agent = start({ a: "old", b: "b", "d/c": "c", kept: "k" });
    const before = agent.tree;
    const first = await agent.run("stat -c '%i %z' kept; echo x > b; rm -r d; mkdir n; : > n/new");
    agent.tree = before;
    agent.edit({ a: "new" });
    const second = await agent.run("stat -c '%i %z' kept; cat a b d/c; ls");
    expect([second.output, second.changes]).toEqual([`${first.output}newbca\nb\nd\nkept\n`, {}]);
  });

  check("keeps ignored files, litter, HOME and /tmp until it is released", async (start) => {
    const agent = start({
      ".gitignore": "out/\n*.log\n!keep.log\n",
      "out/own": "1",
      "d/.gitignore": "/x",
    });
    const made = 'out/a a.log d/x __pycache__/a.pyc a.orig ~/h "$TMPDIR/t"';
    const first = await agent.run(
      `mkdir __pycache__ core; touch ${made} keep.log x core/a; echo 2 > out/own`,
    );
    expect(Object.keys(first.changes)).toEqual(["core/a", "keep.log", "out/own", "x"]);
    const count = `ls ${made} 2>/dev/null | wc -l`;
    expect(await agent.run(count)).toMatchObject({ output: "7\n", isNew: false });
    expect((await start().run(count)).output).toBe("0\n");
    await agent.release();
    expect(await agent.run(`${count}; cat out/own`)).toMatchObject({
      output: "0\n2\n",
      isNew: true,
    });
  });

  check("keeps nothing without a name", async (start) => {
    const agent = start({}, { workspace: { name: null } });
    expect((await agent.run("echo 1 > a; touch ~/h")).changes).toEqual({ a: file("1\n") });
    expect(await agent.run("cat a; ls ~")).toMatchObject({ output: "1\n", isNew: true });
  });

  check("runs commands one after the other", async (start) => {
    const agent = start();
    const all = [1, 2, 3].map(() => agent.run("mkdir ~/busy && sleep 0.1 && rmdir ~/busy"));
    expect(await Promise.all(all)).toMatchObject([{ code: 0 }, { code: 0 }, { code: 0 }]);
  });

  check("runs setup once, and neither reports nor undoes its work", async (start) => {
    const setup = "echo quiet; echo once >> ~/n; echo built > version; mkdir b; : > b/x; rm junk";
    const agent = start({ version: "none\n", junk: "" }, { setup });
    const first = await agent.run("cat ~/n version");
    expect([first.output, first.changes]).toEqual(["once\nbuilt\n", {}]);
    const second = await agent.run("cat ~/n version; ls; echo again | tee b/x > b/y");
    expect([second.output, second.changes]).toEqual(["once\nbuilt\nb\nversion\n", {}]);
    agent.edit({ version: "edited\n" });
    expect((await agent.run("cat version")).output).toBe("edited\n");
  });

  check("does not report a file that a command rewrites just as setup did", async (start) => {
    const setup = "echo built > AUTHORS";
    const agent = start({ AUTHORS: "old\n" }, { setup });
    expect((await agent.run(setup)).changes).toEqual({});
    expect((await agent.run("echo own > AUTHORS")).changes).toEqual({ AUTHORS: file("own\n") });
    expect((await agent.run(setup)).changes).toEqual({ AUTHORS: file("old\n") });
  });

  check("runs the command after a setup that fails or hangs, and says so", async (start) => {
    const failed = await start({}, { setup: "echo broken; exit 9" }).run("echo ran");
    expect(failed).toMatchObject({
      code: 0,
      output: expect.stringMatching(/code 9.*broken.*ran\n$/su),
    });
    const hung = await start({}, { setup: "sleep 600", limitMs: 1000 }).run("echo ran");
    expect(hung.output).toMatch(/setup command reached its wall limit.*ran\n$/su);
  });

  check("takes bash, with nothing to read", async (start) => {
    const { output } = await start().run("a=(x y); [[ ${a[1]} == y ]] && cat - <(echo {1,2})");
    expect(output).toBe("1 2\n");
  });

  check("stores a file as git would, where attributes convert it", async (start) => {
    const attributes = "*.bat eol=crlf\n*.id ident\n*.rc working-tree-encoding=UTF-16LE-BOM\n";
    const agent = start({
      ".gitattributes": attributes,
      "a.bat": "a\nb\n",
      "a.id": "$Id$\n",
      "a.rc": "ä",
    });
    const { changes } = await agent.run(
      "sed -i s/b/c/ a.bat; echo x >> a.id; printf 'b\\0' >> a.rc",
    );
    expect(changes).toEqual({
      "a.bat": file("a\nc\n"),
      "a.id": file("$Id$\nx\n"),
      "a.rc": file("äb"),
    });
  });

  check("reports files after a limit, and goes on", async (start) => {
    const agent = start();
    const hung = await agent.run("echo 1 > a; touch ~/h; sleep 600", { limitMs: 1000 });
    expect(hung).toMatchObject({ kind: "limit", which: "wall", changes: { a: file("1\n") } });
    const loud = await agent.run("echo 2 > b; yes");
    expect([loud.kind === "limit" && loud.which, loud.changes]).toEqual([
      "output",
      { b: file("2\n") },
    ]);
    expect((await agent.run("cat a b; ls ~")).output).toBe("1\n2\nh\n");
  });

  check("ends a background process with its workspace", async (start) => {
    const agent = start();
    const outcome = await agent.run("(sleep 64213; echo late > late) & echo 1 > a; echo done");
    expect([outcome.output, outcome.changes]).toEqual(["done\n", { a: file("1\n") }]);
    await agent.release();
    await eventually(() => expect(processesWith("64213")).toEqual([]));
  });

  check("says what cannot be part of a solution, and restores the tree's files", async (start) => {
    const agent = start({ piped: "p", linked: "l", grown: "g" });
    const first = await agent.run(`
      rm piped linked; mkfifo piped fifo; ln -s ../up linked; ln -s "$PWD/ok" absolute
      truncate -s 17M grown huge; touch 'a:b' ./-x $'bad\\xff'; mkdir $'dir\\xff'; echo 1 > ok`);
    expect(first.changes).toEqual({ ok: file("1\n") });
    expect(first.leftOut).toEqual({
      piped: saying("pipe"),
      fifo: saying("pipe"),
      linked: saying("leads out"),
      absolute: saying("absolute"),
      grown: saying("16 MiB"),
      huge: saying("16 MiB"),
      "a:b": saying("name"),
      "-x": saying("name"),
      "bad\uFFFD": saying("name"),
      "dir\uFFFD": saying("name"),
    });
    const second = await agent.run("cat piped linked grown; ls huge");
    expect([second.output, second.changes, second.leftOut]).toEqual(["plghuge\n", {}, {}]);
  });

  check("reads files and folders that a command made unreadable", async (start) => {
    const agent = start({ "d/a": "1", run: file("x", "100755") });
    const first = await agent.run('echo 2 > d/a; chmod 000 d/a d run ~ "$TMPDIR" .');
    expect(first.changes).toEqual({ "d/a": file("2\n") });
    expect(await agent.run("cat d/a run; ls ~")).toMatchObject({ code: 0, output: "2\nx" });
  });

  check("follows a file that becomes a folder, and back", async (start) => {
    const agent = start({ a: "1", "b/c": "2" });
    const before = agent.tree;
    const { changes } = await agent.run("rm -r a b; mkdir a; : > a/x; : > a/x.orig; : > b");
    expect(changes).toEqual({ a: null, "a/x": file(""), b: file(""), "b/c": null });
    agent.tree = before;
    expect((await agent.run("cat a b/c")).output).toBe("12");
  });

  check("leaves out a flood of files or folders, but not the edits beside it", async (start) => {
    const agent = start({ a: "1" });
    const first = await agent.run(`
      echo 2 > a; echo 3 > b; mkdir many; (cd many; seq 2500 | xargs touch)
      mkdir -p deep/$(printf 'folder-name/%.0s' $(seq 600))`);
    expect(first.changes).toEqual({ a: file("2\n"), b: file("3\n") });
    expect(Object.values(first.leftOut)).toEqual([saying("too long"), saying("2500 new files")]);
    const second = await agent.run("ls many | wc -l");
    expect([second.output, second.changes, second.leftOut]).toEqual(["2500\n", {}, {}]);
  });

  check("says why it cannot run a command that no shell takes", async (start) => {
    for (const command of ["echo a\0b", "#".repeat(200_000)]) {
      expect(await start().run(command)).toMatchObject({
        code: 126,
        output: saying("did not run"),
      });
    }
  });
}
