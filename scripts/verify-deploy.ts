// `npm run verify:deploy`: validates deploy/, then builds the image and smoke-tests it.
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { killContainers } from "./deploy/container.ts";
import { buildImage, sizeOf, storeIn } from "./deploy/image.ts";
import { checkManifests } from "./deploy/manifests.ts";
import { attempt, isInstalled } from "./deploy/programs.ts";
import { checkFiles, checkSandbox, checkService } from "./deploy/smoke.ts";

const { values } = parseArgs({
  options: {
    /** The base image; by default a stand-in made of Debian's packages. */
    base: { type: "string" },
    /** A folder that keeps the layers for the next call. */
    keep: { type: "string" },
    "no-image": { type: "boolean" },
  },
});
const folder = resolve(values.keep ?? mkdtempSync(join(tmpdir(), "quorum-deploy-")));
mkdirSync(folder, { recursive: true });

async function checkImage(): Promise<void> {
  const programs = values.base ? ["buildah"] : ["buildah", "mmdebstrap"];
  if (process.getuid?.() !== 0 || !programs.every(isInstalled)) {
    throw new Error(`The image needs root, ${programs.join(" and ")}. To skip it, add --no-image.`);
  }
  try {
    const image = await buildImage(folder, values.base ?? null, values.keep !== undefined);
    console.log(`built: ${await sizeOf(image)}`);
    await checkFiles(image);
    await checkSandbox(image);
    await checkService(image);
  } finally {
    await killContainers();
    await attempt("buildah", ...storeIn(folder), "rm", "--all");
    // buildah leaves its store mounted.
    await attempt("umount", join(folder, "store/overlay"));
  }
}

try {
  await checkManifests(folder);
  if (!values["no-image"]) await checkImage();
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
} finally {
  if (values.keep === undefined) rmSync(folder, { recursive: true });
}
