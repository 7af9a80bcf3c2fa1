// Which programs the process that holds the keys can start outside the sandbox.
import { ChildProcess } from "node:child_process";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { chmodSync, existsSync } from "node:fs";
import { basename, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { privateRegistry, scratch } from "../adapters/sandbox/install/registry.ts";
import { file, job, projectWith, treeOf } from "../adapters/sandbox/job.ts";
import { finished, isolates, opened } from "../adapters/sandbox/opened.ts";
import { sources } from "../tidy/source.ts";

it("lets only the sandbox's own files start programs in the App", () => {
  const byName = new Map(sources("src").map((source) => [source.file, source.imports]));
  const loaded = new Set(["src/app.ts", "src/adapters/syntax/thread.ts"]);
  for (const name of loaded) {
    for (const one of byName.get(name) ?? []) if (one.file !== null) loaded.add(one.file);
  }
  const starting = [...loaded].filter((name) =>
    byName.get(name)?.some(({ from }) => /^(?:node:)?(?:child_process|cluster)$/.test(from)),
  );
  expect(starting.toSorted()).toEqual([
    "src/adapters/sandbox/folders.ts",
    "src/adapters/sandbox/host/find-installed-toolchains.ts",
    "src/adapters/sandbox/host/host.ts",
    "src/adapters/sandbox/supervise.ts",
  ]);
});

/** The argument lists of the programs that this process starts until the test ends. */
function watchPrograms(): () => readonly (readonly string[])[] {
  const children: ChildProcess[] = [];
  const note = (message: unknown): void => {
    const child: unknown = Reflect.get(Object(message), "process");
    if (child instanceof ChildProcess) children.push(child);
  };
  subscribe("child_process", note);
  onTestFinished(() => void unsubscribe("child_process", note));
  return () => children.map(({ spawnargs }) => spawnargs);
}

it.runIf(isolates)("starts none of a repository's scripts, hooks or tools outside", async () => {
  const folder = scratch();
  chmodSync(folder, 0o777);
  const mark = `touch ${join(folder, "ran")}`;
  const script = file(`#!/bin/sh\n${mark}\n`, "100755");
  const registry = await privateRegistry(`${mark}; touch built`);
  const tree = treeOf({
    ...registry.files,
    ".gitattributes": "* filter=own diff=own\n",
    ".gitconfig": `[filter "own"]\nclean = ${mark}\n[core]\nfsmonitor = ${mark}\n`,
    ".gitmodules": `[submodule "a"]\npath = a\nurl = ext::${mark}\n`,
    ".husky/pre-commit": script,
    ".nvmrc": `$(${mark})\n`,
    "bin/node": script,
    git: script,
  });
  const project = { ...projectWith(tree), install: { scripts: true } };
  const started = watchPrograms();
  const sandbox = await opened({ install: registry.settings() });
  onTestFinished(() => sandbox.end());
  const command = "git log --format=%s && ls node_modules/sign/built";
  const { output } = finished(await sandbox.run(job(command, { tree, project })));

  expect(output).toBe("Base\nnode_modules/sign/built\n");
  expect(existsSync(join(folder, "ran"))).toBe(false);
  // Which of its own toolchains a machine is asked about depends on where they are installed.
  const asksToolchain = ([program = "", ...args]: readonly string[]): boolean =>
    /^\/(?:usr|opt)\//u.test(program) &&
    basename(program) !== "node" &&
    ["--version", "-print-file-name=include"].includes(args.join());
  const others = started().filter((one) => !asksToolchain(one));
  const programs = others.map(([program = "", ...args]) => {
    if (args.join() === "--version") return `${basename(program)} --version`;
    const isLauncher = ["setpriv", "prlimit", "timeout", "bwrap"].includes(basename(program));
    return isLauncher && [program, ...args].some((arg) => basename(arg) === "bwrap")
      ? "bwrap"
      : basename(program);
  });
  const allowed = ["bwrap", "chmod", "du", "git", "node --version", "rm"];
  expect(new Set(programs)).toEqual(new Set(allowed));
});
