// `npm run bench:flags -- REPOSITORY...`: how often Quorum would refuse a part of people's commits,
// and how often they raise each red flag, as JSON.
//
// The code and the tests of each commit are judged apart, with its message as the task and all its
// files as the plan's. Workflows are left out. Nothing of a repository is run.
import { execFileSync } from "node:child_process";
import { parseArgs } from "node:util";
import { openSyntax } from "../../src/adapters/syntax/open.ts";
import { movesIn } from "../../src/core/patch/apply.ts";
import { flagChange } from "../../src/core/red-flags/raise.ts";
import { isTestPath } from "../../src/core/red-flags/test-and-protected-paths.ts";
import { parseStoredPath, withChanges, type Entry, type Path } from "../../src/core/tree.ts";
import { openDraft } from "../../src/engine/agents/workspace.ts";
import { changesBetween } from "../../src/engine/tree/merge.ts";
import { decodeContent, parseMode, treeLimits } from "../../src/engine/tree/size-limits.ts";

const { values: options, positionals: repositories } = parseArgs({
  allowPositionals: true,
  options: {
    /** Of each repository: the newest that are no merges, and that no bot made. */
    commits: { type: "string", default: "100" },
    skip: { type: "string", default: "0" },
    /** Prints every refusal and every flag but warnings with its commit, on standard error. */
    show: { type: "boolean", default: false },
  },
});

const bot = /\[bot\]|\bbot\b|dependabot|renovate|github.actions|semantic-release/iu;
const syntax = await openSyntax();
const entries = new Map<string, Entry>();
const counts: Record<"code" | "tests", Record<string, number>> = { code: {}, tests: {} };
/** All commits, those of which a part is refused, and the others that need a review. */
const commits = { all: 0, refused: 0, reviewed: 0 };

const git = (cwd: string, args: readonly string[], input = ""): Buffer =>
  execFileSync("git", args, { cwd, input, maxBuffer: 2 ** 30 });

/** Reads the files that are not known yet. One that the clone lacks counts as huge. */
function readEntries(repository: string, keys: readonly string[]): void {
  const unknown = [...new Set(keys)].filter((key) => !entries.has(key));
  if (unknown.length === 0) return;
  const batch = git(repository, ["cat-file", "--batch"], unknown.map(idIn).join("\n"));
  let at = 0;
  for (const key of unknown) {
    const start = batch.indexOf("\n", at) + 1;
    const size = batch.toString("utf8", at, start).split(" ")[2];
    const bytes = batch.subarray(start, start + Number(size ?? 0));
    at = size === undefined ? start : start + bytes.length + 1;
    const mode = parseMode(key.slice(0, 6)) ?? "100644";
    const standIn = mode === "160000" ? idIn(key) : Buffer.alloc(treeLimits.textBytesMax, key);
    const file = size === undefined ? { content: standIn } : decodeContent(bytes, treeLimits);
    entries.set(key, { mode, ...file });
  }
}

const idIn = (key: string): string => key.split(" ")[2] ?? "";

/** A commit is mostly the parent of the one before it in the log. */
const trees = new Map<string, ReturnType<typeof readTree>>();

function readTree(repository: string, commit: string) {
  const listed = git(repository, ["ls-tree", "-rz", commit]).toString();
  const files = [...listed.matchAll(/(\d+ \w+ \w+)\t([^\0]+)/gu)];
  readEntries(
    repository,
    files.map(([, key = ""]) => key),
  );
  const [tree, unnamed] = [new Map<Path, Entry>(), new Set<string>()];
  for (const [line, key = "", name = ""] of files) {
    const [path, entry] = [parseStoredPath(name), entries.get(key)];
    if (path && entry) tree.set(path, entry);
    else unnamed.add(line);
  }
  return { tree, unnamed };
}

/** @param logged its hash and its parent's, its author, and its message, a line each. */
function measure(repository: string, logged: string): void {
  const [commit = "", parent = "", , ...message] = logged.split("\n");
  const now = trees.get(commit) ?? readTree(repository, commit);
  const old = readTree(repository, parent);
  trees.clear();
  trees.set(parent, old);
  const base = old.tree;
  const all = changesBetween(base, now.tree).filter(
    ({ path }) => !path.startsWith(".github/workflows/"),
  );
  const draft = openDraft(base);
  const refusals = [
    ...[...old.unnamed.symmetricDifference(now.unnamed)].map((one) => `unsafe name: ${one}`),
    ...draft.adopt(all),
  ];
  const planned = all.map(({ path }) => path);
  const task = message.join("\n");
  const words = [task, ...planned].join("\n");
  const moves = movesIn(draft.edits(), base, now.tree);
  const given = { base, syntax, task, words, planned, moves, patchLinesMax: 800 };
  const halves = Object.groupBy(all, ({ path }) => (isTestPath(path, base) ? "tests" : "code"));
  const doubts: string[] = [];
  for (const role of ["code", "tests"] as const) {
    const changes = halves[role];
    if (!changes) continue;
    const before = withChanges(base, halves[role === "code" ? "tests" : "code"] ?? []);
    const flags = flagChange({ ...given, before, role, changes, outdated: [], switches: {} });
    for (const id of ["all", ...flags.map((flag) => flag.id)]) {
      counts[role][id] = (counts[role][id] ?? 0) + 1;
    }
    for (const { id, severity, detail } of flags.filter((one) => one.severity !== "warn"))
      (severity === "spoil" ? refusals : doubts).push(`${id}: ${detail}`);
  }
  for (const [kind, found] of options.show ? Object.entries({ refusals, doubts }) : [])
    for (const one of found) console.error(kind, repository, commit, JSON.stringify(one));
  commits.all += 1;
  if (refusals.length > 0) commits.refused += 1;
  else if (doubts.length > 0) commits.reviewed += 1;
}

for (const repository of repositories) {
  const format = "--format=%h%n%p%n%an %ae%n%B";
  const log = git(repository, ["log", "-z", "--no-merges", "--min-parents=1", format]).toString();
  const byPeople = log
    .split("\0")
    .filter((one) => one !== "" && !bot.test(one.split("\n")[2] ?? ""));
  for (const one of byPeople.slice(Number(options.skip)).slice(0, Number(options.commits)))
    measure(repository, one);
  entries.clear();
}
console.log(JSON.stringify({ commits, ...counts }, null, 2));
