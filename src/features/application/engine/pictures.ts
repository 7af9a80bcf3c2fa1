// Takes a pull request's pictures: the agents' scene is played again in fresh sandboxes, on the
// base and on exactly the tree that is described.
import {
  imageOf,
  pairsMax,
  sceneHarness,
  sortPictures,
  tooManyPairs,
  type LeftOutPicture,
  type PicturePair,
} from "../../../core/comparison/scene.ts";
import type { Pictures } from "../../../core/editor/model/description.ts";
import { mergedBaseOf } from "../../../core/pull-request/state.ts";
import type { ActionOf } from "../../../core/run/action.ts";
import type { Tree } from "../../../core/tree.ts";
import type { ActionContext } from "../../../engine/actions/context.ts";
import { runProbe } from "../../../engine/agents/examining/run-probes.ts";
import { ifLasting } from "../../../engine/ports.ts";
import { redact } from "../../../engine/secrets.ts";
import { allEnded } from "../../../engine/verification/sandbox.ts";
import { scopeOf } from "../../../core/editor/run.ts";
import { endOf } from "../../setup-agent/prompts.ts";
import { picturedScenesIn } from "../report.ts";
import { showsPictures } from "../run.ts";

/** Undefined where none are wanted. Throws OutsideError if trying again may help. */
export async function takePictures(
  { unit, work }: ActionOf<"describe">,
  tree: Tree,
  { run, trees, sandbox, github, ports }: ActionContext,
): Promise<Pictures | undefined> {
  const scripts = picturedScenesIn(run, scopeOf(run, unit));
  if (scripts.length === 0 || !showsPictures(run) || !github.keepPictures) return undefined;
  const base = await trees.at(run, mergedBaseOf(run) ?? run.started.base.head);
  async function play(script: string, room: number, time: number) {
    const on = (one: Tree) =>
      runProbe({ harness: sceneHarness, script }, { tree: one, sandbox }, time);
    const [today, changed] = await allEnded([on(base), on(tree)]);
    return { ...sortPictures(today.shots, changed.shots, room), noise: changed.noise };
  }
  async function playAll() {
    const [pairs, leftOut]: [PicturePair[], LeftOutPicture[]] = [[], []];
    for (const script of scripts) {
      const room = pairsMax - pairs.length;
      if (room === 0) return { pairs, leftOut: [...leftOut, { says: "", because: tooManyPairs }] };
      // On a busy machine, a step may miss its time once.
      const first = await play(script, room, 1);
      const last = first.pairs[0] ? first : await play(script, room, 2);
      pairs.push(...last.pairs);
      leftOut.push(...last.leftOut.map(({ says, because }) => ({ says, because })));
      if (last.pairs.length + last.leftOut.length > 0) continue;
      const end = endOf(last.noise, 300).trim();
      leftOut.push({ says: "", because: `the scene ends before its pictures${end && `: ${end}`}` });
    }
    return { pairs, leftOut };
  }
  async function take(): Promise<Pictures> {
    const { pairs, leftOut } = await playAll();
    const told = leftOut[0] && {
      leftOut: leftOut.map(({ says, because }) => ({ says, because: redact(because) })),
    };
    if (!pairs[0]) return { pairs: [], ...told };
    const images = pairs.flatMap(({ before, after }, i) => [
      ...(before ? [imageOf(before, `${i + 1}-before.jpg`)] : []),
      imageOf(after, `${i + 1}-after.jpg`),
    ]);
    await ports.journal.flush();
    const kept = await github.keepPictures?.(`${run.started.issue.number}/${work}`, images);
    const addressOf = (name: string) => kept?.[images.findIndex((one) => one.name === name)];
    return {
      pairs: pairs.flatMap(({ after: { label: says, isPhone } }, i) => {
        const [before, after] = ["before", "after"].map((it) => addressOf(`${i + 1}-${it}.jpg`));
        return after ? { says, ...(before && { before }), after, isPhone } : [];
      }),
      ...told,
    };
  }
  return take().catch(ifLasting(({ message }) => ({ pairs: [], because: message })));
}
