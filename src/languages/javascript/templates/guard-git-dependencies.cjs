// Loaded into each Node process of a download. Package managers build a dependency from git in a
// temporary folder, some of them even when scripts are switched off. Here only git may run there.
const { ChildProcess } = require("child_process"), Module = require("module");
const fs = require("fs"), path = require("path");
const temporary = /^(?!\/w(?:\/|$))|\/git-clone|\.prepare(?:\/|$)|\/_tmp_|\/xfs-/;
const said = new Set();
function say(line) {
  if (!said.has(line)) console.log("\n" + line);
  said.add(line);
}

function manifestIn(folder) {
  try {
    return JSON.parse(fs.readFileSync(path.join(folder, "package.json"), "utf8")) || {};
  } catch (error) {
    return error.code === "ENOENT" ? null : {};
  }
}

// Yarn 2 and later have the dependency's own package manager pack it, and need that archive.
function standIn(args) {
  if (!args.includes("pack")) return "true";
  if (args.some((word) => /^(?:--)?workspace/.test(word))) return "false";
  const named = args.indexOf("--filename");
  const file = named < 0 ? "../packed-" + process.hrtime.bigint() + ".tgz" : args[named + 1];
  const tar = "tar -czf /tmp/$$.tgz --exclude=.git --transform 's,^[.],package,S' .";
  return tar + " && mv /tmp/$$.tgz '" + file + "' && echo '" + file + "'";
}

const { spawn } = ChildProcess.prototype;
ChildProcess.prototype.spawn = function (options) {
  const folder = path.resolve(String(options.cwd || "."));
  const isOther = folder !== process.cwd() && temporary.test(folder);
  const manifest = isOther && path.basename(options.file) !== "git" && manifestIn(folder);
  if (!manifest) return spawn.call(this, options);
  const { prepare, prepack } = manifest.scripts || {};
  if (prepare || prepack) say("Not prepared: " + manifest.name);
  const args = ["sh", "-c", standIn(options.args)];
  const envPairs = ["PATH=/usr/bin:/bin"];
  return spawn.call(this, Object.assign(options, { file: "/bin/sh", args, envPairs }));
};

// npm goes on without a package from git that cannot be had, since the tests may not need it.
const fromGit = /^(@?[^@]+)@((?:git[+:]|github:|https:\/\/(?:codeload\.)?github\.com\/).*)/;
const leavingOut = (call, instead) => (spec, ...rest) =>
  call(spec, ...rest).catch((error) => {
    const [, name, from] = fromGit.exec(String(spec)) || [];
    if (!name || error.code === "EINTEGRITY") throw error;
    say("Not downloaded: " + name + " from " + from);
    return instead({ name, version: "0.0.0", _resolved: from });
  });
const load = Module._load;
Module._load = function (request, ...rest) {
  const loaded = load.call(this, request, ...rest);
  // A lockfile that is going to be committed must have no gap.
  if (request !== "pacote" || process.argv.includes("--package-lock-only")) return loaded;
  const manifest = leavingOut(loaded.manifest, (empty) => empty);
  return { ...loaded, manifest, extract: leavingOut(loaded.extract, () => ({})) };
};
