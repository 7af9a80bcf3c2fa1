// The App's variables from the environment, `.env` and the saved file, and the habits of Probot.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { readGithubSettings } from "../../../src/adapters/github/settings.ts";
import { isSeenBySandbox, writeSaved } from "../../../src/cli/app-setup/credentials-file.ts";
import { readServiceEnvironment } from "../../../src/cli/app-setup/variables.ts";
import type { Environment } from "../../../src/service/settings.ts";
import { keys } from "../../keys.ts";

const pem = keys.privateKey.trim();
const secret = "7c1e9a40d2b86f35";
const app = { APP_ID: "12", PRIVATE_KEY: pem, WEBHOOK_SECRET: secret };

function folderWith(files: Record<string, string | Buffer> = {}): string {
  const folder = mkdtempSync(join(tmpdir(), "quorum-env-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, content] of Object.entries(files)) {
    writeFileSync(join(folder, name), content, { mode: 0o600 });
  }
  return folder;
}

function read(folder: string, given: Environment = {}) {
  const found = readServiceEnvironment(given, folder);
  if (!found.ok) throw new Error(found.error);
  return found.value;
}

function settingsIn(folder: string, given: Environment = {}) {
  const settings = readGithubSettings(read(folder, given).env, (path) =>
    readFileSync(path, "utf8"),
  );
  if (!settings.ok) throw new Error(settings.error.join("\n"));
  return { ...settings.value, privateKey: settings.value.privateKey.trim() };
}

const withKey = (key: string): string => `APP_ID=12\nPRIVATE_KEY=${key}\nWEBHOOK_SECRET=${secret}`;
const plain = withKey(`"${pem}"`);

describe(".env", () => {
  it.each([
    ["a quoted key on many lines", plain],
    ["a key on many lines without quotes", withKey(pem)],
    ["a key with \\n", withKey(pem.replaceAll("\n", "\\n"))],
    ["a key with \\n in single quotes", withKey(`'${pem.replaceAll("\n", "\\n")}'`)],
    ["a key with spaces for line breaks", withKey(`"${pem.replaceAll("\n", " ")}"`)],
    ["a key in base64", withKey(btoa(pem))],
    ["a byte order mark and CRLF", `\uFEFF${plain.replaceAll("\n", "\r\n")}\r\n`],
    ["UTF-16", Buffer.from(`\uFEFF${plain}`, "utf16le")],
    ["export and comments", `# mine\n\n${plain.replace(/^(?=\w{5,14}=)/gm, "export ")} # hook\n`],
    ["spaces around the sign", plain.replace("APP_ID=12", "APP_ID = 12 ")],
  ])("is read with %s", (_, content) => {
    const expected = { appId: 12, privateKey: pem, secrets: [secret] };
    expect(settingsIn(folderWith({ ".env": content }))).toMatchObject(expected);
  });

  it("gives way to the environment, also where that names a thing in the other way", () => {
    const file = `${withKey("stale")}\nGITHUB_API_URL=https://old.test/api/v3`;
    const folder = folderWith({ ".env": file, key: pem });
    const given = { APP_ID: "13", PRIVATE_KEY_PATH: join(folder, "key"), GHE_HOST: "new.test" };
    const expected = { appId: 13, privateKey: pem, apiUrl: "https://new.test/api/v3" };
    expect(settingsIn(folder, given)).toMatchObject(expected);
  });

  it("is skipped when it is a folder", () => {
    const folder = folderWith();
    mkdirSync(join(folder, ".env"));
    expect(read(folder)).toEqual({ env: {}, isBlank: true, warnings: [] });
  });

  it("names what has no effect, and secrets that everybody can read", () => {
    const folder = folderWith();
    const file = `${plain}\nREDIS_URL=redis://r\nNODE_EXTRA_CA_CERTS=ca\nNODE_ENV=production`;
    writeFileSync(join(folder, ".env"), file, { mode: 0o644 });
    const { warnings } = read(folder, { SENTRY_DSN: "dsn" });
    expect(warnings.map((one) => one.split(":")[0])).toEqual([
      "NODE_EXTRA_CA_CERTS has no effect in .env",
      `every user can read ${join(folder, ".env")}`,
      "SENTRY_DSN is not supported and has no effect",
      "REDIS_URL is not supported and has no effect",
    ]);
  });
});

describe("Probot's habits", () => {
  const keyless = { APP_ID: "12", WEBHOOK_SECRET: secret };

  it("take the only .pem file of the folder, and guess none among several", () => {
    expect(settingsIn(folderWith({ "a.pem": pem }), keyless).privateKey).toBe(pem);
    const two = folderWith({ "a.pem": pem, "b.pem": pem });
    expect(() => read(two, keyless)).toThrow("several .pem files");
    expect(read(two).isBlank).toBe(true);
  });

  it("take GHE_PROTOCOL=http for a server on this machine", () => {
    const given = { ...app, GHE_HOST: "localhost:8080", GHE_PROTOCOL: "http" };
    expect(settingsIn(folderWith(), given).apiUrl).toBe("http://localhost:8080/api/v3");
  });

  it.each([
    [{ GHE_HOST: "https://git.test" }, "GHE_HOST is not a host name"],
    [{ GHE_HOST: "git.test", GHE_PROTOCOL: "http" }, "GHE_PROTOCOL is not https"],
    [{ WEBHOOK_PATH: "hooks" }, "WEBHOOK_PATH is not"],
    [{ WEBHOOK_PATH: "/healthz" }, "WEBHOOK_PATH is not"],
    [{ WEBHOOK_PROXY_URL: "https://relay.test/new" }, "WEBHOOK_PROXY_URL is not"],
    [{ WEBHOOK_PROXY_URL: "http://relay.test/mine" }, "WEBHOOK_PROXY_URL is not"],
  ])("refuse %j", (more, message) => {
    expect(() => settingsIn(folderWith(), { ...app, ...more })).toThrow(message);
  });
});

describe("the saved file", () => {
  function saved(): string {
    const folder = folderWith();
    mkdirSync(join(folder, ".quorum"));
    const own = { ...app, GITHUB_API_URL: "https://git.test/api/v3" };
    writeSaved(join(folder, ".quorum"), { app: own, model: { OPENAI_API_KEY: "saved" } });
    return folder;
  }

  it("fills in what is not set or empty", () => {
    const given = { APP_ID: "", WEBHOOK_SECRET: "53f68b2d04a9e1c7", GHE_HOST: "git.test" };
    const expected = { appId: 12, privateKey: pem, secrets: [given.WEBHOOK_SECRET] };
    expect(settingsIn(saved(), given)).toMatchObject(expected);
  });

  it.each([{ APP_ID: "13" }, { GHE_HOST: "other.test" }])("lends no key to %j", (given) => {
    expect(read(saved(), given)).toEqual({
      env: { ...given, OPENAI_API_KEY: "saved" },
      isBlank: false,
      warnings: ["the saved app 12 is not used: another app or server is set"],
    });
  });

  it("lends its model key to no other server", () => {
    const { env } = read(saved(), { OPENAI_BASE_URL: "https://other.test/v1" });
    expect(env["OPENAI_API_KEY"]).toBeUndefined();
  });

  it.runIf(process.platform === "linux")("counts as seen by the sandbox below /usr", () => {
    const folder = folderWith();
    symlinkSync("/usr/bin", join(folder, "data"));
    expect([folder, join(folder, "data")].map(isSeenBySandbox)).toEqual([false, true]);
  });

  it
    .runIf(process.platform === "linux")
    .each([
      { QUORUM_DATA: "/usr/bin" },
      { QUORUM_DATA: "/usr/not-made-yet" },
      { APP_ID: "1", PRIVATE_KEY_PATH: "/usr/bin/env" },
    ])("keeps the App from starting where jobs could read it: %j", (given) => {
    const error = expect.stringContaining("move it out of /usr");
    expect(readServiceEnvironment(given, folderWith())).toEqual({ ok: false, error });
  });

  it("is refused when it is damaged, without being quoted", () => {
    const folder = saved();
    const path = join(folder, ".quorum/credentials.json");
    writeFileSync(path, secret);
    const error = `${path} is damaged: restore it, or delete it to create a new app`;
    expect(readServiceEnvironment({}, folder)).toEqual({ ok: false, error });
  });
});
