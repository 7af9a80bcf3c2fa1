// Supplies each language's programs, which run beside a repository's code in the sandbox.
import { readdirSync, readFileSync } from "node:fs";
import { stripTypeScriptTypes } from "node:module";
import { join } from "node:path";
import { withFiles } from "../../languages/supervisor.ts";
import type { SandboxJob } from "../../core/verify/sandbox-port.ts";
import { packageFile } from "../../core/package-files.ts";

const folders = new Map<string, readonly (readonly [path: string, text: string])[]>();

/** A `.cts` file becomes a `.cjs` file, because the repository's Node may not read types. */
function readPrograms(name: string) {
  const folder = join(packageFile("src/languages"), name, "programs");
  const files = readdirSync(folder, { withFileTypes: true }).filter((one) => one.isFile());
  return files.map((file) => {
    const path = `.quorum-programs/${name}/${file.name}`;
    const text = readFileSync(join(folder, file.name), "utf8");
    return path.endsWith(".cts")
      ? ([path.replace(/cts$/u, "cjs"), withoutTypes(text)] as const)
      : ([path, text] as const);
  });
}

/** Node would warn the user's terminal that this function is experimental. */
function withoutTypes(text: string): string {
  const { emitWarning } = process;
  process.emitWarning = () => {};
  try {
    return stripTypeScriptTypes(text);
  } finally {
    process.emitWarning = emitWarning;
  }
}

/** They are added here, so that they never travel to another worker. */
export function withPrograms(job: SandboxJob): SandboxJob {
  const files = (job.programs ?? []).flatMap((name) => {
    if (!folders.has(name)) folders.set(name, readPrograms(name));
    return folders.get(name) ?? [];
  });
  return job.programs ? { ...job, tree: withFiles(job.tree, Object.fromEntries(files)) } : job;
}
