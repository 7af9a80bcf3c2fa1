// The fault matrix: every GitHub operation meets every fault, inside runs of the whole app.
// The runs must end as they do without faults. Only a final refusal may need a person on the way.
import { expect } from "vitest";
import { z } from "zod";
import { phrases } from "../../pins/phrases.ts";
import type { Pull } from "../reader.ts";
import { name, tearDown } from "../stage.ts";
import { states } from "../status.ts";
import { minute, virtualStage, type VirtualStage } from "../virtual.ts";
import { faults, injector, type Fault } from "./faults.ts";
import { operationsInSource } from "./operations.ts";
import { peopleAround, type People } from "./people.ts";
import { stories, type Story } from "./stories.ts";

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

export async function expectEveryOperationToMeet(fault: Fault, transport?: typeof fetch) {
  const fired: string[] = [];
  for (const story of Object.values(stories)) fired.push(...(await play(story, fault, transport)));
  // Only the answer to an asynchronous merge has the address at which it can be polled.
  const isReached = (one: string) => !fault.losesAnswer || !one.endsWith("merge-async/{uuid}");
  expect([...new Set(fired)].toSorted()).toEqual(operationsInSource().filter(isReached));
}
