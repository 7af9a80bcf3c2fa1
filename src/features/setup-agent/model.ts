// When a setup agent is worth its money, and what is remembered of its work, so that a repository
// pays for it once.
import { z } from "zod";
import { digest } from "../../core/kernel.ts";
import { recipeShape, type RecipeFields } from "../../core/recipe/recipe.ts";
import { isProtectedPath } from "../../core/red-flags/test-and-protected-paths.ts";
import { installsOf } from "../../core/verify/dependencies.ts";
import type { SandboxProject } from "../../core/verify/sandbox-port.ts";
import type { TestCommand, TestSettings } from "../../core/verify/test-command-order.ts";
import { commandLimitMs } from "../../core/verify/time-limits.ts";
import type { BaseTestFindings } from "../../core/verify/usable-test-command.ts";
import { searchShape } from "../application/model.ts";

/** The source of the recipes and commands that the agent writes. */
export const setupSource = "a setup agent";

/** How long an agent may look for a recipe. A repository that declares slow tests gets longer. */
export const setupLimitMs = (limits: TestSettings["limits"]): number =>
  Math.max(600_000, 2 * commandLimitMs(limits));

const found = z.looseObject({ command: z.string(), source: z.string() });
const testShape: z.ZodType<TestCommand> = found.extend({ build: found.nullable() });
const fieldsShape: z.ZodType<RecipeFields> = recipeShape;

const texts = z.array(z.string()).readonly();

const acceptedShape = z.object({
  /** Each field replaces the one that the repository states, so the others follow its changes. */
  recipe: fieldsShape,
  /** With its build step. */
  test: testShape,
  /** The share of the tests that passed. */
  share: z.number(),
  /** Their number. */
  passed: z.number(),
  /** A person had chosen the test command, which may run only a part of the tests. */
  isChosen: z.boolean(),
  /** What the check and the agent had to say, such as the names of flaky tests. */
  notes: texts,
  /** Absent if the agent was asked only about the tests. */
  ci: z
    .object({
      /** Its own type checks and linters. */
      checks: texts,
      /** The steps that it replaced, or found needless. */
      settled: texts,
      /** The steps that it left to CI. */
      left: texts,
      /** The number of tests that it left failing. */
      failed: z.number(),
    })
    .exactOptional(),
});

const setupShape = z.object({
  /** The folder of a monorepo's project; "" for the whole repository. */
  folder: z.string(),
  /** The digest of the files and settings that it depends on. */
  inputs: z.string(),
  /** The newest recipe that passed the check, for these inputs or for earlier ones. */
  accepted: acceptedShape.exactOptional(),
  /** Why the agent found no recipe for these inputs. It may quote the agent. */
  failure: z.string().exactOptional(),
  /** The budget that ended the agent's work early. Under another one, an agent tries again. */
  budget: z.string().exactOptional(),
  /** With a failure beside usable tests: the digest of the workflows and settings alone. */
  workflows: z.string().exactOptional(),
  /** In place of a recipe for tests: how the application starts. */
  search: searchShape.exactOptional(),
});

/** What setup agents have found out about one state of a repository. */
export type Setup = Readonly<z.output<typeof setupShape>>;
export type AcceptedRecipe = Readonly<z.output<typeof acceptedShape>>;

/** Null for anything else: a file may be damaged, and people can edit the Action's journal. */
export const parseSetup = (stored: unknown): Setup | null =>
  setupShape.safeParse(stored).data ?? null;

/** Of the protected files, those that steer editors, agents and GitHub's own pages. */
const unrelated = [
  /^\.(?:aider|claude|codex|continue|cursor|gemini|idea|roo|vscode|windsurf|zed)\//u,
  /^\.github\/(?!workflows\/|actions\/|quorum\.)/u,
  /(?:^|\/)CODEOWNERS$|\.md$/u,
];

/** The digest of manifests, lockfiles, workflows, container files and the settings about tests. */
export function setupInputsOf(project: SandboxProject, settings: TestSettings): string {
  const installed = new Set<string>(installsOf(project).flatMap(({ inputs }) => inputs));
  const decides = (path: string): boolean =>
    installed.has(path) || (isProtectedPath(path) && !unrelated.some((shape) => shape.test(path)));
  return digestOf(project, settings, decides);
}

/** The same without manifests, lockfiles and container files, which change far more often. */
export const workflowInputsOf = (project: SandboxProject, settings: TestSettings): string =>
  digestOf(project, settings, (path) =>
    /^\.github\/(?:workflows\/|actions\/|quorum\.)/u.test(path),
  );

function digestOf(
  project: SandboxProject,
  { test, setup, limits, wantsOnlyTests }: TestSettings,
  decides: (path: string) => boolean,
): string {
  const files = [...project.base.tree]
    .filter(([path]) => decides(path))
    .map(([path, { content }]) => {
      return `${path} ${typeof content === "string" ? digest(content) : content.length}`;
    });
  // An answer about the tests alone does not answer the question about all of CI.
  const question = wantsOnlyTests ? [] : ["all of CI"];
  return digest(JSON.stringify([test, setup, limits.testSeconds, files.sort(), ...question]));
}

type Results = Pick<BaseTestFindings, "test" | "counts">;
type Counts = BaseTestFindings["counts"];

export const totalOf = ({ passed, failed, skipped }: Counts): number => passed + failed + skipped;

export const passedShareOf = (counts: Counts): number =>
  counts.passed / Math.max(1, totalOf(counts));

/** In many healthy suites, tests that need the internet or an optional package do not pass. */
const large = { failed: { share: 0.25, countMin: 5 }, skipped: { share: 0.5, countMin: 10 } };

export function failuresText(counts: Counts): string {
  const fail = counts.failed === 1 ? "fails" : "fail";
  return `${counts.failed} of ${totalOf(counts)} tests ${fail} on the base`;
}

/** What shows that the main suite lacks something, such as a server; null if nothing does. */
export function shortfallIn(counts: Counts): string | null {
  const total = totalOf(counts);
  const isLarge = (status: keyof typeof large): boolean =>
    counts[status] >= large[status].countMin && counts[status] > large[status].share * total;
  if (isLarge("failed")) return failuresText(counts);
  return isLarge("skipped") ? `${counts.skipped} of ${total} tests are skipped on the base` : null;
}

/**
 * Orders results. Named tests count for more than an exit code, and that for more than a build.
 * A suite that is too long to run whole is larger than any other, and only a sample is counted.
 */
export function worthOf({ test, counts }: Results): number {
  if (test.isBuildOnly) return 0.25;
  if (test.byExitCode) return 0.5;
  return test.part ? 1e9 * passedShareOf(counts) : counts.passed;
}

/** A suite may have been long only because its tests waited for what a better recipe provides. */
export function isImprovement(after: Results, before: Results): boolean {
  const hasBecomeWhole = before.test.part && !after.test.part;
  if (!hasBecomeWhole) return worthOf(after) > worthOf(before);
  return (
    worthOf(after) > before.counts.passed &&
    passedShareOf(after.counts) > passedShareOf(before.counts)
  );
}

/** The result of a setup agent that applies to a run. */
export interface SetupAgentState {
  readonly setup: Setup;
  /** Absent if an earlier run paid for it. */
  readonly spend?: Readonly<Record<"microUsd" | "tokens" | "calls", number>>;
}
