// Waits for a run and for what it shows, and holds one where its first pull request waits for CI.
import { expect } from "vitest";
import { unit } from "../../lab/simulate/plans.ts";
import { asksOf, headlineOf, headlineSentence } from "../../src/core/report/headline.ts";
import { sentence } from "../../src/core/report/markdown.ts";
import type { Phase, Run } from "../../src/core/run/state.ts";
import { planOf } from "../core/run/facts.ts";
import { until } from "../until.ts";
import { stage, type Scene, type Stage } from "./stage.ts";
import { minute, type VirtualStage } from "./virtual.ts";

export const oneUnit = planOf(unit("u1"));

export const phase = (s: Stage, issue: number) => s.run(issue).phase.kind;

/** Waits until the run's work is done: its pull request is ready for review, or all is merged. */
export const done = (s: Stage, issue: number) =>
  until(`run on #${issue} is done`, () => ["review", "done"].includes(phase(s, issue)));

/** Waits until the first unit is merged, for tests to which the later ones add nothing. */
export const firstMerged = (s: Stage, issue: number) =>
  until(
    `a unit of #${issue} is merged`,
    async () => s.run(issue).merged > 0 && (await s.pulls()).some((one) => one.merged_at),
  );

export const inPhase = (kind: Phase["kind"]) => (run: Run) => run.phase.kind === kind;
export const isReady = (run: Run): boolean => headlineOf(run).state === "ready for review";
export const needsPerson = (run: Run): boolean => headlineOf(run).state === "needs a person";
export const isUnitBlocked = (run: Run): boolean => run.units[0]?.phase.kind === "blocked";

/** What the status comment says of where a run stands, and of what a person can do. */
function standingOf(run: Run): readonly string[] {
  const { state } = headlineOf(run);
  if (run.phase.kind === "approval") return [state, "/quorum approve"];
  const asks = asksOf(run).flatMap(({ because = "", ask }) => [sentence(because, 600), ask]);
  return [state, ...(state === "working" ? [] : [headlineSentence(run, 1200)]), ...asks];
}

/** Waits until something is so of a run, and its status comment is up to date. @returns both. */
export async function shown(
  s: Pick<Stage, "run" | "status"> & Partial<Pick<VirtualStage, "within">>,
  issue: number,
  so: (run: Run) => boolean,
) {
  const wait = (what: string, holds: () => Promise<boolean>) =>
    s.within?.(20 * minute, holds) ?? until(what, holds);
  await wait(`#${issue} has a status`, async () => (await s.status(issue)) !== null);
  let [run, status] = [s.run(issue), ""];
  await wait(`#${issue} shows ${String(so)}`, async () => {
    run = s.run(issue);
    if (!so(run) || run.status.published?.revision !== run.status.revision) return false;
    status = (await s.status(issue))?.body ?? "";
    return standingOf(run).every((words) => status.includes(words));
  });
  return { run, status };
}

/** The source has rendered something, and the text has all of it. */
export function expectIn(text: string | null | undefined, rendered: readonly string[] = []): void {
  expect(rendered.join("")).not.toBe("");
  for (const one of rendered) expect(text).toContain(one);
}

/** The reply is the refusal that was recorded last. */
export function expectRefused({ events }: Pick<Stage, "events">, reply: string): void {
  expectIn(reply, [events.findLast((event) => event.kind === "commandRefused")?.reply ?? ""]);
}

/** @returns the stage, the issue, the unit's pull request, and what lets CI report success. */
export async function held(scene: Scene = {}) {
  const ci = Promise.withResolvers<void>();
  const wait = async () => {
    await ci.promise;
    return { conclusion: "success", output: "ok" } as const;
  };
  const s = await stage({ ci: wait, ...scene });
  const issue = await s.labelled();
  await until("the unit is proposed", async () => (await s.pulls()).length > 0);
  const [pull] = await s.pulls();
  if (!pull) throw new Error("no pull request");
  return { s, issue, pull, admin: s.forge.admin, release: () => ci.resolve() };
}
