// Secrets are read from the files that `NAME_FILE` variables name.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { readServiceEnvironment } from "../../src/cli/app-setup/variables.ts";
import { fileVariables, withSecretFiles } from "../../src/cli/secrets.ts";
import { redact } from "../../src/engine/secrets.ts";
import { random } from "../secrets.ts";

const folder = mkdtempSync(join(tmpdir(), "quorum-secret-files-"));
afterAll(() => rmSync(folder, { recursive: true }));

function file(name: string, text: string): string {
  writeFileSync(join(folder, name), text, { mode: 0o600 });
  return join(folder, name);
}

it.each(fileVariables)("reads %s without its line break, and redacts it", (name) => {
  const secret = random(name, 32);
  expect(withSecretFiles({ [`${name}_FILE`]: file(name, `${secret}\n`) })[name]).toBe(secret);
  expect(redact(`is ${secret}`)).toBe("is [redacted]");
});

it.each([
  "postgres://quorum:SECRET@db.example.com:5432/quorum",
  "postgres://db.example.com:5432/quorum?password=SECRET",
  "postgres://quorum:12/SECRET@elsewhere/quorum",
])("redacts the password in %s, but not the database's name", (url) => {
  const password = random(url, 24);
  withSecretFiles({ QUORUM_DATABASE_URL_FILE: file("url", url.replace("SECRET", password)) });
  expect(redact(`db.example.com:5432/quorum refuses ${password}`)).toBe(
    "db.example.com:5432/quorum refuses [redacted]",
  );
});

it("reads a file that .env names, unless the environment has the secret", () => {
  file(".env", `OPENAI_API_KEY_FILE=${file("key", "from-the-file")}`);
  expect(readServiceEnvironment({}, folder)).toMatchObject({
    value: { env: { OPENAI_API_KEY: "from-the-file" } },
  });
  expect(readServiceEnvironment({ OPENAI_API_KEY: "given" }, folder)).toMatchObject({
    value: { env: { OPENAI_API_KEY: "given" } },
  });
});

it.each([
  [{ WEBHOOK_SECRET_FILE: file("both", "a"), WEBHOOK_SECRET: "b" }, /both set/],
  [{ QUORUM_DATABASE_URL_FILE: file("empty", "\n") }, /QUORUM_DATABASE_URL_FILE names is empty/],
  [{ OPENAI_API_KEY_FILE: "/usr/bin/env" }, /below \/usr/],
  [{ OPENAI_API_KEY_FILE: "the-key-itself" }, /^(?!.*the-key-itself).*cannot be read \(.*ENOENT/],
])("refuses %j", (env, message) => {
  expect(() => withSecretFiles(env)).toThrow(message);
});
