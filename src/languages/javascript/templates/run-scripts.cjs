// Runs the install scripts of dependencies, each by itself: a package manager would stop at the
// first one that fails for lack of a network. The arguments name the packages whose scripts may
// run; none means all. It must also run on old versions of Node.js, whose catch needs a name.
const fs = require("fs"), path = require("path"), { spawnSync } = require("child_process");
const allowed = process.argv.slice(1), end = Date.now() + process.env.QUORUM_BUILD_SECONDS * 1000;
const options = { encoding: "utf8", maxBuffer: Infinity, stdio: ["ignore", "pipe", "pipe"] };
const search = [".", "-path", "*/node_modules/*", "-name", "package.json"];
const files = spawnSync("find", search, options);
const ignore = () => {};
const packages = new Map();
for (const file of files.stdout.split("\n").sort()) {
  const [, name] = /\/node_modules\/((?:@[^/]+\/)?[^/.][^/]*)\/package\.json$/.exec(file) || [];
  if (!name) continue;
  try {
    const copy = { ...JSON.parse(fs.readFileSync(file, "utf8")), folder: path.dirname(file) };
    packages.set(name, [...(packages.get(name) || []), copy]);
  } catch (error) {
    ignore(error);
  }
}

function build(name, { folder, scripts, gypfile, devEngines }) {
  const stages = ["preinstall", "install", "postinstall"].filter((one) => scripts && scripts[one]);
  const calls = stages.map((one) => ["run", one, "--ignore-scripts", "--prefix", folder]);
  // `npm run` would demand the tools of the package's own developers, which an install does not.
  if (devEngines) for (const call of calls) call.push("--force");
  const isAddon = gypfile !== false && fs.existsSync(folder + "/binding.gyp");
  if (isAddon && stages.every((one) => one === "postinstall")) {
    calls.unshift(["exec", "-c", "node-gyp rebuild -C '" + folder + "'"]);
  }
  for (const call of calls) {
    const seconds = String(Math.max(1, Math.floor((end - Date.now()) / 1000)));
    // node-gyp takes this level over, so `--silent` would hide why it fails.
    const npm = ["npm", "--loglevel=error", ...call];
    const done = spawnSync("timeout", ["-v", seconds, ...npm], options);
    if (done.status === 0) continue;
    return console.log("Build failed: " + name + "\n" + (done.stdout + done.stderr).slice(-20000));
  }
}

// A package's script may use what those of its dependencies made.
function visit(name) {
  const copies = packages.get(name) || [];
  packages.delete(name);
  for (const one of copies) {
    Object.keys({ ...one.dependencies, ...one.optionalDependencies }).forEach(visit);
  }
  if (allowed.length === 0 || allowed.includes(name)) for (const one of copies) build(name, one);
}
for (const name of Array.from(packages.keys())) visit(name);

// A script, such as esbuild's, may replace its command by a native program. pnpm's launcher was
// written before that, and would still start it with Node.
const launchers = spawnSync("find", [".", "-path", "*/node_modules/.bin/*", "-type", "f"], options);
for (const file of launchers.stdout.split("\n")) {
  try {
    const text = fs.readFileSync(file, "utf8");
    const [, target] = /exec node +"\$basedir\/([^"]+)"/.exec(text);
    const start = fs.readFileSync(path.join(path.dirname(file), target)).toString("latin1", 0, 4);
    if (start === "\x7fELF") fs.writeFileSync(file, text.replace(/exec \S*node"? +/g, "exec "));
  } catch (error) {
    ignore(error);
  }
}
