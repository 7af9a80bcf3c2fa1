// The fault matrix: every GitHub operation meets every fault, inside runs of the whole app.
// The runs must end as they do without faults. Only a final refusal may need a person on the way.
import { afterEach, expect, it } from "vitest";
import { z } from "zod";
import { readFailure, toOutsideError } from "../../../src/adapters/github/api/errors.ts";
import { makeOctokit } from "../../../src/adapters/github/api/request.ts";
import { inRotation, isFull } from "../../full.ts";
import { phrases } from "../../pins/phrases-b.ts";
import { states } from "../../pins/status.ts";
import type { Pull } from "../reader.ts";
import { name, tearDown } from "../stage.ts";
import { minute, virtualStage, type VirtualStage } from "../virtual.ts";
import { faults, injector, type Fault } from "./faults.ts";
import { operationsInSource } from "./operations.ts";
import { peopleAround, type People } from "./people.ts";
import { stories, type Story } from "./stories.ts";

afterEach(tearDown);

const short = (branch: string): string =>
  /\.(u\d)/.exec(branch)?.[1] ?? branch.replace(/^quorum.*/, "run");

const twice = (all: readonly string[]): readonly string[] =>
  all.filter((one, index) => all.indexOf(one) !== index);

/** Comments, issues and check runs of Quorum's that exist more than once. */
async function duplicates(s: VirtualStage): Promise<readonly string[]> {
  const authorization = `token ${await s.forge.admin.createUserToken("octo")}`;
  const get = async <T>(path: string, shape: z.ZodType<T>): Promise<T> => {
    const url = `${s.forge.url}/repos/${name}/${path}&per_page=100`;
    return shape.parse(await (await fetch(url, { headers: { authorization } })).json());
  };
  const issues = await get(
    "issues?state=all",
    z.array(z.object({ number: z.number(), body: z.string().nullable() })),
  );
  const texts = issues.map(({ body }) => body ?? "");
  for (const { number } of issues) texts.push(...(await s.forge.admin.comments(name, number)));
  const keys = texts.flatMap((text) => /<!-- quorum:.*? -->/.exec(text) ?? []);
  const checks = z.object({
    check_runs: z.array(
      z.object({ id: z.number(), name: z.string(), external_id: z.string(), status: z.string() }),
    ),
  });
  const created = z.object({ check_run: z.object({ id: z.number(), status: z.string() }) });
  const begunRunning = new Set(
    s.forge.admin
      .deliveries()
      .filter(({ event, action }) => event === "check_run" && action === "created")
      .map(({ body }) => created.parse(JSON.parse(body)).check_run)
      .flatMap(({ id, status }) => (status === "in_progress" ? id : [])),
  );
  for (const head of new Set((await s.pulls()).map((pull) => pull.head.sha))) {
    const found = await get(`commits/${head}/check-runs?filter=all&app_id=${s.appId}`, checks);
    const byKey = Map.groupBy(found.check_runs, (run) => `${head} ${run.name} ${run.external_id}`);
    for (const [key, runs] of byKey) {
      // A completed check run cannot run again, so a new one takes its place.
      const isRestart = (id: number): boolean =>
        begunRunning.has(id) && runs.every((one) => one.id >= id || one.status === "completed");
      const [, ...later] = runs.toSorted((a, b) => a.id - b.id);
      keys.push(key, ...later.filter(({ id }) => !isRestart(id)).map(() => key));
    }
  }
  return twice(keys);
}

async function expectRightEnd(s: VirtualStage, people: People, story: Story, fault: Fault) {
  const started = s.events.filter((event) => event.kind === "started");
  expect(started).toHaveLength(story.runs);
  for (const { issue } of started.filter(({ check }) => !check)) {
    const saysDone = async () =>
      (await s.forge.admin.comments(name, issue.number)).some((one) =>
        [states.done, states.ready].some((state) => one.includes(state)),
      );
    await people.until(`#${issue.number} says that it is done`, saysDone);
  }
  // Where GitHub refuses to reopen what a person closed, Quorum opens another pull request.
  const isDropped = (pull: Pull) => pull.state === "closed" && pull.merged_at === null;
  const isReplaced = (pull: Pull) => isDropped(pull) && pull.head.ref.endsWith(".draft");
  const all = (await s.pulls()).filter((pull) => !isReplaced(pull));
  expect(all.filter(isDropped).length).toBeLessThanOrEqual(fault === faults["422"] ? 1 : 0);
  const pulls = all.filter((pull) => !isDropped(pull));
  const shown = pulls.map(
    ({ head, base, state, merged_at: merged }) =>
      `${short(head.ref)} → ${short(base.ref)} ${merged === null ? state : "merged"}`,
  );
  expect(shown.toSorted()).toEqual(story.pulls.toSorted());
  expect(pulls.filter((pull) => pull.state === "open" && pull.draft)).toEqual([]);
  // GitHub's times are whole seconds.
  const unverified = pulls.filter(
    ({ head, merged_at: merged }) =>
      merged !== null && (people.passed.get(head.sha) ?? Infinity) >= Date.parse(merged) + 1000,
  );
  expect(unverified).toEqual([]);
  expect(await duplicates(s)).toEqual([]);
  expect(s.logged.filter((line) => line.startsWith(phrases.loggedBug))).toEqual([]);
}

/** @returns the operation of each request that met the fault. */
async function play(
  story: Story,
  fault: Fault,
  transport?: typeof fetch,
): Promise<readonly string[]> {
  const { wrap, fired, unlimited } = injector(fault);
  const { files, wrap: own = (fetcher) => fetcher, ...scene } = story.scene();
  const s = await virtualStage({
    ...scene,
    // Without jobs, so that the test decides when checks start and end.
    files: { ".github/workflows/ci.yml": "on: pull_request\njobs: {}\n", ...files },
    readLagMs: fault.readLagMs ?? 0,
    // Under read lag, the forge's side of every operation is checked, with and without recovery.
    trustsForge: fault.readLagMs === undefined,
    wrap: (fetcher) => wrap(own(transport ?? fetcher)),
  });
  const people = await peopleAround(s);
  // The repository itself must be older than the read lag.
  await s.pass(minute);
  await story.play(s, people);
  await s.pass(6 * minute);
  await expectRightEnd(s, people, story, fault);
  await s.edge.revokeTokens();

  // A label needs more than ten requests, and ten failures in a row end its retries.
  const troubles = people.troubles.filter(
    (cause) =>
      story.planned?.test(cause) !== true && !cause.includes('"event":"issues","tries":10'),
  );
  expect(troubles.filter((cause) => fault.named?.test(cause) !== true)).toEqual([]);
  expect([...unlimited]).toEqual([]);
  await tearDown();
  return fired;
}

/** A timeout before the effect and a reset after it stand for these, as the next test shows. */
const alike = ["reset before the effect", "timeout after the effect"];

it.each(Object.entries(faults).filter(([named]) => /^(?:reset|timeout)/.test(named)))(
  "a %s is a failure to retry, after which only a write has an unknown outcome",
  async (_name, fault) => {
    const octokit = makeOctokit("http://127.0.0.1", () =>
      fault.respond(async () => new Response()),
    );
    const failure = readFailure(await octokit.request("GET /app").catch((error: unknown) => error));
    expect([false, true].map((write) => toOutsideError(failure, "trying", write, 0))).toMatchObject(
      ["none", "unknown"].map((outcome) => ({ outcome, lasting: false, retryAfterMs: null })),
    );
  },
);

const distinct = Object.entries(faults).filter(([named]) => !alike.includes(named));

const rotating = Object.entries(stories).flatMap(([title, story], i) =>
  inRotation(distinct, i).map(([named, fault]) => ({ title, story, named, fault })),
);

it.skipIf(isFull).each(rotating)("the story $title meets $named", async ({ story, fault }) => {
  expect(await play(story, fault)).not.toEqual([]);
});

it.runIf(isFull).each(distinct)("every operation meets %s", async (_name, fault) => {
  const fired: string[] = [];
  for (const story of Object.values(stories)) fired.push(...(await play(story, fault)));
  // Only the answer to an asynchronous merge has the address at which it can be polled.
  const isReached = (one: string) => !fault.losesAnswer || !one.endsWith("merge-async/{uuid}");
  expect([...new Set(fired)].toSorted()).toEqual(operationsInSource().filter(isReached));
});

it("every operation works with the responses of the newest API version", async () => {
  // Not checked against the contract, which describes the version that Quorum names.
  const newest: typeof fetch = (url, init) => {
    const headers = new Headers(init?.headers);
    headers.set("x-github-api-version", "2026-03-10");
    return fetch(url, { ...init, headers });
  };
  const sent: string[] = [];
  const none: Fault = { respond: (send) => send() };
  for (const story of Object.values(stories)) sent.push(...(await play(story, none, newest)));
  expect([...new Set(sent)].toSorted()).toEqual(operationsInSource());
});
