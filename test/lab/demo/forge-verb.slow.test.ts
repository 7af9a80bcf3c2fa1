// A newcomer's first minutes: `quorum forge`, the commands and links that are printed, and a plan.
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { promisify } from "node:util";
import { expect, it, onTestFinished } from "vitest";
import { packageFile } from "../../../src/core/package-files.ts";
import { submit, visit } from "../../cli/app-setup/browser.ts";
import { bare } from "../../cli/quorum.ts";
import { until } from "../../until.ts";

const run = promisify(execFile);
const quorum = packageFile("bin/quorum.js");

/** Starts a command, and waits until it has printed these words. */
async function started(args: readonly string[], words: string, env = process.env) {
  const child = spawn(process.execPath, [quorum, ...args], { env });
  onTestFinished(() => void child.kill());
  let out = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.on("data", (chunk: Buffer) => (out += chunk.toString()));
  }
  await until(words, () => out.includes(words));
  const printed = (pattern: RegExp): string => pattern.exec(out)?.[1] ?? "";
  return { child, printed, said: () => out };
}

it("leads from the printed steps to a plan, and leaves nothing behind", async () => {
  const { child, printed, said } = await started(["forge"], "npm start");
  const [home, clone] = [printed(/Repository: (.*)/), printed(/Your clone: (.*)/)];
  const post = (url: string | undefined, fields: Record<string, string>) =>
    fetch(url ?? "", { method: "POST", body: new URLSearchParams(fields) });

  const steps = await run(process.execPath, [quorum, ...printed(/-- (init .*)/).split(" ")]);
  for (const args of [["add", "."], ["commit", "-m", "Add Quorum"], ["push"]]) {
    await run("git", ["-C", clone, ...args]);
  }
  const links = steps.stdout.match(/http:\S+/g) ?? [];
  for (const link of links) expect((await fetch(link)).status, link).toBe(200);
  await post(links[0], { name: "OPENAI_API_KEY", value: printed(/enter "(.*?)"/) });
  const body = readFileSync(packageFile("sample/issue.md"), "utf8");
  await post(`${home}/issues`, { title: "Join", body });
  await post(`${home}/issues/1/labels`, { label: "quorum" });
  await until("the job's end", () => said().includes("job 1 ended"));

  expect(said()).toContain("brief elected");
  expect(await (await fetch(`${home}/issues/1`)).text()).toContain("/quorum approve");
  const job = /actions\/runs\/\d+/.exec(await (await fetch(`${home}/actions`)).text())?.[0];
  expect(await (await fetch(`${home}/${job}`)).text()).toContain("issues.labeled: success");
  child.kill("SIGINT");
  expect(await once(child, "exit")).toEqual([130, null]);
  expect(existsSync(clone)).toBe(false);
});

it("leads from the printed variables to an installed App that gets webhooks", async () => {
  const { printed } = await started(["forge"], "npm start");
  const variables = printed(/ {2}(GITHUB_API_URL.*) npm start/).split(" ");
  const given = Object.fromEntries(variables.map((one) => one.split("=")));
  const env = { ...bare, PORT: "0", QUORUM_WRITE_SPACING_MS: "0", ...given };
  const app = await started(["start", "--setup"], "THIS-MACHINE", env);

  // No model is called before an issue has a label.
  const model = { OPENAI_BASE_URL: `${given.GITHUB_API_URL}/v1`, QUORUM_MODEL: "none" };
  const form = await visit(app.printed(/(http:\S+)/));
  const installing = await submit(await submit(await submit(form, model)));
  const installed = await submit(installing, { repositories: printed(/install it on (.*):/) });
  await until("the welcome issue", () => app.said().includes('result="welcomed"'));

  const home = printed(/Repository: (.*)/);
  expect(installed.html).toContain("is installed");
  expect((await visit(`${home}/issues/1`)).html).toContain("quorum:auto");
  app.child.kill();
  expect(await once(app.child, "exit")).toEqual([0, null]);
});
