// A job that reaches package registries as an install does. Nothing that it writes is kept.
import type { SandboxJob, SandboxOutcome } from "../../../core/verify/sandbox-port.ts";
import { combined, type Provision, type Workshop } from "../provision.ts";
import { describeProblems, hasOutage } from "./explain.ts";
import type { Route } from "./registries.ts";
import type { InstallSettings } from "./settings.ts";

/** A job that fails because of the proxy or a registry is `unavailable`, with the cause. */
export async function runOnline(
  workshop: Workshop,
  settings: InstallSettings,
  job: SandboxJob,
  { provision, routes }: { readonly provision: Provision; readonly routes: readonly Route[] },
): Promise<SandboxOutcome> {
  const { withRegistries } = await import("./proxy.ts");
  const { outcome, problems } = await withRegistries(
    workshop,
    { routes, outbound: settings.outbound },
    job.command,
    (command, access) => workshop.run({ ...job, command }, combined(provision, access)),
  );
  // Package managers succeed without optional packages that they cannot reach, and lock the rest.
  const hasSucceeded = outcome.kind === "finished" && outcome.code === 0 && !hasOutage(problems);
  if (hasSucceeded && !job.workspace) return outcome;
  const because = describeProblems({ registries: job.registries ?? [] }, problems, settings).join(
    " ",
  );
  if (because === "") return outcome;
  // An agent reads the cause and tries something else.
  if (job.workspace && "output" in outcome)
    return { ...outcome, output: `${outcome.output}\n[${because}]` };
  return { kind: "unavailable", because, lasting: !hasOutage(problems) };
}
