// Jobs of the Action in this process, on the forge, with their real waits under a virtual clock.
import { execFileSync } from "node:child_process";
import { expect, onTestFinished } from "vitest";
import { findRepository } from "../../../../lab/forge/admin.ts";
import { simulatedAgents } from "../../../../lab/simulate/agents.ts";
import { runJob, type JobEnding } from "../../../../src/adapters/github/action/job.ts";
import { jobTimes, retryUntilCancelled } from "../../../../src/adapters/github/action/retry.ts";
import {
  connectJob,
  type JobSettings,
} from "../../../../src/adapters/github/action/workflow-or-app-token.ts";
import { defaultPacing } from "../../../../src/adapters/github/api/rate-limit.ts";
import { defaultLabels } from "../../../../src/adapters/github/webhook/payload.ts";
import type { Event } from "../../../../src/core/run/event.ts";
import type { Agents } from "../../../../src/engine/agents/agents.ts";
import type { Model } from "../../../../src/engine/ports.ts";
import { wait } from "../../../../src/engine/wait.ts";
import { githubPace, openRuns } from "../../../../src/service/runs.ts";
import { makeContract } from "../../../contract/openapi/watched.ts";
import { withEditor } from "../../../flows/editor.ts";
import { makeReader } from "../../../flows/reader.ts";
import { name, openForge, tearDown, twoUnits, type Scene } from "../../../flows/stage.ts";
import { scopes } from "../../../flows/token-stage.ts";
import { minute, virtualTime } from "../../../flows/virtual.ts";
import { openMemoryRef } from "./memory-ref.ts";

export const schedule = { name: "schedule", payload: {} };

interface JobOptions {
  readonly minutes?: number;
  /** A GitHub App to act as. */
  readonly app?: JobSettings["app"];
  /** Replace the workflow's usual permissions. */
  readonly scopes?: Readonly<Record<string, string>>;
  /** How long each model call takes; a second by default. */
  readonly callMs?: number;
  /** How long an agent is busy with a reply before its sample is done. */
  readonly tryMs?: number;
  readonly wrap?: (fetcher: typeof fetch) => typeof fetch;
}

export type JobStage = Awaited<ReturnType<typeof jobStage>>;

/** The same with the journal in memory, which neither `git` nor the App can read. */
export const quickStage = (scene: Scene = {}) => jobStage(scene, openMemoryRef());

export async function jobStage(scene: Scene = {}, memory?: ReturnType<typeof openMemoryRef>) {
  let delivered = (): Promise<void> => Promise.resolve();
  const { clock, send, pass, within } = virtualTime(() => delivered());
  const { forge, id } = await openForge(scene);
  const { admin } = forge;
  delivered = () => admin.settled();
  const contract = makeContract();
  onTestFinished(async () => {
    const problems = contract.problems(forge);
    await tearDown();
    expect(problems).toEqual([]);
  });
  await admin.allowActionsPulls(name);
  const emitted: JobSettings["event"][] = [];
  forge.subscribe((event) => {
    if (!event.byWorkflowToken) emitted.push(event);
  });
  const [events, logged]: [Event[], string[]] = [[], []];
  /** When each model call started, and in which job. */
  const calls: { readonly at: number; readonly job: number }[] = [];
  const say = (fields: unknown, text: string) => logged.push(`${text} ${JSON.stringify(fields)}`);
  const log = { debug: () => {}, info: () => {}, warn: say, error: say };
  const { sandbox = null, hasSetupAgent = false } = scene;
  let jobs = 0;

  const connect = async (
    event: JobSettings["event"],
    fetcher: typeof fetch,
    { app = null, ...options }: JobOptions = {},
  ) => {
    const token = await admin.createWorkflowToken(name, { ...scopes, ...options.scopes });
    const about = { owner: "octo", name: "hello", labels: defaultLabels, pacing: defaultPacing };
    const settings = { ...about, apiUrl: forge.url, token, app, event, fetch: fetcher };
    return await connectJob(settings, clock, log);
  };

  const start = (event: JobSettings["event"], options: JobOptions = {}) => {
    const { minutes = 330, callMs = 1000, wrap = (given) => given } = options;
    const [job, cancel] = [(jobs += 1), new AbortController()];
    const state: { ending?: JobEnding | Error; frozen?: Promise<void> } = {};
    let deadline = Infinity;
    const fetcher = wrap(contract.fetch);
    const model: Model = {
      costMax: () => 1,
      async sample(_prompt, _draw, ended) {
        await state.frozen;
        calls.push({ at: clock.now(), job });
        const aborted = new Promise((resolve) => ended?.addEventListener("abort", resolve));
        await Promise.race([wait(clock, callMs), aborted]);
        if (ended?.aborted) return { kind: "failed", because: "aborted", retryAfterMs: null };
        const usage = { inputTokens: 1, outputTokens: 1, microUsd: 1 };
        return { kind: "answered", text: "right", finish: "stop", usage };
      },
    };
    const run = async (): Promise<JobEnding> => {
      const sending: typeof fetch = async (url, init) => {
        await state.frozen;
        return await send(() => fetcher(url, init));
      };
      const connected = await retryUntilCancelled({ clock, log, cancelled: cancel.signal }, () =>
        connect(event, sending, options),
      );
      if (!connected.ok) return connected.error;
      const github = connected.value;
      const quick = withEditor(scene.agents ?? simulatedAgents({ plan: twoUnits, ...scene }));
      const agents: Agents = {
        ...quick,
        async sample(...all) {
          const answer = await quick.sample(...all);
          if (options.tryMs) await wait(clock, options.tryMs);
          return answer;
        },
      };
      const frame = { agents, log, pace: githubPace, models: agents.models, seed: "seed" };
      deadline = clock.now() + minutes * minute;
      return await runJob({
        ...github.parts,
        ref: memory?.(() => state.frozen) ?? github.parts.ref,
        clock,
        log,
        job: String(job),
        times: jobTimes,
        get deadline() {
          return deadline;
        },
        cancelled: cancel.signal,
        open: ({ guarded, ...ports }) =>
          openRuns({
            ...frame,
            hasSetupAgent,
            ports: { ...ports, clock, sandbox, model: guarded(scene.model ?? model) },
            watch: (one) => events.push(one),
          }),
      });
    };
    run().then(
      (ending) => (state.ending = ending),
      (error: unknown) => (state.ending = error instanceof Error ? error : new Error("unknown")),
    );
    return {
      job,
      cancel: () => cancel.abort(),
      /** Its time is up now. */
      expire: () => void (deadline = clock.now()),
      /** Nothing leaves the job any more, as after kill -9. @returns what lets it continue. */
      freeze() {
        const { promise, resolve } = Promise.withResolvers<void>();
        state.frozen = promise;
        return resolve;
      },
      async ended(limitMs = 10 * minute) {
        const end = clock.now() + limitMs;
        while (state.ending === undefined && clock.now() < end) await pass(1000);
        return state.ending;
      },
    };
  };

  const token = await admin.createUserToken("octo");
  const reader = makeReader(`${forge.url}/repos/${name}`, contract.fetch, token);
  /** The newest event that a person or CI caused. */
  const last = () => emitted.at(-1) ?? schedule;
  const git = (...args: string[]): string =>
    execFileSync("git", ["-C", forge.repositoryDir(name), ...args], { encoding: "utf8" });
  return {
    ...reader,
    forge,
    admin,
    id,
    clock,
    send,
    contract,
    pass,
    within,
    events,
    emitted,
    logged,
    calls,
    git,
    start,
    last,
    connect: (event: JobSettings["event"]) => connect(event, (...all) => send(() => fetch(...all))),
    /** Runs a job to its end; by default for the newest event. */
    job: (event = last(), options: JobOptions = {}) => start(event, options).ended(),
    /** Files an issue as eve and labels it. @returns its number. */
    async labelled(label = "quorum", as = "ann"): Promise<number> {
      const number = await admin.createIssue(name, "eve", { title: "Do it", body: "Please." });
      await admin.labelIssue(name, as, number, label);
      return number;
    },
    /** Approves the workflow runs of all open pull requests, and waits for them. */
    async approveCi(): Promise<void> {
      for (const pull of await reader.pulls()) {
        if (pull.state === "open") await admin.approveWorkflows(name, "ann", pull.number);
      }
      await admin.settled();
    },
  };
}

/** Approves CI, whose jobs then wait for a runner. @returns what lets them run to their end. */
export async function approveSlowCi({ forge, admin }: JobStage) {
  const suites = findRepository(forge.world, name)?.suites.values() ?? [];
  const suite = [...suites].findLast(({ workflow }) => workflow?.heldFor);
  const run = suite?.workflow;
  if (!run?.release) throw new Error("no run is held");
  Object.assign(suite ?? {}, { workflow: { ...run, release: async () => {} } });
  await admin.approveWorkflows(name, "ann", 2);
  return () => run.release?.().then(() => admin.settled());
}
