// A newcomer's first minutes: `quorum forge`, the commands and links that are printed, and a plan.
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { promisify } from "node:util";
import { expect, it, onTestFinished } from "vitest";
import { packageFile } from "../../../src/package.ts";
import { until } from "../../until.ts";

const run = promisify(execFile);
const quorum = packageFile("bin/quorum.js");

it("leads from the printed steps to a plan, and leaves nothing behind", async () => {
  const child = spawn(process.execPath, [quorum, "forge"], { stdio: ["ignore", "pipe", "ignore"] });
  onTestFinished(() => void child.kill());
  let out = "";
  child.stdout.on("data", (chunk: Buffer) => (out += chunk.toString()));
  await until("the welcome", () => out.includes("New issue"));
  const printed = (pattern: RegExp): string => pattern.exec(out)?.[1] ?? "";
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
  await until("the job's end", () => out.includes("job 1 ended"));

  expect(out).toContain("brief elected");
  expect(await (await fetch(`${home}/issues/1`)).text()).toContain("/quorum approve");
  const job = /actions\/runs\/\d+/.exec(await (await fetch(`${home}/actions`)).text())?.[0];
  expect(await (await fetch(`${home}/${job}`)).text()).toContain("issues.labeled: success");
  child.kill("SIGINT");
  expect(await once(child, "exit")).toEqual([130, null]);
  expect(existsSync(clone)).toBe(false);
});
