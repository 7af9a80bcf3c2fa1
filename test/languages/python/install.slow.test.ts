// A real install in the sandbox, from a package index on loopback that also serves the host's uv.
import { execFileSync, spawnSync } from "node:child_process";
import { expect, it } from "vitest";
import { scratch } from "../../adapters/sandbox/install/registry.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";
import { installedFrom } from "../installed.ts";

const backend = String.raw`
import os, shutil, zipfile
def wheel(folder, name, metadata="", content=None):
    file, info = name + "-0.1-py3-none-any.whl", name + "-0.1.dist-info/"
    with zipfile.ZipFile(folder + "/" + file, "w") as out:
        head = "Metadata-Version: 2.1\nVersion: 0.1\nName: %s\n" % name
        out.writestr(info + "METADATA", head + metadata)
        out.writestr(info + "WHEEL", "Wheel-Version: 1.0\nRoot-Is-Purelib: true\n")
        out.writestr(info + "RECORD", "")
        if name == "uv": out.write(shutil.which("uv"), "uv-0.1.data/scripts/uv")
        if name == "plugin": out.writestr("plugin.py", "import own")
        if name == "part": out.writestr(*content)
    return file
def build_editable(folder, *_, **__):
    return wheel(folder, "own", "Provides-Extra: test\nProvides-Extra: docs\n"
        "Requires-Dist: plugin; extra == 'test'\nRequires-Dist: absent; extra == 'docs'\n")
`;
const index = String.raw`${backend}
for name in "uv", "plugin", "source":
    os.makedirs("simple/" + name)
    needs = "Requires-Dist: own>=2\nRequires-Dist: source\n" if name == "plugin" else ""
    file = "source-1.tar.gz" if name == "source" else wheel("simple/" + name, name, needs)
    open("simple/%s/index.html" % name, "w").write('<a href="%s">%s</a>' % (file, file))
`;
const pyproject = `
project = { name = "own", version = "0.1", dynamic = ["optional-dependencies"] }
build-system = { requires = [], build-backend = "backend", backend-path = ["."] }
`;

const hasUv = isolates && spawnSync("uv", ["-V"]).status === 0;

it.runIf(hasUv)(
  "installs test extras as wheels, and imports the changed tree (needs uv)",
  async () => {
    const folder = scratch();
    execFileSync("python3", ["-c", index], { cwd: folder });
    const files = { "pyproject.toml": pyproject, "backend.py": backend, "src/own.py": "print(1)" };
    const { warnings, requests, output } = await installedFrom(folder, "https://pypi.org/", files);
    expect(warnings).toMatch(/source.*install\.scripts/);
    expect(requests.map(({ url }) => url).join(" ")).not.toMatch(/own|absent|tar\.gz/);
    const script = "import plugin, importlib.metadata as m; print(m.version('own'))";
    expect(await output(`python3 -c "${script}"`, { "src/own.py": "print(2)" })).toBe("2\n0.1\n");
  },
);

it.runIf(hasUv)("installs an extra that only a requirements file names (needs uv)", async () => {
  const folder = scratch();
  execFileSync("python3", ["-c", index], { cwd: folder });
  const files = {
    "pyproject.toml": pyproject,
    "backend.py": backend.replace("Extra: test", "Extra: full").replace("'test'", "'full'"),
    "requirements.txt": "-e .[full]",
    "src/own.py": "print(1)",
  };
  const { output } = await installedFrom(folder, "https://pypi.org/", files);
  expect(await output("python3 -m plugin")).toBe("1\n");
});

const partBackend = `${backend}
def build_wheel(to, *_, **__): return wheel(to, "part", "", ("part.py", open("part.py").read()))
def build_editable(to, *_, **__): return wheel(to, "part", "", ("part.pth", os.getcwd()))
`;

it.runIf(hasUv).each([false, true])(
  "imports the changes to a package that is required by path; scripts: %s (needs uv)",
  async (scripts) => {
    const folder = scratch();
    execFileSync("python3", ["-c", index], { cwd: folder });
    const files = {
      "requirements.txt": "./libs/part",
      "test_a.py": "",
      "libs/part/pyproject.toml": pyproject.replace("own", "part"),
      "libs/part/backend.py": partBackend,
      "libs/part/part.py": "print(1)",
    };
    const { output } = await installedFrom(folder, "https://pypi.org/", files, scripts);
    expect(await output("python3 -m part", { "libs/part/part.py": "print(2)" })).toBe("2\n");
  },
);

/** `source` needs `inner`, another source package, which needs the wheel `leaf` for an extra. */
const sourceIndex = String.raw`${backend}
import io, sys, tarfile
def publish(name, file):
    open("simple/%s/index.html" % name, "w").write('<a href="%s">%s</a>' % (file, file))
def source(name, code, requires=""):
    os.makedirs("simple/" + name)
    files = {
        "PKG-INFO": "Metadata-Version: 1.1\nName: %s\nVersion: 0.1\n" % name,
        name + ".egg-info/requires.txt": requires,
        "pyproject.toml": '[build-system]\nrequires = [\n"tool", # it\'s needed\n]\n'
            'build-backend = "backend"\nbackend-path = ["."]',
        "backend.py": sys.argv[1] + code + "\ndef build_wheel(to, *_, **__): return wheel(to, '%s')" % name,
    }
    with tarfile.open("simple/%s/%s-0.1.tar.gz" % (name, name), "w:gz") as out:
        for path, text in files.items():
            entry = tarfile.TarInfo("%s-0.1/%s" % (name, path))
            entry.size = len(text)
            out.addfile(entry, io.BytesIO(text.encode()))
    publish(name, name + "-0.1.tar.gz")
for name in "uv", "tool", "leaf":
    os.makedirs("simple/" + name)
    publish(name, wheel("simple/" + name, name))
source("source", "import importlib.metadata as m; m.version('tool')", "inner[more]\n\n[docs]\nabsent")
source("inner", "", "[more]\nleaf\n[:python_version < '3']\nabsent")
source("fetching", "import urllib.request as r; r.urlopen('https://pypi.org/leak')")
`;

it.runIf(hasUv)(
  "builds source packages, whose code never reaches a registry (needs uv)",
  async () => {
    const folder = scratch();
    execFileSync("python3", ["-c", sourceIndex, backend], { cwd: folder });
    const files = { "requirements.txt": "source\nfetching", "test_a.py": "" };
    const { warnings, requests, output } = await installedFrom(
      folder,
      "https://pypi.org/",
      files,
      "offline",
    );
    expect(await output("uv pip freeze -q")).toBe("inner==0.1\nleaf==0.1\nsource==0.1\n");
    expect(warnings).toMatch(
      /^[^\n]*script of fetching failed.*403.*\n.*pypi\.org\/leak.*install\.scripts: true/u,
    );
    expect(requests.map(({ url }) => url).join(" ")).not.toMatch(/leak|absent/u);
  },
);

it.runIf(hasUv)(
  "builds no source package whose hash is not the pinned one (needs uv)",
  async () => {
    const folder = scratch();
    execFileSync("python3", ["-c", sourceIndex, backend], { cwd: folder });
    const files = {
      "requirements.txt": `inner==0.1 \\\n  --hash=sha256:${"0".repeat(64)}`,
      "test_a.py": "",
    };
    const { warnings, output } = await installedFrom(folder, "https://pypi.org/", files, "offline");
    expect(warnings).toMatch(/inner.*hash mismatch/u);
    expect(await output("uv pip freeze -q")).toBe("");
  },
);
