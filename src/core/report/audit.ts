// The evidence of one run as files: a report for people, and the journal and units for programs.
import { finalNumberOf } from "../pull-request/state.ts";
import type { Run } from "../run/state.ts";
import { winnerOf } from "../run/unit/state.ts";
import { usageText } from "./budget.ts";
import { fullEvidence } from "./full-evidence.ts";
import { headlineOf, statusLine } from "./headline.ts";
import { neutral } from "./markdown.ts";
import { statusReply } from "./status-comment.ts";

/** An event's time in ISO 8601, and what `quorum replay` prints for it. */
export interface AuditStep {
  readonly time: string;
  readonly line: string | null;
}

/**
 * By file name. No name comes from an issue or a model.
 * @param stored the events as the journal holds them.
 */
export function auditFiles(
  run: Run,
  steps: readonly AuditStep[],
  stored: readonly object[],
): ReadonlyMap<string, string> {
  const diffs = run.units.flatMap((state, i) => {
    const diff = winnerOf(state)?.diff;
    return diff ? [[diffName(i), `${diff.trimEnd()}\n`] as const] : [];
  });
  return new Map([
    ["report.md", reportMarkdown(run, steps)],
    ["summary.json", `${JSON.stringify(summaryOf(run), null, 2)}\n`],
    ["events.jsonl", stored.map((event) => `${JSON.stringify(event)}\n`).join("")],
    ...diffs,
  ]);
}

const diffName = (i: number): string => `unit-${i + 1}.diff`;

function reportMarkdown(run: Run, steps: readonly AuditStep[]): string {
  const { run: id, issue, by } = run.started;
  const history = steps.flatMap(({ time, line }) =>
    line === null ? [] : `- ${time} ${neutral(line, 400)}`,
  );
  const parts = [
    `# Run ${id}`,
    `Issue ${issue.number}, started by ${neutral(by.login, 40)}: ${neutral(issue.title, 200)}`,
    "## Status",
    // Today's rules say what a working run does next, and an export must not change with them.
    headlineOf(run).state === "working" ? `**Quorum:** ${statusLine(run)}` : statusReply(run),
    `Usage: ${usageText(run.spend)}`,
    fullEvidence(run, undefined, Infinity),
    "## History",
    history.join("\n"),
  ];
  return `${parts.join("\n\n")}\n`;
}

function summaryOf(run: Run) {
  const { started, phase, requirements, plan, units, spend } = run;
  return {
    run: started.run,
    repository: started.repository,
    issue: started.issue,
    startedBy: started.by,
    base: started.base,
    models: [...(run.models.replaced ?? []), ...started.models.map(({ name }) => name)],
    settings: started.config,
    phase: phase.kind,
    finalPull: finalNumberOf(run) ?? null,
    requirements,
    units: units.map((state, i) => {
      const won = winnerOf(state);
      return {
        id: plan.units[i]?.id,
        title: plan.units[i]?.title,
        phase: state.phase.kind,
        attempt: state.attempt,
        pull: state.pull,
        head: state.branch,
        childRun: state.child?.run ?? null,
        verification: "proof" in state.phase ? state.phase.proof : null,
        winner: won && {
          votes: won.votes,
          runnerUp: won.runnerUp,
          flags: won.flags,
          changed: won.changed,
          diff: won.diff ? diffName(i) : null,
        },
      };
    }),
    spend,
  };
}
