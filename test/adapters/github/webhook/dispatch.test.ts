// The inbox is worked off: retries with growing waits, dead letters, and an orderly end.
import { describe, expect, it } from "vitest";
import { defaultPacing } from "../../../../src/adapters/github/api/rate-limit.ts";
import {
  makeDispatcher,
  makeReceiver,
  nextDeliveryTryAt,
} from "../../../../src/adapters/github/webhook/dispatch.ts";
import {
  defaultLabels,
  type WebhookEvent,
} from "../../../../src/adapters/github/webhook/payload.ts";
import { openInbox } from "../../../../src/adapters/sqlite/inbox.ts";
import { OutsideError } from "../../../../src/engine/ports.ts";
import { appId, host, jumpingClock, privateKey, silence, standingClock } from "../world.ts";

const turn = () => new Promise((resolve) => setImmediate(resolve));
const settled = async () => {
  for (let n = 0; n < 10; n += 1) await turn();
};

async function filled(count: number, at: number) {
  const inbox = openInbox(":memory:");
  for (let n = 0; n < count; n += 1) {
    const one = { delivery: `d${n}`, event: "issues", semanticKey: `k${n}`, payload: "{}", at };
    await inbox.put(one);
  }
  return inbox;
}

describe("the dispatcher", () => {
  it("handles every delivery once, four at a time", async () => {
    const clock = standingClock();
    const inbox = await filled(9, clock.now());
    const handled: string[] = [];
    let open = 0;
    let most = 0;
    const handle = async ({ delivery }: { readonly delivery: string }) => {
      open += 1;
      most = Math.max(most, open);
      await turn();
      open -= 1;
      handled.push(delivery);
    };
    makeDispatcher({ inbox, clock, log: silence, handle }).wake();
    await settled();
    expect(handled.toSorted()).toEqual(Array.from({ length: 9 }, (_, n) => `d${n}`));
    expect(most).toBe(4);
    expect(inbox.figures()).toEqual({ waiting: 0, dead: 0 });
  });

  it("lets the event loop run while it works off a backlog", async () => {
    const clock = standingClock();
    const inbox = await filled(200, clock.now());
    let handled = 0;
    const handle = async () => void (handled += 1);
    makeDispatcher({ inbox, clock, log: silence, handle }).wake();
    await turn();
    expect(handled).toBeLessThan(100);
    await settled();
    expect(handled).toBe(200);
  });

  it("tries again what failed, by itself, until it succeeds", async () => {
    const clock = jumpingClock();
    const inbox = await filled(1, clock.now());
    let tries = 0;
    const handle = () => {
      tries += 1;
      return tries < 4 ? Promise.reject(new Error("no")) : Promise.resolve();
    };
    makeDispatcher({ inbox, clock, log: silence, handle }).wake();
    await settled();
    expect(tries).toBe(4);
    expect(inbox.figures()).toEqual({ waiting: 0, dead: 0 });
  });

  it("buries what always fails, and goes on with the others", async () => {
    const clock = jumpingClock();
    const inbox = await filled(2, clock.now());
    const handle = ({ delivery }: { readonly delivery: string }) =>
      delivery === "d0" ? Promise.reject(new Error("never")) : Promise.resolve();
    makeDispatcher({ inbox, clock, log: silence, handle }).wake();
    for (let n = 0; n < 10; n += 1) await settled();
    expect(inbox.figures()).toEqual({ waiting: 0, dead: 1 });
  });

  it("finishes what is in hand when it drains, and takes nothing new", async () => {
    const clock = standingClock();
    const inbox = await filled(6, clock.now());
    let done = 0;
    const handle = async () => {
      await settled();
      done += 1;
    };
    const dispatcher = makeDispatcher({ inbox, clock, log: silence, handle });
    dispatcher.wake();
    await dispatcher.drain();
    dispatcher.wake();
    await settled();
    expect(done).toBe(4);
  });

  it("keeps a delivery until its effect, and holds up neither others nor its end", async () => {
    const clock = standingClock();
    const inbox = await filled(300, clock.now());
    const effects: PromiseWithResolvers<void>[] = [];
    const handle = async ({ delivery }: { readonly delivery: string }) => {
      const effect = Promise.withResolvers<void>();
      effects.push(effect);
      dispatcher.keep(delivery, effect.promise);
    };
    const dispatcher = makeDispatcher({ inbox, clock, log: silence, handle });
    dispatcher.wake();
    for (let n = 0; n < 10; n += 1) await settled();
    expect([effects.length, inbox.figures().waiting]).toEqual([300, 300]);
    effects[0]?.resolve();
    await settled();
    await dispatcher.drain();
    expect(inbox.figures().waiting).toBe(299);
  });
});

describe("when a delivery is tried again", () => {
  it("waits longer each time, at least as long as GitHub asked", () => {
    const waits = [1, 2, 3, 9].map((tries) => nextDeliveryTryAt(tries, new Error("x"), 0));
    expect(waits).toEqual([5000, 10_000, 20_000, 600_000]);
    const asked = new OutsideError("x", { outcome: "none", retryAfterMs: 70_000 });
    expect(nextDeliveryTryAt(1, asked, 0)).toBe(70_000);
    expect(nextDeliveryTryAt(1, new OutsideError("x", { outcome: "unknown" }), 0)).toBe(60_000);
  });

  it("gives up what cannot help, and after ten times", () => {
    expect(
      nextDeliveryTryAt(1, new OutsideError("x", { outcome: "none", lasting: true }), 0),
    ).toBeNull();
    expect(nextDeliveryTryAt(10, new Error("x"), 0)).toBeNull();
  });
});

describe("Probot", () => {
  const settings = {
    appId,
    privateKey,
    secrets: ["0123456789abcdef"],
    apiUrl: host,
    labels: defaultLabels,
    pacing: defaultPacing,
    sweepMs: 1,
  };
  const payload = '{"action":"opened"}';
  const delivery = { delivery: "d1", event: "issues", payload, at: 0, tries: 1 };

  it("hands every event to the one handler, known to it or not", async () => {
    const seen: WebhookEvent[] = [];
    const receive = makeReceiver(
      settings,
      (event) => {
        seen.push(event);
        return Promise.resolve();
      },
      silence,
    );
    await receive(delivery);
    await receive({ ...delivery, event: "never_heard_of" });
    expect(seen.map((one) => [one.delivery, one.name])).toEqual([
      ["d1", "issues"],
      ["d1", "never_heard_of"],
    ]);
    expect(seen[0]?.payload).toMatchObject({ action: "opened" });
  });

  it("writes its own lines to Quorum's log, without the payload", async () => {
    const lines: unknown[] = [];
    const log = { ...silence, debug: (...line: unknown[]) => void lines.push(line) };
    const receive = makeReceiver(settings, () => Promise.reject(new Error("broken")), log);
    await expect(receive(delivery)).rejects.toThrow("broken");
    expect(lines).toEqual([
      [{ logger: "probot" }, "Webhook received"],
      [{ logger: "probot", because: "broken" }, "Probot reports an error"],
    ]);
  });

  it("lets the dispatcher see why the handler failed", async () => {
    const clock = standingClock();
    const inbox = await filled(1, clock.now());
    const failure = new OutsideError("gone", { outcome: "none", lasting: true });
    const handle = makeReceiver(settings, () => Promise.reject(failure), silence);
    makeDispatcher({ inbox, clock, log: silence, handle }).wake();
    for (let n = 0; n < 20 && inbox.figures().dead === 0; n += 1) await settled();
    expect(inbox.figures()).toEqual({ waiting: 0, dead: 1 });
  });
});
