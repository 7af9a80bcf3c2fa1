// What the installed package depends on. `.ci/run` installs the real tarball and runs its demo.
import { execFileSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import manifest from "../package.json" with { type: "json" };
import { packageFile } from "../src/core/package-files.ts";
import build from "../tsconfig.build.json" with { type: "json" };
import { sources, top } from "./tidy/source.ts";

const shipped = sources(...build.include).filter(
  ({ file }) => !build.exclude.some((folder) => file.startsWith(`${folder}/`)),
);
const node = (...args: string[]) => execFileSync(process.execPath, args, { encoding: "utf8" });

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "quorum-package-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

it("finds its own files only through packageFile", () => {
  const ownLocation = /(?<!createRequire\()import\.meta\.(?:url|dirname|filename)/;
  const locating = shipped.filter(({ lines }) => lines.some((line) => ownLocation.test(line)));
  expect(locating.map(({ file }) => file)).toEqual(["src/core/package-files.ts"]);
});

it("ships every file that it looks for", () => {
  const code = shipped.flatMap(({ lines }) => lines).join("\n");
  const paths = code.match(/(?<=(?:packageFile|packageText|openPrompts)\(\s*")[^"]+/g) ?? [];
  expect(paths).toContain("app.yml");
  for (const path of paths) {
    expect(existsSync(packageFile(path)), path).toBe(true);
    const files = [...manifest.files, "package.json"]; // npm always packs that one.
    const shippedAs = files.includes(path) ? path : path.split("/")[0];
    expect(path.endsWith(".ts") ? build.include : files).toContain(shippedAs);
  }
});

it("imports no development dependency", () => {
  const names = Object.keys(manifest.dependencies);
  const missing = shipped
    .flatMap(({ imports }) => imports)
    .filter(({ file, from }) => file === null && !from.startsWith("node:"))
    .filter(({ from }) => !names.some((name) => `${from}/`.startsWith(`${name}/`)));
  expect(missing).toEqual([]);
});

it("runs dist/ only where there is no source", () => {
  const folder = temporaryFolder();
  for (const name of ["bin", "package.json"]) {
    cpSync(join(top, name), join(folder, name), { recursive: true });
  }
  for (const entry of ["dist/src/cli.js", "src/cli.ts"]) {
    mkdirSync(dirname(join(folder, entry)), { recursive: true });
    writeFileSync(join(folder, entry), `export const main = () => console.log("${entry}");`);
    expect(node(join(folder, "bin/quorum.js"))).toBe(`${entry}\n`);
  }
});

it("runs the action from dist/ where it is installed", () => {
  const folder = temporaryFolder();
  for (const name of ["bin", "package.json"]) {
    cpSync(join(top, name), join(folder, name), { recursive: true });
  }
  for (const name of ["dist/src", "src/languages", "node_modules"])
    mkdirSync(join(folder, name), { recursive: true });
  const script = 'export const runAction = () => (console.log("compiled"), 0);';
  writeFileSync(join(folder, "dist/src/action.js"), script);
  expect(node(join(folder, "bin/action.js"))).toBe("compiled\n");
});

it("names the installed command in its help, not npm scripts", () => {
  const command = join(temporaryFolder(), "quorum");
  symlinkSync(join(top, "bin/quorum.js"), command);
  expect(node(command, "help", "demo")).toContain("\nquorum demo\nquorum demo --series");
});
