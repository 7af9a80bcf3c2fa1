// The old program with its old packages beside the new one, and the toolchains of a plan.
import { describe, expect, it, onTestFinished } from "vitest";
import type { Unit } from "../../../src/core/brief/brief.ts";
import { assert } from "../../../src/core/kernel.ts";
import type { Toolchain } from "../../../src/core/recipe/toolchains.ts";
import { unitLines } from "../../../src/core/report/brief.ts";
import { withBaseFindings } from "../../../src/core/run/base-tests.ts";
import type { Workplace } from "../../../src/engine/agents/agents.ts";
import { treeToEdit } from "../../../src/engine/tree/trees.ts";
import { openRunSandboxes, projectOf } from "../../../src/engine/verification/run-sandbox.ts";
import { privateRegistry } from "../../adapters/sandbox/install/registry.ts";
import { isolates, needsBubblewrap, opened } from "../../adapters/sandbox/opened.ts";
import { pathAt } from "../../core/patch/trees.ts";
import {
  ask,
  coding,
  examining,
  fenced,
  passing,
  patchOf,
  right,
  source,
  swap,
  votingOn,
  workplace,
} from "./workplace.ts";

const manifestOf = (version: string) => `{ "description": "packages of ${version}" }\n`;
const installed = "cat node_modules/installed";
const download = "mkdir node_modules && cp package.json node_modules/installed";
const recipe = { source: "a setup agent", install: { download, files: ["package.json"] } };
const shell = (command: string) => `SHELL\n${fenced(command)}`;
const patch = patchOf(swap(right));
const ownNode = `node${Number.parseInt(process.versions.node, 10)}` as Toolchain;

/** A unit whose install shows which manifest it was made from. */
async function placeOf(isUpgrade: boolean, unit: Partial<Unit> = {}) {
  const real = await opened({
    install: (await privateRegistry()).settings({ QUORUM_MICROMAMBA: "off" }),
  });
  onTestFinished(() => real.close());
  const files = { "package.json": manifestOf("today"), ".gitignore": "node_modules\n" };
  const { run: plain, tree: base } = workplace({ files, unit });
  const test = { command: passing, source: "", build: null };
  const counts = { passed: 1, failed: 0, skipped: 0 };
  const run = withBaseFindings(plain, { test, counts, red: [], lines: [], warnings: [], recipe });
  const entry = { mode: "100644", content: manifestOf("tomorrow") } as const;
  const prepared = isUpgrade ? [{ path: pathAt("package.json"), entry, replaces: null }] : [];
  const released: string[] = [];
  const release = async (name: string) => {
    released.push(name);
    await real.release?.(name);
  };
  const trees = { at: async () => base };
  const sandbox = openRunSandboxes({ ...real, release }, (one, tree) =>
    projectOf(one, trees, tree),
  )(run, () => {});
  const place: Workplace = { run, tree: treeToEdit(base, prepared), sandbox };
  return { place, released };
}

describe.skipIf(!isolates)(`both sides${needsBubblewrap}`, { timeout: 240_000 }, () => {
  it("runs an agent's command on the old program, and keeps none of its changes", async () => {
    const { place, released } = await placeOf(true);
    const { told, seen } = await ask(
      place,
      coding,
      shell(`echo "// mine" >>${source}; ${installed}`),
      shell(`before ${installed}; grep -c mine ${source}; echo theirs >${source}`),
      shell(`grep -c mine ${source}; cat .quorum-before.txt; rm .quorum-before.txt`),
      "ANSWER\nwrong environment: enough",
    );
    expect(seen[0]).toContain("`before`");
    expect(told[0]).toContain("packages of tomorrow");
    expect(told[1]).toMatch(/packages of today.*\n0\n/u);
    expect(told[2]).toMatch(/\n1\n.*packages of today/u);
    expect(told.slice(1).join()).not.toContain("Changed");
    expect(new Set(released).size).toBe(2);
  });

  it("probes today's code with the old packages", async () => {
    const { place } = await placeOf(true);
    const probe = `PROBE\n${fenced(`show '${installed}'`)}`;
    const { answer } = await ask(place, examining(patch), probe, "ANSWER as it is");
    assert(answer.kind === "code", JSON.stringify(answer));
    expect(answer.examination?.comparison.changed).toMatchObject([
      { input: "round(-2.5)" },
      { today: expect.stringContaining("today"), after: expect.stringContaining("tomorrow") },
    ]);
  });

  it("gives the plan's toolchains to the shell and to probes, and offers no more", async () => {
    const { place } = await placeOf(false, { toolchains: [ownNode] });
    const command = `${ownNode} -p 6*7`;
    const probe = `PROBE\n${fenced(`show '${command}'`)}`;
    const { seen, told } = await ask(
      place,
      votingOn(patch),
      shell(command),
      probe,
      "ANSWER\napprove",
    );
    expect(seen[0]).toContain(ownNode);
    expect(seen[0]).not.toContain("`before`");
    expect(told.slice(0, 2)).toEqual([
      expect.stringMatching(/\b42\b/u),
      expect.stringMatching(/\b42\b/u),
    ]);
  });

  it("says in the plan which toolchain cannot be had", async () => {
    const { place } = await placeOf(false);
    const brief = `ANSWER\nunit: Round\ndoes: It rounds.\nfiles: ${source}
toolchain: ${ownNode}\ntoolchain: node 999\nmust: It is -3.\nquote: should be -3`;
    const { answer } = await ask(place, { role: "brief", faults: [] }, brief);
    assert(answer.kind === "brief" && answer.brief.kind === "change", JSON.stringify(answer));
    expect(answer.brief.units).toMatchObject([{ toolchains: [ownNode] }]);
    expect(answer.brief.units.flatMap(unitLines).join()).toContain("has no Node 999");
  });
});
