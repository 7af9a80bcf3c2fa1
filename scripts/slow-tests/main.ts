// `npm run test:changed`: says which slow files a change gets and which it does not, and runs them.
// `--list` only says so. Other arguments go to Vitest.
import { spawnSync } from "node:child_process";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { readChanges } from "./changes.ts";
import { chooseFiles } from "./choose.ts";
import { readDurations } from "./durations.ts";

const top = join(import.meta.dirname, "../..");
const given = process.argv.slice(2);

const paths = globSync(["{src,lab,test,scripts,bin}/**/*.{ts,cts,js}", "src/**/*.*"], {
  cwd: top,
});
const texts = new Map(paths.map((path) => [path, readFileSync(join(top, path), "utf8")]));
const durations = readDurations();
const changes = readChanges(top, process.env["TEST_BASE"]);
const { core, near, rotating, leftOut } = chooseFiles({ durations, texts }, changes);

/** One line for each folder. */
function print(title: string, files: readonly string[]): void {
  const seconds = files.reduce((sum, file) => sum + (durations.get(file) ?? 0), 0);
  console.log(`${title}: ${files.length} files, ${seconds} recorded seconds`);
  const folders = Map.groupBy(files.toSorted(), (file) => file.slice(0, file.lastIndexOf("/") + 1));
  for (const [folder, own] of folders) {
    const names = own.map((file) => file.slice(folder.length, -".slow.test.ts".length));
    console.log(`  ${folder} ${names.join(", ")}`);
  }
}

print("Always", core);
print(`Nearest to the changes ${changes.since}`, near);
print("In rotation", rotating);
print("Left to `.ci/run --full`", leftOut);

if (!given.includes("--list")) {
  const vitest = join(top, "node_modules/vitest/vitest.mjs");
  const args = [vitest, "run", ...core, ...near, ...rotating, ...given];
  process.exitCode = spawnSync(process.execPath, args, { cwd: top, stdio: "inherit" }).status ?? 1;
}
