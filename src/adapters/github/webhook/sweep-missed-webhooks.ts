// Makes up for missed webhooks: requests redeliveries, rebuilds lost labels, posts neutral gates.
import { z } from "zod";
import type { RepositoryRef } from "../../../core/run/names.ts";
import type { Inbox } from "../../../engine/inbox.ts";
import { causeOf, type Log } from "../../../engine/log.ts";
import type { RepositoryShare } from "../../../engine/stores.ts";
import type { AsApp } from "../api/app.ts";
import type { Api } from "../api/request.ts";
import { listIssueEvents } from "../repository/related-issues.ts";
import type { Takeovers } from "../takeover/watch.ts";
import type { NeutralGates } from "../trigger/neutral-gate.ts";
import type { PullChecks } from "../trigger/pull-checks-and-forks.ts";
import { missedLabel } from "../trigger/refusal-texts.ts";
import type { TriggerContext } from "../trigger/start.ts";
import { followBlockers } from "../trigger/waiting-runs.ts";
import {
  identifyDelivery,
  labelKey,
  parsePayload,
  payloadFieldsOf,
  type RepositoryPlace,
} from "./payload.ts";
import { makeRedeliver, redeliveryReachMs } from "./redeliver.ts";

interface SweepParts extends TriggerContext {
  readonly asApp: AsApp;
  readonly inbox: Inbox;
  readonly log: Log;
  readonly gates: Pick<NeutralGates, "sweep">;
  readonly checks: Pick<PullChecks, "sweep">;
  readonly takeovers: Pick<Takeovers, "sweep" | "seen">;
  learn(ref: RepositoryRef): void;
  readonly share: RepositoryShare;
  readonly arrived: () => void;
  readonly relay?: { isConnected(): boolean } | undefined;
}

const repositoriesMax = 25;
/** GitHub's clock and ours may differ by this much. */
const skewMs = 600_000;
/** An issue that changed this much later than it was labelled is no longer what was labelled. */
const sameMs = 2000;

/**
 * @returns one round, to be called at start and on a timer; it looks at up to 25 repositories and
 * continues from there the next time. It never throws: what fails is logged and done again later.
 */
export function makeSweep(parts: SweepParts): () => Promise<void> {
  const { share } = parts;
  const redeliver = makeRedeliver(parts);
  const read: Labellings = new Map();
  let next = 0;
  const guarded = async (what: string, job: () => Promise<void>): Promise<void> => {
    try {
      await job();
    } catch (error) {
      parts.log.warn({ what, because: causeOf(error) }, "sweep interrupted");
    }
  };
  return async () => {
    await share.ifOwned(0, async () => {
      await guarded("the inbox", async () =>
        parts.inbox.prune(parts.clock.now() - 10 * redeliveryReachMs),
      );
      await guarded("deliveries", redeliver);
    });
    await guarded("labels", async () => {
      const all = await parts.asApp.repositories();
      for (const { repository } of all) parts.learn(repository);
      const from = next < all.length ? next : 0;
      next = from + repositoriesMax;
      for (const place of all.slice(from, next)) {
        const { id } = place.repository;
        await share.ifOwned(id, async () => {
          if (!(await parts.takeovers.sweep(place))) return;
          await guarded(`labels in ${id}`, () => findLostLabels(parts, place, read));
          await guarded(`gates in ${id}`, () => parts.gates.sweep(place));
          await guarded(`checks in ${id}`, () => parts.checks.sweep(place));
          await followBlockers(parts, place, parts.log);
        });
      }
    });
  };
}

const issueShape = z.looseObject({
  id: z.number(),
  number: z.number(),
  updated_at: z.string(),
  pull_request: z.unknown().optional(),
});
type Issue = z.output<typeof issueShape>;

const eventShape = z.object({
  event: z.string(),
  created_at: z.string(),
  actor: z.looseObject({ id: z.number(), login: z.string() }).nullable(),
  label: z.object({ name: z.string() }).nullish(),
});

type Labelling = z.output<typeof eventShape>;
/** By repository and label, then by issue and its last change: an unchanged one is read once. */
type Labellings = Map<string, ReadonlyMap<string, Labelling>>;

async function findLostLabels(parts: SweepParts, place: RepositoryPlace, read: Labellings) {
  const { repository: repo } = place;
  for (const label of [parts.labels.plan, parts.labels.auto]) {
    const issues = await parts.api(repo).want({
      route: "GET /repos/{owner}/{repo}/issues",
      doing: "looking for labelled issues",
      parameters: { labels: label, state: "open", per_page: 50, sort: "updated" },
      shape: z.array(issueShape),
    });
    const [before, found] = [read.get(`${repo.id} ${label}`), new Map<string, Labelling>()];
    read.set(`${repo.id} ${label}`, found);
    for (const issue of issues) {
      const runs = parts.runs.runsOf(repo.id, issue.number);
      const open = runs.some((one) => one.standing !== "over");
      if (open || (issue.pull_request ?? null) !== null) continue;
      const key = `${issue.id} ${issue.updated_at}`;
      const labelled = before?.get(key) ?? (await findLastLabelling(parts.api(repo), issue, label));
      if (labelled === null) continue;
      found.set(key, labelled);
      await rebuildWebhook(parts, place, issue, labelled.label?.name ?? label, labelled);
    }
  }
}

/** Puts the webhook that never came into the inbox, made from what GitHub says now. */
async function rebuildWebhook(
  parts: SweepParts,
  place: RepositoryPlace,
  issue: Issue,
  label: string,
  labelled: Labelling,
): Promise<void> {
  const { repository: repo } = place;
  const at = Date.parse(labelled.created_at);
  const now = parts.clock.now();
  const young = at > now - redeliveryReachMs;
  const prefix = labelKey(repo.id, issue.id, label);
  if (!young || (await parts.inbox.seen(prefix, at - skewMs))) return;
  if (parts.takeovers.seen(repo.id, prefix, at)) return;
  if (Date.parse(issue.updated_at) > at + sameMs) {
    const marker = `<!-- quorum:missed ${repo.id}/${issue.number} ${at} -->`;
    await parts.repository(repo).comment(issue.number, marker, missedLabel(label));
    return;
  }
  const fields = { action: "labeled", issue, label: { name: label } };
  const body = { ...fields, ...payloadFieldsOf(place), sender: labelled.actor };
  const delivery = `sweep-${repo.id}-${issue.number}-${at}`;
  const payload = JSON.stringify(body);
  const { key } = identifyDelivery(parsePayload(body), delivery);
  await parts.inbox.put({ delivery, event: "issues", semanticKey: key, payload, at: now });
  parts.log.info({ repository: repo.id, issue: issue.number }, "lost label found");
  parts.arrived();
}

async function findLastLabelling(api: Api, issue: Issue, label: string) {
  const doing = `reading who labelled #${issue.number}`;
  const events = await listIssueEvents(api, issue.number, doing, eventShape);
  return (
    events
      .filter((one) => one.event === "labeled" && one.actor !== null)
      .filter((one) => one.label?.name.toLowerCase() === label.toLowerCase())
      .toSorted((a, b) => a.created_at.localeCompare(b.created_at))
      .at(-1) ?? null
  );
}
