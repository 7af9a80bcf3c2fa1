// Checks a tiny repository without a model, so that only its varied tests can find a difference.
import { openSyntax } from "../../../src/adapters/syntax/open.ts";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { assert, sha } from "../../../src/core/kernel.ts";
import type { Sandbox, SandboxJob } from "../../../src/core/verify/sandbox-port.ts";
import { baseProject, withoutInstall } from "../../../src/engine/verification/sandbox.ts";
import { checkChange } from "../../../src/features/check/engine/check.ts";
import type { CheckedChange } from "../../../src/features/check/engine/context.ts";
import { withFiles } from "../../../src/languages/supervisor.ts";
import { withFewerVariants } from "../sharing.ts";

/** In files, `«old|new»` is text of the base and of the change; `«new»` is only in the change. */
export const checkingIn =
  (sandbox: Sandbox | null) =>
  async (
    test: string | null,
    files: Readonly<Record<string, string>>,
    { triesAll = false, ...more }: Partial<CheckedChange> & { readonly triesAll?: boolean } = {},
  ) => {
    assert(sandbox !== null, "these tests are skipped without a sandbox");
    const side = (own: string) => {
      const texts = Object.entries(files).map(([path, text]) => [
        path,
        text.replace(/«(?:([^|»]*)\|(?!\|))?(.*?)»/gsu, own),
      ]);
      return withFiles(new Map(), Object.fromEntries(texts));
    };
    const repository = { installation: 0, id: 1, owner: "a", name: "b" };
    const commit = { head: sha("a".repeat(40)), tree: side("$1") };
    const change = {
      project: withoutInstall(baseProject(repository, commit, defaultConfig)),
      settings: { ...defaultConfig, test },
      head: side("$2"),
      description: "",
      trustsManifests: true,
      ...more,
    };
    const jobs: SandboxJob[] = [];
    const watched = {
      run: (job: SandboxJob) => (
        jobs.push(job),
        sandbox.run(triesAll ? job : withFewerVariants(job))
      ),
    };
    const result = await checkChange(change, {
      sandbox: watched,
      syntax: await openSyntax(),
      agent: null,
    });
    const found = result.findings.map(({ kind, call }) => `${kind}: ${call}`).toSorted();
    return { ...result, found, jobs };
  };
