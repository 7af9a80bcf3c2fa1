// What a stopped run aborts besides its own model calls: sandbox jobs and child runs.
import { expect, it } from "vitest";
import type { Sample } from "../../../src/core/prompts/prompt.ts";
import type { JobSignal, SandboxOutcome } from "../../../src/core/verify/sandbox-port.ts";
import { Aborted } from "../../../src/engine/loop/loaded-run.ts";
import { openRunSandboxes } from "../../../src/engine/verification/run-sandbox.ts";
import { maintainer } from "../../core/run/facts.ts";
import { inner, parted } from "../../features/child-runs/parted.ts";
import { minute, stage, type Stage } from "../stage.ts";

const killed: SandboxOutcome = { kind: "unavailable", because: "aborted" };
const cut: Sample = { kind: "failed", because: "aborted", retryAfterMs: null };

const onAbort = <T>(signal: JobSignal | undefined, value: T): Promise<T> =>
  new Promise((resolve) => signal?.addEventListener("abort", () => resolve(value)));

const tell = (one: Stage, kind: "stopped" | "retried") =>
  one.engine().tell(one.started.run, { kind, at: one.time.now(), by: maintainer });

const failures = ({ journal }: Stage) =>
  journal
    .all()
    .flatMap((id) => [...journal.read(id)].flat())
    .filter((e) => e.kind === "actionFailed" || (e.kind === "verified" && e.verdict !== "passed"));

it.each([1, 2, 3])("a stop aborts sandbox job %d, and an instant retry repeats it", async (n) => {
  let jobs = 0;
  const one = stage({
    sandbox: (usual) => ({
      run: (job) => ((jobs += 1) === n ? onAbort(job.signal, killed) : usual.run(job)),
    }),
  });
  await one.play(60 * minute);
  expect(one.run().phase.kind).not.toBe("done");
  await Promise.all([tell(one, "stopped"), tell(one, "retried"), one.play()]);
  expect(one.run().phase.kind).toBe("done");
  expect(failures(one)).toEqual([]);
});

it("a stop aborts a child run's model calls before the child is told", async () => {
  const signals: (AbortSignal | undefined)[] = [];
  let holds = true;
  const one = stage({
    plan: parted,
    inner,
    model: (usual) => ({
      ...usual,
      sample(prompt, draw, signal) {
        if (!holds || prompt.about.part === null) return usual.sample(prompt, draw);
        signals.push(signal);
        return onAbort(signal, cut);
      },
    }),
  });
  await one.play(60 * minute);
  const sent = signals.length;
  const stopped = tell(one, "stopped");
  expect(new Set(signals.map((signal) => signal?.aborted))).toEqual(new Set([true]));
  await Promise.all([stopped, one.play(minute)]);
  expect(signals).toHaveLength(sent);
  holds = false;
  await Promise.all([tell(one, "retried"), one.play()]);
  expect(one.run().phase.kind).toBe("done");
  expect(failures(one)).toEqual([]);
});

it("a sandbox job that two runs share is repeated for the one that was not stopped", async () => {
  const one = stage();
  await one.play(100);
  const finished = { kind: "finished", code: 0, output: "", ms: 1 } as const;
  const benchOf = openRunSandboxes({
    run: async ({ signal }) => (signal ? onAbort(signal, killed) : finished),
  });
  const stop = new AbortController();
  const first = benchOf(one.run(), () => {}, stop.signal).tests(new Map(), 1);
  const second = benchOf(one.run(), () => {}).tests(new Map(), 1);
  stop.abort();
  await expect(first).rejects.toThrow(Aborted);
  expect(await second).toEqual(finished);
});
