// Answers that change dependencies, with the real npm and Cargo and registries on loopback.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { readInstallSettings } from "../../../src/adapters/sandbox/install/registries.ts";
import type { Answer } from "../../../src/core/election/election.ts";
import { assert } from "../../../src/core/kernel.ts";
import { treeAfterEdits } from "../../../src/core/patch/apply.ts";
import { textAt } from "../../../src/core/tree.ts";
import { openRunSandboxes } from "../../../src/engine/verification/run-sandbox.ts";
import { withPackages } from "../../../src/features/new-packages/engine.ts";
import { listener, scratch } from "../../adapters/sandbox/install/registry.ts";
import { projectWith } from "../../adapters/sandbox/job.ts";
import { isolates, needsBubblewrap, opened } from "../../adapters/sandbox/opened.ts";
import { write } from "../../cli/halves.ts";
import { pathAt, treeOf } from "../../core/patch/trees.ts";
import { wanted } from "../../core/run/answers.ts";
import { ask, coding, examining, passing, swap, workplace } from "../../engine/agents/workplace.ts";

const registry = "https://registry.npmjs.org/";
const versions = ["1.0.0", "1.1.0", "2.0.0"];

/** A mirror that has every package, and whose answers link to the mirror itself. */
async function openMirror() {
  const mirror = await listener(({ url = "" }, response) => {
    const [, kind, ...parts] = url.split("/");
    const name = parts.at(-1) ?? "";
    const crate = (vers: string) => ({ name, vers, deps: [], features: {}, cksum: "0".repeat(64) });
    if (name === "config.json") return response.end('{"dl":"https://static.crates.io/crates"}');
    if (kind === "cargo")
      return response.end(versions.map((v) => JSON.stringify(crate(v))).join("\n"));
    const release = (version: string) =>
      [
        version,
        { name, version, dist: { tarball: `${mirror.url}npm/${name}-${version}.tgz` } },
      ] as const;
    return response.end(
      JSON.stringify({ name, versions: Object.fromEntries(versions.map(release)) }),
    );
  });
  const folder = scratch();
  const entries = [
    { url: registry, mirror: `${mirror.url}npm/` },
    { url: "https://index.crates.io/", mirror: `${mirror.url}cargo/` },
  ];
  write(folder, { "registries.yml": JSON.stringify(entries) });
  const env = { QUORUM_REGISTRIES_PATH: join(folder, "registries.yml"), QUORUM_CACHE: folder };
  const settings = readInstallSettings({ ...env, QUORUM_PUBLIC_REGISTRIES: "0" }, folder);
  assert(settings.ok, "the settings are valid");
  const sandbox = await opened({ install: settings.value });
  onTestFinished(() => sandbox.close());
  return { sandbox, requests: mirror.requests };
}

async function repository(files: Readonly<Record<string, string>>, planned: readonly string[]) {
  const { sandbox, requests } = await openMirror();
  const benches = openRunSandboxes(sandbox, async (_run, tree) => projectWith(tree));
  const unit = { files: planned, tests: [] };
  const place = workplace({ benches, files, unit, config: { test: passing } });
  function textIn(answer: Answer, path: string): string {
    assert(answer.kind === "code", `the answer counts: ${JSON.stringify(answer)}`);
    return textAt(treeAfterEdits(place.tree, answer.edits), pathAt(path)) ?? "";
  }
  const solve = (...edits: readonly string[]) =>
    ask(place, coding, `ANSWER\n${edits.join("")}`, "ANSWER as it is");
  return { place, requests, textIn, solve };
}

const json = (value: object): string => `${JSON.stringify(value, null, 2)}\n`;
const dependencies = { kept: "^1.0.0", old: "^1.0.0", own: "file:own", raised: "^1.0.0" };
const entry = (name: string, version = "1.0.0") => ({
  [`node_modules/${name}`]: { version, resolved: `${registry}${name}-${version}.tgz` },
});
const lockfile = json({
  name: "site",
  lockfileVersion: 2,
  requires: true,
  packages: {
    "": { dependencies },
    ...entry("kept"),
    ...entry("old"),
    ...entry("raised"),
    "node_modules/own": { resolved: "own", link: true },
    own: { version: "1.0.0" },
  },
});
const site = {
  "package.json": json({ scripts: { install: "exit 1" }, dependencies }),
  "package-lock.json": lockfile,
  "own/package.json": json({ name: "own", version: "1.0.0" }),
};
const edit = (old: string, now: string) => swap(now, old, "package.json");
const swapped = swap("evil.tgz", "kept-1.0.0.tgz", "package-lock.json");

describe.skipIf(!isolates)(`a changed manifest${needsBubblewrap}`, () => {
  it("gets npm's lockfile, which goes again when an examiner takes the edit back", async () => {
    const { place, solve, textIn } = await repository(site, ["package.json"]);
    const before = '"old": "^1.0.0",\n    "own": "file:own",\n    "raised": "^1.0.0"';
    const { answer } = await solve(edit(before, '"raised": "^2.0.0"'), swapped);
    const { name, lockfileVersion, packages } = JSON.parse(textIn(answer, "package-lock.json"));
    expect([name, lockfileVersion, packages]).toEqual([
      "site",
      2,
      { "": expect.anything(), ...entry("kept"), ...entry("raised", "2.0.0") },
    ]);
    assert(answer.kind === "code", "the answer counts");
    expect(answer).toMatchObject({ flags: ["manifest"], warned: [], lines: 4 });
    expect(answer.diff).toMatch(/^(?![^]*resolved)[^]*package-lock\.json/u);

    const undoing = edit('"raised": "^2.0.0"', before) + edit("exit 1", "exit 2");
    const examined = await ask(place, examining(answer), `ANSWER\n${undoing}`, "ANSWER as it is");
    expect(textIn(examined.answer, "package-lock.json")).toBe(lockfile);
  });

  it("reaches no registry for a script or an unapproved name, and tells npm's error", async () => {
    const { solve, textIn, requests } = await repository(site, ["package.json"]);
    const { answer } = await solve(edit("exit 1", "exit 2"), swapped);
    expect(textIn(answer, "package-lock.json")).toBe(lockfile);
    const leaking = await solve(edit('"old"', '"secret"'));
    expect([leaking.answer.kind, requests]).toEqual(["spoiled", []]);
    expect(leaking.told[0]).toMatch(/secret[^]*needs package:/u);
    expect((await solve(edit('"old": "^1', '"old": "^9'))).told[0]).toContain("ETARGET");
  });

  it("upgrades a planned package in its group, in a project's workspace", async () => {
    const { sandbox } = await openMirror();
    const tree = treeOf({
      "p/package.json": json({ workspaces: ["m"] }),
      "p/m/package.json": json({ name: "m", dependencies: { raised: "^1.0.0" } }),
      "p/package-lock.json": json({
        lockfileVersion: 3,
        packages: {
          "": { workspaces: ["m"] },
          m: { dependencies: { raised: "^1.0.0" } },
          "node_modules/m": { resolved: "m", link: true },
          ...entry("raised"),
        },
      }),
    });
    const project = { ...projectWith(tree), folder: "p" };
    const place = { sandbox, project, signal: new AbortController().signal };
    const made = await withPackages(tree, [wanted("raised 2.0.0 dev in p/m/package.json")], place);
    assert(made.ok, JSON.stringify(made));
    expect(JSON.parse(textAt(made.value, pathAt("p/package-lock.json")) ?? "")).toMatchObject({
      packages: { m: { dependencies: { raised: "^2.0.0" } } },
    });
    expect(textAt(made.value, pathAt("p/package-lock.json"))).toContain(`${registry}raised-2.0.0`);
  });

  it.skipIf(!has("cargo"))("gets Cargo's lockfile", async () => {
    const crate = (name: string) =>
      `\n[[package]]\nname = "${name}"\nversion = "1.0.0"\n` +
      `source = "registry+https://github.com/rust-lang/crates.io-index"\nchecksum = "${"0".repeat(64)}"\n`;
    const head = '[package]\nname = "own"\nversion = "1.0.0"\n';
    const own =
      '\n[[package]]\nname = "own"\nversion = "1.0.0"\ndependencies = ["kept", "raised"]\n';
    const files = {
      "Cargo.toml": `${head}[dependencies]\nkept = "1"\nraised = "1"\n`,
      "Cargo.lock": `version = 3\n${crate("kept")}${own}${crate("raised")}`,
      "src/lib.rs": "",
    };
    const { solve, textIn } = await repository(files, ["Cargo.toml"]);
    const { answer } = await solve(swap('raised = "2"', 'raised = "1"', "Cargo.toml"));
    expect(textIn(answer, "Cargo.lock")).toMatch(/version = 3[^]*"kept"\n.*"1.0.0"[^]*"2.0.0"/u);
    expect(answer).toMatchObject({ flags: ["manifest"], warned: [] });
  });
});

function has(program: string): boolean {
  return execFileSync("sh", ["-c", `command -v ${program} || true`]).length > 0;
}
