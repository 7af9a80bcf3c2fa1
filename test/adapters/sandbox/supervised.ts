// A supervisor as a process of its own: opens the sandbox, runs argv[2], prints the outcome.
// The word `scene` stands for a scene that never ends, beside a paused workspace.
import { openSandbox } from "../../../src/adapters/sandbox/sandbox.ts";
import { sceneHarness } from "../../../src/core/comparison/scene.ts";
import { configSchema } from "../../../src/core/config/settings.ts";
import type { SandboxJob } from "../../../src/core/verify/sandbox-port.ts";
import { runScene } from "../../../src/features/application/engine/scenes.ts";
import { errands, recipe } from "../../features/application/errands.ts";
import { job, projectWith, treeOf } from "./job.ts";

const sandbox = await openSandbox({ slots: 1 });
if (!sandbox.ok) {
  console.log(JSON.stringify({ kind: "refused", ...sandbox.error }));
} else if (process.argv[2] === "scene") {
  const { run } = sandbox.value;
  await run(job("sleep $((86450 + 2)) & sleep 0.1", { workspace: { name: "paused" } }));
  const project = projectWith(treeOf(errands));
  const application = { ...recipe, start: "node server.js $((86450 + 3))" };
  const site = {
    application,
    settings: configSchema.parse({}),
    run: (one: SandboxJob) => run(one),
  };
  const script = `sh("chromium --remote-debugging-port=0 about:blank?$((86450 + 4)) &");
sh("sleep $((86450 + 5))");`;
  const { tree } = sceneHarness.job(project.base.tree, script);
  await runScene({ ...site, projectOf: async () => project }, tree, 1);
} else {
  console.log(JSON.stringify(await sandbox.value.run(job(process.argv[2] ?? ""))));
  await sandbox.value.close();
}
