// Marked programs of every language run in the sandbox, beside the same programs without markers.
import { spawnSync } from "node:child_process";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { OpenSandbox } from "../../../src/adapters/sandbox/sandbox.ts";
import { openSyntax } from "../../../src/adapters/syntax/open.ts";
import { markLines } from "../../../src/core/comparison/coverage.ts";
import { projectWith, treeOf } from "../../adapters/sandbox/job.ts";
import { finished, isolates, opened } from "../../adapters/sandbox/opened.ts";
import { programs } from "./marked-programs.ts";
import { quickGo } from "./quick-go.ts";

const manifests: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "a.go": { "go.mod": "module a\ngo 1.12" },
  "a.rs": { "Cargo.toml": '[package]\nname = "a"\nversion = "0.1.0"' },
};

const runnable = Object.entries(programs).filter(
  ([, { command }]) => spawnSync("sh", ["-c", `command -v ${command.split(" ")[0]}`]).status === 0,
);

describe.skipIf(!isolates)("markers", { timeout: 180_000 }, () => {
  let sandbox: OpenSandbox;
  beforeAll(async () => void (sandbox = await opened({ slots: 1 })));
  afterAll(() => sandbox.close());

  it.for(runnable)("tell what ran in %s, and change nothing", async ([name, { command, text }]) => {
    const lines = text.split("\n").map((line) => line.replace(/^[-+ ] /u, ""));
    const head = treeOf({ [name]: `${lines.join("\n")}\n`, ...manifests[name] });
    const changed = new Map([...head.keys()].map((path) => [path, lines.map((_, i) => i + 1)]));
    const marked = markLines({ head, lines: changed }, await openSyntax());
    // A workspace keeps Go's cache, so that the standard library is compiled once.
    const kept = name === "a.go" && { workspace: { name }, env: quickGo };
    const job = { tree: head, command, project: projectWith(head), limitMs: 80_000, ...kept };

    const clean = finished(await sandbox.run(job));
    const watched = finished(await sandbox.run(marked.watch({ ...job, tree: marked.tree })));

    expect(watched.output.replace(/\n@@quorum-ran .*\n$/u, "")).toBe(clean.output);
    expect(watched.code).toBe(clean.code);
    const [[counted], [ran]] = [marked.lines.values(), marked.read(watched.output).values()];
    const sign = (line: number) =>
      ran?.includes(line) ? "+" : counted?.includes(line) ? "-" : " ";
    const signed = lines.map((line, i) => `${sign(i + 1)} ${line}`);
    expect(signed.join("\n").trim(), clean.output).toBe(text.trim());
  });
});
