// `npm run bench:flags -- REPOSITORY...`: how often real commits raise red flags, as JSON.
//
// The code and the tests of each commit are judged apart, with its message as the task. Protected
// files are left out. Nothing of a repository is run.
import { execFileSync } from "node:child_process";
import { parseArgs } from "node:util";
import { openSyntax } from "../../src/adapters/syntax/open.ts";
import { flagChange } from "../../src/core/red-flags/raise.ts";
import { isProtectedPath, isTestPath } from "../../src/core/red-flags/test-and-protected-paths.ts";
import { parsePath, type Entry, type Path, type Tree } from "../../src/core/tree.ts";

const { values: options, positionals: repositories } = parseArgs({
  allowPositionals: true,
  options: {
    /** Of each repository: the newest that change source files, and at most `filesMax` files. */
    commits: { type: "string", default: "25" },
    skip: { type: "string", default: "0" },
    /** Prints every flag but warnings with its commit, on standard error. */
    show: { type: "boolean", default: false },
  },
});

const filesMax = 30;
const sources = "js mjs ts tsx py go rs java c cc cpp rb php".split(" ").map((end) => `*.${end}`);
const syntax = await openSyntax();
const blobs = new Map<string, Entry["content"]>();
const counts: Record<"code" | "tests", Record<string, number>> = { code: {}, tests: {} };
/** All commits, and those whose strictest flag spoils them or asks for a review. */
const commits = { all: 0, spoiled: 0, reviewed: 0 };

const git = (cwd: string, args: readonly string[], input = ""): Buffer =>
  execFileSync("git", args, { cwd, input, maxBuffer: 2 ** 30 });

function treeAt(repository: string, commit: string): Tree {
  const listed = git(repository, ["ls-tree", "-rz", commit]).toString();
  const files = [...listed.matchAll(/(100644|100755) blob (\w+)\t([^\0]+)/g)];
  const ids = files.map(([, , id = ""]) => id).filter((id) => !blobs.has(id));
  const batch = git(repository, ["cat-file", "--batch"], ids.join("\n"));
  let at = 0;
  for (const id of ids) {
    const start = batch.indexOf("\n", at) + 1;
    const size = batch.toString("utf8", at, start).split(" ")[2];
    const bytes = batch.subarray(start, start + Number(size ?? 0));
    blobs.set(id, bytes.includes(0) ? bytes : bytes.toString());
    at = size === undefined ? start : start + bytes.length + 1;
  }
  const tree = new Map<Path, Entry>();
  for (const [, mode, id = "", name = ""] of files) {
    const [path, content = ""] = [parsePath(name), blobs.get(id)];
    if (path) tree.set(path, { mode: mode === "100755" ? mode : "100644", content });
  }
  return tree;
}

function measure(repository: string, commit: string): void {
  const [before, after] = [treeAt(repository, `${commit}^`), treeAt(repository, commit)];
  const paths = [...new Set([...before.keys(), ...after.keys()])].filter(
    (path) => before.get(path)?.content !== after.get(path)?.content && !isProtectedPath(path),
  );
  if (paths.length > filesMax) return;
  const task = git(repository, ["log", "-1", "--format=%B", commit]).toString();
  const given = { before, syntax, task, words: paths.join("\n"), patchLinesMax: 400 };
  const severities = new Set<string>();
  for (const role of ["code", "tests"] as const) {
    const changes = paths
      .filter((path) => isTestPath(path, before) === (role === "tests"))
      .map((path) => ({ path, entry: after.get(path) ?? null }));
    if (changes.length === 0) continue;
    const flags = flagChange({ ...given, role, changes, outdated: [], switches: {} });
    for (const id of ["all", ...flags.map((flag) => flag.id)]) {
      counts[role][id] = (counts[role][id] ?? 0) + 1;
    }
    for (const { id, severity, detail } of flags.filter((one) => one.severity !== "warn")) {
      severities.add(severity);
      if (options.show) console.error(severity, id, repository, commit, JSON.stringify(detail));
    }
  }
  commits.all += 1;
  if (severities.has("spoil")) commits.spoiled += 1;
  else if (severities.size > 0) commits.reviewed += 1;
}

for (const repository of repositories) {
  const range = [`-${options.commits}`, `--skip=${options.skip}`, "--no-merges", "--min-parents=1"];
  const log = git(repository, ["log", ...range, "--format=%h", "--", ...sources]).toString();
  for (const commit of log.match(/\w+/g) ?? []) measure(repository, commit);
  blobs.clear();
}
console.log(JSON.stringify({ commits, ...counts }, null, 2));
