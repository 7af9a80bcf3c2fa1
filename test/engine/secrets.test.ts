// Loaded secrets are redacted in each encoding, and in the log, the journal and the inbox.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { readFailure, shortMessage } from "../../src/adapters/github/api/errors.ts";
import { readGithubSettings } from "../../src/adapters/github/settings.ts";
import { parseModelSettings } from "../../src/adapters/models/settings.ts";
import {
  parseRegistries,
  readInstallSettings,
} from "../../src/adapters/sandbox/install/registries.ts";
import { openInbox } from "../../src/adapters/sqlite/inbox.ts";
import { openJournal } from "../../src/adapters/sqlite/journal.ts";
import { causeOf } from "../../src/engine/log.ts";
import { OutsideError } from "../../src/engine/ports.ts";
import { redact, redactWritten, registerSecrets } from "../../src/engine/secrets.ts";
import { openLog } from "../../src/service/log.ts";
import { started } from "../adapters/github/started.ts";
import { keys } from "../keys.ts";
import { leaked, random, shaped } from "../secrets.ts";

const odd = (seed: string): string => `${random(seed, 10)}/+"&\\?${random(`${seed}2`, 10)}>>>`;
const loaded = {
  WEBHOOK_SECRET: odd("webhook"),
  WEBHOOK_SECRET_PREVIOUS: `${random("one", 9)} ${random("two", 9)}`,
  OPENAI_API_KEY: odd("model"),
  PRIVATE_KEY: keys.privateKey,
  REGISTRY: odd("registry"),
  PROXY: odd("proxy"),
};
readGithubSettings(loaded, () => "");
parseModelSettings(loaded);
parseRegistries('[{url: "https://r.test", token: "${REGISTRY}", repositories: ["*"]}]', loaded);
readInstallSettings({ https_proxy: `me:${encodeURIComponent(loaded.PROXY)}@proxy.test` }, null);

it.each(Object.entries(loaded))("redacts %s as it is, in base64, URLs and JSON", (_, value) => {
  const inner = value.includes("\n") ? (value.split("\n")[3] ?? "") : value;
  const forms = [
    inner,
    encodeURIComponent(inner),
    new URLSearchParams({ a: inner }).toString(),
    JSON.stringify(inner),
    ...["", "x", "me"].flatMap((before) => [
      Buffer.from(before + value).toString("base64"),
      Buffer.from(before + value).toString("base64url"),
      encodeURIComponent(Buffer.from(before + value).toString("base64")),
    ]),
  ];
  for (const form of forms) expect(leaked(redact(`saw ${form}.`), form)).toEqual([]);
  expect(redact("begins with -----BEGIN RSA PRIVATE KEY-----")).not.toContain("redacted");
});

function file(): string {
  const folder = mkdtempSync(join(tmpdir(), "quorum-secrets-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return join(folder, "file");
}

describe("no secret of any kind", () => {
  const all = [...shaped, ["", loaded.WEBHOOK_SECRET, loaded.WEBHOOK_SECRET] as const];
  const said = all.map(([, text]) => `refused ${text}`);
  function expectClean(text: string): void {
    expect(text).toContain("[redacted]");
    expect(all.flatMap(([, , secret]) => leaked(text, secret))).toEqual([]);
  }

  it.each(["debug", "info", "warn", "error"] as const)("reaches the log at %s", (level) => {
    const path = file();
    const log = openLog("trace", path);
    for (const text of said) log[level]({ text, deep: [{ stack: text }] }, text);
    const lines = readFileSync(path, "utf8").trim().split("\n");
    expect(lines.map((line): unknown => JSON.parse(line))).toHaveLength(said.length);
    expectClean(lines.join());
  });

  it("reaches the log in the Elastic Common Schema", () => {
    const path = file();
    const log = openLog("info", path, { isEcs: true });
    for (const text of said) log.error({ because: text, stack: text, deep: [text] }, text);
    expectClean(readFileSync(path, "utf8"));
  });

  it("reaches an error text of the journal", () => {
    const path = file();
    const journal = openJournal(path);
    const events = said.map((because) => ({ kind: "failed", at: 1, because }) as const);
    journal.append(started.run, 0, events);
    journal.close();
    expectClean(readFileSync(path, "latin1"));
  });

  it("reaches an error text of the inbox", async () => {
    const path = file();
    const inbox = openInbox(path);
    for (const [at, because] of said.entries()) {
      const delivery = String(at);
      await inbox.put({ delivery, event: "push", semanticKey: delivery, payload: "{}", at });
      inbox.failed(delivery, because, null);
    }
    inbox.close();
    expectClean(readFileSync(path, "latin1"));
  });

  it("stays in an error's message", () => {
    expectClean(said.map((text) => new OutsideError(text, { outcome: "none" }).stack).join());
  });

  it("is cut so that a part of it remains", () => {
    const cutAt = (max: number) => new Error(`${"x".repeat(max - 15)} ghp_${random("cut", 36)}`);
    expect(causeOf(cutAt(500))).toMatch(/ ghp_\[redacted\]$/);
    expect(shortMessage(readFailure(cutAt(300)).message)).toMatch(/ ghp_\[redacted\]$/);
  });
});

describe("a text that every poll reads", () => {
  it("loses a secret that is registered later, each time", () => {
    const value = random("later", 24);
    const text = `It prints ${value}.`;
    expect(redactWritten(text)).toBe(text);
    registerSecrets([value]);
    expect(redactWritten(text)).toBe("It prints [redacted].");
    expect(redactWritten(text)).toBe("It prints [redacted].");
  });
});
