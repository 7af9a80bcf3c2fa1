// Takes the dependencies whose git repository cannot be read out of the package.json files that are
// named as arguments. Fails if there is none, because a second install would then fail as well.
const fs = require("fs"), { spawnSync } = require("child_process");
const github = /^(?:github:|https:\/\/(?:codeload\.)?github\.com\/)?(\w[\w-]*\/[\w.-]+)(?:[#/]|$)/;
process.exitCode = 1;
for (const file of process.argv.slice(1)) {
  const manifest = JSON.parse(fs.readFileSync(file, "utf8"));
  for (const table of [manifest.dependencies, manifest.devDependencies]) {
    for (const [name, from] of Object.entries(table || {})) {
      const [, repository] = github.exec(from) || [];
      const [, other] = /^(?:git\+|(?=git[:@]))([^#]+)/.exec(from) || [];
      const url = repository ? "https://github.com/" + repository : other;
      if (!url || spawnSync("git", ["ls-remote", "--", url, "HEAD"]).status === 0) continue;
      console.log("\nNot downloaded: " + name + " from " + from);
      delete table[name];
      fs.writeFileSync(file, JSON.stringify(manifest));
      process.exitCode = 0;
    }
  }
}
