// What CI says about a commit, and the check runs that Quorum posts itself.
import { isDeepStrictEqual } from "node:util";
import type { Check } from "../../../core/gate/checks.ts";
import type { Instant, Sha } from "../../../core/kernel.ts";
import { actionsApp } from "../../../core/run/workflow-token.ts";
import { OutsideError, type CheckDraft, type Repository } from "../../../engine/ports.ts";
import * as answers from "../api/responses.ts";
import type { Api } from "../api/request.ts";
import { makeTurns } from "../../../engine/limits/queues.ts";
import { isOwnCheck, listCiRuns } from "./own-checks.ts";

const summaryMax = 4000;
/** GitHub's own limit on a check run's summary, with room to spare. */
const postedMax = 60_000;
const knownMax = 500;

type CheckPort = Pick<Repository, "checks" | "check">;

/** What only the edge does with Quorum's check runs. Every method throws OutsideError. */
export interface OwnChecks {
  /** The newest run of each name. */
  ownChecks(head: Sha): Promise<readonly answers.CheckRun[]>;
  /** Posts it unless the commit has one of that name, or `isWanted` says no. @returns whether. */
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
  const own = makeOwn(api, appId);
  return {
    async checks(head) {
      const [runs, statuses] = await Promise.all([
        listCiRuns(api, appId, head),
        api.list({
          route: "GET /repos/{owner}/{repo}/commits/{ref}/status",
          phase: "read",
          doing: `reading the statuses of ${head.slice(0, 12)}`,
          parameters: { ref: head },
          shape: answers.combinedStatus,
        }),
      ]);
      return [...latest(runs).map(fromRun), ...newest(statuses).map(fromStatus)];
    },
    ...own,
    check: (draft) => own.check(hasButtons ? draft : { ...draft, buttons: [] }),
  };
}

/** The writes to one commit take turns, so that none undoes a newer one. */
function makeOwn(api: Api, appId: number): Pick<Repository, "check"> & OwnChecks {
  const turns = makeTurns();
  /** What this process wrote last, which a read may not show yet. */
  const known = new Map<string, { readonly id: number; readonly draft: CheckDraft }>();
  const writtenOn = (head: Sha) => [...known.values()].filter(({ draft }) => draft.head === head);
  const write = async (draft: CheckDraft, id: number | null): Promise<void> => {
    if (id !== null) await update(api, id, draft.name, bodyOf(draft));
    known.set(keyOf(draft), { id: id ?? (await post(api, draft)), draft });
    const [oldest = ""] = known.keys();
    if (known.size > knownMax) known.delete(oldest);
  };
  const ownChecks = async (head: Sha) => latest(await listOwn(api, appId, head));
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
        const found = isKnown ? undefined : await findOwn(api, appId, draft);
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
          if (conclusion !== null) await update(api, run.id, run.name, body);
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

async function listOwn(api: Api, appId: number, head: Sha): Promise<readonly answers.CheckRun[]> {
  const runs = await api.list({
    route: "GET /repos/{owner}/{repo}/commits/{ref}/check-runs",
    phase: "read",
    doing: `reading Quorum's checks on ${head.slice(0, 12)}`,
    parameters: { ref: head, app_id: appId },
    shape: answers.checkRuns,
  });
  const where = { appId, repositoryId: api.repository.id, head };
  return runs.filter((run) => run.app?.id === appId && isOwnCheck(run, where));
}

/**
 * One run per app, suite and name, the newest: a re-run replaces what it repeats, while two
 * workflows with a job of the same name both count, so that a green one never hides a red one.
 */
function latest(runs: readonly answers.CheckRun[]): readonly answers.CheckRun[] {
  const byKey = new Map<string, answers.CheckRun>();
  for (const run of runs.toSorted((a, b) => a.id - b.id)) {
    byKey.set(JSON.stringify([run.app?.id, run.check_suite?.id, run.name]), run);
  }
  return [...byKey.values()];
}

function newest(statuses: readonly answers.Status[]): readonly answers.Status[] {
  const byContext = new Map<string, answers.Status>();
  for (const one of statuses.toSorted((a, b) => a.id - b.id)) byContext.set(one.context, one);
  return [...byContext.values()];
}

function fromRun(run: answers.CheckRun): Check {
  const { output } = run;
  const repeats = output?.title?.toLowerCase() === `${run.name}: ${run.conclusion}`.toLowerCase();
  const parts = [repeats ? null : output?.title, output?.summary, output?.text];
  return {
    name: run.name,
    app: run.app?.slug ?? "unknown",
    ...(run.check_suite ? { suite: run.check_suite.id } : {}),
    // A job has the id of its check run.
    ...(run.app?.id === actionsApp.id && { job: run.id }),
    status: run.status === "completed" || run.status === "in_progress" ? run.status : "queued",
    conclusion: run.conclusion,
    url: run.html_url ?? run.details_url ?? null,
    summary: parts
      .filter((text) => !!text)
      .join("\n\n")
      .slice(-summaryMax),
  };
}

/** Commit statuses name no app: they count for requirements that name none. */
function fromStatus(status: answers.Status): Check {
  const open = status.state === "pending";
  return {
    name: status.context,
    app: "status",
    status: open ? "in_progress" : "completed",
    conclusion: open ? null : status.state,
    url: status.target_url ?? null,
    summary: (status.description ?? "").slice(-summaryMax),
  };
}

/** The newest run, which is the one that GitHub shows. */
async function findOwn(api: Api, appId: number, draft: CheckDraft) {
  const runs = await api.list({
    route: "GET /repos/{owner}/{repo}/commits/{ref}/check-runs",
    phase: "read",
    doing: `looking for the check ${draft.name}`,
    parameters: { ref: draft.head, check_name: draft.name, filter: "all" },
    shape: answers.checkRuns,
  });
  const own = runs.filter((run) => run.app?.id === appId && run.external_id === draft.externalId);
  return own.toSorted((a, b) => a.id - b.id).at(-1);
}

async function post(api: Api, draft: CheckDraft): Promise<number> {
  const made = await api.want({
    route: "POST /repos/{owner}/{repo}/check-runs",
    phase: "talk",
    doing: `posting the check ${draft.name}`,
    parameters: { name: draft.name, head_sha: draft.head, ...bodyOf(draft) },
    shape: answers.created,
  });
  return made.id;
}

async function update(api: Api, id: number, name: string, body: object): Promise<void> {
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
    throw new OutsideError(`The check ${draft.name} is completed without a conclusion.`, {
      outcome: "none",
      lasting: true,
    });
  }
  const annotations = draft.annotations?.map(({ path, line, level, title, message }) => ({
    path,
    start_line: line,
    end_line: line,
    annotation_level: level,
    title: title.slice(0, 200),
    message,
  }));
  return {
    external_id: draft.externalId,
    status: draft.status,
    ...(done ? { conclusion: draft.conclusion } : {}),
    output: {
      title: draft.title.slice(0, 200),
      summary: draft.summary.slice(0, postedMax),
      ...(annotations && { annotations }),
    },
    actions: draft.buttons ?? [],
  };
}
