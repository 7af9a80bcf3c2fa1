// Stories of the vote: a deep search, an objection, and a decision that a maintainer overrules.
import { defaultConfig } from "../../src/core/config/settings.ts";
import { assert } from "../../src/core/kernel.ts";
import { announceFollowUp } from "../../src/core/decisions/report/understood.ts";
import { followUpOf } from "../../src/core/decisions/run/follow-up.ts";
import { readOverruling } from "../../src/core/decisions/run/overrule.ts";
import { examined } from "../core/run/answers.ts";
import { planOf, unit } from "../core/run/facts.ts";
import { minute, stage, type Play, type Stage } from "../engine/stage.ts";
import { choice } from "../core/decisions/facts.ts";

export async function overruled(): Promise<Stage> {
  const one = stage({
    troubles: { "Unit u1": "regression", "Unit u2": "ambiguous" },
    config: { vote: defaultConfig.vote },
    terms: { follows: true },
    agents: (usual) => ({
      ...usual,
      async sample(action, place, call) {
        const [{ unit, task }, answer] = [action, await usual.sample(action, place, call)];
        const overlooked =
          unit === 0 && task.role === "examine" && task.round === 0 && task.versions[0];
        return overlooked ? examined(overlooked, { hasUnshownFault: true }) : answer;
      },
    }),
  });
  await one.play(20 * minute);
  const read = readOverruling(one.run(), choice("1b", { at: one.time.now() }));
  assert(read?.ok === true, "the final pull request lists a decision");
  void one.engine().tell(one.started.run, read.value);
  await one.play(20 * minute);
  return one;
}

/** After an examiner who has searched deeply, one approval ends the vote. */
export async function searchedDeeply(): Promise<Stage> {
  const one = stage({
    plan: planOf(unit("u1")),
    config: { vote: defaultConfig.vote },
    agents: (usual) => ({
      ...usual,
      async sample(action, place, call) {
        const [{ task }, answer] = [action, await usual.sample(action, place, call)];
        const version = task.role === "examine" && task.versions[0];
        return version ? examined({ ...version, lines: 200 }, { isDeep: true }) : answer;
      },
    }),
  });
  await one.play(20 * minute);
  return one;
}

/** What starts the follow-up of a run whose only decision is overruled after the merge. */
export async function followUpPlay(): Promise<Play> {
  const terms = { follows: true, hearsTicks: true } as const;
  const play = { plan: planOf(unit("u1")), config: { vote: defaultConfig.vote }, terms };
  const first = stage({ ...play, troubles: { "Unit u1": "ambiguous" } });
  await first.play(20 * minute);
  const [read, { head }] = [followUpOf(first.run(), [90], choice("1b")), first.run().branch];
  const base = head && first.github.commits.get(head)?.tree;
  assert(read.ok && !!base, "the pull request lists a decision");
  return { ...play, base, terms: { ...terms, followsUp: announceFollowUp(read.value) } };
}

export async function followedUp(): Promise<Stage> {
  const one = stage(await followUpPlay());
  await one.play(20 * minute);
  return one;
}
