// What each agent replies when the answer is a known commit. Agents are told apart by
// `prompt.about`, so the wording of prompts does not matter.
import { gzipSync } from "node:zlib";
import { stringify } from "yaml";
import { letterOf, pathsOf } from "../../src/core/brief/brief.ts";
import { harnessOrShellFor, shellHarness } from "../../src/core/comparison/harness.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import { isOffLimits, isTestPath } from "../../src/core/red-flags/test-and-protected-paths.ts";
import { findPath, textAt, type Tree } from "../../src/core/tree.ts";
import type { Commit, Entry } from "./commit.ts";
import { changedTests } from "./outdated.ts";

/** Commands for the workspace, a probe, or an answer. */
export type Reply =
  | { readonly commands: readonly string[] }
  | { readonly probe: string }
  | { readonly answer: string };

interface Knowledge {
  readonly entry: Entry;
  readonly commit: Commit;
  /** The tests that authors were told fail with their code. */
  toldFailing(): readonly string[];
}

const stands = { answer: "as it is" };

export function replyTo(prompt: Prompt, known: Knowledge): Reply {
  const { task, unit, tree } = prompt.about;
  const isFirst = (prompt.turns ?? []).length === 0;
  const isTest = (path: string): boolean => isTestPath(path, tree);
  // The check of the model is the only question about no repository.
  if (tree.size === 0) {
    return { answer: "@@ src/add.js new\n```\nexport const add = (a, b) => a + b;\n```" };
  }
  switch (task.role) {
    case "message":
    case "edit":
      return { answer: "nothing" };
    case "describe":
      return { answer: "<overview>\nIt does what the issue asks.\n</overview>" };
    case "setup":
      return { answer: isFirst ? recipeOf(known.entry, tree) : "giveUp: it works by hand." };
    case "brief":
      return { answer: briefOf(known, tree, !isFirst) };
    case "approval": {
      const letters = task.briefs.map((_, i) => letterOf(i));
      const covers = letters.map((letter) => `${letter}:R1`).join(" ");
      return { answer: `demand: the issue => ${covers}\napprove: ${letters.join(" ")}` };
    }
    case "code":
      return handIn(prompt, known.commit, (path) => task.withTests === true || !isTest(path));
    case "tests":
      return handIn(prompt, known.commit, isTest);
    case "examine": {
      // The commit is right, so a failure is either chance or Quorum's.
      if (task.purpose === "repair") return isFirst ? { answer: "again" } : stands;
      const harness = harnessOrShellFor(tree, unit ? pathsOf({ ...unit, tests: [] }) : []);
      const script = harness?.scriptOf("", [harness === shellHarness ? "true" : "0"]) ?? "";
      const canProbe = prompt.tools?.some(({ name }) => name === "probe");
      return isFirst && canProbe ? { probe: script } : stands;
    }
    case "vote":
      return { answer: "approve" };
    default:
      return stands;
  }
}

/** Less than the longest argument that Linux gives a program. */
const partChars = 60_000;

/** Applies the commit in the workspace, answers, takes one offer of a new try, and stands. */
function handIn({ turns = [] }: Prompt, commit: Commit, isOwn: (path: string) => boolean): Reply {
  const paths = commit.paths.filter(isOwn);
  if (turns.length === 1) return { answer: `summary: ${commit.subject}` };
  const mayRetry = turns.length === 2 && turns[1]?.feedback.includes("ANSWER again");
  if (mayRetry) return { answer: "again" };
  if (turns.length > 1 || paths.length === 0) return stands;
  const encoded = gzipSync(commit.patch(paths)).toString("base64");
  const parts = encoded.match(new RegExp(`.{1,${partChars}}`, "gu")) ?? [];
  return {
    commands: [
      ...parts.map((part) => `echo ${part} >>/tmp/commit`),
      "base64 -d /tmp/commit | gunzip | git apply --whitespace=nowarn",
    ],
  };
}

/** @param isRefused an earlier brief was, so this one says that the change needs all its files. */
function briefOf({ commit, entry, toldFailing }: Knowledge, tree: Tree, isRefused: boolean) {
  const { subject } = commit;
  const paths = commit.paths.filter((path) => !isOffLimits(path));
  const { tests = [], files = [] } = Object.groupBy(paths, (path) =>
    isTestPath(path, tree) ? "tests" : "files",
  );
  const changed = tests.flatMap((name) => {
    const path = findPath(tree, name);
    return path ? changedTests(textAt(tree, path) ?? "", commit.replacedIn(path)) : [];
  });
  return [
    "kind: change",
    `unit: ${subject}`,
    `does: ${subject}`,
    `lines: ${files.reduce((sum, path) => sum + commit.linesIn(path), 0)}`,
    `files: ${files.join(", ")}`,
    `tests: ${tests.join(", ") || "none"}`,
    ...[...new Set([...changed, ...toldFailing()])].map((name) => `outdated: ${name}`),
    ...(entry.generate === undefined ? [] : [`generate: ${entry.generate}`]),
    ...(isRefused && files.length > 1 ? [`mechanical: ${files.length}`] : []),
    `must: ${subject}`,
    `quote: ${subject}`,
  ].join("\n");
}

/** The commands that work by hand, as a recipe. */
function recipeOf({ install, build, test, path, toolchains, env }: Entry, tree: Tree): string {
  const named = install.split(/[\s"']+/u).filter((word) => findPath(tree, word) !== null);
  // The download of a recipe runs no install scripts.
  const scripts = install.startsWith("npm ") && { build: "npm rebuild" };
  const recipe = {
    ...(Object.keys(toolchains).length > 0 && { toolchains }),
    ...(Object.keys(env).length > 0 && { env }),
    install: { download: install, ...scripts, files: named, path },
    build,
    test,
  };
  return `\`\`\`yaml\n${stringify(recipe, { lineWidth: 0 })}\`\`\``;
}
