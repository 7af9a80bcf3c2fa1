// The agents of a vote get the questions of an election: a script, ballots, and a repair.
import { letterOf } from "../../../core/brief/brief.ts";
import type { Answer, TaskOf } from "../../../core/election/election.ts";
import { treeAfterEdits } from "../../../core/patch/apply.ts";
import { readEdits } from "../../../core/patch/format.ts";
import { askCode } from "../../../core/prompts/code.ts";
import type { Section } from "../../../core/prompts/question.ts";
import { askScript, buildSection } from "../../../core/prompts/script.ts";
import { fencedIn } from "../../../core/prompts/tools.ts";
import { recipeForAgents } from "../../../core/recipe/recipe.ts";
import { isProtectedPath, isTestPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import { clipAround, clipText } from "../../../core/text/clip.ts";
import { openPrompts } from "../../../core/text/templates.ts";
import type { Tree } from "../../../core/tree.ts";
import { refuseMalformed } from "../../../engine/agents/conversation.ts";
import { runProbe } from "../../../engine/agents/probes.ts";
import { versionSections } from "../../../engine/agents/version-diffs.ts";
import { openResultBallot } from "./result-ballot.ts";
import { openDraft, unappliedText } from "../../../engine/agents/workspace.ts";
import type { Harness } from "../../../languages/scripts.ts";
import { converseInCheck } from "../../check/engine/agents.ts";
import type { CheckAgent, CheckContext } from "../../check/engine/context.ts";
import type { Contender } from "./admit.ts";

const prompts = openPrompts("src/features/vote/engine/agents.yaml");

interface Hearing {
  /** That of any candidate. Its description is the issue. */
  readonly context: CheckContext;
  readonly agent: CheckAgent;
  readonly versions: readonly Contender[];
  /** Where a script runs on a version, or on today's code. */
  readonly sideOf: (version: Contender | null) => Parameters<typeof runProbe>[1];
}

/** Agents look at today's code, and know no candidate's name. */
const onBase = (context: CheckContext): CheckContext => ({ ...context, head: context.base });

const issueSections = ({ description, base }: CheckContext): readonly Section[] => [
  ["issue", description],
  ["environment", recipeForAgents(base.terms.project.recipe)],
  ["unit", prompts("unit")],
];

const scriptsMax = 3;

/** Its author sees the results of each script, and may improve it twice. */
export function askForScript(
  task: TaskOf<"script">,
  harness: Harness,
  hearing: Hearing,
): Promise<Answer> {
  const { context, agent } = hearing;
  const sections = [
    ...issueSections(context),
    buildSection(context.base.terms.setup),
    ...versionSections(task.versions, context.base.tree),
  ];
  const latest = { text: "", scripts: 0 };
  return converseInCheck<Answer>(onBase(context), agent, "probe", {
    asked: askScript(sections, task, harness.instructions),
    memory: { latest },
    async check({ body }) {
      const text = fencedIn(body);
      if (text === null) {
        if (latest.text === "") return refuseMalformed("The reply holds no complete fenced block.");
        return { answer: { kind: "script", text: latest.text } };
      }
      [latest.text, latest.scripts] = [text, latest.scripts + 1];
      const answer = { kind: "script", text } as const;
      if (latest.scripts >= scriptsMax || agent.isShortOfMoney()) return { answer };
      const problem = await tryScript(text, harness, hearing);
      return { answer, feedback: { problem, next: prompts("nextScript") } };
    },
  });
}

/** Each row with its results, and the output of a side on which the script stops. */
async function tryScript(script: string, harness: Harness, { sideOf, versions }: Hearing) {
  const sides = [null, ...versions].map(sideOf);
  const runs = await Promise.all(sides.map((side) => runProbe({ harness, script }, side)));
  const nameOf = (i: number): string => (i === 0 ? "today" : letterOf(i - 1));
  const inputs = new Set(runs.flatMap(({ rows }) => rows.map(({ input }) => input)));
  const rows = [...inputs].map((label) => {
    const results = runs.map(({ rows: all }) => all.find(({ input }) => input === label)?.result);
    const texts = results.map((one) => one ?? "(no result)");
    const lines = [...Map.groupBy(texts.keys(), (i) => texts[i] ?? "")].map(
      ([text, same]) => `  ${same.map(nameOf).join(" ")}: ${clipAround(text, texts, 200)}`,
    );
    return [clipText(label, 150), ...lines].join("\n");
  });
  const stops = runs.flatMap(({ ended, noise }, i) =>
    ended ? [] : `It stops early on ${nameOf(i)}:\n${clipText(noise, 1000)}`,
  );
  return [...rows, ...stops].join("\n");
}

export function askForBallot(
  task: TaskOf<"review">,
  context: CheckContext,
  agent: CheckAgent,
): Promise<Answer> {
  const terms = { base: context.base.tree, issue: context.description };
  const ballot = openResultBallot(task, issueSections(context), terms);
  return converseInCheck<Answer>(onBase(context), agent, task, ballot);
}

/** @returns the candidate's code with the agent's edits; null if it made none that apply. */
export async function askForRepair(
  task: TaskOf<"repair">,
  { context, code }: Contender,
  agent: CheckAgent,
): Promise<Tree | null> {
  const draft = openDraft(code, (path) =>
    isTestPath(path, code) || isProtectedPath(path, code)
      ? `${path} is a test or a protected file, which a repair leaves alone.`
      : null,
  );
  const { description: request } = context;
  const terms = { filesMax: null, duties: null, refactors: false, readsIssue: true, request };
  const end = await converseInCheck<{ kind: "repaired" }>(context, agent, "repair", {
    asked: askCode(issueSections(context), task, { ...terms, instructions: [] }),
    draft,
    check({ body }) {
      const read = readEdits(body, draft.tree());
      if (!read.ok) return refuseMalformed(read.error);
      const errors = draft.apply(read.value);
      if (errors.length > 0) {
        return refuseMalformed(unappliedText(errors, errors.length < read.value.length));
      }
      if (draft.edits().length === 0) return refuseMalformed("The reply holds no edit.");
      return { answer: { kind: "repaired" } as const };
    },
  });
  return end.kind === "repaired" ? treeAfterEdits(code, draft.solution(request, [])) : null;
}
