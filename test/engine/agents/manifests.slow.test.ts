// Agents that edit a manifest: what is kept, what a maintainer gets, and what their tests see.
import { expect, it } from "vitest";
import { scratch } from "../../adapters/sandbox/install/registry.ts";
import { job, treeOf } from "../../adapters/sandbox/job.ts";
import { finished, isolates } from "../../adapters/sandbox/opened.ts";
import { installedFrom } from "../../languages/installed.ts";
import {
  ask,
  coding,
  examining,
  fenced,
  inSandbox,
  patchOf,
  right,
  swap,
  workplace,
} from "./workplace.ts";

const sandboxed = await inSandbox();
const files = { "package.json": '{\n"name": "a",\n"scripts": {},\n"main": "a.js"\n}\n' };
const change = (old: string, text: string) => swap(text, old, "package.json");
const script = change('"scripts": {},', '"scripts": {"a": "b"},');

it("judges the edits of one reply together, and proposes none that is malformed", async () => {
  const comma = change('"a.js"', '"a.js",');
  const both = comma + change('"a.js",', '"a.js",\n"files": []');
  const replies = [`ANSWER\n${swap(right)}${comma}`, `ANSWER\n${both}`];
  const { answer, told } = await ask(workplace({ files }), coding, ...replies);
  expect(told).toEqual([expect.stringContaining("package.json could no longer be parsed")]);
  expect(answer).toMatchObject({ kind: "code", flags: ["manifest"] });
  expect(answer).not.toHaveProperty("withheld");
});

it("keeps an edit and a proposal through a correction that proposes another", async () => {
  const withheld = "--- /dev/null\n+++ b/tox.ini\n@@ -0,0 +1 @@\n+[tox]";
  const version = { ...patchOf(swap(right) + change("a.js", "b.js")), withheld };
  const reply = `ANSWER\n${script}${swap(`${right} + 0`, right)}`;
  const { answer, told } = await ask(
    workplace({ files }),
    examining(version),
    reply,
    "ANSWER as it is",
  );
  expect(told[0]).toContain("package.json is protected in `scripts`");
  expect(answer).toMatchObject({
    flags: ["manifest"],
    withheld: expect.stringMatching(/\+\[tox\]\n--- a\/package[^]*"b"\},\n "main": "b.js"/u),
  });
});

it("proposes nothing that undoes a later edit of the next line", async () => {
  const replies = [`ANSWER\n${swap(right)}${script}`, `ANSWER\n${change("a.js", "b.js")}`];
  const { answer } = await ask(workplace({ files }), coding, ...replies);
  expect(answer).toMatchObject({ withheld: expect.stringContaining('"b"},\n "main": "b.js"') });
});

it("tells an agent that its proposal is too long to pass on", async () => {
  const long = change('"scripts": {},', `"scripts": {"a": "${"b ".repeat(2000)}"},`);
  const replies = [`ANSWER\n${swap(right)}${long}`, "ANSWER as it is"];
  const { told } = await ask(workplace({ files }), coding, ...replies);
  expect(told[0]).toContain("package.json is too long to pass on");
});

it.runIf(isolates)("keeps a command's allowed edit, and undoes a protected one", async () => {
  const run = (sed: string) => `SHELL\n${fenced(`sed -i ${sed} package.json`)}`;
  const replies = [run("s/a.js/b.js/"), run("s/scripts/jest/"), `ANSWER\n${swap(right)}`];
  const { answer, told } = await ask(sandboxed({ files }), coding, ...replies);
  expect(told[1]).toContain("Undone: package.json is protected in `jest`");
  expect(answer).toMatchObject({ flags: ["manifest"], diff: expect.stringContaining("b.js") });
  expect(answer).not.toHaveProperty("withheld");
});

it.runIf(isolates)(
  "installs a workspace package's edited commands, and takes them back",
  async () => {
    const member = (bin: object) => ({ "a/package.json": JSON.stringify({ name: "a", bin }) });
    const base = {
      "package.json": '{"workspaces": ["a"], "dependencies": {"a": "*"}}',
      ...member({ first: "1.js" }),
      "a/1.js": "",
      "a/2.js": "console.log(2)",
    };
    const { sandbox, project } = await installedFrom(
      scratch(),
      "https://registry.npmjs.org/",
      base,
    );
    const run = async (command: string, changed = {}) => {
      const terms = { project, tree: treeOf({ ...base, ...changed }), workspace: { name: "a" } };
      return finished(await sandbox.run(job(command, terms))).output;
    };
    const edited = member({ first: "2.js", second: "2.js", cat: "1.js" });
    expect(await run("first; second | cat", edited)).toBe("2\n2\n");
    expect(await run("cd node_modules/.bin; ls; readlink first")).toBe("first\n../a/1.js\n");
  },
);

it.runIf(isolates)("registers edited entry points in jobs and in a workspace", async () => {
  const base = { "setup.cfg": "[metadata]\nname = own\n", "own.py": "def f(): print(7)" };
  const { sandbox, project: plain } = await installedFrom(scratch(), "https://pypi.org/", {
    a: "",
  });
  const download = `python3 -m venv --without-pip .venv; cd .venv/lib/*/site-packages
    echo /w >own.pth; mkdir own-1.dist-info; cd own-1.dist-info; echo Name: own >METADATA
    printf '[own.rules]\\nold = own:f' >entry_points.txt`;
  const recipe = { source: "a test", install: { download, files: [], path: [".venv/bin"] } };
  const project = { ...plain, manifests: treeOf(base), recipe };
  const added =
    "[entry_points]\nown.rules = New = own:f\nconsole_scripts =\n seven = own:f\n cat = own:f";
  const edited = { "setup.cfg": base["setup.cfg"] + added };
  const list =
    "import importlib.metadata as m; print(*sorted(m.entry_points(group='own.rules').names))";
  const run = async (changed: object, name?: string) => {
    const terms = {
      project,
      tree: treeOf({ ...base, ...changed }),
      ...(name && { workspace: { name } }),
    };
    return finished(await sandbox.run(job(`python3 -c "${list}" | cat; seven 2>/dev/null`, terms)))
      .output;
  };
  for (const name of [undefined, "a", "a"]) expect(await run(edited, name)).toBe("New old\n7\n");
  for (const name of [undefined, "a"]) expect(await run({}, name)).toBe("old\n");
});
