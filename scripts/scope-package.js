// Gives the tarball of `npm pack` a name that its owner can publish, and prints the new file's path.
// It is JavaScript without imports of packages, because the job that publishes installs none.
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";

const [repository = "", given, ...more] = process.argv.slice(2);
const owner = /^([a-z\d][\w-]*)\/[\w.-]+$/iu.exec(repository)?.[1].toLowerCase();
if (owner === undefined || given === undefined || more.length > 0) {
  console.error("Usage: node scripts/scope-package.js OWNER/REPOSITORY TARBALL");
  process.exit(2);
}

const folder = mkdtempSync(join(tmpdir(), "quorum-scope-"));
// Without this variable, the tar of macOS adds files of its own.
const options = { cwd: folder, env: { ...process.env, COPYFILE_DISABLE: "1" } };
try {
  const tarball = resolve(given);
  const names = execFileSync("tar", ["-tzf", tarball], options);
  execFileSync("tar", ["-xzf", tarball], options);
  const file = join(folder, "package/package.json");
  const { private: _, ...manifest } = JSON.parse(readFileSync(file, "utf8"));
  const scoped = {
    ...manifest,
    name: `@${owner}/${manifest.name}`,
    // `quorum init` writes this repository into the workflow.
    repository: { type: "git", url: `git+https://github.com/${repository}.git` },
    publishConfig: { access: "public" },
    // The tarball is built and lacks this script, but npm would ask its users to allow it.
    scripts: { ...manifest.scripts, prepare: undefined },
  };
  writeFileSync(file, `${JSON.stringify(scoped, null, 2)}\n`);
  const made = join(dirname(tarball), `${owner}-${manifest.name}-${manifest.version}.tgz`);
  execFileSync("tar", ["-czf", made, "-T", "-"], { ...options, input: names });
  console.log(made);
} finally {
  rmSync(folder, { recursive: true });
}
