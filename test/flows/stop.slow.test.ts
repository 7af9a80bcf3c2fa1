// A stop on GitHub as a model server sees it: no further request, and open ones closed.
import { afterEach, expect, it, onTestFinished } from "vitest";
import { machineClock } from "../../src/adapters/clock.ts";
import { refusedMark } from "../../src/adapters/github/trigger/reply.ts";
import { thinkingLog, usageUnread } from "../../src/adapters/models/call-cost.ts";
import { openModel } from "../../src/adapters/models/model.ts";
import { pingReply } from "../../src/core/command/replies.ts";
import type { Model } from "../../src/engine/ports.ts";
import { holdingServer } from "../adapters/models/holding.ts";
import { settings } from "../adapters/models/questions.ts";
import { phrases } from "../pins/phrases.ts";
import { states } from "./status.ts";
import { until } from "../until.ts";
import { oneUnit, phase } from "./held.ts";
import { name, stage, tearDown, type Scene, type Stage } from "./stage.ts";

afterEach(tearDown);

/** A run with one model call in flight and two queued behind it. */
async function waiting(scene: Scene = {}) {
  const server = await holdingServer("right");
  onTestFinished(server.close);
  const env = { OPENAI_BASE_URL: server.url, QUORUM_MODEL_CONCURRENCY: "1" };
  const client = openModel(settings(env), machineClock, null);
  const [setting] = settings(env).models;
  const thinking = thinkingLog(() => setting.tiers[0].output, machineClock);
  const priced = { setting, thinking, surcharge: 1, hasServedFlex: false };
  const asked: { readonly unreadCost: number; readonly ended: Promise<unknown> }[] = [];
  const model: Model = {
    ...client,
    sample(prompt, draw, signal) {
      const ended = client.sample(prompt, draw, signal);
      asked.push({ unreadCost: usageUnread(prompt, priced).microUsd, ended });
      return ended;
    },
  };
  const files = { ".github/quorum.yml": "vote: {proposals: 3}\n" };
  const s = await stage({ plan: oneUnit, model, files, ...scene });
  const issue = await s.labelled("quorum");
  await until("calls wait", () => asked.length === 3 && server.calls.received === 1);
  return { s, issue, server, asked };
}

it.each<[string, (s: Stage, issue: number) => Promise<unknown>]>([
  ["/quorum stop", (s, issue) => s.command("ann", issue, "/quorum stop")],
  ["closing the issue", (s, issue) => s.forge.admin.closeIssue(name, "ann", issue)],
  ["removing the label", (s, issue) => s.forge.admin.unlabelIssue(name, "ann", issue, "quorum")],
])("%s drops queued model calls and aborts the one in flight", async (_how, stop) => {
  const { s, issue, server, asked } = await waiting();
  await stop(s, issue);
  await s.told(issue, states.stopped);
  server.release();
  await Promise.all(asked.map(({ ended }) => ended));
  expect(server.calls).toEqual({ received: 1, aborted: 1 });
  const { spend } = s.run(issue);
  const interrupted = { calls: 1, microUsd: spend.spent };
  expect(spend).toMatchObject({ calls: 1, samples: 0, interrupted });
  expect(spend.spent).toBe(asked[0]?.unreadCost);

  await s.command("ann", issue, "/quorum retry");
  await until("a brief is elected", () => phase(s, issue) === "approval");
  expect(s.events.filter(({ kind }) => kind === "actionFailed")).toEqual([]);
});

it.each<[string, (s: Stage, issue: number) => Promise<unknown>]>([
  ["/quorum stop", (s, issue) => s.forge.admin.comment(name, "ann", issue, "/quorum stop")],
  ["closing the issue", (s, issue) => s.forge.admin.closeIssue(name, "ann", issue)],
])("%s does not wait for replies to earlier commands", async (_how, stop) => {
  const writable = Promise.withResolvers<void>();
  let blocked = false;
  const { s, issue, server } = await waiting({
    async sending(body) {
      if (!body.includes(refusedMark)) return;
      blocked = true;
      await writable.promise;
    },
  });
  try {
    await s.forge.admin.comment(name, "ann", issue, "/quorum run");
    await until("a refusal blocks all writes", () => blocked);
    for (let n = 0; n < 4; n += 1) await s.forge.admin.comment(name, "ann", issue, "/quorum help");
    await stop(s, issue);
    await until("the call is aborted", () => server.calls.aborted === 1);
    expect(phase(s, issue)).toBe("stopped");
  } finally {
    writable.resolve();
  }
});

it("an earlier /quorum retry whose reply failed does not undo a stop", async () => {
  let failing = false;
  const { s, issue } = await waiting({
    async sending(body) {
      if (failing && body.includes("quorum:answer")) throw new Error("connection reset");
    },
  });
  await s.command("ann", issue, "/quorum stop");
  failing = true;
  const replied = s.command("ann", issue, "/quorum retry\n/quorum ping");
  await until("the reply fails", () =>
    s.logged.some((line) => line.includes(phrases.loggedRetriedDelivery)),
  );
  await s.forge.admin.closeIssue(name, "ann", issue);
  await until("a second stop", () => s.events.filter(({ kind }) => kind === "stopped").length > 1);
  failing = false;
  expect(await replied).toContain(pingReply("ann", "write"));
  expect(phase(s, issue)).toBe("stopped");
});
