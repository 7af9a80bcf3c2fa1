// The trigger, the engine and the repository on the forge with a workflow's token. No webhook
// arrives, so runs poll; jobs and the travelling journal are left out.
import { onTestFinished } from "vitest";
import { simulatedAgents } from "../../lab/simulate/agents.ts";
import { defaultPacing, makeRateLimit } from "../../src/adapters/github/api/rate-limit.ts";
import { makeApi, makeOctokit } from "../../src/adapters/github/api/request.ts";
import { makeRepository } from "../../src/adapters/github/repository/repository.ts";
import { makeTargetReads } from "../../src/adapters/github/trigger/choose-base-branch.ts";
import { requestRun, type TriggerContext } from "../../src/adapters/github/trigger/start.ts";
import { readRecentChecks } from "../../src/adapters/github/trigger/terms.ts";
import { defaultLabels } from "../../src/adapters/github/webhook/payload.ts";
import { openJournal } from "../../src/adapters/sqlite/journal.ts";
import type { Run } from "../../src/core/run/state.ts";
import { actionsApp } from "../../src/core/run/workflow-token.ts";
import { openKeyedLock } from "../../src/engine/limits/queues.ts";
import { openRuns } from "../../src/service/runs.ts";
import { silence } from "../adapters/github/world.ts";
import { quickFetch } from "../contract/openapi/quick-fetch.ts";
import { withEditor } from "./editor.ts";
import { fastClock } from "./fast-clock.ts";
import { makeReader } from "./reader.ts";
import { modelOf, name, openForge, twoUnits, type Scene } from "./stage.ts";

export const scopes = {
  contents: "write",
  issues: "write",
  "pull-requests": "write",
  checks: "write",
  statuses: "write",
  actions: "read",
};

export interface TokenScene extends Scene {
  /** Replace the workflow's usual permissions. */
  readonly scopes?: Readonly<Record<string, string>>;
  /** Leaves "Allow GitHub Actions to create and approve pull requests" off. */
  readonly barsPulls?: true;
}

/** A repository through a workflow's token, without a run. */
export async function tokenRepository(scene: TokenScene = {}) {
  const { forge, id } = await openForge({ rateLimit: { requests: 1e6, windowMs: 1e6 }, ...scene });
  const { admin } = forge;
  await admin.allowActionsPulls(name, !scene.barsPulls);
  const token = await admin.createWorkflowToken(name, { ...scopes, ...scene.scopes });
  const clock = fastClock(scene.speed ?? 100);
  const ref = { installation: 0, id, owner: "octo", name: "hello" };
  const tokens = { token: async () => token, grants: async () => true, drop() {} };
  const pacing = { ...defaultPacing, spacingMs: 0, writesPerMinuteMax: 10_000 };
  const [octokit, rateLimit] = [makeOctokit(forge.url, quickFetch), makeRateLimit(clock, pacing)];
  const api = makeApi({ octokit, tokens, rateLimit, clock }, ref);
  const identity = async () => ({ appId: actionsApp.id, login: actionsApp.login });
  const github = makeRepository({ api, appId: actionsApp.id, identity, apiUrl: forge.url });
  const root = `${forge.url}/repos/${name}`;
  const reader = makeReader(root, quickFetch, await admin.createUserToken("octo"));
  return { ...reader, forge, admin, clock, ref, api, github };
}

/** Also asks for a run on a new issue, as ann. */
export async function tokenStage(scene: TokenScene = {}) {
  const base = await tokenRepository(scene);
  const { admin, clock, ref, api, github } = base;
  const agents = withEditor(simulatedAgents({ plan: twoUnits, ...scene }));
  const repository = () => github;
  const [journal, model] = [openJournal(":memory:"), modelOf(() => "right")];
  const ports = { clock, journal, model, sandbox: scene.sandbox ?? null, repository };
  const pace = { quietMs: 2000, pollMs: 4000, publishMs: 500 };
  const { engine, runs } = openRuns({
    ports,
    agents,
    log: silence,
    pace,
    models: agents.models,
    seed: "seed",
  });
  onTestFinished(() => engine.stop());
  const context: TriggerContext = {
    runs,
    clock,
    repository,
    api: () => api,
    threads: () => github.threads,
    turns: openKeyedLock(),
    labels: defaultLabels,
    replyLimit: (_ref, _issue, _marker, words) => Promise.resolve(words),
    permission: async () => "write",
    discussion: async () => [],
    recentChecks: (_ref, head) => readRecentChecks(api, github, head),
    issue: async () => null,
    ...makeTargetReads(() => api),
  };
  const [sender, text] = [
    { id: 1, login: "ann" },
    { title: "Do it", body: "Do it right." },
  ];
  const number = await admin.createIssue(name, "ann", text);
  const issue = { ...text, id: 1, number, open: true, isPull: false, author: sender, labels: [] };
  const place = { repository: ref, defaultBranch: "main" };
  const wish = { place, issue, sender, mode: "auto", cause: "test", at: clock.now() } as const;
  const result = await requestRun(context, wish);
  if (!result.ok) await github.comment(number, "<!-- quorum:trigger -->", result.error);
  const [started] = runs.runsOf(ref.id, number);
  const run = (): Run | null => (started ? engine.read(started.id) : null);
  const retry = async (): Promise<void> => {
    if (started) await runs.tell(started.id, { kind: "retried", at: clock.now(), by: sender });
  };
  return { ...base, number, run, retry };
}
