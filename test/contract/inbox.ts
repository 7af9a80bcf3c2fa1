// What every inbox must do, whatever keeps it: one suite, run on each implementation.
import { beforeEach, describe, expect, it } from "vitest";
import { parkedUntil, type Inbox, type IncomingDelivery } from "../../src/engine/inbox.ts";

export interface KeptInbox {
  readonly inbox: Inbox;
  /** Resolves when the marks of `done` and `failed` are stored. */
  settled(): void | Promise<void>;
  /** The same store as the next process finds it. */
  reopened(): KeptInbox | Promise<KeptInbox>;
  close(): void | Promise<void>;
}

export const one = (n: number, more: Partial<IncomingDelivery> = {}): IncomingDelivery => ({
  delivery: `d${n}`,
  event: "issues",
  semanticKey: `k${n}`,
  payload: `{"n":${n}}`,
  at: 1000 + n,
  ...more,
});

/** @param open an empty store. */
export function inboxContract(name: string, open: () => KeptInbox | Promise<KeptInbox>): void {
  describe(name, () => {
    let kept: KeptInbox;
    beforeEach(async () => {
      kept = await open();
      return () => kept.close();
    });

    it("keeps a delivery once, by its id and by what it says", async () => {
      const { inbox } = kept;
      const alike = [one(1), one(1), one(1)];
      const put = await Promise.all([one(2), ...alike].map((incoming) => inbox.put(incoming)));
      expect([put[0], put.slice(1).toSorted()]).toEqual(["new", ["duplicate", "duplicate", "new"]]);
      expect(await inbox.put(one(1, { delivery: "other" }))).toBe("duplicate");
      expect(await inbox.put(one(1, { semanticKey: "other" }))).toBe("duplicate");
    });

    it("hands each delivery out once, the one due longest first", async () => {
      const { inbox } = kept;
      await Promise.all([inbox.put(one(2)), inbox.put(one(1))]);
      expect(inbox.claim(1000)).toBeNull();
      expect(inbox.claim(5000)).toMatchObject({ delivery: "d1", tries: 1, payload: '{"n":1}' });
      expect(inbox.claim(5000)).toMatchObject({ delivery: "d2" });
      expect(inbox.claim(5000)).toBeNull();
      expect(inbox.dueAt()).toBeNull();
    });

    it("takes up what was in hand when the process died, and not what was done", async () => {
      const before = kept.inbox;
      await Promise.all([before.put(one(1)), before.put(one(2))]);
      before.claim(5000);
      before.claim(5000);
      before.done("d1");
      kept = await kept.reopened();
      const after = kept.inbox;
      expect(after.claim(5000)).toMatchObject({ delivery: "d2", tries: 2 });
      expect(after.claim(5000)).toBeNull();
    });

    it("waits with what failed, and buries what is given up until it comes again", async () => {
      const { inbox } = kept;
      await inbox.put(one(1));
      inbox.claim(2000);
      inbox.failed("d1", "no network", 9000);
      await inbox.put(one(2, { at: 8000 }));
      expect(inbox.dueAt()).toBe(8000);
      expect(inbox.claim(8999)).toMatchObject({ delivery: "d2" });
      expect(inbox.claim(9000)).toMatchObject({ delivery: "d1", tries: 2 });
      inbox.failed("d1", "never", null);
      await inbox.put(one(3));
      await kept.settled();
      expect(await inbox.figures()).toEqual({ waiting: 2, dead: 1 });
      expect(await inbox.put(one(1))).toBe("new");
      await kept.settled();
      expect(await inbox.figures()).toEqual({ waiting: 3, dead: 0 });
    });

    it("counts the tries anew when what was given up comes again", async () => {
      const { inbox } = kept;
      await inbox.put(one(1));
      inbox.claim(2000);
      inbox.failed("d1", "never", null);
      await kept.settled();
      await inbox.put(one(1));
      expect(inbox.claim(2000)).toMatchObject({ delivery: "d1", tries: 1 });
    });

    it("knows what it has seen", async () => {
      const { inbox } = kept;
      await inbox.put(one(1, { semanticKey: "labeled:1:2:x", at: 5000 }));
      expect([await inbox.holds("d1"), await inbox.holds("d2")]).toEqual([true, false]);
      expect(await inbox.seen("labeled:1:2:", 5000)).toBe(true);
      expect(await inbox.seen("labeled:1:2:", 5001)).toBe(false);
      expect(await inbox.seen("labeled:1:3:", 0)).toBe(false);
      inbox.failed(inbox.claim(9999)?.delivery ?? "", "no permission", null);
      await kept.settled();
      expect(await inbox.seen("labeled:1:2:", 0)).toBe(false);
    });

    it("forgets what was done long ago, and nothing else", async () => {
      const { inbox } = kept;
      await Promise.all([inbox.put(one(1)), inbox.put(one(2))]);
      inbox.claim(5000);
      inbox.done("d1");
      await inbox.put(one(3));
      inbox.claim(5000);
      inbox.failed("d2", "given up", null);
      await kept.settled();
      await inbox.prune(1_000_000);
      expect(
        await Promise.all(["d1", "d2", "d3"].map(async (id) => await inbox.holds(id))),
      ).toEqual([false, false, true]);
    });

    it("hands out another repository's first delivery right after one of a thousand", async () => {
      const of = (n: number, id: number) => one(n, { payload: `{"repository":{"id":${id}}}` });
      await Promise.all(Array.from({ length: 1000 }, (_, n) => kept.inbox.put(of(n, 7))));
      await kept.inbox.put(of(1000, 8));
      const firstTwo = () => new Set([1, 2].map(() => kept.inbox.claim(9000)?.delivery));
      expect(firstTwo()).toEqual(new Set(["d0", "d1000"]));
      kept = await kept.reopened();
      expect(firstTwo()).toEqual(new Set(["d0", "d1000"]));
    });

    it("keeps a parked delivery until it is opened again", async () => {
      await kept.inbox.put(one(1));
      kept.inbox.claim(2000);
      kept.inbox.failed("d1", "paused \0", parkedUntil);
      expect(kept.inbox.claim(1e15)).toBeNull();
      kept = await kept.reopened();
      expect(kept.inbox.claim(2000)).toMatchObject({ delivery: "d1", tries: 1 });
    });
  });
}
