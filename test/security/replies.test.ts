// No loop or flood of comments and labels gets more replies than the limit allows.
import { expect, it } from "vitest";
import { makeReplyLimit } from "../../src/adapters/github/trigger/reply.ts";
import { OutsideError } from "../../src/engine/ports.ts";
import { ann, commentBody, labelBody } from "../adapters/github/memory.ts";
import { reactor } from "../adapters/github/reactor.ts";
import { standingClock } from "../adapters/github/world.ts";

const upTo = (count: number): number[] => Array.from({ length: count }, (_, n) => n + 1);

it.each([
  ["a bot", { sender: { ...ann, type: "Bot" } }, 0],
  ["a script with a person's token", {}, 20],
])("limits replies when %s comments 1,000 times", async (_who, sender, replies) => {
  const { hear, said } = reactor();
  for (const id of upTo(1000)) await hear("issue_comment", commentBody("/quorum", id, {}, sender));
  expect(said()).toHaveLength(replies);
});

it("limits replies to labels that start nothing, and says so in the last one", async () => {
  const { hear, said, results } = reactor({ level: "triage" });
  for (const second of upTo(21)) {
    await hear("issues", labelBody("quorum", { updated_at: `2026-11-24T11:00:${10 + second}Z` }));
  }
  expect(said().findIndex((one) => one.includes("20 replies an hour on this issue"))).toBe(19);
  expect([said().length, results.at(-1)]).toEqual([20, "refused; reply limit reached"]);
});

it("limits a flood across issues for its own installation only", async () => {
  const { hear, said } = reactor({ level: "triage" });
  for (const id of upTo(1000)) {
    await hear("issue_comment", commentBody("/quorum", id, { number: id }));
  }
  expect(said()).toHaveLength(100);
  expect(said().at(-1)).toContain("100 replies an hour in this installation");
  await hear("issue_comment", commentBody("/quorum", 1001, {}, { installation: { id: 6 } }));
  expect(said()).toHaveLength(101);
});

it("still replies in another repository of a flooded installation, a few times", async () => {
  const limit = makeReplyLimit(standingClock());
  const replies = async (id: number): Promise<number> => {
    const repository = { installation: 1, id, owner: "octo", name: `r${id}` };
    const texts = await Promise.all(upTo(200).map((issue) => limit(repository, issue, "m", "Hi")));
    return texts.filter((text) => text !== null).length;
  };
  expect([await replies(1), await replies(2)]).toEqual([100, 5]);
});

it("carries out a stop beyond the limit, and replies again after an hour", async () => {
  const { hear, said, runs, clock } = reactor();
  await hear("issues", labelBody("quorum"));
  for (const id of upTo(20)) await hear("issue_comment", commentBody("/quorum status", id));
  clock.move(3_599_999);
  await hear("issue_comment", commentBody("/quorum stop", 21));
  expect(runs.told).toMatchObject([{ event: { kind: "stopped" } }]);
  expect(said()).toHaveLength(20);
  clock.move(1);
  await hear("issue_comment", commentBody("/quorum status", 22));
  expect(said()).toHaveLength(21);
});

it("counts a retried reply once", async () => {
  const outage = new OutsideError("GitHub did not respond", { outcome: "none" });
  const { hear } = reactor({ repository: { comment: () => Promise.reject(outage) } });
  for (const id of [...upTo(19), ...upTo(20), 20]) {
    await expect(hear("issue_comment", commentBody("/quorum", id))).rejects.toBe(outage);
  }
});
