// A release tag's files in an empty folder, run as a job on the forge with nothing installed.
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { MessageChannel, Worker } from "node:worker_threads";
import { expect, it, onTestFinished } from "vitest";
import { openRunner } from "../../lab/forge/actions/runner.ts";
import manifest from "../../package.json" with { type: "json" };
import { buildBundle } from "../../scripts/release/bundle.ts";
import { tagRelease } from "../../scripts/release/tag.ts";
import { safeCharsMax } from "../../src/adapters/syntax/parser.ts";
import { renderWorkflow, workflowPath } from "../../src/cli/init/workflow.ts";
import { breaking, runCheckStep } from "../action/step.ts";
import { privateRegistry, scratch } from "../adapters/sandbox/install/registry.ts";
import { token } from "../cli/ci/server.ts";
import { hasChromium } from "../adapters/dashboard/chromium.ts";
import { book, git, issue, repository, rightCode, write } from "../cli/halves.ts";
import { makeReader } from "../flows/reader.ts";
import { repository as name, root, setStage } from "../lab/forge/stage.ts";
import { offline } from "../offline.ts";
import { top } from "../tidy/source.ts";

/** Has this machine's native part instead of the two downloads, and no source to fall back on. */
async function unpackedTag(): Promise<string> {
  const [clone, stage, folder] = [scratch(), scratch(), scratch()];
  for (const path of ["action.yml", "app.yml", "bin", "check", "package.json", "sample"]) {
    cpSync(join(top, path), join(clone, path), { recursive: true });
  }
  // Prompts and templates are read where they stand.
  const filter = (path: string): boolean => !path.endsWith(".ts");
  cpSync(join(top, "src"), join(clone, "src"), { recursive: true, filter });
  repository(clone, { ".gitignore": readFileSync(join(top, ".gitignore"), "utf8") });
  await buildBundle(top, join(stage, "bundle"));
  const native = "node_modules/@oxc-parser";
  cpSync(join(top, native), join(stage, "bundle", native), { recursive: true });
  tagRelease(clone, stage, "v1");
  git(clone, "archive", "--output", join(stage, "tag.tar"), "v1");
  execFileSync("tar", ["-xf", join(stage, "tag.tar"), "-C", folder]);
  for (let above = folder; above !== "/"; above = dirname(above)) {
    expect(existsSync(join(above, "node_modules")), above).toBe(false);
  }
  return folder;
}

/** What the bundle's own parser thread says of a JavaScript text. */
async function errorsIn(folder: string, text: string): Promise<unknown> {
  const { port1, port2 } = new MessageChannel();
  const worker = new Worker(join(folder, "bundle/src/adapters/syntax/thread.js"), {
    workerData: { port: port2, flag: new SharedArrayBuffer(4) },
    transferList: [port2],
  });
  port1.postMessage({ how: "parse", language: "javascript", text }, []);
  const [answer] = await Promise.race([once(port1, "message"), once(worker, "exit")]);
  await worker.terminate();
  return answer.read?.errors;
}

it("takes a labelled issue to a verified pull request", async () => {
  const [folder, registry, books] = [await unpackedTag(), await privateRegistry(), scratch()];
  const licences = readFileSync(join(folder, "bundle/LICENSES.txt"), "utf8");
  expect(licences).toContain(`oxc-parser ${manifest.dependencies["oxc-parser"]} (MIT)\n\nMIT`);
  const fromBundle = createRequire(join(folder, "bundle/src/action.js"));
  expect(licences).toContain(`fast-check ${fromBundle("fast-check").__version} (MIT)`);
  expect(licences).toContain(`amaro ${manifest.dependencies.amaro} (MIT)`);
  expect(fromBundle("amaro").transformSync("1 as 1").code).toBe("1     ");
  expect(fromBundle("jsonc-parser").parse("1 // One")).toBe(1);
  // Only oxc's native part finds this error.
  expect(await errorsIn(folder, "let a; let a;")).toEqual([expect.stringContaining("declared")]);
  write(books, { "book.json": book([rightCode, `(${rightCode})`]) });
  const { ".github/workflows/ci.yml": _ci, ...files } = registry.files;
  const stage = await setStage({
    files: {
      ...files,
      // So long a file is parsed in the worker thread.
      "src/round.js": `${files["src/round.js"]}${"// More.\n".repeat(safeCharsMax / 8)}`,
      ".github/quorum.yml": "vote: {scripts: 0}\nlimits: {testRuns: 1}\n",
      [workflowPath]: renderWorkflow({
        action: "octo/quorum@v1",
        inputs: { book: join(books, "book.json") },
      }),
    },
  });
  const runner = openRunner(stage.forge, {
    resolve: () => folder,
    invalid: (_, problem) => expect.unreachable(problem),
    env: { ...offline, ...registry.env, QUORUM_FORGE_SPEED: "20" },
  });
  onTestFinished(() => runner.close().finally(stage.close));
  const { admin, url } = stage.forge;
  await admin.allowActionsPulls(name);
  const number = await admin.createIssue(name, "mira", { title: "Round halves", body: issue });
  await admin.labelIssue(name, "mira", number, "quorum:auto");
  await runner.settled();

  const reader = makeReader(url + root, stage.fetch, await admin.createUserToken("mira"));
  const told = [...runner.jobs.flatMap((job) => job.log), (await reader.status(number))?.body];
  expect(
    runner.jobs.map((job) => job.state),
    told.join("\n"),
  ).toEqual(["success"]);
  const [pull, ...others] = await reader.pulls();
  expect([pull?.base.ref, others], told.join("\n")).toEqual(["main", []]);
  const head = pull?.head.sha ?? "";
  expect(await reader.check(head, "quorum/gate")).toMatchObject({ conclusion: "success" });
  expect(git(stage.forge.repositoryDir(name), "show", `${head}:src/round.js`)).toContain(rightCode);
  expect(pull?.body).toMatch(/passes: \d+ tests/);
  // Only a syntax tree gives such a key.
  expect(pull?.body).toContain('"key": "k1:');
  // The install's proxy is loaded late, and its forwarder is found by path.
  expect(registry.requests).not.toEqual([]);
});

it.runIf(hasChromium)("carries a Playwright that takes a picture of a page", async () => {
  const bundle = join(await unpackedTag(), "bundle");
  expect(readFileSync(join(bundle, "LICENSES.txt"), "utf8")).toMatch(/^playwright-core \d/m);
  // As `playwrightFolder` finds it from the bundle's chunks.
  const found = createRequire(join(bundle, "src/core/a.js")).resolve(
    "playwright-core/package.json",
  );
  const script = `
    const { chromium } = require(${JSON.stringify(dirname(found))});
    chromium.launch({ executablePath: "/usr/bin/chromium" }).then(async (browser) => {
      const page = await browser.newPage();
      await page.setContent("<h1>Beans</h1>");
      const picture = await page.screenshot({ type: "jpeg" });
      console.log(picture.toString("hex", 0, 2), await page.ariaSnapshot({ mode: "ai" }));
      await browser.close();
    });`;
  const said = execFileSync(process.execPath, ["-e", script], { cwd: bundle, encoding: "utf8" });
  expect(said).toMatch(/^ffd8 [^]*heading "Beans"/);
});

it("checks a shallow merge commit as a step, with a token that only reads", async () => {
  const step = await runCheckStep(await unpackedTag(), breaking);
  expect(step, step.log).toMatchObject({ code: 1, output: "verdict=regression\n", errors: "" });
  expect(step.commands).toEqual([
    expect.stringMatching(/^::error title=Quorum%3A 1 regression::/u),
    expect.stringMatching(/^::error line=3,title=Regression,file=a%2Cb%3A%3Ac\.js::.*100%25/u),
  ]);
  expect(step.summary).toMatch(/^### Quorum: 1 regression\n[^]*initial\(""\)/u);
  expect(step.log).toMatch(/withheld from tests, because it holds a secret: .*install\.log/u);
  expect([step.server.refused, step.log.includes(token)]).toEqual([[], false]);
});
