// Hypothesis is installed for the jobs that name it, from a package index on loopback.
import { execFileSync } from "node:child_process";
import { expect, it } from "vitest";
import type { SandboxJob } from "../../../src/core/verify/sandbox-port.ts";
import { installedFrom } from "../../languages/installed.ts";
import { scratch } from "./install/registry.ts";
import { job } from "./job.ts";
import { finished, isolates } from "./opened.ts";

const index = String.raw`
import os, zipfile
os.makedirs("simple/hypothesis"), os.chdir("simple/hypothesis")
file, info = "hypothesis-6.1-py3-none-any.whl", "hypothesis-6.1.dist-info/"
with zipfile.ZipFile(file, "w") as out:
    out.writestr(info + "METADATA", "Metadata-Version: 2.1\nVersion: 6.1\nName: hypothesis\n")
    out.writestr(info + "WHEEL", "Wheel-Version: 1.0\nRoot-Is-Purelib: true\n")
    out.writestr(info + "RECORD", "")
    out.writestr("hypothesis.py", "supplied")
open("index.html", "w").write('<a href="%s">%s</a>' % (file, file))
`;

it.runIf(isolates)("supplies it once, or tells the job why not", { timeout: 120_000 }, async () => {
  const folder = scratch();
  const { sandbox, project, requests } = await installedFrom(folder, "https://pypi.org/", {
    "a.py": "",
  });
  const command =
    'cat ~/.quorum-hypothesis/hypothesis.py 2>/dev/null; echo "$QUORUM_LIBRARY_PROBLEM"';
  const output = async (more: Partial<SandboxJob> = { library: "hypothesis" }) =>
    finished(await sandbox.run(job(command, { project, ...more }))).output.trim();
  expect([await output({}), requests]).toEqual(["", []]);
  expect(await output()).toMatch(/pip.*hypothesis/su);

  execFileSync("python3", ["-c", index], { cwd: folder });
  await sandbox.prepare?.(project);
  expect(await output()).toBe("supplied");
  const count = requests.length;
  expect([await output(), await output({}), requests.length]).toEqual(["supplied", "", count]);
  const off = { ...project, install: { enabled: false, scripts: false } };
  expect(await output({ library: "hypothesis", project: off })).toBe("This run installs nothing.");
});
