// `npm run release`: tags the version of package.json with the action's bundle. Pushes nothing.
import { globSync, mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildBundle } from "./release/bundle.ts";
import { addPackage, nativePackages, versionIn } from "./release/packages.ts";
import { requireReleasable, tagRelease } from "./release/tag.ts";

const root = join(import.meta.dirname, "..");
const tag = `v${versionIn(root)}`;
const stage = mkdtempSync(join(tmpdir(), "quorum-release-"));
const bundle = join(stage, "bundle");

try {
  if (process.argv.length > 2) throw new Error("This command takes no arguments.");
  requireReleasable(root, tag);
  await buildBundle(root, bundle);
  for (const name of nativePackages) addPackage(root, bundle, name);
  const commit = tagRelease(root, stage, tag);
  const files = globSync(`${bundle}/**/*.*`).map((file) => statSync(file));
  const megabytes = files.reduce((sum, file) => sum + file.size, 0) / 1e6;
  console.log(`Tagged ${commit} as ${tag}, with a bundle of ${megabytes.toFixed(1)} MB.`);
  console.log(`To publish it: git push origin ${tag}`);
} catch (error) {
  console.error(`${error instanceof Error ? error.message : String(error)} No tag was made.`);
  process.exitCode = 1;
} finally {
  rmSync(stage, { recursive: true });
}
