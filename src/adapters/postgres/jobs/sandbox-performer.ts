// Performs queued jobs in this worker's own sandbox, as many as it has slots.
import type { Project, Sandbox } from "../../../core/verify/sandbox-port.ts";
import type { Performer } from "./perform.ts";
import type { PackedProject, SandboxRequest, SandboxResponse } from "./sandbox.ts";
import type { Difference, TreeCache } from "./trees.ts";

export interface LocalSandbox extends Sandbox {
  readonly slots: number;
}

const preparationsMax = 2000;
const missing = { kind: "files missing" } as const;

/** @param worker the id of this worker. */
export function sandboxPerformer(
  local: LocalSandbox,
  trees: TreeCache,
  worker: string,
): Performer<SandboxRequest> {
  const preparations = new Set<string>();

  async function unpacked(project: PackedProject): Promise<Project | null> {
    const tree = await trees.whole(project.id, project.base.tree);
    const manifests = await trees.whole(project.id, project.manifests);
    return tree && manifests && { ...project, base: { ...project.base, tree }, manifests };
  }

  async function prepare(project: Project, id: string, signal: AbortSignal) {
    const result = await local.prepare?.(project, signal);
    if (result?.ok === false) return { kind: "unavailable", ...result.error } as const;
    if (preparations.size >= preparationsMax) preparations.clear();
    preparations.add(id);
    return { kind: "done", value: result?.value ?? { lines: [], warnings: [] } } as const;
  }

  async function perform(
    request: SandboxRequest,
    signal: AbortSignal,
  ): Promise<SandboxResponse<unknown>> {
    if (request.kind === "release") {
      return { kind: "done", value: await local.release?.(request.workspace) };
    }
    if (request.kind === "prepare") {
      const project = await unpacked(request.project);
      return project ? await prepare(project, request.preparation, signal) : missing;
    }
    const project = request.project && (await unpacked(request.project));
    if (project === null) return missing;
    // Otherwise the job would run without dependencies whose install once failed on this worker.
    if (project && request.preparation && !preparations.has(request.preparation)) {
      const prepared = await prepare(project, request.preparation, signal);
      if (prepared.kind !== "done") return { ...prepared, lasting: false };
    }
    const unpack = (files: Difference) =>
      trees.changed(project?.id ?? "", project?.base.tree, files);
    const tree = await unpack(request.files);
    const start = request.workspace?.start && (await unpack(request.workspace.start));
    if (tree === null || start === null) return missing;
    const workspace = request.workspace && { workspace: { name: request.workspace.name, start } };
    const job = { ...request.job, tree, ...(project && { project }), ...workspace, signal };
    const value = await local.run(job);
    return value.kind === "unavailable" ? value : { kind: "done", value, worker };
  }

  const capacity = (): number => (local.isAvailable?.() === false ? 0 : local.slots);
  return { queue: "sandbox", batch: 1, capacity, perform };
}
