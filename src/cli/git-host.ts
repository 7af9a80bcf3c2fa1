// Hosts a local run on a bare copy of the user's repository.
import { randomBytes } from "node:crypto";
import { rmSync } from "node:fs";
import { join, resolve } from "node:path";
import { machineClock } from "../adapters/clock.ts";
import { localLine } from "../core/report/terminal/live.ts";
import { runId } from "../core/run/names.ts";
import { readMaterial } from "../features/linked-material/engine.ts";
import type { Sources } from "../engine/sources.ts";
import { baseBranch, createCopy, reopenCopy } from "../adapters/git/copy.ts";
import { firstIssue } from "../adapters/git/records.ts";
import { approvePull, gitRepository } from "../adapters/git/repository.ts";
import { readHistoryTerms } from "../adapters/github/trigger/conventions.ts";
import { readBase } from "../adapters/github/trigger/start.ts";
import type { Checkout } from "./checkout/checkout.ts";
import { localRef, scoped } from "./checkout/project.ts";
import type { Host } from "./local-run.ts";
import { Refusal } from "./verb.ts";
import { guideNotes } from "../core/context/guides.ts";

const by = { id: 1, login: "maintainer" };

/** `dir` is the copy. Existing `--keep` folders depend on its location. */
export function gitHost(
  folder: string,
  checkout: Checkout,
  project: string | null = null,
  sources?: Sources,
): Host & { readonly dir: string } {
  const ref = localRef(checkout);
  const root = resolve(folder, "forge");
  const dir = join(root, ref.owner, `${ref.name}.git`);
  const repository = { ...gitRepository(dir), ...(sources && { sources }) };
  return {
    dir,
    repository: () => repository,
    lineOf: localLine,
    approve: ({ pull, head }) => approvePull(dir, pull, head, by.login),
    reopen: () => reopenCopy(dir, join(root, "forge.state")),
    async start(runs, issue) {
      // A process that was killed before it recorded a run may have left a partial copy.
      rmSync(root, { recursive: true, force: true });
      await createCopy(dir, checkout.path, checkout.head);
      const base = await readBase(repository, baseBranch);
      if (!base.ok) throw new Refusal(`Quorum started no run. ${base.error}`);
      const { head, tree } = base.value;
      const chosen = scoped(base.value.config, tree, { project, issue });
      const notes = [...(base.value.notes ?? []), ...guideNotes(tree, chosen.config)];
      const trust = { author: null, until: Infinity };
      const material = await readMaterial({ number: null, ...issue }, sources, trust);
      await runs.start({
        kind: "started",
        format: 2,
        at: machineClock.now(),
        run: runId(ref, firstIssue, randomBytes(2).toString("hex")),
        repository: ref,
        issue: { number: firstIssue, ...issue },
        ...material,
        by,
        base: { branch: baseBranch, head },
        ...chosen,
        mode: "auto",
        keepsLarge: true,
        worksAhead: true,
        acceptsGuesses: true,
        settlesByBallot: true,
        ciRoute: "none",
        ...(notes.length > 0 && { notes }),
        ...(await readHistoryTerms(repository, base.value, null)),
        ...runs.terms(chosen.config),
      });
    },
  };
}
