// Jobs start from the built base, and never see output that their own tree would not give.
import { chmodSync, existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { release, tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { readInstallSettings } from "../../../src/adapters/sandbox/install/registries.ts";
import type { OpenSandbox } from "../../../src/adapters/sandbox/sandbox.ts";
import { assert } from "../../../src/core/kernel.ts";
import type { SandboxJob } from "../../../src/core/verify/sandbox-port.ts";
import { javascriptHarness } from "../../../src/languages/javascript/scripts.ts";
import { agentIn } from "../../contract/workspace.ts";
import { pathAt } from "../../core/patch/trees.ts";
import { projectWith, treeOf } from "./job.ts";
import { finished, isolates, needsBubblewrap, opened } from "./opened.ts";

type Files = Readonly<Record<string, string | null>>;

const hasOverlays = release().localeCompare("6.6", "en", { numeric: true }) >= 0;
const has = (program: string): boolean =>
  (process.env["PATH"] ?? "").split(":").some((folder) => existsSync(join(folder, program)));
/** Each build leaves another text in `stamp`. */
const stamp = "cat /proc/sys/kernel/random/uuid >stamp";
/** Only the base's build has to be slow. */
const slowOnBase = '[ "$(cat src/* | xargs)" != "a b" ] || sleep 1';

let cache = "";
let sandbox: OpenSandbox;

function open(): Promise<OpenSandbox> {
  const install = readInstallSettings({ QUORUM_CACHE: cache }, null);
  assert(install.ok, "the settings are valid");
  return opened({ install: install.value, slots: 6 });
}

/** The jobs of one base. Null deletes a file. */
function repository(base: Readonly<Record<string, string>>, setup: string | null) {
  const project = { ...projectWith(treeOf(base)), recipe: { source: "the settings" } };
  const shared = { project, setup, limitMs: 120_000 };
  const run = (command: string, edits: Files = {}, more: Partial<SandboxJob> = {}) => {
    const files = Object.entries({ ...base, ...edits }).flatMap(([path, text]) =>
      text === null ? [] : [[path, text] as const],
    );
    return sandbox.run({ ...shared, tree: treeOf(Object.fromEntries(files)), command, ...more });
  };
  const printed = async (...job: Parameters<typeof run>) => finished(await run(...job)).output;
  return { project, run, printed, agent: () => agentIn(sandbox, base, shared) };
}

beforeAll(async () => {
  cache = mkdtempSync(join(tmpdir(), "snapshots-"));
  chmodSync(cache, 0o711);
  if (isolates) sandbox = await open();
});
afterAll(async () => {
  if (isolates) await sandbox.close();
  rmSync(cache, { recursive: true, force: true });
});

describe.skipIf(!isolates)(`a snapshot${needsBubblewrap}`, () => {
  const copying = `${stamp}; mkdir -p out; cp src/* out`;
  const sources = { "src/a.js": "a\n", "src/b.js": "b\n" };

  it("serves every job on the base, side by side and in the next process", async () => {
    const { printed } = repository(sources, `${copying}; echo built; echo home >~/made`);
    const command = "cat stamp out/* ~/made";
    const [first, second] = await Promise.all([printed(command), printed(command)]);
    expect(first).toMatch(/^built\n[\w-]{36}\na\nb\nhome\n$/u);
    expect(second).toBe(first);
    await printed("echo spoiled >out/a.js; rm stamp");
    await sandbox.close();
    sandbox = await open();
    expect(await printed(command, { ".quorum-script": "1" })).toBe(first);
  });

  it("serves the jobs of a change that installs from its own manifests", async () => {
    const { printed, project } = repository(sources, `${copying}; : own manifests`);
    const edits = { "src/a.js": "new\n" };
    const own = { project: { ...project, manifests: treeOf({ ...sources, ...edits }) } };
    const first = await printed("cat out/* stamp", edits, own);
    expect(first).toMatch(/^new\nb\n/u);
    expect(await printed("cat out/* stamp", edits, own)).toBe(first);
    expect(await printed("cat out/*")).toBe("a\nb\n");
  });

  it("counts the time of the build, which a change will need", async () => {
    const { run } = repository(sources, copying);
    const { ms, savedMs = 0 } = finished(await run("true"));
    expect(savedMs).toBeGreaterThan(0);
    expect(ms).toBeGreaterThan(savedMs);
  });

  it("gives a changed tree none of the base's output, and takes nothing from it", async () => {
    const { printed } = repository(sources, `[ -d out ] || { ${copying}; }`);
    const changed = () => printed("cat out/*", { "src/a.js": "new\n", "src/b.js": null });
    expect([await changed(), await printed("cat out/*")]).toEqual(["new\n", "a\nb\n"]);
    expect([await changed(), await printed("cat out/*")]).toEqual(["new\n", "a\nb\n"]);
  });

  it.each([
    ["TypeScript", "tsconfig.json", '{"incremental": true, "outDir": "out"}', "a.ts", "out"],
    ["CMake", "CMakeLists.txt", "", "a.c", "build"],
    ["Gradle", "build.gradle", "", "A.java", "build/classes"],
    ["Maven", "pom.xml", "", "A.java", "target/classes"],
    ["Cargo", "Cargo.toml", "", "a.rs", "target/debug/deps"],
  ])("gives no output of %s to a build that skips what exists", async (...row) => {
    const [, manifest, text, source, out] = row;
    const build = `mkdir -p ${out}; cp ${source} ${out}; : cmake --build build, gradle, mvn`;
    const base = { [manifest]: text, [source]: "old\n" };
    const { printed } = repository(base, `test -d ${out} || { ${build}; }`);
    expect(await printed(`cat ${out}/${source}`, { [source]: "new\n" })).toBe("new\n");
  });

  it("shows committed files as the build left them", async () => {
    const base = { source: "new\n", made: "old\n", gone: "" };
    const { printed, agent } = repository(base, `${stamp}; cp source made; rm gone`);
    const first = await printed("ls; cat made stamp");
    expect(first).toMatch(/^made\nsource\nstamp\nnew\n/u);
    expect(await printed("ls; cat made stamp")).toBe(first);
    expect(await printed("cat made", { source: "newer\n" })).toBe("newer\n");
    const one = agent();
    const seen = await one.run("ls; cat made stamp");
    expect([seen.output, seen.changes]).toEqual([first, {}]);
    expect(Object.keys((await one.run("echo mine >made")).changes)).toEqual(["made"]);
  });

  it("serves the new workspace of an agent that has edits, and keeps those", async () => {
    const base = { source: "new\n", made: "old\n", other: "" };
    const { printed, agent, project } = repository(base, `${stamp}; cp source made; cp made other`);
    const ofBase = await printed("cat stamp other");
    const one = agent();
    one.edit({ made: "mine\n" });
    const workspace = { name: one.name, start: project.base.tree, mayLackEdits: true };
    const seen = await one.run("cat stamp other made", { workspace });
    expect(seen.output).toBe(`${ofBase}mine\n`);
  });

  it.each([
    ["writes to /tmp", "echo yes >/tmp/made", "cat /tmp/made"],
    ["starts a process", "sleep 100 & echo $! >pid", "kill $(cat pid) && echo yes"],
    ["changes .git", "git config a.b yes", "git config a.b"],
    ["makes a pipe", "mkfifo pipe", "[ -p pipe ] && echo yes"],
  ])("does not replace a setup that %s", async (_, setup, command) => {
    const { printed } = repository(sources, setup);
    expect([await printed(command), await printed(command)]).toEqual(["yes\n", "yes\n"]);
  });

  it("is still made after one build has reached its limit", async () => {
    const { run, printed } = repository(sources, "sleep 1; date +%N >built");
    expect(await run("true", {}, { limitMs: 300 })).toMatchObject({ kind: "limit" });
    expect(await printed("cat built")).toBe(await printed("cat built"));
  });

  it("reports a setup that fails or takes too long as without one", async () => {
    const failing = await repository(sources, "echo broken; exit 3").run("echo tests");
    expect(failing).toMatchObject({ kind: "finished", code: 3, output: "broken\n" });
    const slow = await repository(sources, "sleep 100").run("true", {}, { limitMs: 500 });
    expect(slow).toMatchObject({ kind: "limit", which: "wall" });
  });

  it("is made again when its record is damaged", async () => {
    const { printed } = repository(sources, `${copying}; :`);
    await printed("true");
    for (const name of readdirSync(cache)) {
      rmSync(join(cache, name, "snapshot.json"), { force: true });
    }
    const again = await printed("cat out/* stamp");
    expect(again).toMatch(/^a\nb\n/u);
    expect(await printed("cat out/* stamp")).toBe(again);
  });

  it("is not used by a stored run without a recipe, or by a generator", async () => {
    const { project, printed } = repository(sources, stamp);
    const { recipe: _, ...stored } = project;
    const jobs = [{}, { project: stored }, { workspace: { name: null } }];
    const stamps = await Promise.all(jobs.map((one) => printed("cat stamp", {}, one)));
    expect(new Set(stamps).size).toBe(3);
  });

  it("starts a workspace, which keeps it through edits and does not report it", async () => {
    const { printed, agent } = repository(sources, copying);
    const [built, one, late] = [await printed("cat stamp"), agent(), agent()];
    const first = await one.run("cat stamp; echo new >src/a.js");
    expect([first.output, Object.keys(first.changes)]).toEqual([built, ["src/a.js"]]);
    const second = await one.run("cat stamp; cp src/* out");
    expect([second.output, second.isNew, second.changes]).toEqual([built, false, {}]);
    late.edit({ "src/a.js": "edited\n" });
    expect((await late.run("cat out/a.js")).output).toBe("edited\n");
  });

  it("stays in a workspace that goes online, whose setup must not run there", async () => {
    const { printed } = repository(sources, copying);
    const workspace = { name: "online" };
    const built = await printed("echo kept >/tmp/note; cat stamp", {}, { workspace });
    const online = await printed("cat stamp /tmp/note", {}, { workspace, registries: [] });
    expect(online).toBe(`${built}kept\n`);
  });

  it("is made by the next offline command if an online one finds its workspace gone", async () => {
    const { printed } = repository(sources, "echo proxy=$HTTPS_PROXY >made");
    const workspace = { name: "lost" };
    expect(await printed("ls", {}, { workspace, registries: [] })).toBe("src\n");
    expect(await printed("cat made", {}, { workspace })).toBe("proxy=\n");
  });

  it("tells the setup's output from the command's, with a kept build and without", async () => {
    const { run } = repository(sources, "echo build; [ ! -e broken ]");
    const parts = async (edits: Files) => {
      const { output, setupChars } = finished(await run("echo tests", edits));
      return [output.slice(0, setupChars), output.slice(setupChars)];
    };
    expect(await parts({})).toEqual(["build\n", "tests\n"]);
    expect(await parts({ "src/a.js": "new\n" })).toEqual(["build\n", "tests\n"]);
    expect(await parts({ broken: "" })).toEqual(["build\n", ""]);
  });

  describe("of a version", () => {
    const base = { ...sources, "test/a.test.js": "old\n", "test/b.test.js": "" };
    const [edit, onDemand] = [{ "src/a.js": "new\n" }, { buildsOnDemand: true }];

    it("serves all its jobs, whatever their tests and scripts, but no exclusive one", async () => {
      const { printed } = repository(base, `${slowOnBase}; ${copying}`);
      const command = "cat out/a.js stamp";
      await printed("true");
      const all = await Promise.all([
        printed(command, edit),
        printed(command, { ...edit, ".quorum-script": "1" }, onDemand),
        printed(command, { ...edit, "test/a.test.js": "new\n", "test/b.test.js": null }, onDemand),
      ]);
      expect([...new Set(all)]).toEqual([expect.stringMatching(/^new\n/u)]);
      expect(await printed(command, edit, { isExclusive: true })).not.toBe(all[0]);
      expect(await printed(command, { "src/a.js": "other\n" })).toMatch(/^other\n/u);
    });

    it("serves tests that read only committed output, though the build reads them", async () => {
      const setup = `${slowOnBase}; ${stamp}; cat test/* >tests; cat src/a.js stamp >made`;
      const { printed } = repository({ ...base, made: "a\n" }, setup);
      const ofBase = await printed("cat made");
      const ofCode = await printed("cat made", edit, onDemand);
      const tests = { "test/a.test.js": "new\n" };
      expect(ofCode).toMatch(/^new\n/u);
      expect(await printed("cat made", { ...edit, ...tests }, onDemand)).toBe(ofCode);
      expect(await printed("cat made", tests, onDemand)).toBe(ofBase);
      expect(await printed("cat tests", { ...edit, ...tests }, onDemand)).toBe("new\n");
    });

    it("serves tests that the build does not use, though it reads others", async () => {
      const beside = { ...base, "lib/c.test.js": "old\n" };
      const { printed } = repository(beside, `${slowOnBase}; ${copying}; cp lib/* out`);
      const command = "cat out/a.js out/c.test.js stamp";
      await printed("true");
      const ofCode = await printed(command, edit, onDemand);
      const unread = { "test/a.test.js": "", "test/new.test.js": "" };
      expect(await printed(command, { ...edit, ...unread })).toBe(ofCode);
      const added = { ...edit, "lib/d.test.js": "added\n" };
      expect(await printed("cat out/d.test.js", added, onDemand)).toBe("added\n");
      const read = { ...edit, "lib/c.test.js": "newer\n" };
      expect(await printed(command, read, onDemand)).toMatch(/^new\nnewer\n/u);
    });

    it("serves a new test beside unread ones in a used folder, and a generator", async () => {
      const setup = `${slowOnBase}; ${copying}; cat test/data.txt >out/data`;
      const { printed } = repository({ ...base, "test/data.txt": "1" }, setup);
      await printed("true");
      const ofCode = await printed("cat stamp", edit);
      const added = { ...edit, "test/c.test.js": "" };
      expect(await printed("cat stamp", added)).toBe(ofCode);
      const generator = { setup: null, workspace: { name: null }, wantsBuild: setup };
      expect(await printed("cat $QUORUM_BUILT/stamp", added, generator)).toBe(ofCode);
      expect(await printed("cat stamp", { ...edit, "test/c.test.ts": "" })).not.toBe(ofCode);
    });

    it("serves every try of code that the build does not read, but no verification", async () => {
      const { printed } = repository({ ...base, "lib/x.py": "1" }, `${slowOnBase}; ${copying}`);
      const ofBase = await printed("cat stamp");
      const command = "cat lib/x.py stamp";
      expect(await printed(command, { "lib/x.py": "2" }, onDemand)).toBe(`2${ofBase}`);
      expect(await printed(command, { "lib/x.py": "2" })).not.toBe(`2${ofBase}`);
    });

    it("knows the names of new files, and their text once the build reads it", async () => {
      const listing = `${slowOnBase}; ${stamp}; ls lib >names; cat lib/*.txt >texts 2>&1; :`;
      const { printed } = repository({ ...base, "lib/x.py": "" }, listing);
      await printed("true");
      const first = await printed("cat names stamp", { "lib/y.py": "1" }, onDemand);
      expect(first).toMatch(/^x\.py\ny\.py\n/u);
      expect(await printed("cat names stamp", { "lib/y.py": "2" }, onDemand)).toBe(first);
      expect(await printed("cat texts", { "lib/z.txt": "new" }, onDemand)).toMatch(/new$/u);
    });

    it("is not built for a dispensable job if that takes long", async () => {
      const { run, printed } = repository(base, `sleep 3; ${copying}`);
      const dispensable = { ...onDemand, isDispensable: true };
      expect(await printed("cat src/a.js", edit, dispensable)).toBe("new\n");
      expect(await run("cat out/a.js", edit, dispensable)).toMatchObject({ code: 126, output: "" });
    });

    it("is built with a test file that only the change makes the build read", async () => {
      const { printed } = repository(base, `${slowOnBase}; cat $(grep -h / src/*) src/b.js >out`);
      await printed("true");
      const edits = { "src/a.js": "test/a.test.js\n", "test/a.test.js": "new\n" };
      expect(await printed("cat out", edits)).toBe("new\nb\n");
    });

    it("is built with a new test in a folder that only the change makes it use", async () => {
      const { printed } = repository(base, `${slowOnBase}; cat $(grep -h / src/*) src/b.js >out`);
      await printed("true");
      const edits = { "src/a.js": "test/*\n", "test/c.test.js": "added\n" };
      expect(await printed("cat out", edits)).toBe("old\nadded\nb\n");
    });

    it("serves tries if it only checks the tests, which the verification then does", async () => {
      const checking = "touch out/a.test.d.ts; ! grep -r wrong test";
      const { run, printed } = repository(base, `${slowOnBase}; ${copying}; ${checking}`);
      await printed("true");
      const [command, tests] = ["cat out/a.js stamp", { "test/a.test.js": "wrong\n" }];
      const ofCode = await printed(command, edit, onDemand);
      expect(await printed(command, { ...edit, ...tests }, onDemand)).toBe(ofCode);
      expect(await run(command, { ...edit, ...tests })).toMatchObject({ code: 1 });
    });

    it("is shown to a generator, unless the build deletes a committed file", async () => {
      const [setup, deleting] = [`${slowOnBase}; ${copying}`, `${copying}; rm src/b.js`];
      const command = 'cd "${QUORUM_BUILT:-/none}" 2>/dev/null && cat out/a.js stamp';
      const generator = (wantsBuild: string) => ({
        setup: null,
        workspace: { name: null },
        wantsBuild,
      });
      const { printed } = repository(base, setup);
      await printed("true");
      const seen = await printed(command, edit, generator(setup));
      expect(seen).toMatch(/^new\n[\w-]{36}\n$/u);
      expect(await printed("cat out/a.js stamp", edit)).toBe(seen);
      expect(await printed(command, edit, generator(deleting))).toBe("");
    });

    it("is built with the tests that a job leaves out, if the build needs them", async () => {
      const { printed } = repository(
        base,
        `${slowOnBase}; cat test/a.test.js test/b.test.js >tests`,
      );
      const edits = { "test/a.test.js": "new\n", "test/b.test.js": null };
      expect(await printed("cat tests; ls test", edits, onDemand)).toBe("new\na.test.js\n");
      expect(await printed("cat tests", edits)).toContain("No such file");
    });
  });

  describe("with a slow build on demand", () => {
    const { run, printed } = repository(sources, `${slowOnBase}; ${copying}; echo built`);
    const [edit, onDemand] = [{ "src/a.js": "new\n" }, { buildsOnDemand: true }];

    it("is built first once a much longer job has run in vain", async () => {
      const own = repository(sources, `${slowOnBase}; ${copying}; echo made`);
      const { savedMs = 0 } = finished(await own.run("true"));
      const slow = `grep -q new out/a.js || sleep ${(2.5 * savedMs) / 1000}`;
      await own.printed(slow, edit, onDemand);
      expect(await own.printed("cat src/a.js", { "src/a.js": "x\n" }, onDemand)).toBe("made\nx\n");
    });

    it("is not built again for a command that reads only sources", async () => {
      await printed("true");
      const outcome = await run("cat src/a.js; exit 4", edit, onDemand);
      expect(outcome).toMatchObject({ code: 4, output: "new\n" });
      expect(await printed("cat src/a.js", edit)).toBe("built\nnew\n");
    });

    it.each([
      ["reads the output", "cat out/a.js", edit],
      ["copies the output", "cp out/a.js copy; cat copy", edit],
      [
        "copies it with Node",
        `node -e 'fs.cpSync("out", "o", {recursive: true})'; cat o/a.js`,
        edit,
      ],
      ["links to the output", "ln out/a.js link; cat link", edit],
      ["moves the output", "mv out moved; cat moved/a.js", edit],
      ["looks for new output", "cat out/c.js", { "src/c.js": "new\n" }],
    ])("is built again for a command that %s", async (name, command, edits) => {
      // Each row needs a version of its own, or it would get the build of an earlier one.
      const own = { ...edits, "src/b.js": name };
      expect(await printed(command, own, onDemand)).toBe("built\nnew\n");
    });

    it("is not built again for a probe because another probe read the output", async () => {
      const probe = (script: string, text: string) =>
        printed("sh .quorum-script", { "src/a.js": text, ".quorum-script": script }, onDemand);
      expect(await probe("cat out/a.js", "1")).toBe("built\n1");
      expect(await probe("cat src/a.js", "2")).toBe("2");
    });

    it("is built again when a source was deleted", async () => {
      expect(await printed("ls out", { "src/b.js": null }, onDemand)).toBe("built\na.js\n");
    });
  });
});

describe.skipIf(!isolates || !hasOverlays)("the cache of a job's tool", () => {
  const fill = "mkdir -p ~/made; touch ~/made/$(cat src/a.js)";
  const list = "echo $(ls ~/made); touch ~/made/forged";

  it.each([
    [{}, "a\n"],
    [{ isForEachVersion: true } as const, "a new\n"],
  ])("with %j holds only what was filled in for that code", async (more, wanted) => {
    const { printed } = repository({ "src/a.js": "a" }, null);
    const terms = { cache: { paths: ["~/made"], fill, ...more } };
    await printed(list, { "src/a.js": "rival" }, terms);
    await printed(list, { "src/a.js": "new" }, terms);
    expect(await printed(list, { "src/a.js": "new" }, terms)).toBe(wanted);
    expect(await printed(list, {}, terms)).toBe("a\n");
  });

  it("lets a probe of changed TypeScript run without the compiler", async () => {
    const compiler = `console.log("compiler loaded"); exports.JsxEmit = {};
      exports.transpileModule = (text) => ({ outputText: text.replace(": number", "") });`;
    const source = (value: number) => `const n: number = ${value}; exports.f = () => n;`;
    const base = { "node_modules/typescript/index.js": compiler, "src/a.ts": source(1) };
    const { project } = repository(base, null);
    const harness = javascriptHarness(pathAt("src/a.ts"), treeOf(base));
    const script = harness.scriptOf('import { f } from "./src/a.ts";', ["f()"]);
    const job = harness.job(treeOf({ ...base, "src/a.ts": source(2) }), script);
    const { output } = finished(await sandbox.run({ ...job, project, limitMs: 60_000 }));
    expect(output).toContain('result "2"');
    expect(output).not.toContain("compiler loaded");
  });
});

describe.skipIf(!isolates || !hasOverlays)("the caches of compilers", { timeout: 180_000 }, () => {
  it.skipIf(!has("cmake"))("spare CMake the files that a change does not touch", async () => {
    const base = {
      "CMakeLists.txt":
        "cmake_minimum_required(VERSION 3.10)\nproject(p C)\nfile(GLOB all *.c)\n" +
        "add_executable(p ${all})\n",
      "value.h": "#define VALUE 1\n",
      "main.c": '#include "value.h"\nint main(void) { return VALUE; }\n',
      "other.c": "int other;\n",
    };
    const { run } = repository(base, "cmake -B build && cmake --build build");
    expect(await run("build/p")).toMatchObject({ code: 1 });
    const edited = finished(await run("build/p", { "value.h": "#define VALUE 2\n" }));
    expect([edited.code, edited.output.match(/\w+(?=\.c\.o)/gu)]).toEqual([2, ["main"]]);
    const deleted = finished(await run("find build -name other.c.o | grep .", { "other.c": null }));
    expect(deleted.code).toBe(1);
  });

  it.skipIf(!has("cargo"))("spare Cargo the packages that a change does not touch", async () => {
    const manifest = (name: string) => `[package]\nname = "${name}"\nversion = "0.1.0"\n`;
    const base = {
      "Cargo.toml": `${manifest("top")}[dependencies]\nlow = { path = "low" }\n`,
      "src/lib.rs": "extern crate low;\n#[test] fn one() { assert_eq!(low::VALUE, 1); }\n",
      "low/Cargo.toml": manifest("low"),
      "low/src/lib.rs": "pub const VALUE: u8 = 1;\n",
      data: "",
    };
    const { run } = repository(base, null);
    const tested = async (edits: Files) => {
      const { code, output } = finished(await run("cargo test --offline --lib", edits));
      return [code === 0, ...(output.match(/(?<=Compiling )\w+/gu) ?? [])];
    };
    expect(await tested({})).toEqual([true]);
    expect(await tested({ "src/lib.rs": `${base["src/lib.rs"]}\n` })).toEqual([true, "top"]);
    const broken = { "low/src/lib.rs": "pub const VALUE: u8 = 2;\n" };
    expect(await tested(broken)).toEqual([false, "low", "top"]);
    expect(await tested({ data: "a macro may read this" })).toEqual([true, "low", "top"]);
  });
});
