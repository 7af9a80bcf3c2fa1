// A process that dies before or after any call leaves nothing lost and nothing twice.
import { beforeAll, describe, expect, it } from "vitest";
import { eventful } from "./eventful.ts";
import { stage, type Play, type Stage } from "./stage.ts";

async function played(play: Play = {}): Promise<Stage> {
  const one = stage(play);
  await one.play();
  return one;
}

const outside = ["createBranch", "comment", "commit", "propose", "check", "merge"];
const looks = ["head", "tree", "pull", "checks", "upcoming", "openPulls"];
const inside = ["append", "flush", "sample", "sandbox"];

/** What must be the same however often the process died; which of two equals came first may not. */
function end(one: Stage): unknown {
  const { phase, merged, pulls, files, comments } = one.summary();
  const words = files.map(
    ([path, text]) => `${path}: ${String(text).replace("reworded", "right")}`,
  );
  const lines = pulls.map((pull) => pull.join(" "));
  return { phase, merged, pulls: lines.toSorted(), files: words.toSorted(), comments };
}

const stories: readonly (readonly [string, () => Play])[] = [
  ["a run without trouble", () => ({})],
  ["a run with much trouble", eventful],
];

const kindOf = (call: string): string => call.split(" ")[0] ?? "";
const lasting = ["flush", "describe", ...outside];

describe.each(stories)("%s, whose process dies", (_name, story) => {
  let whole: Stage;
  /** For each call, the step of virtual time in which it is made. */
  const steps: number[] = [];
  /** The calls that the process follows with a write of a conversation, or of the run's end. */
  const written = new Set<number>();
  beforeAll(async () => {
    const note = () => void written.add(whole.calls.length - 1);
    whole = stage({
      ...story(),
      dies: () => (steps.push(whole.time.steps()), null),
      journal: ({ conversations, ...inner }) => ({
        ...inner,
        conversations: { ...conversations, save: (...all) => (note(), conversations.save(...all)) },
        end: (run) => (note(), inner.end(run)),
      }),
    });
    await whole.play();
  });

  const callsOf = (kinds: readonly string[]): number[] =>
    whole.calls.flatMap((name, i) => (kinds.includes(kindOf(name)) ? i : []));

  async function expectSameEnd(when: "before" | "after", calls: readonly number[]) {
    expect(whole.violations()).toEqual([]);
    expect(whole.summary()).toMatchObject({ phase: { kind: "done" }, comments: 1 });
    const kinds = new Set(whole.calls.map(kindOf));
    kinds.delete("describe");
    kinds.delete("compare");
    expect(kinds).toEqual(new Set([...inside, ...looks, ...outside]));
    for (const i of calls) {
      const one = await played({ ...story(), dies: (call) => (call === i + 1 ? when : null) });
      const where = `call ${i + 1}, ${when} ${whole.calls[i]}`;
      expect(one.deaths(), where).toBe(1);
      expect(one.violations(), where).toEqual([]);
      expect(end(one), where).toEqual(end(whole));
    }
  }

  // A death loses the appends that are not flushed, and flushes and effects take virtual time. So
  // a death before any call of one step leaves the same behind. That is nearly what a death after
  // the last flush or effect leaves, so each sequence of two calls is tried once.
  it("before an append, flush or outside effect, goes on to the same end", () => {
    const ofSteps = new Map(callsOf(["append", ...lasting]).map((i) => [steps[i], i]));
    const pairAt = (i: number): string => `${whole.calls[i - 1]}, ${whole.calls[i]}`;
    const ofPairs = new Map([...ofSteps.values()].map((i) => [pairAt(i), i]));
    return expectSameEnd("before", [...ofPairs.values()]);
  });

  // A death after an append loses it too, unless the dying process still writes something.
  it("after any append, flush or outside effect, goes on to the same end", () => {
    const appends = callsOf(["append"]).filter((i) => written.has(i));
    return expectSameEnd("after", [...appends, ...callsOf(lasting)]);
  });

  it.each([17, 23, 31])("again and again, every %d calls, comes to the same end", async (n) => {
    const dies = (call: number) => (call % n === 0 ? (call % 2 === 0 ? "after" : "before") : null);
    const one = await played({ ...story(), dies, commitMs: 20 });
    expect(one.deaths()).toBeGreaterThan(1);
    expect(one.violations()).toEqual([]);
    expect(end(one)).toEqual(end(whole));
  });
});

describe("a run with much trouble", () => {
  it("has met all of it", async () => {
    const told = new Set<string>();
    const one = stage({
      ...eventful(),
      watch(event) {
        if (event.kind === "verified") told.add(`verification ${event.verdict}`);
        if (event.kind === "pullPolled") told.add(`CI ${event.ci}`);
        if (event.kind === "actionFailed") told.add(`${event.key.split("/")[0]} ${event.outcome}`);
        if (event.kind === "answered") told.add(`${event.sample.role} ${event.sample.round}`);
        if (event.kind === "answered" && event.sample.role === "vote")
          told.add(event.sample.answer.kind === "code" ? "a voter corrects" : "a voter judges");
      },
    });
    await one.play();
    expect([...told]).toEqual(
      expect.arrayContaining([
        "approval 1",
        "CI red",
        "merge unknown",
        "a voter corrects",
        "verification failed",
      ]),
    );
    expect(one.run()).toMatchObject({ merged: 4, spend: { spoiled: { format: 2 } } });
  });
});
