// The agent who turns a specification into issues, and the step that opens them.
import { readBrief } from "../../../core/brief/read.ts";
import { unitLinesMax } from "../../../core/config/settings.ts";
import { repositoryOverview } from "../../../core/context/overview-for-brief.ts";
import type { TaskOf } from "../../../core/election/election.ts";
import { withWishes } from "../../../core/plan-edits/run/what-approval-covers.ts";
import { spoilSample } from "../../../core/prompts/tools.ts";
import type { Performer } from "../../../engine/actions/context.ts";
import {
  issueWithMaterial,
  overviewChars,
  searchesItself,
  searchWordsOf,
  type AgentAssignment,
  type AgentContext,
} from "../../../engine/agents/assignment.ts";
import { situationSections } from "../../../engine/agents/brief.ts";
import { refuseMalformed } from "../../../engine/agents/conversation.ts";
import { backlogIssuesMax } from "../../backlog/model.ts";
import type { FiledIssue } from "../events.ts";
import { planMistakes, withIssues, type PlanBounds } from "../model/issues.ts";
import { specLimits } from "../model/section.ts";
import { askPlan } from "../prompts.ts";
import { issueDraftOf } from "../report.ts";
import { unfiledUnits } from "../run/backlog.ts";
import { specOf } from "../state.ts";

export async function planAssignment(
  task: TaskOf<"brief">,
  context: AgentContext,
): Promise<AgentAssignment> {
  const { run, tree, unit, read } = context;
  const { config, project } = run.started;
  const bounds: PlanBounds = {
    all: specOf(run)?.sections ?? [],
    ...(unit && { split: unit }),
    issue: issueWithMaterial(run),
    charsMax: specLimits(config).unit,
    issuesMax: backlogIssuesMax - (unit ? run.plan.units.length - 1 : 0),
  };
  const { text } = await read(tree, (sources) =>
    repositoryOverview(sources, searchWordsOf(run), overviewChars(context, 10_000), {
      folder: project?.path,
      hasShell: searchesItself(context),
    }),
  );
  const sections = [
    ...situationSections(context),
    ["faults of earlier lists", task.faults.join("\n")],
    ["repository", text],
  ] as const;
  const [metric = "p99_ms"] = Object.keys(config.measures);
  const terms = { linesMax: unitLinesMax(config), metric, language: config.language };
  const given = unit ? run.requirements.filter(({ id }) => unit.requirements.includes(id)) : [];
  return {
    task,
    asked: withWishes(askPlan(sections, bounds, terms), run.planning),
    effort: 1,
    check({ body }) {
      const parsed = readBrief(body, given, true);
      if (!parsed.ok) return refuseMalformed(parsed.error);
      if (parsed.value.kind !== "change") return { answer: { kind: "brief", brief: parsed.value } };
      const brief = withIssues(parsed.value, bounds);
      const problem = planMistakes(brief, bounds).join("\n");
      if (problem === "") return { answer: { kind: "brief", brief } };
      const next = "Send the corrected list, whole.";
      return { answer: spoilSample("format", problem), feedback: { problem, next } };
    },
  };
}

/** Each issue is found again by its marker, so repeating this opens none twice. */
export const fileIssues: Performer<"fileIssues"> = async (_, { run, github, now }) => {
  const { at: since, issue: parent } = run.started;
  const issues: FiledIssue[] = [];
  for (const unit of unfiledUnits(run)) {
    const needs = issues.flatMap((one) => (unit.needs.includes(one.unit) ? one.issue.number : []));
    const draft = issueDraftOf(run, unit, needs);
    const links = { parent: parent.number, isListed: true } as const;
    const number = await github.openIssue({ ...draft, since, ...links });
    issues.push({ unit: unit.id, issue: { number, title: draft.title, body: draft.body }, needs });
  }
  return [{ kind: "issuesFiled", at: now(), issues }];
};
