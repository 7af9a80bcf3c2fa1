// What the metrics count of a run, over the processes that worked on it.
import { describe, expect, it, vi } from "vitest";
import { countEvents } from "../../../src/adapters/monitoring/counting.ts";
import { openMeter, type Meter } from "../../../src/adapters/monitoring/metric-definitions.ts";
import { makeMetrics, type Metrics } from "../../../src/adapters/monitoring/metrics-endpoint.ts";
import { openInbox } from "../../../src/adapters/sqlite/inbox.ts";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { assert } from "../../../src/core/kernel.ts";
import { recordPostedGate } from "../../../src/core/pull-request/unit-transitions.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { takeSnapshot } from "../../../src/core/run/snapshot.ts";
import { OutsideError } from "../../../src/engine/ports.ts";
import { openLog } from "../../../src/service/log.ts";
import { minute, stage, type Play } from "../../engine/stage.ts";
import { scraped, sumOf } from "./scrapes.ts";

async function played(play: Play) {
  const processes: Metrics[] = [];
  const s = stage({
    ...play,
    observer() {
      const metrics = makeMetrics();
      processes.push(metrics);
      return metrics;
    },
  });
  await s.play(60 * minute);
  const text = (await Promise.all(processes.map((one) => scraped(one)))).join("");
  const events: readonly Event[] = [...s.journal.read(s.started.run)].flat();
  return { s, text, events, processes };
}

describe("a run", () => {
  it("is counted as its journal tells it", async () => {
    const odds = { wrong: 0, hidden: 0, spoiled: 0.2, failed: 0.1 };
    const { s, text, events } = await played({ odds });
    const { spend, merged } = s.run();
    const count = (kind: Event["kind"]) => events.filter((one) => one.kind === kind).length;
    const pairs = [
      [sumOf(text, "quorum_samples_total"), spend.samples],
      [sumOf(text, "quorum_samples_total", { outcome: "spoiled" }), spend.spoiled["format"]],
      [sumOf(text, "quorum_red_flags_total", { flag: "format" }), spend.spoiled["format"]],
      [sumOf(text, "quorum_elections_total", { outcome: "agreed" }), spend.elections],
      [sumOf(text, "quorum_unit_transitions_total", { phase: "merged" }), merged],
      [sumOf(text, "quorum_verifications_total", { verdict: "passed" }), count("verified")],
      [sumOf(text, "quorum_gate_decisions_total", { conclusion: "success" }), count("gatePosted")],
      [sumOf(text, "quorum_actions_total", { outcome: "retried" }), count("actionFailed")],
      [sumOf(text, "quorum_model_tokens_total"), spend.tokens],
      [Math.round(1e6 * sumOf(text, "quorum_model_cost_dollars_total")), spend.spent],
    ];
    expect(pairs.map(([counted]) => counted)).toEqual(pairs.map(([, told]) => told));
    expect(pairs.flat()).not.toContain(0);
  });

  it("counts a gate once, although its text is posted again", async () => {
    const { s, events } = await played({});
    const passed = events.find((one) => one.kind === "gatePosted");
    assert(passed !== undefined, "a gate was posted");
    const event = { ...passed, conclusion: "action_required" } as const;
    const asking = recordPostedGate(s.run(), event);
    const add = vi.fn<Meter["add"]>();
    const count = countEvents({ ...openMeter(), add });
    count(event, asking, s.run());
    count(event, recordPostedGate(asking, event), asking);
    expect(add.mock.calls).toEqual([
      ["quorum_gate_decisions_total", { conclusion: "action_required" }],
    ]);
  });

  it("is counted once, however many processes work on it", async () => {
    // An event that a crash loses happens again, so these are made durable at once.
    const { s, text, processes } = await played({
      dies: (n) => (n % 60 ? null : "before"),
      commitMs: 0,
    });
    expect(processes.length).toBeGreaterThan(2);
    expect(sumOf(text, "quorum_runs_started_total")).toBe(1);
    expect(sumOf(text, "quorum_run_transitions_total", { phase: "briefing" })).toBe(1);
    expect(sumOf(text, "quorum_unit_transitions_total", { phase: "merged" })).toBe(s.run().merged);
  });

  it("shows elections without agreement, and the units that they block", async () => {
    const { s, text } = await played({
      troubles: { "Unit u1": "too hard" },
      config: { vote: { ...defaultConfig.vote, replan: false } },
    });
    expect(sumOf(text, "quorum_elections_total", { outcome: "no_agreement" })).toBe(1);
    const gauges = await scraped(makeMetrics(), { runs: () => [takeSnapshot(s.run())] });
    expect(sumOf(gauges, "quorum_units", { phase: "blocked" })).toBe(1);
    expect(sumOf(gauges, "quorum_runs", { phase: s.run().phase.kind })).toBe(1);
  });

  it("shows a bug, and a journal that fails", async () => {
    let failures = 1;
    const full = new OutsideError("the disk is full", { outcome: "none" });
    const { text } = await played({
      agents: (agents) => ({ ...agents, sample: () => Promise.reject(new Error("a bug")) }),
      journal: (journal) => ({
        ...journal,
        flush: () => ((failures -= 1) === 0 ? Promise.reject(full) : journal.flush()),
      }),
    });
    expect(sumOf(text, "quorum_journal_errors_total")).toBe(1);
    expect(sumOf(text, "quorum_actions_total", { outcome: "bug" })).toBeGreaterThan(0);
    expect(sumOf(text, "quorum_run_transitions_total", { phase: "blocked" })).toBe(1);
  });
});

it("records a value that the table does not list as `other`", async () => {
  const meter = openMeter();
  for (const flag of ["7/1-abcd", "7/2-abcd"]) {
    meter.add("quorum_red_flags_total", { flag, effect: "warn" });
  }
  const text = await meter.text(() => {});
  expect(text).toContain('quorum_red_flags_total{flag="other",effect="warn"} 2\n');
  expect(text).not.toContain("abcd");
});

it("reports the lowest rate limit that has not been reset", async () => {
  const metrics = makeMetrics();
  const answer = (remaining: number, inSeconds: number) => {
    const headers = {
      "x-ratelimit-resource": "core",
      "x-ratelimit-remaining": String(remaining),
      "x-ratelimit-reset": String(Math.round(Date.now() / 1000) + inSeconds),
    };
    return metrics.fetch(async () => new Response(null, { headers }))("unused");
  };
  await Promise.all([answer(3, -5), answer(200, 900), answer(4000, 1800)]);
  const lost = metrics.fetch(() => Promise.reject(new Error("reset")));
  await expect(lost("unused", { method: "POST" })).rejects.toThrow("reset");
  const text = await scraped(metrics);
  expect(sumOf(text, "quorum_github_rate_limit_remaining", { resource: "core" })).toBe(200);
  expect(sumOf(text, "quorum_github_requests_total", { method: "POST", status: "none" })).toBe(1);
});

it("measures the lag of a webhook once, and counts each attempt", async () => {
  const metrics = makeMetrics();
  const inbox = metrics.handling(openInbox(":memory:"));
  const incoming = { delivery: "d", event: "made_up", semanticKey: "k", payload: "{}", at: 1000 };
  await metrics.arrivals(inbox, ["issues"]).put(incoming);
  for (const again of [5000, null]) {
    inbox.claim(again === null ? 9000 : 4000);
    inbox.failed("d", "no", again);
  }
  metrics.log(openLog("silent", null)).error({}, "failed");
  expect((await scraped(metrics, { inbox })).split("\n")).toEqual(
    expect.arrayContaining([
      'quorum_webhooks_total{event="other",outcome="new"} 1',
      "quorum_webhook_lag_seconds_sum 3",
      'quorum_webhook_attempts_total{outcome="retried"} 1',
      'quorum_webhook_attempts_total{outcome="dead"} 1',
      'quorum_inbox_webhooks{state="dead"} 1',
      'quorum_log_messages_total{level="error"} 1',
    ]),
  );
});

it("shows the latest result of the disk limits", async () => {
  const metrics = makeMetrics();
  for (const hasRoom of [false, true]) {
    expect(await metrics.room(async () => hasRoom)()).toBe(hasRoom);
    expect(await scraped(metrics)).toContain(`\nquorum_storage_low ${Number(!hasRoom)}\n`);
  }
});

it("is scraped while the database is down, without figures that it does not have", async () => {
  const down = () => Promise.reject(new Error("down"));
  const text = await scraped(makeMetrics(), { census: down, inbox: { figures: down } });
  expect(text).toContain("\nquorum_database_up 0\n");
  expect(text).not.toMatch(/^quorum_(?:workers|shards_unowned|inbox_webhooks)/m);
  expect(await scraped(makeMetrics())).not.toMatch(/^quorum_database_up/m);
});
