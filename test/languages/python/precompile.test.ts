// The install compiles the packages that a repository imports, and runs none of them.
import { execFileSync } from "node:child_process";
import { globSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { packageFile } from "../../../src/core/package-files.ts";

it("compiles what is imported, or only declared, but no large tool and no test", () => {
  const folder = mkdtempSync(join(tmpdir(), "precompile-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const site = ".venv/lib/python3/site-packages";
  const files = {
    "app.py": "def main():\n    import frames\n",
    [`${site}/frames/core.py`]: "from arrays import zeros\nraise SystemExit(1)\n",
    [`${site}/frames/tests/test_core.py`]: "import linter\n",
    [`${site}/arrays.py`]: "def plot():\n    import linter\n",
    [`${site}/linter/main.py`]: "",
    [`${site}/linter-1.dist-info/RECORD`]: `../../../bin/lint,,\n${"linter/main.py,,\n".repeat(100)}`,
    "requirements.txt": "linter\nJust.Added>=1\n",
    [`${site}/just_added-1.dist-info/RECORD`]: "added.py,,\n".repeat(100),
    [`${site}/added.py`]: "",
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  const program = packageFile("src/languages/python/templates/precompile.py");
  execFileSync("python3", ["-I", "-S", program], { cwd: folder });
  const compiled = globSync("**/*.pyc", { cwd: join(folder, site) });
  expect(compiled.map((path) => path.replace(/__pycache__\/|\..*/gu, "")).toSorted()).toEqual([
    "added",
    "arrays",
    "frames/core",
  ]);
});
