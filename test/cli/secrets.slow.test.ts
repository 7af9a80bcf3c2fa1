// A command's secrets reach neither its terminal nor its child processes.
import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";
import { keys } from "../keys.ts";
import { leaked, random, statelessToken } from "../secrets.ts";
import { top } from "../tidy/source.ts";
import { bare } from "./quorum.ts";

const secrets = {
  PRIVATE_KEY: keys.privateKey,
  WEBHOOK_SECRET: random("webhook", 32),
  WEBHOOK_SECRET_PREVIOUS: random("previous", 32),
  OPENAI_API_KEY: random("model", 32),
};

/** Runs code in the process of a command. */
function inCommand(code: string) {
  const source = `
    import { execSync } from "node:child_process";
    import { main } from "./src/cli.ts";
    import { environment } from "./src/cli/secrets.ts";
    await main(["help"]);
    ${code}`;
  const env = { ...bare, ...secrets, TOKEN: statelessToken, LOG_LEVEL: "debug" } as const;
  const args = ["--input-type=module", "-e", source];
  return spawnSync(process.execPath, args, { cwd: top, env, encoding: "utf8" });
}

it("removes secrets from the environment that child processes inherit", () => {
  const { stdout } = inCommand('console.log(String(execSync("env | cut -d= -f1")));');
  expect(stdout).toContain("LOG_LEVEL");
  for (const name of Object.keys(secrets)) expect(stdout).not.toContain(`\n${name}\n`);
});

it("prints no secret, also not in the report of a crash", () => {
  const { stdout, stderr, status } = inCommand(`
    console.log(environment());
    const said = Object.values(environment()).join(" ");
    setImmediate(() => { throw new Error(said, { cause: environment() }); });`);
  expect(status).toBe(70);
  for (const printed of [stdout, stderr]) {
    expect(printed).toContain("OPENAI_API_KEY: '[redacted]'");
    const all = [...Object.values(secrets).slice(1), statelessToken.slice(11)];
    const keyLine = keys.privateKey.split("\n")[5] ?? "";
    expect([...all, keyLine].flatMap((one) => leaked(printed, one))).toEqual([]);
  }
});
