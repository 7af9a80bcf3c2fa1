// One install, build and suite as a person would run them: in one sandbox that reaches the package
// registries, with empty caches.
import { join } from "node:path";
import { gitRepository } from "../../src/adapters/git/repository.ts";
import { removeFolder } from "../../src/adapters/sandbox/folders.ts";
import { readInstallSettings } from "../../src/adapters/sandbox/install/registries.ts";
import { openSandbox } from "../../src/adapters/sandbox/sandbox.ts";
import { Refusal } from "../../src/cli/verb.ts";
import { sha } from "../../src/core/kernel.ts";
import { throughProxy } from "../../src/core/verify/dependencies.ts";
import { shellWord } from "../../src/languages/manifests.ts";
import { publicRegistries } from "../../src/languages/tooling.ts";
import { gitText, type Entry } from "./commit.ts";

export interface ByHand {
  readonly hasPassed: boolean;
  readonly ms: number;
  readonly output: string;
}

/** Runs on the commit itself, so a pass also shows that the commit is good here. */
export async function runByHand(entry: Entry, folder: string, limitMs: number): Promise<ByHand> {
  const { clone, commit, install, build, test, path, toolchains, env } = entry;
  const head = sha(gitText(clone, "rev-parse", `${commit}^{commit}`));
  const tree = await gitRepository(gitText(clone, "rev-parse", "--absolute-git-dir")).tree(head);
  const cache = join(folder, "cache");
  const settings = readInstallSettings({ QUORUM_CACHE: cache }, null);
  if (!settings.ok) throw new Refusal(settings.error.join("\n"));
  const opened = await openSandbox({ install: settings.value });
  if (!opened.ok) throw new Refusal(`${opened.error.because} ${opened.error.remedy}`);

  // With a recipe, the sandbox provides a toolchain that this machine lacks, as it does for a run.
  // The empty install replaces the detected ones.
  const recipe = { source: "the list", toolchains, env, install: { download: "true", files: [] } };
  const project = {
    id: entry.name,
    base: { head, tree },
    manifests: tree,
    install: { scripts: true },
    recipe,
  };
  const steps = [install, build ?? [], test].flat().map((step) => `(${step}\n)`);
  const programs = path.map((one) => `export PATH="$PWD"/${shellWord(one)}:"$PATH"`);
  const command = throughProxy([...programs, steps.join(" && ")].join("\n"));
  try {
    const startMs = performance.now();
    const job = { tree, project, command, limitMs, registries: publicRegistries };
    const outcome = await opened.value.run(job);
    return {
      hasPassed: outcome.kind === "finished" && outcome.code === 0,
      ms: performance.now() - startMs,
      output: outcome.kind === "unavailable" ? outcome.because : outcome.output.slice(-6000),
    };
  } finally {
    await opened.value.close();
    await removeFolder(cache);
  }
}
