// What the pages say about recorded runs, to whom, and how little they read for it.
import { expect, it } from "vitest";
import type { Event } from "../../../src/core/run/event.ts";
import type { Health } from "../../../src/engine/dashboard-ports.ts";
import { registerSecrets } from "../../../src/engine/secrets.ts";
import * as story from "../../core/report/story.ts";
import { patch } from "../../core/run/answers.ts";
import { journalOf } from "../../core/run/facts.ts";
import { alarming, soothing } from "../../features/risk/models.ts";
import { storedEventsOf, names } from "../../golden/golden.ts";
import { add, stage } from "./stage.ts";

const lists = ["/", "/waiting", "/outcomes", "/spending", "/health"];

it("shows every recorded run and its elections, halfway and at the end", async () => {
  const { journal, get, pass } = stage();
  const stories = [...names(), ...names("format1").map((name) => `format1/${name}`)];
  const runs = stories.map((story, i) => add(journal, story, { issue: i + 1 }));
  let elections = 0;
  for (const share of [0.3, 1]) {
    for (const { play, events } of runs) play(Math.ceil(share * events.length));
    pass();
    for (const path of [...lists, ...runs.map((run) => run.path)]) {
      const page = await get(path);
      const links = [...page.body.matchAll(/id="poll-[^"]+" href="\/dashboard([^"]+)"/g)];
      elections += links.length;
      for (const one of [page, ...(await Promise.all(links.map(([, to = ""]) => get(to))))]) {
        expect(one.status, path).toBe(200);
        // One recorded diff has the word in its code.
        const text = one.text.replaceAll("round(x = NaN)", "");
        expect(text, path).not.toMatch(/undefined|NaN|Unreadable/);
      }
    }
  }
  expect(elections).toBeGreaterThan(runs.length);
});

it("follows an election of an earlier release from its first answer to its winner", async () => {
  const { journal, get, pass } = stage();
  const { play, path } = add(journal, "repaired");
  const at = async (version: number) => (play(version), pass(), (await get(`${path}/u1-1`)).text);
  expect(await at(17)).toMatch(/Open Waiting for 1 solution\..* A Version \w+ Written by 1 agent/);
  const end = await at(40);
  expect(end).toContain("Elected 2–0");
  expect(end).toMatch(/B Version right Taken/);
  expect(end).toContain("by the issue's words");
  const calls = storedEventsOf("repaired").filter((one) => one.kind === "called" && one.unit === 0);
  expect(end).toContain(` ${calls.length} model calls`);
});

it("shows the solutions that an election kept after a person's choice", async () => {
  const { journal, get } = stage();
  const { play, path } = add(journal, "chosen-among-solutions");
  play();
  expect((await get(`${path}/u1-2`)).text).toMatch(/Version right Taken/);
});

it("lists what waits with its question, command and issue, until it is answered", async () => {
  const { journal, get, pass } = stage();
  const asking = add(journal, "chosen-for-unit");
  asking.play(33);
  add(journal, "plain", { issue: 8, title: "Busy" }).play(12);
  const { text, body } = await get("/waiting");
  expect(text).toMatch(/Waiting 1 .* What should say\(\) give\?.* A .* B .*\/quorum choose A/);
  expect(text).not.toContain("Busy");
  expect(body).toContain('href="https://github.test/octo/hello/issues/7"');
  asking.play(34);
  pass();
  expect((await get("/waiting")).text).toContain("Nothing is waiting for you.");
});

it("lists what waits by review risk", async () => {
  const { journal, get } = stage();
  for (const [i, risk] of [null, alarming, soothing].entries()) {
    const events = [...story.inReview, story.green].map((event): Event => {
      if (event.kind === "started") {
        // With this setting, the unit waits for a review of its own.
        const config = { ...event.config, redFlags: { capability: "person" as const } };
        return { ...event, config, ...(risk && { risk }) };
      }
      if (event.kind !== "answered" || event.sample.answer.kind !== "code") return event;
      const answer = { ...event.sample.answer, ...patch("a", "a.js"), flags: ["capability"] };
      return { ...event, sample: { ...event.sample, answer } };
    });
    add(
      journal,
      journalOf(events).map(([event]) => event),
      { issue: i + 1, title: `Change ${i}` },
    ).play();
  }
  expect((await get("/waiting")).text).toMatch(
    /Change 1 .*risk: 99th percentile.* Change 0 .* Change 2 .*risk: 0th percentile/,
  );
});

it("lists what has waited longest first, at equal risk", async () => {
  const { journal, get } = stage();
  for (const [i, hours] of [2, 3, 1].entries()) {
    const earlier = (event: Event): Event => ({ ...event, at: event.at - hours * 3_600_000 });
    const events = storedEventsOf("chosen-for-unit").map(earlier);
    add(journal, events, { issue: i + 1, title: `Waited ${hours}` }).play(33);
  }
  expect((await get("/waiting")).text).toMatch(/Waited 3 .* Waited 2 .* Waited 1 /);
});

it("adds up spending by repository and day, with cached tokens", async () => {
  const { journal, get, pass } = stage();
  const call = (day: number, microUsd: number, more = {}): Event => {
    const tokens = { inputTokens: 1000, cachedInputTokens: 250, outputTokens: 50 };
    const at = 1_700_000_000_000 + day * 86_400_000;
    return { kind: "called", at, unit: null, microUsd, ...tokens, ...more };
  };
  const started = storedEventsOf("plain").slice(0, 1);
  const lost = call(1, 700_000, { interrupted: true, cachedInputTokens: 0 });
  add(journal, [...started, call(0, 100_000), call(1, 200_000), lost]).play();
  add(journal, [...started, call(1, 1_000_000)], { id: 2, name: "other" }).play();
  pass(86_400_000);
  const { text } = await get("/spending");
  expect(text).toContain("octo/other $1.00 1 1,000 250 (25%) 50 octo/hello $0.30 2 2,000 500");
  expect(text).toContain("2023-11-15 $1.20 2 2,000 500 (25%) 100 2023-11-14 $0.10 1");
  expect(text).toContain("up to $0.70 more");
  expect((await get("/spending?repository=1")).text).toContain("2023-11-15 $0.20 1");
  pass(30 * 86_400_000);
  expect((await get("/spending")).text).toMatch(/No model was called on these days\. Earlier/);
  expect((await get("/spending?back=1")).text).toContain("Cost $1.30");
});

const backlog = { waiting: 3, dead: 1, since: 0, because: "octo/secret is gone" };
const quiet: Health = { backlog: [], deliveredAt: null, limits: [] };
const busy: Health = {
  backlog: [{ repository: 2, ...backlog }],
  deliveredAt: 1_700_000_000_000,
  limits: [{ name: "Calls", used: 3, limit: 8, unit: "slots", waiting: 2, pausedMs: 9000 }],
  workers: [{ id: "w1", role: "worker", host: "box", shards: 60, isAlive: true }],
  orphans: 4,
};

it("shows a person the same bytes whether or not another repository exists", async () => {
  const [alone, beside] = [stage({ health: quiet }), stage({ health: busy })];
  for (const { journal } of [alone, beside]) add(journal, "chosen-for-unit").play(33);
  const secret = { id: 2, name: "secret" };
  const hidden = add(beside.journal, "chosen-for-unit", secret);
  hidden.play(33);
  add(beside.journal, "no-money", { ...secret, issue: 8 }).play();
  expect((await beside.get("/health")).text).toMatch(
    /Failing 3 waiting .*secret is gone.* Paused for 9 s 3 of 8 in use 2 waiting.*4 shards/,
  );
  const probes = [hidden.path, `${hidden.path}/u1-1`, "/?repository=2", "/spending?repository=2"];
  for (const path of [...lists, ...probes, "/outcomes?repository=2"]) {
    expect(await beside.get(path, [1]), path).toEqual(await alone.get(path, [1]));
  }
  expect((await beside.get(hidden.path, [2])).status).toBe(200);
});

it("redacts secrets, and shows a damaged run beside the others", async () => {
  const { journal, get } = stage();
  registerSecrets(["dashboard-test-8f2c1a9b7d"]);
  add(journal, "plain", { title: "Key dashboard-test-8f2c1a9b7d" }).play();
  const damaged = add(journal, storedEventsOf("plain").slice(1), { issue: 8 });
  damaged.play();
  expect((await get("/")).text).toMatch(/Unreadable .* Key \[redacted\] Done/);
  expect((await get(damaged.path)).text).toContain("cannot be read to its end");
});

it("reads each event of 2,000 open and 1,500 ended runs once, and lets others run", async () => {
  const { journal, get, pass, eventsRead } = stage();
  const story = storedEventsOf("approved").slice(0, 6);
  const runs = Array.from({ length: 3500 }, (_, i) => add(journal, story, { issue: i + 1 }));
  for (const [i, { play, run }] of runs.entries()) {
    play(5);
    if (i < 1500) journal.end(run);
  }
  let [turns, isReading] = [0, true];
  const turn = (): void => {
    turns += 1;
    if (isReading) setImmediate(turn);
  };
  turn();
  const first = await get("/");
  isReading = false;
  expect(first.text).toMatch(/All 3,500 Open 2,000 Ended 1,500 .* Page 1 of 70/);
  expect(first.body.match(/<li id="run-/g)).toHaveLength(50);
  expect([eventsRead(), turns >= 3500]).toEqual([3500 * 5, true]);
  // Only the 100 open runs that were read last are still folded.
  for (const i of [1500, 3499]) runs[i]?.play(6);
  pass();
  // The outcomes read journals for themselves.
  for (const path of lists) if (path !== "/outcomes") await get(path);
  expect(eventsRead()).toBe(3500 * 5 + 1 + 6);
  expect((await get("/?state=ended&page=999")).text).toMatch(/hello#1 .* Page 30 of 30/);
});
