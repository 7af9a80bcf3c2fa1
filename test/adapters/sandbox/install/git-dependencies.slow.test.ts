// Real package managers install from a GitHub on loopback, through the registry proxy.
import { execFileSync, spawnSync } from "node:child_process";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { write } from "../../../cli/halves.ts";
import { job, treeOf } from "../job.ts";
import { finished, isolates, needsBubblewrap } from "../opened.ts";
import { github } from "./github.ts";

const has = (program: string): boolean => isolates && spawnSync(program, ["-V"]).status === 0;

/** Each script records whether it can reach its own repository. */
function nodePackage(name: string, more: object = {}) {
  const reach = `git ls-remote https://github.com/ann/${name}/from-script || touch offline`;
  const scripts = { prepare: reach, prepack: reach, postinstall: reach };
  return {
    "package.json": JSON.stringify({ name, version: "1.0.0", scripts, ...more }),
    "index.js": `console.log("${name}");\n`,
  };
}

describe.runIf(isolates)(`npm${needsBubblewrap}`, { timeout: 180_000 }, () => {
  it("installs every form of address, and runs no script with a network", async () => {
    const { publish, prepared, asked, requests } = await github();
    const commits = ["a", "b", "c", "d", "e"].map((one) => publish(`ann/${one}`, nodePackage(one)));
    const dependencies = {
      a: "ann/a#v1",
      b: "github:ann/b",
      c: "git+https://github.com/ann/old-c.git#trunk",
      d: `git+ssh://git@github.com/ann/d.git#${commits[3]}`,
      e: `https://codeload.github.com/ann/e/tar.gz/${commits[4]}`,
    };
    const { output, warnings } = await prepared({
      "package.json": JSON.stringify({ dependencies }),
    });
    const command = "for one in a b c d e; do node node_modules/$one; done; ls node_modules/a";
    expect(await output(command)).toBe("a\nb\nc\nd\ne\nindex.js\noffline\npackage.json\n");
    expect(warnings[0]).toMatch(/scripts of a, b, c.* were not run/u);
    expect(asked()).not.toContain("from-script");
    expect(requests.filter(({ headers }) => headers.authorization)).toEqual([]);
  });

  it("installs what only the lockfile names, and goes on without a private one", async () => {
    const { publish, prepared } = await github();
    const inner = { dependencies: { inner: "github:ann/inner" } };
    const locked = (name: string, more = {}) => {
      const commit = publish(`ann/${name}`, nodePackage(name, { scripts: {}, ...more }));
      const resolved = `git+ssh://git@github.com/ann/${name}.git#${commit}`;
      return { [`node_modules/${name}`]: { version: "1.0.0", resolved, ...more } };
    };
    const top = { devDependencies: { outer: "github:ann/outer", secret: "github:ann/secret" } };
    const packages = {
      "": top,
      ...locked("outer", inner),
      ...locked("inner"),
      ...locked("secret"),
    };
    const { output, warnings } = await prepared({
      "package.json": JSON.stringify(top),
      "package-lock.json": JSON.stringify({ lockfileVersion: 3, packages }),
    });
    expect(await output("node node_modules/outer; node node_modules/inner")).toBe("outer\ninner\n");
    expect(warnings).toEqual([
      expect.stringMatching(/^secret from \S+ann\/secret\S+ could not be downloaded/u),
      expect.stringMatching(/needs credentials in QUORUM_REGISTRIES_PATH: \S+ann\/secret/u),
    ]);
  });

  it("leaves out what the base does not name, also if a change does", async () => {
    const { publish, prepared, asked } = await github();
    publish("eve/inner", nodePackage("inner"));
    publish(
      "ann/outer",
      nodePackage("outer", { scripts: {}, dependencies: { inner: "eve/inner" } }),
    );
    const dependencies = { outer: "ann/outer" };
    const { sandbox, project, output, warnings } = await prepared({
      "package.json": JSON.stringify({ dependencies, repository: "github:eve/inner" }),
    });
    expect(await output("node node_modules/outer")).toBe("outer\n");
    expect(warnings).toEqual([
      expect.stringMatching(/^inner from \S+eve\/inner\S* could not be downloaded/u),
      expect.stringMatching(
        /base's own dependencies.+QUORUM_REGISTRIES_PATH allows it: \S+eve\/inner/u,
      ),
    ]);
    const tree = treeOf({ "package.json": '{"dependencies":{"inner":"eve/inner"}}' });
    const changed = { tree, project: { ...project, manifests: tree }, limitMs: 60_000 };
    const outcome = await sandbox.run(job("test -e node_modules/inner/index.js", changed));
    expect(finished(outcome).code).toBe(1);
    expect(asked()).not.toContain("eve");
  });
});

/** A build backend without requirements, whose wheel says whether the build reached GitHub. */
const backend = String.raw`
import os, shutil, subprocess, zipfile
def wheel(folder, name, path, content):
    file, info = name + "-0.1-py3-none-any.whl", name + "-0.1.dist-info/"
    with zipfile.ZipFile(folder + "/" + file, "w") as out:
        out.writestr(info + "METADATA", "Metadata-Version: 2.1\nVersion: 0.1\nName: %s\n" % name)
        out.writestr(info + "WHEEL", "Wheel-Version: 1.0\nRoot-Is-Purelib: true\n")
        out.writestr(info + "RECORD", "")
        if name == "uv": out.write(shutil.which("uv"), path)
        else: out.writestr(path, content)
    return file
def build_wheel(folder, *_, **__):
    name = open("name").read()
    url = "https://github.com/ann/%s/from-script" % name
    subprocess.run(["git", "ls-remote", url], capture_output=True)
    return wheel(folder, name, name + ".py", "print('%s')" % name)
`;
const index = `${backend}
for name, path in ("uv", "uv-0.1.data/scripts/uv"), ("plain", "plain.py"):
    os.makedirs("simple/" + name)
    file = wheel("simple/" + name, name, path, "print('plain')")
    open("simple/%s/index.html" % name, "w").write('<a href="%s">%s</a>' % (file, file))
`;

async function pythonScene() {
  const server = await github();
  write(server.root, { "pypi.org/index.py": index });
  execFileSync("python3", ["index.py"], { cwd: join(server.root, "pypi.org") });
  const publish = (name: string, folder = "") =>
    server.publish(`ann/${name}`, {
      [`${folder}name`]: name,
      [`${folder}backend.py`]: backend,
      [`${folder}pyproject.toml`]:
        `[project]\nname = "${name}"\nversion = "0.1"\ndependencies = ["plain"]\n` +
        '[build-system]\nrequires = []\nbuild-backend = "backend"\nbackend-path = ["."]\n',
    });
  return { ...server, publish };
}

describe.runIf(has("uv"))("Python (needs uv)", { timeout: 180_000 }, () => {
  it("builds requirements from git and archives offline, and names a missing one", async () => {
    const { publish, prepared, asked } = await pythonScene();
    const [commit] = [publish("a"), publish("b", "inner/"), publish("c"), publish("d")];
    const requirements = [
      `a @ git+https://github.com/ann/a.git@${commit}`,
      "-e git+ssh://git@github.com/ann/b.git@v1#egg=b&subdirectory=inner",
      "https://github.com/ann/c/archive/v1.zip  # A comment.",
      "d @ https://github.com/ann/d/archive/trunk.tar.gz ; python_version > '3'",
      "old @ git+https://github.com/ann/unwanted ; python_version < '3'",
      "gone @ git+https://github.com/ann/gone@v1",
    ];
    const { output, warnings } = await prepared({
      "requirements.txt": requirements.join("\n"),
      "test_a.py": "",
    });
    expect(await output("python3 -c 'import a, b, c, d, plain'")).toBe("a\nb\nc\nd\nplain\n");
    expect(warnings[0]).toMatch(/^gone from \S+ann\/gone@v1 could not be downloaded/u);
    expect(asked()).not.toMatch(/from-script|unwanted/u);
  });

  it("builds the commit that uv.lock names", async () => {
    const { publish, prepared, asked } = await pythonScene();
    const source = `https://github.com/ann/a?subdirectory=inner&tag=v1#${publish("a", "inner/")}`;
    const { output } = await prepared({
      "pyproject.toml": '[project]\nname = "own"\nversion = "0.1"\ndependencies = ["a"]\n',
      "test_a.py": "",
      "uv.lock":
        'version = 1\nrequires-python = ">=3.8"\n' +
        `[[package]]\nname = "a"\nversion = "0.1"\nsource = { git = "${source}" }\n` +
        '[[package]]\nname = "own"\nversion = "0.1"\nsource = { virtual = "." }\n' +
        'dependencies = [{ name = "a" }]\n',
    });
    expect(await output("python3 -c 'import a'")).toBe("a\n");
    expect(asked()).not.toContain("from-script");
  });
});

it.runIf(has("cargo"))("Cargo fetches a crate from git", { timeout: 180_000 }, async () => {
  const { publish, prepared } = await github();
  const manifest = (name: string) => `[package]\nname = "${name}"\nversion = "1.0.0"\n`;
  publish("ann/a", { "Cargo.toml": manifest("a"), "src/lib.rs": "pub const N: u8 = 7;" });
  const { output, warnings } = await prepared({
    "Cargo.toml": `${manifest("top")}[dependencies]\na = { git = "https://github.com/ann/a" }`,
    "src/main.rs": 'extern crate a; fn main() { println!("{}", a::N); }',
  });
  expect(warnings).toEqual([]);
  expect(await output("cargo run --quiet 2>/dev/null")).toBe("7\n");
});
