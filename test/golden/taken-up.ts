// A stage whose engine resumes recorded journals, on a GitHub that looks as they left it.
import type { Hub } from "../../lab/simulate/hub.ts";
import { unit } from "../../lab/simulate/plans.ts";
import type { Sha } from "../../src/core/kernel.ts";
import { branchOf } from "../../src/core/pull-request/record.ts";
import type { Event } from "../../src/core/run/event.ts";
import type { Run } from "../../src/core/run/state.ts";
import { runAfter } from "../../src/engine/journal/edge.ts";
import { minute, stage, type Play, type Stage } from "../engine/stage.ts";

/** A new brief has one unit, "Unit rest". @param shown the journals that GitHub reflects. */
export async function takenUp(
  journals: readonly (readonly Event[])[],
  play: Play = {},
  shown = journals,
): Promise<Stage> {
  const one = stage({ plan: { units: [unit("u1", [], 1, "rest")] }, ...play });
  for (const events of journals) one.journal.append(runAfter(events).started.run, 0, events);
  for (const events of shown) restore(one.github, runAfter(events));
  await Promise.all([one.journal.flush(), one.time.run(() => false, 60 * minute)]);
  one.engine().resume();
  return one;
}

function restore(github: Hub, run: Run): void {
  const add = (sha: Sha, onto: Sha): Sha => {
    const parents = sha === onto ? [] : [onto];
    if (!github.commits.has(sha))
      github.commits.set(sha, { sha, tree: new Map(), parents, by: "quorum" });
    return sha;
  };
  const create = (branch: string, sha: Sha | null, onto = run.started.base.head): void => {
    if (sha !== null) github.move(branch, null, add(sha, onto), 0, "quorum");
  };
  run.branch.heads.reduceRight((onto, head) => add(head, onto), run.started.base.head);
  create(run.branch.name, run.branch.head);
  run.units.forEach(({ branch, pull, phase }, i) => {
    create(branchOf(run, i), branch, "push" in phase ? phase.push?.onto : undefined);
    if (pull === null) return;
    const merged = phase.kind === "merged" ? phase : null;
    github.pulls.push({
      number: pull,
      branch: branchOf(run, i),
      base: run.branch.name,
      createdAt: 0,
      state: merged ? "merged" : "open",
      mergeCommit: merged?.commit ?? null,
      mergedHead: merged?.head ?? null,
      mergedOnto: null,
      changesRequestedBy: [],
      approvedBy: [],
    });
  });
}
