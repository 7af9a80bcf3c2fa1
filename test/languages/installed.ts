// A repository whose dependencies come from a folder that is served on loopback.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { readInstallSettings } from "../../src/adapters/sandbox/install/registries.ts";
import { assert, sha } from "../../src/core/kernel.ts";
import { listener, scratch } from "../adapters/sandbox/install/registry.ts";
import { job, treeOf } from "../adapters/sandbox/job.ts";
import { finished, opened } from "../adapters/sandbox/opened.ts";
import { write } from "../cli/halves.ts";

type Files = Readonly<Record<string, string>>;

/** The folder is the mirror of `registry`; no other registry is allowed. */
export async function installedFrom(
  folder: string,
  registry: string,
  files: Files,
  scripts: boolean | "offline" = false,
) {
  const { url, requests } = await listener((request, response) => {
    const path = join(folder, (request.url ?? "").replace(/\/$/, "/index.html"));
    if (!existsSync(path)) response.writeHead(404).end();
    else response.setHeader("content-type", "text/html").end(readFileSync(path));
  });
  const cache = scratch();
  write(cache, { "registries.yml": JSON.stringify([{ url: registry, mirror: url }]) });
  const settings = readInstallSettings(
    {
      QUORUM_REGISTRIES_PATH: join(cache, "registries.yml"),
      QUORUM_PUBLIC_REGISTRIES: "0",
      QUORUM_CACHE: cache,
    },
    cache,
  );
  assert(settings.ok, "the settings are valid");
  const sandbox = await opened({ install: settings.value });
  onTestFinished(() => sandbox.end());
  const tree = treeOf(files);
  const project = {
    id: "octo/hello",
    base: { head: sha("a".repeat(40)), tree },
    manifests: tree,
    install: { scripts },
    ...(scripts === "offline" && { recipe: { source: "the manifests" } }),
  };
  const prepared = await sandbox.prepare?.(project);
  assert(prepared?.ok === true, JSON.stringify(prepared));
  const output = async (command: string, changed: Files = {}) =>
    finished(await sandbox.run(job(command, { project, tree: treeOf({ ...files, ...changed }) })))
      .output;
  return { sandbox, project, requests, warnings: prepared.value.warnings.join("\n"), output };
}
