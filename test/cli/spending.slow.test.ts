// The day's money of one user: counted over processes, and needed only where money can be spent.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { parseModelSettings } from "../../src/adapters/models/settings.ts";
import { drawsFor, openAccount, paidCall } from "../../src/cli/spending.ts";
import { defaultConfig } from "../../src/core/config/settings.ts";
import type { Model } from "../../src/engine/ports.ts";
import { prompt } from "../adapters/models/questions.ts";

const home = mkdtempSync(join(tmpdir(), "quorum-state-"));
afterAll(() => rmSync(home, { recursive: true }));

function settings(env: Readonly<Record<string, string>>) {
  const read = parseModelSettings({ OPENAI_API_KEY: "sk-abc", QUORUM_DAY_USD: "1", ...env });
  if (!read.ok) throw new Error(read.error.join());
  return read.value;
}
const priced = settings({});
const free = settings({ QUORUM_PRICE_IN: "0", QUORUM_PRICE_OUT: "0" });

function opened(XDG_STATE_HOME: string, of = priced) {
  const account = openAccount(of, { XDG_STATE_HOME });
  if (!account.ok) throw new Error(account.error);
  return account.value;
}

const money = (microUsd: number) => ({ microUsd, tokens: 0 });

describe("the day's account", () => {
  it("counts what an earlier process spent", async () => {
    vi.useFakeTimers({ toFake: ["Date"], now: Date.parse("2026-11-24T12:00:00Z") });
    onTestFinished(() => void vi.useRealTimers());
    const first = opened(home);
    expect((await first.account?.reserve(money(700_000)))?.kind).toBe("reserved");
    first.close();
    const second = opened(home);
    expect(second.file).toBe(join(home, "quorum/days.db"));
    expect(second.account?.today("microUsd")).toBe(700_000);
    expect((await second.account?.reserve(money(300_001)))?.kind).toBe("overLimit");
    expect((await second.account?.reserve(money(300_000)))?.kind).toBe("reserved");
    second.close();
  });

  it("that cannot be kept refuses to spend, and is not needed where nothing costs", () => {
    const file = join(home, "file");
    writeFileSync(file, "");
    const refused = openAccount(priced, { XDG_STATE_HOME: file });
    expect(refused.ok ? "" : refused.error).toMatch(
      /^Today's spending cannot be saved in .+\/file\/quorum \(.+\).+ the daily limit of \$1 /,
    );
    expect(opened(file, free)).toMatchObject({ account: null, file: null });
    const local = { OPENAI_BASE_URL: "localhost:4000", QUORUM_PRICE_IN: "", QUORUM_PRICE_OUT: "" };
    expect(opened(file, settings({ ...local, QUORUM_MODEL: "smart" }))).toMatchObject({
      account: null,
      file: null,
    });
  });
});

it.each(["a", null])(
  "gives no call to a model that failed the self-check (wanted: %s)",
  (wanted) => {
    const draws = drawsFor(defaultConfig, ["small", "a", "b"], wanted, 0, ["small"]);
    expect(draws.map(({ model }) => model)).toEqual([1, 2]);
  },
);

describe("the calls of a local check or vote", () => {
  const names = ["gpt", "claude"];

  /** The first conversation, in which these models fail. */
  function conversation(down: readonly number[], lasting: boolean) {
    const [asked, steps]: [number[], string[]] = [[], []];
    const usage = { inputTokens: 1, outputTokens: 1, microUsd: 1 };
    const model: Model = {
      costMax: () => 1,
      async sample(_, draw) {
        asked.push(draw.model);
        const because = `${names[draw.model]}: down`;
        return down.includes(draw.model)
          ? { kind: "failed", because, retryAfterMs: null, ...(lasting && { lasting }) }
          : { kind: "answered", text: "", finish: "stop", usage };
      },
    };
    const [draws, stop] = [drawsFor(defaultConfig, names), new AbortController().signal];
    const caller = { who: "The check", model, draws, stop, onStep: (s: string) => steps.push(s) };
    const call = paidCall(caller, defaultConfig.budget, { microUsd: 0, tokens: 0, calls: 0 });
    return { asked, steps, call };
  }

  it("go to another model with each ballot", () => {
    expect([0, 1, 2].map((n) => drawsFor(defaultConfig, names, null, n)[0].model)).toEqual([
      0, 1, 0,
    ]);
  });

  it.each([
    [true, [0, 1, 1], []],
    [false, [0, 0, 1, 1], ["tries again in 2 s after gpt: down"]],
  ])(
    "move to the next model for good, and say so (lasting: %s)",
    async (lasting, expected, retries) => {
      const { asked, steps, call } = conversation([0], lasting);
      await call(prompt);
      await call(prompt);
      expect(asked).toEqual(expected);
      expect(steps).toEqual([...retries, "another model answers in place of gpt: down"]);
    },
  );

  it("end when no model is left", async () => {
    await expect(conversation([0, 1], true).call(prompt)).rejects.toThrow("claude: down");
  });
});
