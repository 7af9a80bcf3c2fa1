// What a run would find in a repository, from reads alone: no code is run and no model is called.
import { noRules } from "../../core/gate/branch-rules.ts";
import { otherSystems } from "../../core/gate/systems.ts";
import { no, ok } from "../../core/kernel.ts";
import { settingsPaths } from "../../core/config/file.ts";
import type { Findings } from "../../core/report/welcome.ts";
import { runBranch, runId, unitBranch } from "../../core/run/names.ts";
import { testCandidates } from "../../core/verify/candidates.ts";
import { loading } from "../../engine/journal/not-loaded.ts";
import { OutsideError } from "../../engine/ports.ts";
import { readRules } from "./trigger/conditions.ts";
import { readBase, type TriggerContext } from "./trigger/start.ts";
import { ciRoute } from "./trigger/workflows.ts";
import type { Place } from "./webhook/outcome.ts";
import { guideNotes } from "../../core/context/guides.ts";

/** Throws OutsideError when it has to be tried again. */
export async function readFindings(context: TriggerContext, place: Place): Promise<Findings> {
  try {
    return await read(context, place);
  } catch (error) {
    if (error instanceof OutsideError && error.lasting) return no(error.message);
    throw error;
  }
}

async function read(context: TriggerContext, place: Place): Promise<Findings> {
  const { repository: ref, defaultBranch: branch } = place;
  const repository = context.repository(ref);
  const base = await readBase(repository, branch);
  if (!base.ok) return base;
  const { head, tree, config, notes = [] } = base.value;
  const run = runId(ref, 1, "0000");
  const unit = unitBranch(run, { id: "u1", title: "some unit" });
  return ok({
    branch,
    config,
    settingsPath:
      [...tree.keys()].find((path) => settingsPaths.some((one) => one === path)) ?? null,
    notes: [...notes, ...guideNotes(tree, config)],
    test: testCandidates(tree, config)[0] ?? null,
    hasSandbox: (await loading(() => context.runs.terms(config))).sandboxed,
    ciRoute: ciRoute(tree, config, { base: branch, line: runBranch(run), unit }),
    otherCi: otherSystems(await context.recentChecks(ref, head), [...tree.keys()]),
    rules: (await readRules(repository, branch, run)) ?? { base: noRules, own: noRules },
  });
}
