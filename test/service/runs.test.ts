// A command whose comment is delivered again after a restart keeps its first outcome.
import { expect, it } from "vitest";
import { memoryJournal } from "../../lab/simulate/journal.ts";
import { runId } from "../../src/core/run/names.ts";
import { openRuns } from "../../src/service/runs.ts";
import { maintainer } from "../core/run/facts.ts";
import { stage } from "../engine/stage.ts";

function unused(): never {
  throw new Error("not used");
}

function scene() {
  const { time, started } = stage();
  const journal = memoryJournal();
  journal.append(started.run, 0, [started]);
  /** Delivers one comment to a new process, which performs no actions. */
  async function deliver(kind: "stopped" | "retried", key: string, run = started.run) {
    const { engine, runs } = openRuns({
      ports: {
        clock: time,
        journal,
        model: { costMax: unused, sample: unused },
        sandbox: null,
        repository: unused,
      },
      agents: { models: ["m"], sample: unused, observe: unused, flag: unused },
      log: { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} },
      pace: started.pace,
      models: ["m"],
      seed: null,
    });
    await engine.stop();
    const reply = await runs.tell(run, { kind, key, at: time.now(), by: maintainer });
    return { reply, phase: engine.read(run)?.phase.kind };
  }
  return { deliver, journal, started };
}

it.each([true, false])("an old retry (accepted: %s) does not undo a later stop", async (ok) => {
  const { deliver } = scene();
  if (ok) await deliver("stopped", "1");
  const { reply } = await deliver("retried", "2");
  expect(reply.ok).toBe(ok);
  await deliver("stopped", "3");
  expect(await deliver("retried", "2")).toEqual({ reply, phase: "stopped" });
  expect((await deliver("retried", "4")).phase).toBe("briefing");
});

it("an old stop does not stop a newer run of the issue", async () => {
  const { deliver, journal, started } = scene();
  const { reply } = await deliver("stopped", "1");
  const run = runId(started.repository ?? unused(), started.issue.number, "bbbb");
  journal.append(run, 0, [{ ...started, run }]);
  expect(await deliver("stopped", "1", run)).toEqual({ reply, phase: "briefing" });
});
