// A unit's new packages are looked up in GitHub's advisory database.
import { join } from "node:path";
import { afterEach, expect, it, onTestFinished } from "vitest";
import { readInstallSettings } from "../../src/adapters/sandbox/install/registries.ts";
import { assert } from "../../src/core/kernel.ts";
import { verdictOf } from "../../src/core/pull-request/record.ts";
import { checkAdvisories } from "../../src/features/new-packages/engine.ts";
import { advisoryList } from "../../src/features/new-packages/report.ts";
import { advisoryChecks, awaitedPackages } from "../../src/features/new-packages/run.ts";
import { publicRegistry, scratch } from "../adapters/sandbox/install/registry.ts";
import { isolates, opened } from "../adapters/sandbox/opened.ts";
import { write } from "../cli/halves.ts";
import { wanted } from "../core/run/answers.ts";
import { phrases } from "../pins/phrases.ts";
import { until } from "../until.ts";
import { expectIn } from "./held.ts";
import { faults, injector } from "./matrix/faults.ts";
import { ofAdvisories, operationIn, operationsInSource } from "./matrix/operations.ts";
import { fix, quick, request, rounding, scripted } from "./scripted.ts";
import { name, tearDown } from "./stage.ts";
import { minute, virtualStage } from "./virtual.ts";

afterEach(tearDown);

const id = "GHSA-2222-3333-4444";
const advisory = {
  id,
  ecosystem: "npm",
  name: "left",
  range: "< 1.1.0",
  severity: "high",
} as const;

async function sandboxWithRegistry() {
  const folder = scratch();
  const { url, alias } = await publicRegistry(folder);
  write(folder, { "registries.yml": JSON.stringify([{ url: alias, mirror: url }]) });
  const env = { QUORUM_REGISTRIES_PATH: join(folder, "registries.yml"), QUORUM_CACHE: folder };
  const install = readInstallSettings(env, folder);
  assert(install.ok, "the settings are valid");
  const sandbox = await opened({ install: install.value });
  onTestFinished(() => sandbox.end());
  return { sandbox, alias };
}

it.runIf(isolates)("holds a new package with a known advisory until a review", async () => {
  const { sandbox, alias } = await sandboxWithRegistry();
  const files = {
    "app/package.json": '{"type": "module", "scripts": {"test": "node --test"}}\n',
    "app/package-lock.json": '{"lockfileVersion": 3, "packages": {}}\n',
    "app/.npmrc": `registry=${alias}\n`,
    "app/round.js": rounding,
    "app/old.test.js": 'import { it } from "node:test";\nit("old", () => {});\n',
    ".github/quorum.yml": `${quick}limits: {testRuns: 1}\nprojects: {app: {path: app}}\n`,
  };
  const packages = "package: left in app/package.json\npackage: right in app/package.json";
  const unit = `files: app/round.js\ntests: none\n${packages}`;
  const s = await scripted({ unit, code: fix("app/round.js") }, { sandbox, files, speed: 10 });
  const { admin } = s.forge;
  admin.publishAdvisory(advisory);
  admin.publishAdvisory({ ...advisory, name: "right", range: "< 1.0.0" });
  admin.publishAdvisory({ ...advisory, name: "right", isWithdrawn: true });
  const issue = await s.labelled("quorum:auto", `Project: app\n\n${request}`);
  await until("packages are awaited", () => awaitedPackages(s.run(issue)).length > 0);
  await admin.comment(name, "ann", issue, "/quorum approve left right");

  const pull = await s.gated();
  const run = s.run(issue);
  const found = [{ id, url: `https://github.com/advisories/${id}`, severity: "high" }];
  expect(advisoryChecks(run.units[0])).toEqual([
    { package: "left in app/package.json", versions: ["1.0.0"], found },
    { package: "right in app/package.json", versions: ["1.0.0"], found: [] },
  ]);
  expect(run.features.newPackages?.approved).toMatchObject([{ by: "ann" }, { by: "ann" }]);
  expectIn(pull.body, advisoryList(run, 0));
  expect(pull.conclusion).toBe("action_required");
  const approval = verdictOf(run, 0).conditions.find(({ kind }) => kind === "approval");
  expect(approval).toMatchObject({ state: "asks", detail: expect.stringContaining("advisory") });
  expectIn(pull.gate, [approval?.detail ?? "", ...advisoryList(run, 0)]);
  await admin.review(name, "ann", pull.number, "APPROVE");
  await until("the gate opens", async () => (await s.gated()).conclusion === "success");
});

it("reports a package as not checked, never as clean, whatever fault GitHub has", async () => {
  let faulty: typeof fetch | null = null;
  let plain = fetch;
  const wrap = (fetcher: typeof fetch): typeof fetch => {
    plain = fetcher;
    return (url, init) => {
      const { pathname } = new URL(url instanceof Request ? url.url : url);
      const isAsked = operationIn("GET", pathname, "") === "GET /advisories";
      return ((isAsked && faulty) || fetcher)(url, init);
    };
  };
  const s = await virtualStage({ wrap });
  s.forge.admin.publishAdvisory({ ...advisory, type: "malware" });
  const issue = await s.forge.admin.createIssue(name, "ann", { title: "Do it", body: "Do." });
  await s.forge.admin.labelIssue(name, "ann", issue, "quorum");
  await s.pass(minute);
  const { repository } = s.run(issue).started;
  assert(repository !== null, "the run has a repository");
  const check = async () => {
    const packages = [wanted("left 1.0.0 in package.json")];
    const results: string[] = [];
    void checkAdvisories(s.edge.repository(repository), packages, new Map(), []).then(([one]) =>
      results.push(one?.unchecked ?? one?.found[0]?.severity ?? "clean"),
    );
    await s.within(30 * minute, () => results.length > 0);
    return results[0];
  };
  const outcomes = new Set([await check()]);
  for (const fault of Object.values(faults)) {
    const { wrap: inject, fired } = injector(fault);
    faulty = inject(plain);
    outcomes.add(await check());
    expect([...new Set(fired)]).toEqual(operationsInSource((file) => file === ofAdvisories));
    await s.pass(5 * minute);
  }
  expect([...outcomes]).toEqual(["malware", expect.stringContaining(phrases.advisoriesUnread)]);
});
