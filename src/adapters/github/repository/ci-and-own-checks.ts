// What CI says about a commit. Also the check runs that Quorum posts itself, which like their
// statuses must not be taken for CI.
import { isDeepStrictEqual } from "node:util";
import * as answers from "../api/responses.ts";
import type { Check } from "../../../core/ci/ci-passed-or-failed.ts";
import { shortSha, type Instant, type Sha } from "../../../core/kernel.ts";
import { checkName, gateName, runOfCheck } from "../../../core/run/names.ts";
import { actionsApp } from "../../../core/run/workflow-token.ts";
import { openKeyedLock } from "../../../engine/limits/queues.ts";
import { lastingError, type CheckDraft, type Repository } from "../../../engine/ports.ts";
import { makeStatusRepeater } from "../action/commit-statuses.ts";
import { redact, redactLog } from "../../../engine/secrets.ts";
import type { Api } from "../api/request.ts";

const summaryMax = 4000;
/** GitHub's own limit on a check run's summary and on an annotation, with room to spare. */
const postedBytesMax = 60_000;
const knownMax = 500;

type CheckPort = Pick<Repository, "checks" | "check">;

/** What only the edge does with Quorum's check runs. Every method throws OutsideError. */
export interface OwnChecks {
  /** The newest run of each name. */
  ownChecks(head: Sha): Promise<readonly answers.CheckRun[]>;
  /** Posts it unless the commit has one of that name, or `isWanted` says no. True if posted. */
  checkOnce(draft: CheckDraft, isWanted?: () => Promise<boolean>): Promise<boolean>;
  /**
   * Completes the completed runs again, because "Re-run" has reset their suite to queued.
   * @returns the external ids of all runs.
   */
  restate(head: Sha, at: Instant): Promise<readonly string[]>;
}

/**
 * @param appId the app that Quorum acts as; it can update only the check runs of that app.
 * @param hasButtons false leaves out the buttons of check runs.
 */
export function makeChecks(api: Api, appId: number, hasButtons = true): CheckPort & OwnChecks {
  const own = makeOwnChecks(api, appId);
  return {
    async checks(head) {
      const [runs, all] = await Promise.all([
        listCiRuns(api, appId, head),
        api.list(statusesOf(head)),
      ]);
      const statuses = all.filter(({ context }) => !isVerdictName(context));
      const latest = latestOfEach(statuses, ({ context }) => context);
      return [...latestRuns(runs).map(checkOfRun), ...latest.map(checkOfStatus)];
    },
    ...own,
    check: (draft) => own.check(hasButtons ? draft : { ...draft, buttons: [] }),
  };
}

const statusesOf = (head: Sha) =>
  ({
    route: "GET /repos/{owner}/{repo}/commits/{ref}/status",
    doing: `reading the statuses of ${shortSha(head)}`,
    parameters: { ref: head },
    shape: answers.combinedStatus,
  }) as const;

/** The checks that a branch rule can require of Quorum. */
const isVerdictName = (name: string): boolean => name === gateName || name === checkName;

/** The writes to one commit are made one after another, so that none undoes a newer one. */
function makeOwnChecks(api: Api, appId: number): Pick<Repository, "check"> & OwnChecks {
  const turns = openKeyedLock();
  /** What this process wrote last, which a read may not show yet. */
  const known = new Map<string, { readonly id: number; readonly draft: CheckDraft }>();
  const writtenOn = (head: Sha) => [...known.values()].filter(({ draft }) => draft.head === head);
  const ownChecks = async (head: Sha) => latestRuns(await listOwnChecks(api, appId, head));
  const isNewest = async ({ head, name }: CheckDraft, id: number): Promise<boolean> => {
    const written = writtenOn(head).map((one) => ({ id: one.id, name: one.draft.name }));
    return ![...written, ...(await ownChecks(head))].some(
      (run) => run.name === name && run.id > id,
    );
  };
  const repeatAsStatus = makeStatusRepeater(api, (head) => api.listIfPermitted(statusesOf(head)));
  const write = async (draft: CheckDraft, id: number | null): Promise<void> => {
    // The status comes first, because a retry that finds the check run may write nothing.
    if (appId === actionsApp.id && isVerdictName(draft.name) && !draft.isOptional)
      await repeatAsStatus(draft, async () => id === null || (await isNewest(draft, id)));
    if (id !== null) await updateCheck(api, id, draft.name, bodyOf(draft));
    known.set(keyOf(draft), { id: id ?? (await postCheck(api, draft)), draft });
    const [oldest = ""] = known.keys();
    if (known.size > knownMax) known.delete(oldest);
  };
  return {
    ownChecks,
    check: (draft) =>
      turns(draft.head, async () => {
        const written = known.get(keyOf(draft));
        // An App's check may have been reset by "Re-run" since.
        if (appId === actionsApp.id && isDeepStrictEqual(written?.draft, draft)) return;
        const mine = written && { ...written.draft, id: written.id };
        // A completed run may have a successor, from another process or a post without an answer.
        const isKnown = mine?.status === "in_progress" && !draft.annotations?.length;
        const found = isKnown ? undefined : await findOwnCheck(api, appId, draft);
        const last = found && found.id > (mine?.id ?? 0) ? found : mine;
        const id = last && mayUpdate(last, draft, appId) ? last.id : null;
        // GitHub appends the annotations of an update to those that are there.
        const isAnnotated = id !== null && (mine?.annotations ?? found?.output?.annotations_count);
        await write(isAnnotated ? { ...draft, annotations: [] } : draft, id);
      }),
    checkOnce: (draft, isWanted) =>
      turns(draft.head, async () => {
        if (writtenOn(draft.head).some((one) => one.draft.name === draft.name)) return false;
        if ((await ownChecks(draft.head)).some(({ name }) => name === draft.name)) return false;
        if (isWanted && !(await isWanted())) return false;
        await write(draft, null);
        return true;
      }),
    restate: (head, at) =>
      turns(head, async () => {
        const runs = await ownChecks(head);
        for (const run of runs) {
          const { conclusion } = writtenOn(head).find(({ id }) => id === run.id)?.draft ?? run;
          const body = { conclusion, completed_at: new Date(at).toISOString() };
          if (conclusion !== null) await updateCheck(api, run.id, run.name, body);
        }
        return runs.map((run) => run.external_id ?? "");
      }),
  };
}

/**
 * GitHub keeps a completed check run completed, whatever an update says. The check of a workflow's
 * token is in a suite of CI, whose next attempt may hide it, so each new verdict is a new run.
 */
function mayUpdate(last: Pick<answers.CheckRun, "conclusion">, draft: CheckDraft, appId: number) {
  if (last.conclusion === null || last.conclusion === draft.conclusion) return true;
  return draft.status === "completed" && appId !== actionsApp.id;
}

const keyOf = (draft: CheckDraft): string => `${draft.head}/${draft.name}/${draft.externalId}`;

const readCheckRuns = (api: Api, head: Sha, doing: string, query: object) =>
  api.list({
    route: "GET /repos/{owner}/{repo}/commits/{ref}/check-runs",
    doing,
    parameters: { ref: head, ...query },
    shape: answers.checkRuns,
  });

async function listOwnChecks(api: Api, appId: number, head: Sha) {
  const doing = `reading Quorum's checks on ${shortSha(head)}`;
  const runs = await readCheckRuns(api, head, doing, { app_id: appId });
  return runs.filter((run) => run.app?.id === appId && isOwnCheck(api, appId, head, run));
}

/**
 * One run per app, suite and name, the newest: a re-run replaces what it repeats, while two
 * workflows with a job of the same name both count, so that a green one never hides a red one.
 */
const latestRuns = (runs: readonly answers.CheckRun[]): readonly answers.CheckRun[] =>
  latestOfEach(runs, (run) => JSON.stringify([run.app?.id, run.check_suite?.id, run.name]));

function latestOfEach<T extends { id: number }>(all: readonly T[], groupOf: (one: T) => string) {
  const latest = new Map<string, T>();
  for (const one of all.toSorted((a, b) => a.id - b.id)) latest.set(groupOf(one), one);
  return [...latest.values()];
}

function checkOfRun(run: answers.CheckRun): Check {
  const { output } = run;
  const repeats = output?.title?.toLowerCase() === `${run.name}: ${run.conclusion}`.toLowerCase();
  const parts = [repeats ? null : output?.title, output?.summary, output?.text];
  return {
    name: run.name,
    app: run.app?.slug ?? "unknown",
    ...(run.check_suite ? { suite: run.check_suite.id } : {}),
    // A job has the id of its check run.
    ...(run.app?.id === actionsApp.id && { job: run.id }),
    ...(output?.annotations_count && { annotated: run.id }),
    status: run.status === "completed" || run.status === "in_progress" ? run.status : "queued",
    conclusion: run.conclusion,
    url: redact(run.html_url ?? run.details_url ?? "") || null,
    summary: redactLog(parts.filter((text) => !!text).join("\n\n")).slice(-summaryMax),
  };
}

/** Commit statuses name no app: they count for requirements that name none. */
function checkOfStatus(status: answers.Status): Check {
  const open = status.state === "pending";
  return {
    name: status.context,
    app: "status",
    status: open ? "in_progress" : "completed",
    conclusion: open ? null : status.state,
    url: redact(status.target_url ?? "") || null,
    summary: redactLog(status.description ?? "").slice(-summaryMax),
  };
}

/** The newest run, which is the one that GitHub shows. */
async function findOwnCheck(api: Api, appId: number, draft: CheckDraft) {
  const query = { check_name: draft.name, filter: "all" };
  const runs = await readCheckRuns(api, draft.head, `looking for the check ${draft.name}`, query);
  const own = runs.filter((run) => run.app?.id === appId && run.external_id === draft.externalId);
  return own.toSorted((a, b) => a.id - b.id).at(-1);
}

async function postCheck(api: Api, draft: CheckDraft): Promise<number> {
  const made = await api.want({
    route: "POST /repos/{owner}/{repo}/check-runs",
    phase: "talk",
    doing: `posting the check ${draft.name}`,
    parameters: { name: draft.name, head_sha: draft.head, ...bodyOf(draft) },
    shape: answers.created,
  });
  return made.id;
}

async function updateCheck(api: Api, id: number, name: string, body: object): Promise<void> {
  await api.want({
    route: "PATCH /repos/{owner}/{repo}/check-runs/{check_run_id}",
    phase: "talk",
    doing: `updating the check ${name}`,
    parameters: { check_run_id: id, ...body },
    shape: answers.anything,
  });
}

function bodyOf(draft: CheckDraft): object {
  const done = draft.status === "completed";
  if (done && draft.conclusion === null) {
    throw lastingError(`The check ${draft.name} is completed without a conclusion.`);
  }
  const annotations = draft.annotations?.map(({ path, line, level, title, message }) => ({
    path,
    start_line: line,
    end_line: line,
    annotation_level: level,
    title: title.slice(0, 200),
    message: withinPostedBytes(message),
  }));
  return {
    external_id: draft.externalId,
    status: draft.status,
    ...(done ? { conclusion: draft.conclusion } : {}),
    output: {
      title: draft.title.slice(0, 200),
      summary: withinPostedBytes(draft.summary),
      ...(draft.text && { text: withinPostedBytes(draft.text) }),
      ...(annotations && { annotations }),
    },
    actions: draft.buttons ?? [],
  };
}

const withinPostedBytes = (text: string): string =>
  text.slice(0, new TextEncoder().encodeInto(text, new Uint8Array(postedBytesMax)).read);

// Which check runs and workflow runs on a commit are Quorum's, and so are not CI.

/** The check that completes a suite which GitHub created for Quorum. */
export const suiteCheck = { name: "quorum", externalId: "suite" } as const;

/** The check on a pull request that changes the settings. */
export const settingsCheck = { name: "quorum/settings", externalId: "settings" } as const;

/** The external ids of gates that no run posts. */
export const gateIds = { neutral: "neutral", group: "group" } as const;

/**
 * By name and external id, whichever app posted it: CI may be the same app, and Quorum may have
 * been another. A job can take the gate's name, but GitHub sets its external id.
 */
function isOwnCheck(api: Api, appId: number, head: Sha, run: answers.CheckRun): boolean {
  const id = run.external_id ?? "";
  const isNeutral = run.conclusion === "neutral";
  if (run.name === suiteCheck.name) return id === suiteCheck.externalId && isNeutral;
  if (!isVerdictName(run.name)) return false;
  if (run.app?.id === appId && appId !== actionsApp.id) return true;
  if (id === gateIds.neutral) return isNeutral;
  if (id === gateIds.group) return isNeutral || run.conclusion === "success";
  const isOfRepository = runOfCheck(id)?.startsWith(`${api.repository.id}/`) === true;
  return isOfRepository && id.endsWith(`:${shortSha(head)}`);
}

/** GitHub puts their runs on the default branch's head, whatever they are about. */
const quorumEvents = new Set([
  "issues",
  "issue_comment",
  "workflow_run",
  "check_suite",
  "status",
  "repository_dispatch",
  "schedule",
]);

/** Other workflows use these too. */
const sharedEvents = [
  "workflow_dispatch",
  "pull_request_target",
  "pull_request_review",
  "pull_request_review_comment",
];
const quorumWorkflow = /(?:^|\/)quorum\.ya?ml$/;

/** Whether it is a run of Quorum's workflow, or of another that no push or pull request starts. */
export function isOwnWorkflow({ event, path, name }: answers.WorkflowRun): boolean {
  if (quorumEvents.has(event)) return true;
  // CI uses `pull_request`, so the file's name alone must not keep its failures from counting.
  const isShared = sharedEvents.includes(event) || (event === "pull_request" && name === "Quorum");
  return isShared && quorumWorkflow.test(path);
}

/** Whether a workflow's token caused the run. Its first attempt then only waits for approval. */
export const wasHeld = ({ event, actor }: answers.WorkflowRun): boolean =>
  event === "pull_request" && actor?.login === actionsApp.login;

/** Empty without `actions: read`. Throws OutsideError when GitHub fails. */
export const listWorkflowRuns = (api: Api, head: Sha): Promise<readonly answers.WorkflowRun[]> =>
  api.listIfPermitted({
    route: "GET /repos/{owner}/{repo}/actions/runs",
    phase: "actions",
    doing: `reading the workflow runs of ${shortSha(head)}`,
    parameters: { head_sha: head },
    shape: answers.workflowRuns,
  });

/** The check runs of a commit, parted into Quorum's and others'. Throws OutsideError. */
export async function listCheckRuns(api: Api, appId: number, head: Sha) {
  // In a suite of CI, the gate would hide an older job of the same name.
  const query = appId === actionsApp.id ? { filter: "all" } : {};
  const runs = await readCheckRuns(api, head, `reading the checks of ${shortSha(head)}`, query);
  return {
    own: runs.filter((run) => isOwnCheck(api, appId, head, run)),
    others: runs.filter((run) => !isOwnCheck(api, appId, head, run)),
  };
}

/** The check runs that are neither Quorum's nor the jobs of its workflow. Throws OutsideError. */
async function listCiRuns(api: Api, appId: number, head: Sha) {
  const { others } = await listCheckRuns(api, appId, head);
  // Most repositories of an App have no such workflow, so only a job's name makes it ask.
  const isSuspect = ({ app, name }: answers.CheckRun): boolean =>
    app?.id === actionsApp.id && (appId === actionsApp.id || /quorum/i.test(name));
  if (!others.some(isSuspect)) return others;
  const own = (await listWorkflowRuns(api, head)).filter(isOwnWorkflow);
  const suites = new Set(own.flatMap((run) => run.check_suite_id ?? []));
  return others.filter(({ check_suite: suite }) => !suite || !suites.has(suite.id));
}
