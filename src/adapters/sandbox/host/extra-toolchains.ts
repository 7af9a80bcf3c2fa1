// The toolchains that a job gets beside its project's. Each is one command, such as `python3.7`, so
// that none takes the place of the project's own.
import { chmodSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { partsOf, type Toolchain } from "../../../core/recipe/toolchains.ts";
import { shellWord } from "../../../languages/manifests.ts";
import { combineProvisions, type Provision } from "../provision.ts";
import type { Stage } from "../staging-folder.ts";
import { oncePerKey, type CondaFetch, type openToolchains } from "./choose-toolchain-version.ts";

const inside = "/opt/toolchains/extra";

/** The command of a toolchain that cannot be had says why, and exits with 127. */
export function openExtraToolchains(stage: Stage, { exactly }: ReturnType<typeof openToolchains>) {
  const folders = oncePerKey<string>();
  return async (wanted: readonly Toolchain[], fetch: CondaFetch): Promise<Provision> => {
    const [scripts, mounts]: [Record<string, string>, Provision["mounts"][]] = [{}, []];
    // People can edit the Action's journal, so each is read again.
    for (const { name, program, version } of wanted.flatMap((one) => partsOf(one) ?? [])) {
      const label = `${name}${version.replaceAll(".", "x")}`;
      const found = await exactly(program, version, (request) => fetch({ ...request, label }));
      if (found.ok) mounts.push(found.value.provision.mounts);
      scripts[name + version] = found.ok
        ? scriptOf(found.value.file ?? name, found.value.provision)
        : `echo ${shellWord(found.error)} >&2; exit 127`;
    }
    const from = await folders(JSON.stringify(scripts), async () => {
      const folder = stage.newFolder();
      for (const [name, script] of Object.entries(scripts)) {
        writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`);
        chmodSync(join(folder, name), 0o755);
      }
      return folder;
    });
    return combineProvisions({ mounts: [...mounts.flat(), { from, at: inside }], path: [inside] });
  };
}

/** Its own folders come first on PATH, where a program such as cargo finds its compiler. */
function scriptOf(program: string, { path, env }: Provision): string {
  const variables = Object.entries(env).map(([name, value]) => shellWord(`${name}=${value}`));
  const folders = [...path.map(shellWord), '"$PATH"'].join(":");
  return `exec env ${variables.join(" ")} PATH=${folders} ${shellWord(program)} "$@"`;
}
