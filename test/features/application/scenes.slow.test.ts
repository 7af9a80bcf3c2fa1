// Scenes in a real browser, on the sample application.
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { OpenSandbox } from "../../../src/adapters/sandbox/sandbox.ts";
import {
  doubtAbout,
  isFailedStart,
  sceneHarness,
  sortPictures,
} from "../../../src/core/comparison/scene.ts";
import { configSchema } from "../../../src/core/config/settings.ts";
import { textAt } from "../../../src/core/tree.ts";
import { runProbe } from "../../../src/engine/agents/examining/run-probes.ts";
import { openJobOutcomes } from "../../../src/engine/verification/job-outcomes.ts";
import { runScene, type SceneSite } from "../../../src/features/application/engine/scenes.ts";
import type { Application } from "../../../src/features/application/settings.ts";
import { processesWith } from "../../adapters/sandbox/host.ts";
import { privateRegistry } from "../../adapters/sandbox/install/registry.ts";
import { projectWith, treeOf } from "../../adapters/sandbox/job.ts";
import { eventually, opened } from "../../adapters/sandbox/opened.ts";
import { conda, lacks, needs } from "../../adapters/sandbox/servers.ts";
import { pathAt } from "../../core/patch/trees.ts";
import { canPlay, needsChromium } from "./chromium.ts";
import { dueDates, errands, lossyMigration, recipe, withReplaced } from "./errands.ts";

describe.skipIf(!canPlay)(`a scene${needsChromium}`, { timeout: 240_000 }, () => {
  let sandbox: OpenSandbox;
  beforeEach(async () => {
    sandbox = await opened({ conda, install: (await privateRegistry()).settings() });
  });
  afterEach(() => sandbox.close());
  const outcomes = openJobOutcomes();
  const project = { ...projectWith(treeOf(errands)), install: { scripts: false } };

  async function play(script: string, files = errands, application: Application = recipe) {
    const site: SceneSite = {
      application,
      settings: configSchema.parse({}),
      projectOf: async () => project,
      startOf: async (tree) => (textAt(tree, pathAt("main.js")) ? "node main.js" : undefined),
      run: (job, time) => outcomes.once(job, { time }, () => sandbox.run(job)),
    };
    const command = (job: { tree: typeof project.manifests }) => runScene(site, job.tree, 1);
    const side = { tree: treeOf(files), sandbox: { command } };
    const run = await runProbe({ harness: sceneHarness, script }, side);
    return { ...run, results: run.rows.map(({ result }) => result) };
  }

  it("shows what a migration does to the data that today's code wrote", async () => {
    const script = `await show("notes", () => page.locator("small").first().innerText());`;
    const changed = await play(script, withReplaced(lossyMigration));
    expect([(await play(script)).results, changed.results]).toEqual([
      ["'The shop closes at six'"],
      ["''"],
    ]);
  });

  it("carries demo data up to its limit, and refuses more with the reason", async () => {
    const withBytes = (count: number) =>
      play(`await show("size", () => sh("wc -c </tmp/big"));`, errands, {
        ...recipe,
        build: "echo ✓",
        seed: `${recipe.seed}\nhead -c ${count} /dev/urandom >/tmp/big`,
        data: [...(recipe.data ?? []), "/tmp/big"],
      });
    expect((await withBytes(19_900_000)).results).toEqual(["'19900000'"]);
    expect((await withBytes(20_100_000)).noise).toContain("has 21 MB when it is compressed");
  });

  it("goes on after a step that only the patch can do, and pairs the pictures", async () => {
    const script = `await page.getByLabel("Due").fill("2027-03-01");
await picture("A due date.", { of: page.locator("form") });
await page.getByLabel("Errand").fill("Vote");
await phone();
await look("On a phone");
await page.goto("/due");
await picture("No such page.");`;
    const [today, changed] = [await play(script), await play(script, withReplaced(...dueDates))];
    expect(today.results.slice(0, 2)).toEqual([
      "throws TimeoutError: locator.fill: Timeout exceeded. waiting for getByLabel('Due')",
      "'the page fits'",
    ]);
    expect(changed.results[1]).toMatch(/the page is \d+ px wider than the screen/u);
    expect(changed.results[2]).toContain("HTTP 404 for /due");
    expect(changed.shots[1]).toMatchObject({
      isPhone: true,
      outline: expect.stringContaining('checkbox "Water the tomatoes"'),
    });
    expect(sortPictures(today.shots, changed.shots).pairs).toMatchObject([
      { before: { label: "A due date." }, after: { label: "A due date." } },
    ]);
  });

  it("names a covered button and an error of a script", async () => {
    const files = withReplaced(
      ["public/list.html", "<ul>", '<nav style="position: fixed; inset: 0"></nav><ul>'],
      ["public/list.js", 'send("/errands");\n', 'send("/errands");\nsortByDate();\n'],
    );
    const { results } = await play(`await show("add", () => page.click("button"));`, files);
    expect(results).toEqual([
      expect.stringMatching(/<nav>.* intercepts pointer events.*sortByDate is not defined/u),
    ]);
  });

  it("says in each row why the application does not start", async () => {
    const files = withReplaced(["server.js", "save(load());", 'throw new Error("no table");']);
    const { results } = await play(`await page.goto("/");\nawait look("the list");`, files);
    expect(results[0]).toMatch(
      /^throws Error: The application does not listen.*`node server.js`.*no table/su,
    );
    expect(results.map(isFailedStart)).toEqual([true]);
  });

  it("starts a replaced server by the plan's command, on today's data", async () => {
    const { "server.js": server = "", ...others } = errands;
    const script = `await show("notes", () => page.locator("small").first().innerText());
await show("port", () => sh("echo $PORT"));`;
    const { results } = await play(script, { ...others, "main.js": server });
    expect(results).toEqual(["'The shop closes at six'", "'3000'"]);
  });

  it("takes no form to log in for a picture of the change", async () => {
    const { shots } = await play(`await picture("The list.");`, errands, { ...recipe, login: ";" });
    expect(shots).toMatchObject([{ seems: "login" }]);
  });

  it("notices a failed login behind a public first page", async () => {
    const files = withReplaced([
      "server.js",
      '  if (route === "GET /login")',
      '  if (route === "GET /") return reply.end("Welcome");\n  if (route === "GET /login")',
    ]);
    const login = `await page.goto("/login");\n${recipe.login?.replace("garden", "wrong")}`;
    const { shots } = await play(`await picture("The list.");`, files, { ...recipe, login });
    expect(shots).toMatchObject([{ seems: "login" }]);
  });

  it("takes a page that has a password among other fields", async () => {
    const fields = '<textarea></textarea><input type="password" /><ul>';
    const { shots } = await play(
      `await picture("A");`,
      withReplaced(["public/list.html", "<ul>", fields]),
    );
    expect(shots.map(doubtAbout)).toEqual([undefined]);
  });

  it("goes on after a declaration that fails, and pictures nothing after it", async () => {
    const { results, shots } = await play(`const text = await page.locator("time").innerText();
await show("due", () => text);
await picture("The list.");`);
    expect(results).toEqual([expect.stringContaining("TimeoutError"), "'the page fits'"]);
    expect(shots).toMatchObject([
      { flaw: expect.stringMatching(/^it follows a step that throws Timeout/u) },
    ]);
  });

  it("takes no empty or staged page for a picture of the change", async () => {
    const { shots } = await play(`await page.evaluate("document.querySelector('main').remove()");
await picture("Empty.");
await page.setContent("<h1>Due dates</h1>");
await picture("Staged.");`);
    expect(shots).toMatchObject([
      { seems: "empty" },
      { flaw: "the scene has staged it with page.setContent" },
    ]);
  });

  it("takes any host and port, a second tab and a shadow root for pages", async () => {
    const page = "<p><template shadowrootmode=open><b>Hello</b></template></p>";
    const other = `require("http").createServer((_, to) => to.end("<html>${page}")).listen(4567)`;
    const start = `node -e '${other}' & ${recipe.start}`;
    const { shots } = await play(
      `await page.goto("http://acme.localhost:4567/");
await picture("A subdomain.");
await page.goto("http://127.0.0.1:4567/");
await picture("An address.");
const [tab] = await Promise.all([page.waitForEvent("popup"), page.evaluate("void open('/')")]);
await page.goto("data:text/html,Hello");
await tab.waitForLoadState();
await picture("A tab.", { of: tab.locator("p") });
await picture("No page.");`,
      errands,
      { ...recipe, start },
    );
    expect(shots.map((one) => one.flaw ?? doubtAbout(one))).toEqual([
      undefined,
      undefined,
      undefined,
      "no server has sent its page, data:text/html,Hello",
    ]);
  });

  it("says why a picture past the limit is missing", async () => {
    const { shots } = await play(`for (let n = 0; n < 6; n += 1) await look("A look");
await picture("The list.");`);
    expect(sortPictures([], shots).leftOut).toMatchObject([
      { says: "The list.", because: expect.stringContaining("at most 6 pictures") },
    ]);
  });

  it("has only its own loopback, and leaves no process", async () => {
    const script = `await show("links", () => sh("tail -n +3 /proc/net/dev | cut -d: -f1"));
sh("sleep $((53300 + 1)) &");`;
    expect((await play(script)).results).toEqual(["'lo'"]);
    await eventually(() => expect(processesWith("53301")).toEqual([]));
  });

  it.skipIf(lacks("postgresql"))(`gets today's rows${needs("postgresql")}`, async () => {
    const application: Application = {
      ...recipe,
      services: [{ kind: "postgres", databases: ["shop"] }],
      env: { URL: "postgres://postgres@localhost/shop" },
      seed: `${recipe.seed}\npsql $URL -c 'create table tokens as select random() as value'`,
    };
    const script = `await show("token", () =>
      sh("psql $URL -qAtc 'table tokens; delete from tokens'"));`;
    const first = await play(script, errands, application);
    const second = await play(script, withReplaced(...dueDates), application);
    expect([first.results, second.results]).toEqual([
      [expect.stringMatching(/^'0\.\d+'$/u)],
      first.results,
    ]);
  });

  it.skipIf(lacks("postgresql"))(
    `keeps a build beside a database${needs("postgresql")}`,
    async () => {
      const services = [{ kind: "postgres" as const }];
      const application = { ...recipe, services, build: "date +%N >built" };
      const builtIn = async (label: string) =>
        (await play(`await show("${label}", () => sh("cat built"));`, errands, application))
          .results;
      const first = await builtIn("first");
      expect([first, await builtIn("second")]).toEqual([
        [expect.stringMatching(/^'\d+'$/u)],
        first,
      ]);
    },
  );
});
