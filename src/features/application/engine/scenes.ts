// Runs a scene on any version of an application, always on the data that today's code has written.
import { sceneCommand } from "../../../core/comparison/scene.ts";
import type { Config } from "../../../core/config/settings.ts";
import type { Tree } from "../../../core/tree.ts";
import type {
  SandboxJob,
  SandboxOutcome,
  SandboxProject,
} from "../../../core/verify/sandbox-port.ts";
import { setupWith } from "../../../core/verify/test-command-order.ts";
import { commandLimitMs } from "../../../core/verify/time-limits.ts";
import { shellWord } from "../../../languages/manifests.ts";
import { withFiles } from "../../../languages/supervisor.ts";
import { withApplicationOf } from "../model.ts";
import type { Application } from "../settings.ts";

export interface SceneSite {
  readonly application: Application;
  readonly settings: Pick<Config, "setup" | "limits" | "application">;
  /** The project of the tests, for jobs on this tree. */
  projectOf(tree: Tree): Promise<SandboxProject>;
  /** The plan's command, where it takes the place of the recipe's. */
  startOf?(tree: Tree): Promise<string | undefined>;
  /** Gives the same outcome for the same job and `time`. */
  readonly run: (job: SandboxJob, time: number) => Promise<SandboxOutcome>;
}

/** The application may take this long to start. */
const startLimitMs = 120_000;
/** Besides a command's time for the build. */
const extraMs = startLimitMs + 60_000;

async function jobOf(site: SceneSite, tree: Tree, command: string): Promise<SandboxJob> {
  const { application, settings } = site;
  const { build, env = {}, port } = application;
  const start = await site.startOf?.(tree);
  const started = { ...application, ...(start && { start, env: { ...env, PORT: `${port}` } }) };
  const exports = Object.entries(env).map(([name, value]) => `export ${name}=${shellWord(value)}`);
  const script = build && `bash -ec ${shellWord([...exports, build].join("\n"))}`;
  return {
    tree: withFiles(tree, { ".quorum-scene/application.json": JSON.stringify(started) }),
    project: withApplicationOf(tree, await site.projectOf(tree), application, settings),
    setup: setupWith(settings.setup, script ? { command: script, source: "" } : null),
    command,
    programs: ["scene"],
    returnsFile: true,
    limitMs: commandLimitMs(settings.limits) + extraMs,
  };
}

const dataOf = (seeded: SandboxOutcome): Uint8Array | undefined =>
  seeded.kind === "finished" && seeded.file?.length ? seeded.file : undefined;

/** @param tree with the scene's script. */
export async function runScene(site: SceneSite, tree: Tree, time: number): Promise<SandboxOutcome> {
  const today = (await site.projectOf(tree)).base.tree;
  const seeding = await jobOf(site, today, `${sceneCommand} seed`);
  let seeded = await site.run(seeding, 1);
  // A busy machine must not spoil every later scene.
  const wasTooSlow = seeded.kind === "finished" && seeded.ms > startLimitMs && !dataOf(seeded);
  if (seeded.kind === "limit" || wasTooSlow) seeded = await site.run(seeding, 2);
  if (seeded.kind === "unavailable") return seeded;
  const data = dataOf(seeded);
  if (data !== undefined) {
    const job = await jobOf(site, withFiles(tree, { ".quorum-scene/data": data }), sceneCommand);
    return site.run({ ...job, buildsWithoutServers: true }, time);
  }
  const end = seeded.kind === "limit" ? `[It reached its ${seeded.which} limit.]` : "";
  const output = `${seeded.output.slice(-2500)}${end}\nToday's code made no demo data.`;
  return { kind: "finished", code: 1, output, ms: seeded.ms };
}
