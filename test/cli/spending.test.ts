// The day's money of one user: counted over processes, and needed only where money can be spent.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { parseModelSettings } from "../../src/adapters/models/settings.ts";
import { openAccount } from "../../src/cli/spending.ts";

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
  });
});
