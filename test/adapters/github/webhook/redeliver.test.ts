// Redelivery over several rounds: long logs, many failures, interruptions.
import { describe, expect, it } from "vitest";
import type { DeliveryAttempt } from "../../../../src/adapters/github/api/app.ts";
import { makeRedeliver } from "../../../../src/adapters/github/webhook/redeliver.ts";
import { OutsideError } from "../../../../src/engine/ports.ts";
import { manualClock } from "../../models/manual-clock.ts";
import { silence } from "../world.ts";

const hourMs = 3_600_000;

/** A log with one entry a page and an hour between entries. */
function stage(statuses: readonly number[], redelivered = 202, relay?: { isConnected(): boolean }) {
  const clock = manualClock();
  const log: DeliveryAttempt[] = [];
  const asked: string[] = [];
  const github = { pages: 0, brokenPage: -1, refused: "", lasting: true };
  const add = (guid: string, status_code: number): void => {
    const delivered_at = new Date(clock.now()).toISOString();
    log.push({ id: String(log.length), guid, status_code, delivered_at, event: "issues" });
  };
  for (const [index, status] of statuses.entries()) {
    add(String(index), status);
    clock.advance(hourMs);
  }
  const asApp = {
    async attempts(cursor: string | null) {
      const end = Number(cursor ?? log.length);
      github.pages += 1;
      if (github.pages === github.brokenPage) throw new OutsideError("502", { outcome: "none" });
      return { attempts: log.slice(end - 1, end), next: end > 1 ? String(end - 1) : null };
    },
    async redeliver(id: string) {
      const { refused, lasting } = github;
      if (id === refused) throw new OutsideError("refused", { outcome: "none", lasting });
      asked.push(id);
      add(id, redelivered);
    },
  };
  const round = makeRedeliver({ asApp, inbox: { holds: () => false }, clock, log: silence, relay });
  return { round, asked, github, clock };
}

const times = (length: number, status: number) => Array.from({ length }, () => status);

describe("redelivery", () => {
  it("ignores a relay's 200, and spends no attempt while it is not connected", async () => {
    let isConnected = false;
    const { round, asked } = stage([200], 200, { isConnected: () => isConnected });
    await round();
    expect(asked).toEqual([]);
    isConnected = true;
    for (let i = 0; i < 4; i += 1) await round();
    expect(asked).toEqual(["0", "0"]);
  });

  it("reads three days of a long log over several rounds, then only what is new", async () => {
    const { round, asked, github } = stage([...times(20, 202), 503, ...times(60, 202)]);
    await round();
    await round();
    expect([asked, github.pages]).toEqual([["20"], 73]);
    await round();
    expect([asked, github.pages]).toEqual([["20"], 75]);
  });

  it("works through more failures than fit in a round, oldest first, each once", async () => {
    const { round, asked } = stage(times(40, 503));
    await round();
    expect(asked).toHaveLength(30);
    await round();
    expect(asked).toEqual(Array.from({ length: 40 }, (_, index) => String(index)));
  });

  it("skips nothing after a page could not be read", async () => {
    const { round, asked, github } = stage([503, 202, 202]);
    github.brokenPage = 2;
    await expect(round()).rejects.toThrow("502");
    await round();
    expect(asked).toEqual(["0"]);
  });

  it("continues past a delivery that GitHub refuses to repeat", async () => {
    const { round, asked, github } = stage([503, 503]);
    github.refused = "0";
    await round();
    expect(asked).toEqual(["1"]);
  });

  it("continues past a delivery whose request fails in three rounds", async () => {
    const { round, asked, github } = stage([503, 503]);
    Object.assign(github, { refused: "0", lasting: false });
    for (const _ of [1, 2]) await expect(round()).rejects.toThrow("refused");
    await round();
    expect(asked).toEqual(["1"]);
  });

  it("ends after three attempts, however far apart", async () => {
    const { round, asked, clock } = stage([503], 503);
    for (let hour = 0; hour < 6; hour += 1) {
      await round();
      clock.advance(hourMs);
    }
    expect(asked).toEqual(["0", "0"]);
  });
});
