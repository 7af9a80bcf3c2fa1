// Takes a pull request's pictures: the agents' scene is played again in fresh sandboxes, on the
// base and on exactly the tree that is described.
import { imageOf, pairsOf, sceneHarness } from "../../../core/comparison/scene.ts";
import { mergedBaseOf } from "../../../core/pull-request/state.ts";
import type { ActionOf } from "../../../core/run/action.ts";
import type { Tree } from "../../../core/tree.ts";
import type { ActionContext } from "../../../engine/actions/context.ts";
import { runProbe } from "../../../engine/agents/examining/run-probes.ts";
import { ifLasting } from "../../../engine/ports.ts";
import { allEnded } from "../../../engine/verification/sandbox.ts";
import { scopeOf } from "../../editor/run.ts";
import type { Pictures } from "../model.ts";
import { picturedSceneIn } from "../report.ts";
import { showsPictures } from "../run.ts";

/** Undefined where none are wanted. Throws OutsideError if trying again may help. */
export async function takePictures(
  { unit, work }: ActionOf<"describe">,
  tree: Tree,
  { run, trees, sandbox, github, ports }: ActionContext,
): Promise<Pictures | undefined> {
  const script = picturedSceneIn(run, scopeOf(run, unit)) ?? "";
  if (script === "" || !showsPictures(run) || !github.keepPictures) return undefined;
  const base = await trees.at(run, mergedBaseOf(run) ?? run.started.base.head);
  async function play(time: number) {
    const shotsOn = async (one: Tree) =>
      (await runProbe({ harness: sceneHarness, script }, { tree: one, sandbox }, time)).shots;
    return pairsOf(...(await allEnded([shotsOn(base), shotsOn(tree)])));
  }
  async function take(): Promise<Pictures> {
    // On a busy machine, a step may miss its time once.
    const first = await play(1);
    const pairs = first[0] ? first : await play(2);
    if (!pairs[0])
      return { pairs: [], because: "The agents' scene shows no change on this commit" };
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
    };
  }
  return take().catch(ifLasting(({ message }) => ({ pairs: [], because: message })));
}
