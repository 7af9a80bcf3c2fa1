// The two actions of a pull request's check: comparing its head, and showing the result on GitHub.
import { assert } from "../../../core/kernel.ts";
import { budgetAsk } from "../../../core/report/budget.ts";
import { sentence } from "../../../core/report/markdown.ts";
import { capitalize } from "../../../core/report/numbers.ts";
import { spentText } from "../../../core/report/terminal/live.ts";
import type { ActionOf } from "../../../core/run/action.ts";
import type { EventOf } from "../../../core/run/event.ts";
import { leavesNoModel } from "../../../core/run/failed-action-retries.ts";
import { checkName, gateCheckId, isOwnBranch } from "../../../core/run/names.ts";
import { budgetOf, type Run } from "../../../core/run/state.ts";
import { sanitize } from "../../../core/text/sanitize.ts";
import type { Sandbox } from "../../../core/verify/sandbox-port.ts";
import type { ActionContext, ActionOutcome, Performer } from "../../../engine/actions/context.ts";
import { openCalls, replaceMissingModels } from "../../../engine/actions/election.ts";
import { setupMeansOf } from "../../../engine/actions/verification.ts";
import { OutsideError, type CheckDraft } from "../../../engine/ports.ts";
import { runJob } from "../../../engine/verification/run-sandbox.ts";
import { baseProject, noSandboxError } from "../../../engine/verification/sandbox.ts";
import { quotableText } from "../../linked-material/model/material.ts";
import { hasSpentShare } from "../../setup-agent/engine/agent.ts";
import type { Setup } from "../../setup-agent/model.ts";
import { needsAttention, type CheckResult } from "../model.ts";
import { annotationsOf, checkMarkdown, checkTitle } from "../report/result.ts";
import type { CheckMeans } from "./context.ts";

export const checkPull: Performer<"checkPull"> = (action, context) => {
  const { run, agents, trees } = context;
  const { check, repository, base, config, project, issue, material } = run.started;
  const compare = agents.check?.bind(agents);
  assert(!!check && !!repository && !!compare, "checkPull needs a pull request and agents");
  return withMeansOfRun(action, context, async (means) => {
    const tree = await trees.at(run, base.head);
    const own = [issue.title, sanitize(issue.body).text].join("\n\n");
    const change = {
      project: baseProject(repository, { head: base.head, tree }, config, project?.path),
      settings: { ...config, project },
      head: await trees.at(run, check.head),
      description: [own, quotableText(material)].join("\n\n"),
      issue: closedIssuesText(own, run.started) || own,
      trustsManifests: check.branch !== null,
      probes: check.probes ?? [],
    };
    return { result: await compare(change, means) };
  });
};

const closingWords =
  /\b(?:close[sd]?|fix(?:e[sd])?|resolve[sd]?):? +[[(]?(\S{0,200}?)(?:#|\bGH-|\/issues\/)(\d+)/giu;

/** The issues that a pull request's description says it closes, as far as they were read. */
function closedIssuesText(description: string, { material, repository }: Run["started"]): string {
  const own = `/${repository?.owner}/${repository?.name}`.toLowerCase();
  const numbers = [...description.matchAll(closingWords)]
    .filter(([, of = ""]) => !of.includes("/") || `/${of}`.toLowerCase().endsWith(own))
    .map(([, , number]) => number);
  const texts = (material?.texts ?? []).filter(({ name }) =>
    numbers.includes(/#(\d+)$/u.exec(name)?.[1] ?? ""),
  );
  return quotableText(material && { ...material, texts });
}

/** Gives a check or a vote the run's sandbox, models and budget, and records its result. */
export async function withMeansOfRun(
  action: ActionOf<"checkPull">,
  context: ActionContext,
  work: (means: Omit<CheckMeans, "syntax">) => Promise<Omit<EventOf<"checked">, "kind" | "at">>,
): ActionOutcome<"checkPull"> {
  const { run, loaded, signal, now } = context;
  if (replaceMissingModels(context)) return [];
  const sandbox = abortableSandbox(context);
  const { windowTokens, onStep } = openCalls(action, context);
  const agent = {
    call: (name: string) => openCalls(action, context, name).call,
    saved: (name: string) => openCalls(action, context, name).saved,
    seed: `${run.started.seed} ${run.started.run}`,
    windowTokens,
    isShortOfMoney() {
      const { spent: microUsd, tokens } = loaded.run.spend;
      return hasSpentShare({ microUsd, tokens }, budgetOf(loaded.run));
    },
    isLasting: (error: Error) =>
      error instanceof OutsideError && leavesNoModel(loaded.run, action.kind, error),
  };
  const setup = recordedSetup(action, context);
  const ended = await work({
    sandbox,
    onStep,
    ...(setup && { setup }),
    agent: context.ports.model.isBook ? null : agent,
  });
  // Only the newest runs are searched for a recipe, so a check carries the last one on.
  const [known] = loaded.run.features.setupAgent?.setup ? [] : ((await setup?.known.read()) ?? []);
  signal.throwIfAborted();
  return [...(known ? [setupEvent(known, context)] : []), { kind: "checked", at: now(), ...ended }];
}

function abortableSandbox({ ports: { sandbox }, signal }: ActionContext): Sandbox {
  if (sandbox === null) throw noSandboxError();
  const prepare = sandbox.prepare?.bind(sandbox);
  return {
    ...sandbox,
    run: (job) => runJob(sandbox, { ...job, signal }),
    ...(prepare && { prepare: (project, own = signal) => prepare(project, own) }),
  };
}

/** Records a setup agent's result at once, since a new commit may end the check at any time. */
function recordedSetup(action: ActionOf<"checkPull">, context: ActionContext) {
  const means = setupMeansOf(action, context);
  const keep = (setup: Setup): void => {
    means?.known.keep(setup);
    context.spending.charge(context.loaded, setupEvent(setup, context));
  };
  return means && { ...means, known: { ...means.known, keep } };
}

const setupEvent = (setup: Setup, { now }: ActionContext) =>
  ({ kind: "baseTested", at: now(), because: null, tests: 0, setup }) as const;

/** All checks of a pull request share one comment. */
const marker = "<!-- quorum:check -->";

/** Throws OutsideError. @returns the id of the comment; 0 if there is none. */
export async function publishCheck({ run, github, ports }: ActionContext): Promise<number> {
  const { check, repository, issue, run: id } = run.started;
  assert(!!check && !!repository, "a check is published on its pull request");
  const { head } = check;
  const shown = describeCheck(run);
  const status = shown.conclusion === null ? "in_progress" : "completed";
  const externalId = gateCheckId(id, "check", head);
  await github.check({ head, name: checkName, externalId, status, ...shown });

  const [newest, earlier] = ports.journal.ofIssue(repository.id, issue.number);
  // A stranger can ask for a break in the description, and remove those words afterwards.
  const isExcused =
    check.branch === null &&
    run.features.check?.result?.findings.some(({ kind }) => kind === "asked");
  const hasFinding =
    isExcused || (!!run.features.check?.result && hasOpenFinding(run.features.check.result));
  if (newest?.run !== id || (!hasFinding && !earlier)) return 0;
  const body = `**Quorum:** ${shown.title} · ${head}\n\n${shown.summary}`;
  return await github.comment(issue.number, marker, body, { onlyRewrites: !hasFinding });
}

const hasOpenFinding = ({ findings, brokenTests, faults = [] }: CheckResult): boolean =>
  brokenTests.length + faults.length > 0 || findings.some(needsAttention);

type ShownCheck = Pick<CheckDraft, "conclusion" | "title" | "summary" | "annotations">;

/** None is `neutral`, which GitHub counts as a pass of a required check. */
const conclusions = {
  passed: "success",
  regression: "failure",
  unjudged: "action_required",
} as const;

const checkAgainHint =
  "Someone with write access can comment `/quorum check` to check this commit.";

const fixHint =
  "`/quorum fix` opens a pull request with a fix and a test; `/quorum fix 1` does so for one " +
  "finding. If a change is intended, say so in the description and comment `/quorum check`.";

function describeCheck(run: Run): ShownCheck {
  const [{ phase, started }, checked] = [run, run.features.check?.result];
  if (checked) {
    const next = hasOpenFinding(checked)
      ? [fixHint]
      : checked.verdict === "passed"
        ? []
        : [checkAgainHint];
    return {
      conclusion: conclusions[checked.verdict],
      title: checkTitle(checked),
      summary: [checkMarkdown(checked), ...next, `<sub>${spentText(run)}</sub>`].join("\n\n"),
      annotations: annotationsOf(checked),
    };
  }
  if (phase.kind === "checking") {
    const failure = run.retries.get("checkPull");
    const waiting = failure ? ` It will try again: ${sentence(failure.because, 1200)}` : "";
    const summary = `Quorum is comparing this commit with its merge base.${waiting}`;
    return { conclusion: null, title: "Checking", summary };
  }
  if (phase.kind === "failed") return notJudged(phase.because, checkAgainHint);
  if (phase.kind === "blocked") {
    // On Quorum's own pull request, `/quorum budget` reaches the run that opened it.
    const limit = isOwnBranch(started.check?.branch ?? "") ? undefined : phase.budget;
    return notJudged(phase.cause, limit ? budgetAsk(run, limit) : checkAgainHint);
  }
  const summary =
    phase.kind === "stopped"
      ? `The check was stopped. ${checkAgainHint}`
      : "The pull request was changed or closed, or another check took the place of this one.";
  return { conclusion: "cancelled", title: "Cancelled", summary };
}

const notJudged = (cause: string, next: string): ShownCheck => ({
  conclusion: conclusions.unjudged,
  title: "Not checked",
  summary: `${sentence(capitalize(cause), 1200)}\n\n${next}`,
});
