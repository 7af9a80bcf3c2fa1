// npm's `prepare` script: builds dist/ for `npm pack` and for installs by git URL or path.
// It is JavaScript because it runs before the project's own Node is installed.
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, realpathSync, rmSync, unlinkSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";

const { env } = process;
const root = process.cwd();
const tsc = "node_modules/typescript/bin/tsc";
const isNpmClone = basename(root).startsWith("git-clone") && basename(dirname(root)) === "tmp";
// npm runs this script twice in its clone: during an inner `npm install`, then to pack it.
const isInnerInstall = isNpmClone && env._PACOTE_NO_PREPARE_ !== undefined;
// `npm ci` and `npm install` in a checkout need no build.
const isCheckoutInstall = env.npm_package_resolved === undefined;

if (!isInnerInstall && !isCheckoutInstall) {
  if (isNpmClone) removeLinkToClone();
  if (!existsSync(tsc)) installDependencies();
  build();
}

/**
 * In `npm install --global <git URL>`, the inner install inherits --global. It installs no
 * dependencies and replaces the target folder with a link to the clone, which npm then deletes.
 * An empty folder restores the target, because package.json has `bundleDependencies`: npm unpacks
 * such a package before its dependencies instead of at the same time.
 */
function removeLinkToClone() {
  const modules = process.platform === "win32" ? "node_modules" : "lib/node_modules";
  const target = join(env.npm_config_global_prefix, modules, env.npm_package_name);
  if (!existsSync(target) || realpathSync(target) !== root) return;
  unlinkSync(target);
  mkdirSync(target);
}

function installDependencies() {
  const local = ["--global=false", "--location=project", `--prefix=${root}`, "--dry-run=false"];
  const wanted = ["--include=dev", "--include=optional", `--ignore-scripts=${isNpmClone}`];
  run([env.npm_execpath, "ci", ...local, ...wanted]);
}

function build() {
  rmSync("dist", { recursive: true, force: true });
  run([tsc, "--project", "tsconfig.build.json"]);
  // Keep only the declarations that the exported module refers to.
  const listed = run([tsc, "--ignoreConfig", "--listFilesOnly", "dist/src/app.d.ts"], "pipe");
  const needed = new Set(listed.split(/\r?\n/).map((file) => resolve(file)));
  for (const name of readdirSync("dist", { recursive: true, encoding: "utf8" })) {
    const file = resolve("dist", name);
    if (file.endsWith(".d.ts") && !needed.has(file)) rmSync(file);
  }
}

/** Runs Node. Its output goes to stderr, because `npm pack` prints the tarball's name on stdout. */
function run(args, stdout = process.stderr) {
  return execFileSync(process.execPath, args, {
    env: { ...env, npm_package_resolved: undefined },
    stdio: ["ignore", stdout, "inherit"],
    encoding: "utf8",
  });
}
