// The release's guards, and the action's entry where there is nothing to run.
import { execFileSync, spawnSync } from "node:child_process";
import { hash } from "node:crypto";
import { cpSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import lock from "../../package-lock.json" with { type: "json" };
import { addPackage, licenceText, nativePackages } from "../../scripts/release/packages.ts";
import { requireReleasable, tagRelease } from "../../scripts/release/tag.ts";
import { nameAction, releaseTag } from "../../src/cli/init/workflow.ts";
import { scratch } from "../adapters/sandbox/install/registry.ts";
import { git, repository, write } from "../cli/halves.ts";

/** A project whose lockfile has one package. */
function project() {
  const root = scratch();
  write(root, { "package/part.node": "native" });
  const tarball = execFileSync("tar", ["-cz", "-C", root, "package"]);
  const integrity = `sha512-${hash("sha512", tarball, "base64")}`;
  const packages = { "node_modules/@a/b": { version: "1.0.0", integrity, license: "MIT" } };
  write(root, { "package-lock.json": JSON.stringify({ packages }) });
  return { root, tarball, bundle: join(root, "bundle") };
}

it("adds a downloaded package only if it has the lockfile's hash", () => {
  const { root, tarball, bundle } = project();
  const changed = Buffer.concat([tarball, Buffer.of(0)]);
  expect(() => addPackage(root, bundle, "@a/b", () => changed)).toThrow("does not match");
  expect(existsSync(bundle)).toBe(false);
  addPackage(root, bundle, "@a/b", (spec) => (spec === "@a/b@1.0.0" ? tarball : changed));
  expect(readFileSync(join(bundle, "node_modules/@a/b/part.node"), "utf8")).toBe("native");
});

it("has a native part for both processors in the lockfile", () => {
  const entries = Object.entries(lock.packages).filter(([path]) =>
    nativePackages.includes(path.replace("node_modules/", "")),
  );
  expect(entries.map(([, entry]) => entry)).toMatchObject([{ cpu: ["arm64"] }, { cpu: ["x64"] }]);
});

it("quotes a package's licence and notice, unless it is not the lockfile's version", () => {
  const { root } = project();
  const folder = "node_modules/@a/b";
  write(join(root, folder), { "package.json": '{"version":"1.0.0"}', LICENSE: "L", NOTICE: "N" });
  expect(licenceText(root, [folder])).toBe("@a/b 1.0.0 (MIT)\n\nL\n\nN\n");
  write(join(root, folder), { "package.json": '{"version":"1.0.1"}' });
  expect(() => licenceText(root, [folder])).toThrow("Run `npm ci`");
});

it("commits the bundle on the tag only, once, and from a clean checkout", () => {
  const [root, stage] = [scratch(), scratch()];
  repository(root, { ".gitignore": "node_modules/\n" });
  write(stage, { "bundle/node_modules/a.wasm": "" });
  const head = git(root, "rev-parse", "HEAD");
  requireReleasable(root, "v1");
  const commit = tagRelease(root, stage, "v1");
  expect(git(root, "diff", "--name-status", "HEAD", "v1")).toBe("A\tbundle/node_modules/a.wasm\n");
  expect(git(root, "rev-parse", "v1^", "HEAD")).toBe(head + head);
  expect(git(root, "branch", "--contains", commit) + git(root, "status", "--short")).toBe("");
  expect(() => requireReleasable(root, "v1")).toThrow("The tag v1 exists");
  write(root, { "new.ts": "" });
  expect(() => requireReleasable(root, "v2")).toThrow("not committed");
});

it("names a package after its owner, and keeps its command and its files", () => {
  const [root, unpacked] = [scratch(), scratch()];
  const own = JSON.parse(readFileSync("package.json", "utf8"));
  write(root, { "package/package.json": JSON.stringify(own), "package/bin/a b.js": "1" });
  execFileSync("tar", ["-czf", "q.tgz", "package/package.json", "package/bin/a b.js"], {
    cwd: root,
  });
  const scope = (name: string) =>
    spawnSync(process.execPath, ["scripts/scope-package.js", name, join(root, "q.tgz")]);
  expect(scope("@Octo-Org").status).toBe(2);
  const made = scope("Octo-Org/my-quorum").stdout.toString().trim();
  expect(made).toBe(join(root, `octo-org-quorum-${own.version}.tgz`));
  execFileSync("tar", ["-xzf", made, "--strip-components=1"], { cwd: unpacked });
  const scoped = JSON.parse(readFileSync(join(unpacked, "package.json"), "utf8"));
  expect([own.name, own.private, scoped.private]).toEqual(["quorum", true, undefined]);
  expect(scoped).toMatchObject({ name: "@octo-org/quorum", bin: own.bin, exports: own.exports });
  expect(scoped.scripts).not.toHaveProperty("prepare");
  expect(readFileSync(join(unpacked, "bin/a b.js"), "utf8")).toBe("1");
  expect(nameAction(null, unpacked).uses).toBe(`Octo-Org/my-quorum@${releaseTag}`);
});

it("says to pin a release tag when the action is used from a branch", () => {
  const folder = scratch();
  for (const path of ["bin", "package.json"]) cpSync(path, join(folder, path), { recursive: true });
  const ended = spawnSync(process.execPath, [join(folder, "bin/action.js")], { encoding: "utf8" });
  expect(ended).toMatchObject({ status: 1, stderr: "" });
  expect(ended.stdout).toMatch(/^::error::.*pin a release tag.*\n$/);
});
