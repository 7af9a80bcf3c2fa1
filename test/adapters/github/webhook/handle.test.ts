// What the handler of webhooks does for all of them alike.
import { describe, expect, it } from "vitest";
import { OutsideError } from "../../../../src/engine/ports.ts";
import { labelBody } from "../memory.ts";
import { reactor, type Given } from "../reactor.ts";
import { shaOf } from "../world.ts";

const head = shaOf("a");
const pull = { pull_request: { number: 9, head: { ref: "quorum/7-abcd", sha: head } } };
const payloadOf = (more: object) => labelBody("quorum", {}, { issue: undefined, ...more });

describe("a delivery stays in the inbox for the polls", () => {
  it.each([
    ["pull_request_review", payloadOf({ action: "dismissed", ...pull })],
    ["pull_request_review_comment", payloadOf({ action: "edited", ...pull })],
    ["pull_request", payloadOf({ action: "closed", ...pull })],
    ["push", payloadOf({ action: undefined, ref: "refs/heads/main", after: head })],
    ["status", payloadOf({ action: undefined, sha: head, state: "failure", context: "test" })],
    ["issues", labelBody("quorum", {}, { action: "closed" })],
  ])("that %s asks for", async (name, payload) => {
    const { hear, kept, runs } = reactor();
    await hear(name, payload);
    expect([runs.woken.length, kept.length]).toEqual([1, 1]);
  });
});

describe("an error in handling a review", () => {
  async function haltedBy(error: Error, given: Given = {}) {
    const { hear, runs } = reactor(given);
    runs.hear = () => {
      throw error;
    };
    const heard = hear("pull_request_review", payloadOf({ action: "dismissed", ...pull }));
    await expect(heard).rejects.toBe(error);
    return runs.halted;
  }

  it("halts the runs of its pull request if it is a bug", async () => {
    const because: unknown = expect.stringMatching(/on #9 met a bug in Quorum: planted/u);
    expect(await haltedBy(new TypeError("planted"))).toEqual([{ number: 9, because }]);
  });

  it("halts nothing for a stranger, or if GitHub has failed", async () => {
    expect(await haltedBy(new TypeError("planted"), { level: "read" })).toEqual([]);
    expect(await haltedBy(new OutsideError("503", { outcome: "none" }))).toEqual([]);
  });
});
