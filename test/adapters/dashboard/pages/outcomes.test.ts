// The page of outcomes: who makes it read a history, how often, and what it says when it cannot.
import { expect, it } from "vitest";
import { OutsideError } from "../../../../src/engine/ports.ts";
import type { CommitLogs } from "../../../../src/features/outcomes/engine.ts";
import { add, stage } from "../stage.ts";

it("reads a history only for those who may see it, and once in ten minutes", async () => {
  const read: number[] = [];
  const commit = (sha: string, message: string) => {
    return { sha: sha.repeat(40), message, at: 1_700_000_100_000, isMerge: false, files: [] };
  };
  const commitLogs: CommitLogs = ({ id }) => ({
    async commits() {
      read.push(id);
      return [
        commit("a", "One\n\nQuorum-Run: 1/7-aaaa\nQuorum-Unit: u1"),
        commit("b", `Revert <img>\n\nThis reverts commit ${"a".repeat(40)}.`),
      ];
    },
    texts: async () => new Map(),
  });
  const { journal, get, pass } = stage({ commitLogs });
  add(journal, "plain").play();
  add(journal, "plain", { id: 2, name: "secret" }).play();
  expect((await get("/outcomes")).text).toMatch(/octo\/secret 1 octo\/hello 1/);
  expect((await get("/outcomes?repository=2", [1])).text).not.toContain("secret");
  const { text, body } = await get("/outcomes", [1]);
  expect(text).toMatch(/1 reverted.*Too early to tell for 1 unit.*reverted by b{12} Revert/);
  expect(body).not.toContain("<img>");
  await get("/outcomes?repository=1");
  expect(read).toEqual([1]);
  pass(31 * 86_400_000);
  expect((await get("/outcomes", [1])).text).toMatch(/Really wrong: 1 of 1.*too few to tell/);
  expect(read).toEqual([1, 1]);
});

it("says so when the history or a run cannot be read, and shows the rest", async () => {
  const fail = () => Promise.reject(new OutsideError("GitHub is down.", { outcome: "none" }));
  const { journal, get } = stage({ commitLogs: () => ({ commits: fail, texts: fail }) });
  const { events, play } = add(journal, "chosen-for-unit");
  play();
  add(journal, events.slice(1), { issue: 8 }).play();
  expect((await get("/outcomes")).text).toMatch(
    /1 run cannot be read.*on main are not known\. GitHub is down.*0 merged, 1 asked a person/,
  );
});
