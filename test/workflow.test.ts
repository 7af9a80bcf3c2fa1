// The project's own CI and dependencies: read-only workflows, and everything pinned by hash.
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { z } from "zod";

const read = (path: string): string => readFileSync(path, "utf8");
const mapping = z.record(z.string(), z.unknown());

const shape = z.strictObject({
  name: z.string(),
  on: mapping,
  permissions: mapping,
  concurrency: z.unknown(),
  jobs: z.record(
    z.string(),
    z.strictObject({
      name: z.string(),
      if: z.string().optional(),
      needs: z.string().optional(),
      permissions: mapping,
      strategy: mapping.optional(),
      "runs-on": z.string(),
      "timeout-minutes": z.number(),
      steps: z.array(
        z.strictObject({
          name: z.string().optional(),
          id: z.string().optional(),
          if: z.string().optional(),
          uses: z.string().optional(),
          run: z.string().optional(),
          with: mapping.optional(),
          env: mapping.optional(),
        }),
      ),
    }),
  ),
});

function workflow(name: string) {
  const text = read(`.github/workflows/${name}`);
  const { on, permissions, jobs } = shape.parse(parse(text));
  const steps = Object.values(jobs).flatMap((job) => job.steps);
  return { text, on, permissions, jobs: Object.values(jobs), steps };
}

const names = readdirSync(".github/workflows");

describe.each(names.filter((name) => name !== "release.yml"))("%s", (name) => {
  const { text, on, permissions, jobs, steps } = workflow(name);

  it("may read the repository and nothing else, and keeps no credential beside the code", () => {
    expect(permissions).toEqual({});
    for (const job of jobs) expect(job.permissions).toEqual({ contents: "read" });
    const checkouts = steps.filter((step) => step.uses?.startsWith("actions/checkout@"));
    // The self-test proves that tested code cannot find this read-only token.
    const isKept = name === "self-test.yml";
    const kept = new Set(checkouts.map((step) => step.with?.["persist-credentials"]));
    expect([...kept]).toEqual([isKept]);
    expect(text).not.toMatch(/\bsecrets\b/);
  });

  it("starts for pushes and pull requests, never with the rights of the target", () => {
    const events = Object.keys(on).filter((event) => event !== "schedule");
    expect(events.toSorted()).toEqual(["pull_request", "push"]);
  });
});

it.each(names)("%s uses actions by their hash", (name) => {
  const used = workflow(name).steps.flatMap((step) => step.uses ?? []);
  expect(used.filter((one) => one !== "./" && !/@[0-9a-f]{40}$/.test(one))).toEqual([]);
});

it("proves the sandbox on images that no step has prepared, from source and bundle", () => {
  const { text, steps } = workflow("self-test.yml");
  const own = steps.filter((step) => step.uses === "./");
  expect(own.map((step) => step.with)).toEqual([{ "self-test": true }, { "self-test": true }]);
  expect(text).toMatch(/image: \[ubuntu-24\.04, ubuntu-24\.04-arm, ubuntu-26\.04\]/);
  expect(text).not.toMatch(/sudo|apt-get/);
});

describe("release.yml", () => {
  const { on, permissions, jobs, steps } = workflow("release.yml");
  const [release, publish] = jobs;

  it("releases only by hand and after the tests", () => {
    expect(Object.keys(on)).toEqual(["workflow_dispatch"]);
    expect(release?.steps.slice(-4, -1)).toEqual(
      [".ci/run --full", "npm run verify:deploy", "npm run release"].map((run) => ({ run })),
    );
    expect(publish?.needs).toBe("release");
  });

  it("gives its tokens only to the pushes, and installs no package where it can sign", () => {
    expect([permissions, ...jobs.map((job) => job.permissions)]).toEqual([
      {},
      { contents: "write" },
      { contents: "write", packages: "write", "id-token": "write", attestations: "write" },
    ]);
    for (const job of jobs) expect(job.steps[0]?.with).toEqual({ "persist-credentials": false });
    const given = steps.filter((step) => /\$\{\{(?! steps\.push\.)/.test(JSON.stringify(step)));
    expect(
      given.map(({ run }) => /(git|docker|npm) (?:push|publish)/.exec(run ?? "")?.[1]),
    ).toEqual(["git", "docker", "npm"]);
    expect(JSON.stringify(publish)).not.toMatch(/npm (ci|install|run|pack)/);
  });

  it("attests provenance and an SBOM for the image and for the tarball", () => {
    const attested = steps.filter((step) => step.uses?.startsWith("actions/attest@"));
    const image = "${{ steps.push.outputs.digest }}";
    expect(
      attested.map(({ with: to = {} }) => [
        to["subject-digest"] ?? to["subject-path"],
        to["sbom-path"],
      ]),
    ).toEqual([
      [image, undefined],
      [image, "release/image.spdx.json"],
      ["release/*.tgz", undefined],
      ["release/*.tgz", "release/tarball.spdx.json"],
    ]);
  });
});

it("runs what a push needs, and everything for a pull request and each night", () => {
  const { on, jobs } = workflow("test.yml");
  const [changed, shard, verdict, nightly] = jobs;
  expect(on["schedule"]).toEqual([{ cron: expect.stringMatching(/^\d+ \d+ \* \* \*$/u) }]);
  expect([changed, shard].map((job) => [job?.if, job?.steps.at(-1)?.run])).toEqual([
    ["github.event_name == 'push'", ".ci/run"],
    ["github.event_name != 'push'", '.ci/run --full --shard "$SHARD"'],
  ]);
  const { shard: parts } = z
    .object({ shard: z.array(z.string()) })
    .parse(shard?.strategy?.["matrix"]);
  expect(parts).toEqual(parts.map((_, i) => `${i + 1}/${parts.length}`));
  expect(verdict).toMatchObject({ needs: "shard", if: expect.stringMatching(/^always\(\)/u) });
  expect(JSON.stringify(nightly)).toMatch(/schedule.*safe-patterns.*TEST_ALL_SCENES.*simulate/u);
  expect(read(".ci/run")).toMatch(/\{ npm ci; \}[^]*^ {2}npm test$/mu);
});

it("lints workflows with a pinned linter, and audits dependencies", () => {
  const commands = workflow("audit.yml").steps.flatMap((step) => step.run ?? []);
  expect(commands.join("\n")).toMatch(/--require-hashes[^]*zizmor[^]*npm audit/);
  expect(read(".github/requirements.txt")).toMatch(/^zizmor==[\d.]+[\s\\]+--hash=sha256:/m);
});

describe("dependencies", () => {
  it("are pinned by hash, and bring no install script that was not reviewed", () => {
    const lock = z.object({ packages: z.record(z.string(), mapping) });
    const { "": _own, ...packages } = lock.parse(JSON.parse(read("package-lock.json"))).packages;
    const named = (wanted: (entry: Record<string, unknown>) => unknown) =>
      Object.entries(packages).flatMap(([path, entry]) =>
        wanted(entry) ? path.replace("node_modules/", "") : [],
      );
    const manifest = z.object({ allowScripts: z.record(z.string(), z.boolean()) });
    const { allowScripts } = manifest.parse(JSON.parse(read("package.json")));
    expect(named((entry) => !String(entry["integrity"]).startsWith("sha512-"))).toEqual([]);
    expect(named((entry) => entry["hasInstallScript"])).toEqual(Object.keys(allowScripts));
    expect(Object.keys(allowScripts).filter((name) => allowScripts[name])).toEqual(["node"]);
  });

  it("are proposed for an update only after seven days", () => {
    const updates = ["npm", "github-actions", "pip"].map((ecosystem) => ({
      "package-ecosystem": ecosystem,
      cooldown: { "default-days": 7 },
    }));
    expect(parse(read(".github/dependabot.yml"))).toMatchObject({ updates });
  });
});
