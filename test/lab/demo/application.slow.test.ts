// The demo of a web application, which the README offers where the machine has a browser.
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { expect, it, onTestFinished } from "vitest";
import { packageFile } from "../../../src/core/package-files.ts";
import { canPlay, needsChromium } from "../../features/application/chromium.ts";

const args = [packageFile("bin/quorum.js"), "demo", "--application"];
const long = { timeout: 300_000 };

it.runIf(canPlay)(`ends with the address of its pull request${needsChromium}`, long, async () => {
  const folder = mkdtempSync(join(tmpdir(), "quorum-application-"));
  const demo = spawn(process.execPath, args, { env: { ...process.env, TMPDIR: folder } });
  onTestFinished(() => {
    demo.kill("SIGKILL");
    rmSync(folder, { recursive: true, force: true });
  });
  const lines: string[] = [];
  for await (const line of createInterface(demo.stdout)) {
    lines.push(line);
    if (line.startsWith("http://")) break;
  }
  demo.stdout.resume();
  expect(lines.join("\n")).toMatch(
    /finds 2 faults.*after: {2}'The shop closes at six'.*after: {2}'the page fits'.*approves/su,
  );

  const answer = await fetch(lines.at(-1) ?? "", { headers: { accept: "text/html" } });
  const page = await answer.text();
  expect(page).toMatch(/type="checkbox".*Errands that are due soonest come first/su);
  const pictures = await Promise.all(
    [...page.matchAll(/<img src="([^"]+)"/gu)].map(([, address = ""]) => fetch(address)),
  );
  expect(pictures.map(({ headers }) => headers.get("content-type"))).toEqual([
    "image/jpeg",
    "image/jpeg",
  ]);

  demo.kill("SIGINT");
  await once(demo, "close");
  expect(readdirSync(folder).filter((name) => name.startsWith("quorum-demo-"))).toEqual([]);
});

it("refuses the options of the other demos", () => {
  expect(spawnSync(process.execPath, [...args, "--series"], { encoding: "utf8" })).toMatchObject({
    status: 2,
    stderr: expect.stringContaining("--application takes no --series"),
  });
});
