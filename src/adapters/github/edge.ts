// The GitHub edge put together: what comes in through the inbox, and each repository as a port.
import type { RepositoryRef } from "../../core/run/names.ts";
import type { Inbox } from "../../engine/inbox.ts";
import { openKeyedLock } from "../../engine/limits/queues.ts";
import { causeOf, type Log } from "../../engine/log.ts";
import type { Clock } from "../../engine/ports.ts";
import { soleShare, type WelcomeStore } from "../../engine/stores.ts";
import { isAmong } from "./accounts.ts";
import { makeAsApp } from "./api/app.ts";
import { keepClients, makeRepositoryAddresses } from "./api/clients.ts";
import { makeRateLimit, type RateLimit } from "./api/rate-limit.ts";
import { makeApi, makeOctokit, type Api } from "./api/request.ts";
import { makeTokens } from "./api/tokens.ts";
import { openOutbound } from "./outbound.ts";
import { isPaused } from "./paused-installations.ts";
import { makeLifecycle, type Lifecycle } from "./renames-and-lost-access.ts";
import type { BotIdentity } from "./repository/comments.ts";
import { makeRepository } from "./repository/repository.ts";
import { keepRecentTrees } from "./repository/tree.ts";
import type { Runs } from "./runs-port.ts";
import type { GithubSettings } from "./settings.ts";
import type { ImportTarget } from "./takeover/import.ts";
import { readTakeoverRecord } from "./takeover/record.ts";
import { makeTakeovers, noTakeovers } from "./takeover/watch.ts";
import { makeNeutralGates, makeSuiteCompleter } from "./trigger/neutral-gate.ts";
import { makePullChecks } from "./trigger/pull-checks-and-forks.ts";
import { makeReplyLimit } from "./trigger/reply.ts";
import { checkSettings } from "./trigger/settings-check.ts";
import { makeTriggerReads, type TriggerContext } from "./trigger/start.ts";
import { makeIngress } from "./webhook-endpoint.ts";
import { makeDispatcher, makeReceiver } from "./webhook/dispatch.ts";
import { makeWebhookHandler } from "./webhook/handle.ts";
import { onlyServedAccounts } from "./webhook/other-accounts.ts";
import { makeSweep } from "./webhook/sweep-missed-webhooks.ts";
import { makeWelcomes } from "./welcome.ts";

export type GithubEdge = ReturnType<typeof openGithubEdge>;

export function openGithubEdge(
  settings: GithubSettings,
  runs: Runs,
  inbox: Inbox,
  clock: Clock,
  log: Log,
  /** Without it, the journals of the Action are not looked for. */
  home?: ImportTarget,
  /** Without it, new repositories get neither labels nor a welcome issue. */
  welcomed?: WelcomeStore,
) {
  const earlier = (id: number) => (home && readTakeoverRecord(home.store, id)?.logins) ?? [];
  const outside = makeOutside(settings, runs, clock, log, earlier);
  const { apiUrl, relay, share = soleShare } = settings;
  const { places, lifecycle } = outside;
  const gates = makeNeutralGates({ ...outside, runs, clock }, settings.limits);
  const stopping = new AbortController();
  const context = makeTriggerContext(settings, outside, { runs, clock, ended: stopping.signal });
  const takeovers = home ? makeTakeovers({ ...outside, home, context, log, apiUrl }) : noTakeovers;
  const checks = makePullChecks(context, takeovers.sweep, outside.repository);
  const replying = (delivery: string): void => dispatcher.release(delivery);
  const handle = makeWebhookHandler({
    checks,
    gates,
    excuse: takeovers.excuse,
    ownChecks: outside.repository,
    suite: makeSuiteCompleter({ ...outside, appId: settings.appId, runs, clock, log }),
    settings: (pull, number) => checkSettings({ ...context, ...outside }, pull, number),
    context,
    log,
    own: () => ({ appId: settings.appId, login: outside.login() }),
    identify: outside.identity,
    learn: places.learn,
    replying,
    keep: (delivery, effect) => dispatcher.keep(delivery, effect),
    installation(id, gone) {
      share.announce(id, gone);
      installation(id, gone);
    },
    changed: (id) => lifecycle.check((ref) => ref.id === id),
  });
  const installation = (id: number, gone: boolean): void => {
    outside.tokens.drop(id);
    places.markGone(id, gone);
    void (gone ? lifecycle.check((ref) => ref.installation === id) : resume(id));
  };
  /** What was refused in an installation may succeed now, for instance to say so. */
  const resume = async (id: number): Promise<void> => {
    await lifecycle.check((ref) => ref.installation === id);
    await sweep();
    for (const repositoryId of places.under(id)) runs.wake({ repositoryId });
  };
  const welcomes = welcomed && makeWelcomes({ ...outside, store: welcomed, context, log, share });
  const hear: typeof handle = async (event) => {
    welcomes?.heard(event);
    await handle(event);
  };
  const served = onlyServedAccounts({ ...outside.asApp, context, log, replying }, hear);
  const receive = makeReceiver(settings, served, log);
  const dispatcher = makeDispatcher({ inbox, clock, log, handle: receive });
  const arrived = (): void => dispatcher.wake();
  let state: "new" | "started" | "draining" = "new";
  const unready = () => (state === "started" ? null : state);
  const shared = { gates, checks, takeovers, inbox, log, arrived, share, relay };
  const findLost = makeSweep({ ...context, ...shared, asApp: outside.asApp, learn: places.learn });
  const sweep = () => findLost().then(() => lifecycle.sweep());
  let stopSweeping = (): Promise<void> => Promise.resolve();

  return {
    /** For node:http: webhooks, /healthz, /readyz. */
    handler: makeIngress({ secrets: settings.secrets, inbox, clock, log, arrived, unready }),
    /** For an endpoint other than `handler`: a new delivery is in the inbox. */
    arrived,
    /** The app was installed, removed, suspended or unsuspended. */
    installation,
    /** The share of this process has grown. */
    gained: () => {
      if (state === "started") welcomes?.start();
    },
    /** Processes what waits in the inbox and sweeps, now and on a timer. */
    start() {
      state = "started";
      outside.identity().catch((error: unknown) => {
        log.warn({ because: causeOf(error) }, "GitHub does not know the app yet");
      });
      welcomes?.start();
      dispatcher.wake();
      stopSweeping = repeatWithPauses(clock, settings.sweepMs, sweep);
    },
    /** Takes nothing new; resolves when the deliveries in progress are finished. */
    async drain() {
      state = "draining";
      stopping.abort();
      await Promise.all([takeovers.stop(), welcomes?.stop(), stopSweeping(), dispatcher.drain()]);
    },
    /** For the end of the process: revokes its installation tokens. Never rejects. */
    revokeTokens: outside.revokeTokens,
    repository: (ref: RepositoryRef) => lifecycle.following(ref, outside.repository(ref)),
    /** One look for lost webhooks and for changed repositories of live runs. Never throws. */
    sweep,
    /** Writes sent so far. */
    figures: () => ({ writes: outside.writes() }),
  };
}

const makeTriggerContext = (
  { labels, limits }: GithubSettings,
  { api, repository, identity }: ReturnType<typeof makeOutside>,
  given: Pick<TriggerContext, "runs" | "clock" | "ended">,
): TriggerContext => ({
  ...given,
  labels,
  turns: openKeyedLock(),
  hearsTicks: async () => (await identity()).events?.includes("pull_request") === true,
  replyLimit: makeReplyLimit(given.clock, limits),
  repository,
  ...makeTriggerReads(api, repository),
});

/**
 * Does a job that never rejects now and again after each pause.
 * @returns a function that ends it and resolves when none is in progress.
 */
function repeatWithPauses(
  clock: Clock,
  pauseMs: number,
  job: () => Promise<void>,
): () => Promise<void> {
  let cancel = (): void => undefined;
  let over = false;
  const round = async (): Promise<void> => {
    await job();
    if (!over) cancel = clock.at(clock.now() + pauseMs, begin);
  };
  const begin = (): void => {
    current = round();
  };
  let current = round();
  return () => {
    over = true;
    cancel();
    return current;
  };
}

/** Everything that goes out: one rate limit per installation, one client per repository. */
function makeOutside(
  settings: GithubSettings,
  runs: Runs,
  clock: Clock,
  log: Log,
  earlier: (repository: number) => readonly string[],
) {
  const { fetch, revokeTokens } = openOutbound(settings, log);
  const octokit = makeOctokit(settings.apiUrl, fetch);
  const tokens = makeTokens(settings, octokit, clock);
  const asApp = makeAsApp(
    { octokit, tokens, clock, log, accounts: settings.accounts },
    settings.appId,
  );
  const rateLimits = new Map<number, RateLimit>();
  const [places, keepTree] = [makeRepositoryAddresses(), keepRecentTrees()];
  const findClient = keepClients<{ api: Api; repository: ReturnType<typeof makeRepository> }>(
    clock,
  );
  let known: BotIdentity | null = null;

  const identity = async (): Promise<BotIdentity> => (known ??= await asApp.identity());

  const rateLimitOf = (installation: number): RateLimit => {
    const rateLimit =
      rateLimits.get(installation) ??
      makeRateLimit(clock, settings.pacing, settings.limits, installation);
    rateLimits.set(installation, rateLimit);
    return rateLimit;
  };

  const clientOf = (from: RepositoryRef) => {
    const ref = places.current(from);
    const key = JSON.stringify([ref.installation, ref.id, ref.owner, ref.name]);
    return findClient(key, (onRequest) => {
      const [rateLimit, { explain }] = [rateLimitOf(ref.installation), lifecycle];
      const api = makeApi({ octokit, tokens, rateLimit, clock, explain, onRequest }, ref);
      const { appId, apiUrl } = settings;
      const self = async () => ({ ...(await identity()), earlier: earlier(ref.id) });
      return { api, repository: makeRepository({ api, appId, identity: self, apiUrl, keepTree }) };
    });
  };

  const api = (ref: RepositoryRef): Api => clientOf(ref).api;
  const lifecycle: Lifecycle = makeLifecycle({ asApp, places, runs, clock, log, api });

  return {
    lifecycle,
    tokens,
    revokeTokens,
    places,
    asApp,
    identity,
    login: () => known?.login ?? null,
    api,
    repository: (ref: RepositoryRef) => clientOf(ref).repository,
    mayWrite: ({ installation, owner }: RepositoryRef) =>
      !isPaused(settings.paused, installation) &&
      isAmong(settings.accounts ?? "*", owner) &&
      rateLimitOf(installation).isIdle(),
    writes: () => [...rateLimits.values()].reduce((sum, one) => sum + one.figures().writes, 0),
  };
}
