// `npm run verify:deploy`: validates deploy/, then builds the image with Docker or Podman and runs
// the demo, the App and the command line in it.
import { parseArgs } from "node:util";
import { inScope, type Scope } from "../lab/cluster/scope.ts";
import { findEngine } from "../src/cli/container/engine.ts";
import { checkCommands } from "./deploy/commands.ts";
import { services } from "./deploy/compose.ts";
import { checkManifests } from "./deploy/manifests.ts";
import { check, root, run } from "./deploy/programs.ts";
import { checkApp, checkImage } from "./deploy/smoke.ts";

const { values } = parseArgs({
  options: {
    /** Other images than the Dockerfile and compose.yml name. */
    base: { type: "string" },
    micromamba: { type: "string" },
    postgres: { type: "string", default: services.postgres.image },
    "no-image": { type: "boolean" },
  },
});
const image = "localhost/quorum:verified";

async function verifyImage(scope: Scope): Promise<void> {
  const engine = await findEngine();
  await check(`${engine.program} builds ${image}`, async () => {
    const options = [
      ...(values.base ? [`--build-arg=BASE=${values.base}`] : []),
      ...(values.micromamba ? [`--build-arg=MICROMAMBA=${values.micromamba}`] : []),
      // Podman's own format has no health check.
      ...(engine.kind === "podman" ? ["--format=docker"] : []),
    ];
    await run(engine.program, "build", ...options, `--tag=${image}`, root);
  });
  const bench = { ...scope, engine, image };
  await checkImage(bench);
  await checkCommands(bench);
  await checkApp(bench, values.postgres);
}

try {
  await inScope(async (scope) => {
    await checkManifests(scope.folder);
    if (!values["no-image"]) await verifyImage(scope);
  });
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
