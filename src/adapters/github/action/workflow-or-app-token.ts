// A job's access to its repository: the journal with the workflow's token, and everything else
// with that token or as a GitHub App.
import { z } from "zod";
import { actionsApp } from "../../../core/run/workflow-token.ts";
import type { Log } from "../../../engine/log.ts";
import type { Clock } from "../../../engine/ports.ts";
import { makeAsApp } from "../api/app.ts";
import { makeRepositoryAddresses } from "../api/clients.ts";
import { makeRateLimit, type Pacing, type RateLimit } from "../api/rate-limit.ts";
import { givenTokens, makeApi, makeOctokit, type Api } from "../api/request.ts";
import { makeTokens, repositoryShape } from "../api/tokens.ts";
import { openOutbound } from "../outbound.ts";
import { makeLifecycle } from "../renames-and-lost-access.ts";
import type { BotIdentity } from "../repository/comments.ts";
import { gitUrl } from "../repository/git-protocol.ts";
import { makeGraphqlClient } from "../repository/pull-record.ts";
import { graphqlUrl, makeRepository } from "../repository/repository.ts";
import { makeNeutralGates } from "../trigger/neutral-gate.ts";
import { makeTriggerReads } from "../trigger/start.ts";
import { startsOnTicks } from "../trigger/workflow-filters.ts";
import { parsePayload, type Labels } from "../webhook/payload.ts";
import { createLabels } from "../welcome.ts";
import { endsApprovedCi, type JobConnection, type JobParts } from "./job.ts";
import { makeJournalRef } from "./journal-ref.ts";
import { makeFeed, outcomeOfFields } from "./read-commands-and-labels.ts";
import { followIssueEdit } from "./read-issue-edits.ts";

export interface JobSettings {
  /** Without a slash at its end. */
  readonly apiUrl: string;
  /** The workflow's token. */
  readonly token: string;
  readonly app: { readonly appId: number; readonly privateKey: string } | null;
  readonly owner: string;
  readonly name: string;
  readonly event: { readonly name: string; readonly payload: unknown };
  readonly labels: Labels;
  readonly pacing: Pacing;
  /** For tests; the machine's own otherwise. */
  readonly fetch?: typeof fetch;
}

const workflowIdentity: BotIdentity = { appId: actionsApp.id, login: actionsApp.login };

/** Throws OutsideError when GitHub cannot be reached or refuses a token. */
export async function connectJob(settings: JobSettings, clock: Clock, log: Log) {
  const { apiUrl, app, labels, pacing } = settings;
  const { fetch, revokeTokens } = openOutbound(settings, log);
  const octokit = makeOctokit(apiUrl, fetch);
  const given = givenTokens(() => Promise.resolve(settings.token));
  const named = { installation: 0, id: 0, owner: settings.owner, name: settings.name };
  // Its own rate limit: a save must not wait behind writes, or for the API's limit to reset.
  const unpaced = { ...pacing, spacingMs: 0, writesPerMinuteMax: 1e6, writesPerHourMax: 1e6 };
  const direct = () =>
    makeApi({ octokit, tokens: given, rateLimit: makeRateLimit(clock, unpaced), clock }, named);
  const found = await describeRepository(direct());
  const tokens = app && makeTokens(app, octokit, clock);
  // The job spends its own repository's budget, whoever owns the app.
  const asApp =
    app && tokens && makeAsApp({ octokit, tokens, clock, log, accounts: "*" }, app.appId);
  const { installation } = (await asApp?.locate({ ...named, id: found.id }))?.repository ?? named;
  const identity = (await asApp?.identity()) ?? workflowIdentity;
  const repository = { ...named, installation, id: found.id };
  const place = { repository, defaultBranch: found.default_branch };
  const event = { name: settings.event.name, payload: parsePayload(settings.event.payload) };
  const about = { place, own: identity, labels, event };
  const open = (rateLimit: RateLimit, earlier: readonly string[] = []): JobConnection => {
    const api = makeApi({ octokit, tokens: tokens ?? given, rateLimit, clock }, repository);
    return connectionOver(api, { ...about, apiUrl, clock, log }, { ...identity, earlier });
  };
  const paced = makeRateLimit(clock, pacing);
  const connect: JobParts["connect"] = ({ lease, identities }) =>
    open(
      { ...paced, write: (job) => paced.write(() => lease.fence(job)) },
      identities.map(({ login }) => login),
    );
  return {
    parts: {
      ref: makeJournalRef(direct(), gitUrl(apiUrl)),
      repository: found.id,
      identity,
      labels,
      endsApprovedCi: endsApprovedCi(settings.event.payload),
      isOnPull: event.name.startsWith("pull_request"),
      connect,
      dispatch: () => dispatchNextJob(direct()),
    },
    /** What the job's own event asks for. */
    outcome: outcomeOfFields(about, event.name, event.payload),
    /** For a notice by a job that does not hold the journal. */
    unfenced: () => open(paced),
    revokeTokens,
  };
}

export type ConnectedJob = Awaited<ReturnType<typeof connectJob>>;

interface ConnectionParts extends Omit<Parameters<typeof makeFeed>[0], "api" | "graph"> {
  readonly apiUrl: string;
  readonly clock: Clock;
  readonly log: Log;
}

function connectionOver(api: Api, about: ConnectionParts, identity: BotIdentity): JobConnection {
  const { apiUrl, place, labels, clock, log } = about;
  const reading = { ...about, api, graph: makeGraphqlClient(api, graphqlUrl(apiUrl)) };
  const repository = makeRepository({
    api,
    appId: identity.appId,
    identity: () => Promise.resolve(identity),
    apiUrl,
    buttons: false,
  });
  const shared = { clock, log, api: () => api, repository: () => repository };
  const asApp = { locate: () => Promise.resolve(place) };
  return {
    repository,
    ownChecks: () => repository,
    place,
    feed: makeFeed(reading),
    followEdit: (context, run) => followIssueEdit(reading, context, run),
    createLabels: () => createLabels(api, labels),
    hearsTicks: ({ tree, branch }) => Promise.resolve(startsOnTicks(tree, branch)),
    ...makeTriggerReads(shared.api, shared.repository),
    followRename: (runs) =>
      makeLifecycle({ ...shared, asApp, places: makeRepositoryAddresses(), runs }).check(
        () => true,
      ),
    sweep: (runs) => makeNeutralGates({ ...shared, runs }).sweep(place),
  };
}

const describeRepository = (api: Api) =>
  api.want({
    route: "GET /repos/{owner}/{repo}",
    doing: "looking for the repository",
    shape: repositoryShape,
  });

/** One of the two events with which the workflow's token can start a workflow. */
async function dispatchNextJob(api: Api): Promise<void> {
  await api.want({
    route: "POST /repos/{owner}/{repo}/dispatches",
    phase: "refs",
    doing: "starting the next job",
    parameters: { event_type: "quorum" },
    shape: z.unknown(),
  });
}
