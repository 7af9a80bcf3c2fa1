// A worker reads all shards that it takes over before their runs resume.
import { expect, it } from "vitest";
import {
  makeBalancer,
  OwnedShards,
  type ShardParts,
} from "../../../src/adapters/postgres/shards.ts";
import { openLog } from "../../../src/service/log.ts";

it("resumes once, with every shard that could be read, and tries the others again", async () => {
  const ids = [0, 1, 2, 3, 4, 5];
  const owned = new OwnedShards();
  const parts = {
    db: { query: async () => [{ size: ids.length, ids }] },
    member: { id: "one", check() {} },
    writer: { flush: async () => {} },
    owned,
  } as unknown as ShardParts;
  const failing = new Set([2]);
  const added: number[] = [];
  const store = {
    async load(shard: number) {
      if (failing.delete(shard)) throw new Error("the connection was lost");
      return () => void added.push(shard);
    },
    drop() {},
  };
  const resumedWith: number[][] = [];
  const owner = { gained: () => void resumedWith.push(added.splice(0)), release: () => true };
  const round = makeBalancer(parts, [store], owner, openLog("silent", null));
  for (const _ of ["first", "retry", "idle"]) await round();
  expect(resumedWith).toEqual([[0, 1, 3, 4, 5], [2]]);
  expect(ids.every(owned.has)).toBe(true);
});
