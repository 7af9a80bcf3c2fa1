// Generators in an agent's try and in a verification, in the real sandbox.
import { chmodSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { readInstallSettings } from "../../../src/adapters/sandbox/install/registries.ts";
import { assert } from "../../../src/core/kernel.ts";
import { treeAfterEdits } from "../../../src/core/patch/apply.ts";
import { combineEdits } from "../../../src/core/red-flags/test-and-protected-paths.ts";
import { withFeatureState } from "../../../src/core/run/state.ts";
import { textAt } from "../../../src/core/tree.ts";
import type { UnitContext } from "../../../src/engine/agents/assignment.ts";
import { openRunSandboxes } from "../../../src/engine/verification/run-sandbox.ts";
import { requireRan } from "../../../src/engine/verification/sandbox.ts";
import { explainStale, regenerateEdits } from "../../../src/features/generated-files/engine.ts";
import type { GeneratorJob } from "../../../src/features/generated-files/model.ts";
import { projectWith } from "../../adapters/sandbox/job.ts";
import { isolates, needsBubblewrap, opened } from "../../adapters/sandbox/opened.ts";
import { pathAt } from "../../core/patch/trees.ts";
import {
  ask,
  coding,
  fenced,
  inSandbox,
  passing,
  patchOf,
  right,
  suite,
  swap,
  workplace,
  type Scene,
} from "../../engine/agents/workplace.ts";

const sandboxed = await inSandbox();

const banner = "# Code generated from limit.txt. DO NOT EDIT.\n";
const generate = `{ echo '${banner.trim()}'; cat limit.txt; } > limit.gen`;
const files = { "limit.txt": "20\n", "limit.gen": `${banner}20\n` };
const raise = swap("64", "20", "limit.txt");
const byHand = (to: string) => swap(to, "20", "limit.gen");

async function answer(scene: Scene, edits: string) {
  const config = { test: passing, ...scene.config };
  const place = sandboxed({ ...scene, config, files: { ...files, ...scene.files } });
  const { sandbox } = place;
  assert(sandbox !== null, "the tests are skipped without a sandbox");
  const jobs: GeneratorJob[] = [];
  const counting = {
    ...sandbox,
    generate: (job: GeneratorJob) => (jobs.push(job), sandbox.generate(job)),
  };
  const done = await ask({ ...place, sandbox: counting }, coding, `ANSWER anew\n${edits}`);
  const own = done.answer.kind === "code" ? done.answer.edits : [];
  return {
    ...done,
    place: { ...place, sandbox },
    edits: own,
    paths: [...new Set(own.map(({ path }) => path))].sort(),
    text: (path: string) => textAt(treeAfterEdits(place.tree, own), pathAt(path)),
    jobs: jobs.filter(({ isBase }) => !isBase).length,
  };
}

const withSetup = (setup: string, more: Scene = {}): Scene => ({ ...more, config: { setup } });

describe.skipIf(!isolates)(`generators${needsBubblewrap}`, { timeout: 120_000 }, () => {
  it.each([
    ["leaves the output alone", raise],
    ["ran the generator", raise + byHand("64")],
    ["edits the output wrongly", raise + byHand("65")],
  ])("add their output, beyond all limits, if the author %s", async (_, edits) => {
    const done = await answer(withSetup(generate, { limits: { filesPerUnitMax: 1 } }), edits);
    expect(done.text("limit.gen")).toBe(`${banner}64\n`);
    expect(done.answer).toMatchObject({
      lines: 2,
      flags: [],
      generation: { regenerated: [{ command: generate, paths: ["limit.gen"] }] },
    });
    expect(done.jobs).toBe(1);
  });

  it.each(["dist/limit.js", "limit.copy"])(
    "replace %s, which has no banner, as an earlier version or build left it",
    async (path) => {
      const scene = { files: { [path]: "20\n" }, limits: { filesPerUnitMax: 1 } };
      const setup = `cp limit.txt ${path}`;
      const done = await answer(withSetup(setup, scene), raise + swap("63", "20", path));
      expect(done.text(path)).toBe("64\n");
      expect(done.answer).toMatchObject({
        lines: 2,
        flags: [],
        generation: { regenerated: [{ command: setup, paths: [path] }] },
      });
    },
  );

  it.each([
    ["the build", "(sh build.sh)", "", /limit\.copy[^]*\+64/u, 0],
    [
      "one that begins with it",
      "sh build.sh",
      "sh build.sh && sh docs.sh",
      /docs\.txt[^]*\+64/u,
      1,
    ],
  ])("take the output of %s from the build that the tests use", async (...row) => {
    const [, setup, named, diff, builds] = row;
    const files = {
      "build.sh": "echo building; cp limit.txt limit.copy\n",
      "docs.sh": "cp limit.copy docs.txt\n",
      ...Object.fromEntries(["limit.txt", "limit.copy", "docs.txt"].map((one) => [one, "20\n"])),
    };
    const usual = workplace({ config: { test: passing, setup }, files });
    const project = { ...projectWith(usual.tree), recipe: { source: "the settings" } };
    const cache = mkdtempSync(join(tmpdir(), "generators-"));
    chmodSync(cache, 0o711);
    const install = readInstallSettings({ QUORUM_CACHE: cache }, null);
    assert(install.ok, "the settings are valid");
    const real = await opened({ install: install.value });
    onTestFinished(() => real.close().then(() => rmSync(cache, { recursive: true })));
    const own = openRunSandboxes(real, () => Promise.resolve(project))(usual.run, () => {});
    const outputs: string[] = [];
    const watched = async (job: GeneratorJob) => {
      const outcome = await own.generate(job);
      outputs.push(requireRan(outcome).output);
      return outcome;
    };
    const reply = named ? `ANSWER\ngenerate: ${named}\n${raise}` : raise;
    const done = await ask({ ...usual, sandbox: { ...own, generate: watched } }, coding, reply);
    expect(done.answer).toMatchObject({ diff: expect.stringMatching(diff) });
    expect(done.answer).toMatchObject({ diff: expect.stringContaining("# Written by") });
    // A named command runs whole once, on the base.
    expect(outputs.filter((output) => output.includes("building"))).toHaveLength(builds);
  });

  it("run even if they skip an output that seems fresh", async () => {
    const lazy = `if [ limit.txt -nt limit.gen ]; then ${generate}; fi`;
    const aside = generate.replace("> limit.gen", "> /tmp/n");
    const careful = `${aside}; cmp -s /tmp/n limit.gen || cp /tmp/n limit.gen`;
    for (const setup of [lazy, careful]) {
      expect((await answer(withSetup(setup), raise)).text("limit.gen")).toBe(`${banner}64\n`);
    }
  });

  it("refuse an edit that they undo, and hold one that none reproduces", async () => {
    const undone = await answer(withSetup(generate), byHand("64"));
    expect(undone.told[0]).toContain("the generator undoes the edit of limit.gen");
    expect(undone.answer.kind).toBe("spoiled");
    for (const scene of [{}, withSetup("true")]) {
      const kept = await answer(scene, raise + byHand("64"));
      expect(kept.answer).toMatchObject({
        kind: "code",
        lines: 2,
        flags: ["generated"],
        flagged: [{ id: "generated", path: "limit.gen", line: 2 }],
      });
    }
  });

  it("keep what an author wrote in a file that they only complete", async () => {
    const setup = 'sed -i "s/^limit: .*/limit: $(cat limit.txt)/" notes.md';
    const scene = withSetup(setup, { files: { "notes.md": "Old words.\n\nlimit: 20\n" } });
    const done = await answer(scene, raise + swap("New", "Old", "notes.md"));
    expect(done.text("notes.md")).toBe("New words.\n\nlimit: 64\n");
  });

  it("leave out what they change on the base too, unless the brief names it", async () => {
    const setup = "mkdir -p obj; touch obj/$(cat limit.txt).o; seq $(cat limit.txt) > bundle.txt";
    const scene = withSetup(setup, { files: { "bundle.txt": "released\n" } });
    const done = await answer(scene, raise);
    expect(done.paths).toEqual(["limit.txt"]);
    expect(done.answer).toMatchObject({ flags: [], generation: { drifting: ["bundle.txt"] } });
    const named = await answer({ ...scene, unit: { files: ["limit.txt", "bundle.txt"] } }, raise);
    expect(named.paths).toEqual(["bundle.txt", "limit.txt"]);
  });

  it("regenerate a file with a timestamp only if more than that changes", async () => {
    const scene = withSetup(`${generate}; printf '\\n# %s\\n' $(date +%T.%N) >> limit.gen`, {
      files: { "limit.gen": `${banner}20\n\n# 10:00:00.1\n` },
    });
    expect((await answer(scene, raise)).text("limit.gen")).toContain("\n64\n");
    const other = await answer(scene, swap(right));
    expect(other.paths).toEqual(["src/round.mjs"]);
    expect(other.answer).toMatchObject({ generation: { drifting: [] } });
  });

  it("never write a protected file, and ask for a review instead", async () => {
    const done = await answer(
      withSetup("cp limit.txt go.sum", { files: { "go.sum": "20\n" } }),
      raise,
    );
    expect(done.paths).toEqual(["limit.txt"]);
    expect(done.answer).toMatchObject({ flags: ["generated"], generation: { stale: ["go.sum"] } });
  });

  it("cost no job for an answer if the build writes no committed file", async () => {
    expect((await answer(withSetup("mkdir obj; cp limit.txt obj"), raise)).jobs).toBe(0);
  });

  it("fail a verification for a file that is out of date", async () => {
    const setup = "cmp -s limit.txt copy.txt || cp limit.txt copy.txt";
    const { place, edits } = await answer(
      withSetup(setup, { files: { "copy.txt": "20\n" } }),
      raise,
    );
    const [unit] = place.run.plan.units;
    assert(unit !== undefined, "the plan has a unit");
    const stale = treeAfterEdits(place.tree, edits);
    expect(await explainStale(place, unit, stale)).toMatch(/out of date.*changes copy\.txt/);
    const fresh = treeAfterEdits(stale, patchOf(swap("64", "20", "copy.txt")).edits);
    expect(await explainStale(place, unit, fresh)).toBeNull();
  });

  it("write a migration with the command of the brief, or say how it fails", async () => {
    const command = "grep -q 20 limit.txt || { mkdir db; cp limit.txt db/2.sql; }";
    const done = await answer({ unit: { generate: command } }, raise);
    expect(done.text("db/2.sql")).toBe("64\n");
    expect(done.seen[0]).toContain(command);
    const failing = "grep -q 20 limit.txt || { echo no such table; false; }";
    const broken = await answer({ unit: { generate: failing } }, raise);
    expect(broken.told[0]).toMatch(/fails with your edits:\nno such table/);
  });

  it("bind no independent solver to a command that fails on the base too", async () => {
    const solved = async (command: string) => {
      const { place, edits } = await answer({}, raise);
      const [usual] = place.run.plan.units;
      assert(usual !== undefined, "the plan has a unit");
      const unit = { ...usual, generate: command };
      const started = { ...place.run.started, mode: "auto" } as const;
      const context = { ...place, run: { ...place.run, started }, unit, index: 0 };
      return (await regenerateEdits(context as UnitContext, edits)).ok;
    };
    const commands = ["echo offline; false", "grep -q 20 limit.txt", "cat limit.txt; false"];
    expect(await Promise.all(commands.map(solved))).toEqual([true, false, false]);
  });

  it("rewrite a snapshot, for a review unless the brief names it", async () => {
    const path = "test/limit.golden";
    const scene = { files: { [path]: "20\n" }, unit: { generate: `cp limit.txt ${path}` } };
    const unnamed = await answer(scene, raise);
    expect(unnamed.answer).toMatchObject({ flags: ["expectation"] });
    const named = await answer({ ...scene, unit: { ...scene.unit, tests: [path] } }, raise);
    expect(named.answer).toMatchObject({ flags: [], diff: expect.stringContaining(`b/${path}`) });
    const own = patchOf(`${swap("64", "20", path)}@@ ${path} append\n${fenced("65")}`).edits;
    const both = treeAfterEdits(named.place.tree, combineEdits(named.edits, own));
    expect(textAt(both, pathAt(path))).toBe("64\n65\n");
  });

  it("leave an edit by hand flagged if they merely reformat it", async () => {
    const done = await answer(withSetup("sed -i 's/= */= /' limit.gen"), raise + byHand("x=1"));
    expect(done.answer).toMatchObject({ flags: ["generated"], generation: { regenerated: [] } });
  });

  it("count as regenerated only what a command of the repository wrote", async () => {
    const own = await answer(
      { files: { "gen.sh": generate }, unit: { generate: "sh gen.sh" } },
      raise,
    );
    expect(own.answer).toMatchObject({ flags: [], lines: 2 });
    const unit = { generate: "sh gen.sh && sed -i s/64/65/ limit.gen" };
    const altered = await answer({ files: { "gen.sh": generate }, unit }, raise);
    expect(altered.answer).toMatchObject({ flags: ["generated"], lines: 2 });
  });

  const stop = "echo 'debugger;' >> src/money.mjs";
  it.each([
    ["a model composed them", { unit: { generate: `grep -q 20 limit.txt || ${stop}` } }, raise],
    [
      "they erase the edit that made them write it",
      withSetup("sh gen.sh", { files: { "gen.sh": `${generate}\n` } }),
      `${raise}@@ gen.sh append\n${fenced(`${stop}; sed -i '$d' gen.sh`)}`,
    ],
  ])("are held to the rules for agents in a source file if %s", async (_, scene, edits) => {
    const done = await answer(scene, edits);
    expect(done.told[0]).toContain("breakpoint: src/money.mjs");
  });

  it("cannot weaken a test unseen, even one that the brief names", async () => {
    const done = await answer({ unit: { generate: `sed -i /assert.equal/d ${suite}` } }, raise);
    expect(done.answer).toMatchObject({ flags: expect.arrayContaining(["test-weakened"]) });
  });

  it("never write the specification", async () => {
    const { place } = await answer({ files: { "SPEC.md": "20\n" } }, raise);
    const [planned] = place.run.plan.units;
    assert(planned !== undefined, "the plan has a unit");
    const plan = { ...place.run.plan, units: [{ ...planned, generate: "cp limit.txt SPEC.md" }] };
    const spec = { paths: [pathAt("SPEC.md")], sections: [] };
    const run = withFeatureState({ ...place.run, plan }, "specification", spec);
    const context = { ...place, run, unit: plan.units[0], index: 0 };
    const made = await regenerateEdits(context as unknown as UnitContext, patchOf(raise).edits);
    expect(made).toMatchObject({
      value: { edits: [{ path: "limit.txt" }], generation: { stale: ["SPEC.md"] } },
    });
  });

  it("show the author of a brief that its command fails", async () => {
    const brief =
      "ANSWER\nkind: change\nunit: Round\ndoes: Rounds.\nfiles: limit.txt\ntests: none\n" +
      "generate: `no-such-tool --all`\nmust: Rounds.\nquote: round(-2.5) should be -3";
    const done = await ask(
      sandboxed({ files }),
      { role: "brief", faults: [] },
      brief,
      "ANSWER as it is",
    );
    expect(done.told[0]).toMatch(/`no-such-tool --all` fails on today's code.*not found/s);
    expect(done.answer).toMatchObject({ brief: { units: [{ generate: "no-such-tool --all" }] } });
  });
});
