// Patches that are too large for one commit, the editor's replies, and what a series promises.
import { assert, type Sha } from "../../src/core/kernel.ts";
import type { Edit } from "../../src/core/patch/edit.ts";
import type { Event } from "../../src/core/run/event.ts";
import { parsePath, textAt, type Path, type Tree } from "../../src/core/tree.ts";
import type { Sandbox } from "../../src/core/verify/sandbox-port.ts";
import type { Agents } from "../../src/engine/agents/agents.ts";
import { askReader } from "../../src/engine/agents/reader.ts";
import { OutsideError } from "../../src/engine/ports.ts";
import { treeDigest } from "../../src/engine/tree/digest.ts";
import { editorTaskFor } from "../../src/engine/editor/editor.ts";
import type { NumberedPatch } from "../../src/core/editor/model/numbered-patch.ts";
import type { Hub } from "./hub.ts";
import { random } from "./random.ts";

/** In every eleventh world, about half of the units bring three long appendices to their file. */
const hasLargePatches = (seed: number): boolean => seed % 11 === 0;

const appendixLines = 140;
const appendixText = "right\n".repeat(appendixLines);
const appendixEnd = /\.appendix\d$/u;

const appendicesOf = (file: string): readonly Path[] =>
  [1, 2, 3].flatMap((n) => parsePath(`${file}.appendix${n}`) ?? []);

/** The files that lack some of their appendices, as after each commit of a series but the last. */
function unfinishedIn(tree: Tree): readonly string[] {
  const appendices = [...tree.keys()].filter((path) => appendixEnd.test(path));
  const files = new Set(appendices.map((path) => path.replace(appendixEnd, "")));
  return [...files].filter((file) =>
    appendicesOf(file).some((path) => textAt(tree, path) !== appendixText),
  );
}

export const isStep = (tree: Tree): boolean => unfinishedIn(tree).length > 0;

/** Digests of the trees that the sandbox passed. */
export interface PassedTrees {
  readonly verified: Set<string>;
  /** A step of a series is kept apart, because it must never count as verified. */
  readonly testedSteps: Set<string>;
}

export function notePassed({ verified, testedSteps }: PassedTrees, tree: Tree): void {
  (isStep(tree) ? testedSteps : verified).add(treeDigest(tree));
}

/** The same sandbox, in which a second appendix fails without the first. */
export const withFailingSteps = (inner: Sandbox): Sandbox => ({
  run(job) {
    for (const [first, second] of unfinishedIn(job.tree).map(appendicesOf)) {
      if (!first || !second || job.tree.has(first) || !job.tree.has(second)) continue;
      const tree = new Map(job.tree).set(second, { mode: "100644", content: "wrong" });
      return inner.run({ ...job, tree });
    }
    return inner.run(job);
  },
});

interface World {
  readonly seed: number;
  count(kind: string): void;
}

/** The same agents with large patches, and the real editor, whose model's words are replaced. */
export function withLargePatches(
  agents: Agents,
  world: World,
  sleep: (ms: number) => Promise<void>,
): Agents {
  if (!hasLargePatches(world.seed)) return agents;
  return {
    ...agents,
    async sample(action, place, call) {
      const answer = await agents.sample(action, place, call);
      if (answer.kind !== "code") return answer;
      const own = answer.edits.filter(({ path }) => !appendixEnd.test(path));
      const added = own
        .filter(({ path }) => isLarge(world.seed, path))
        .flatMap(({ path }) => appendicesOf(path))
        .filter((path) => !place.tree.has(path))
        .map((path): Edit => ({ kind: "create", path, text: appendixText }));
      const lines = own.length + added.length * appendixLines;
      return { ...answer, edits: [...own, ...added], lines };
    },
    edit(editing, place, call) {
      const { run } = place.run.started;
      const chance = random(`${world.seed}/${run}/${editing.unit}`);
      const manner = manners[chance.between(0, manners.length - 1)] ?? "orders well";
      const read = () => Promise.reject(new Error("A bug in the simulation: a look-up"));
      return askReader(editorTaskFor(editing, place), { ...place, read }, async (prompt) => {
        world.count(`editor ${manner}`);
        if (manner === "is refused")
          throw new OutsideError("simulated: 403", { outcome: "none", lasting: true });
        // Meanwhile other units are merged, so that the base of the series moves.
        await sleep(chance.between(0, 40_000));
        // The Action's model knows a run by the beginning of the prompt.
        const reply = await call({ ...prompt, user: `${run} ${prompt.user}` });
        return { ...reply, text: editorReply(editing.patch, manner, prompt.turns?.length ?? 0) };
      });
    },
  };
}

const isLarge = (seed: number, path: string): boolean =>
  /^\w+\/s1\.txt$/u.test(path) && random(`${seed}/${path}`).chance(0.5);

const manners = [
  "orders well",
  "has a failing step",
  "corrects its steps",
  "keeps failing steps",
  "gives no answer",
  "is refused",
] as const;

type Manner = (typeof manners)[number];

/** The first commit begins an appendix and the last ends one, so that `isStep` knows each step. */
function editorReply(patch: NumberedPatch, manner: Manner, turn: number): string {
  if (manner === "gives no answer") return "The patch is fine.";
  const [one, two, three] = patch.filter(({ path }) => appendixEnd.test(path));
  assert(one !== undefined && two !== undefined && three !== undefined, "a patch is not large");
  const [first, second] = [`${one.first}-${one.last}`, `${two.first}-${two.last}`];
  const begun = `${three.first}-${three.first + appendixLines / 2}`;
  const allFail =
    manner === "keeps failing steps" || (manner === "corrects its steps" && turn === 0);
  const usual = manner === "has a failing step" ? [second, first] : [first, `${second}, ${begun}`];
  const commits = [...(allFail ? [second, begun] : usual), `${three.last}`].map(
    (lines, n) => `commit: Write part ${n + 1}\nwhy: It was missing.\nlines: ${lines}`,
  );
  return ["ANSWER", ...commits].join("\n");
}

/** The trees of the steps that lead to a commit. */
function stepsBefore({ commits }: Hub, head: Sha): readonly Tree[] {
  const steps: Tree[] = [];
  const parentOf = (sha: Sha) => commits.get(commits.get(sha)?.parents[0] ?? sha);
  for (let one = parentOf(head); one && isStep(one.tree); one = parentOf(one.sha))
    steps.push(one.tree);
  return steps;
}

/** A branch gets at most one series, whose steps have passed and whose last tree is verified. */
export function seriesViolations(hub: Hub, world: PassedTrees & Pick<World, "count">) {
  const found: string[] = [];
  const [heads, branches] = [new Set<Sha>(), new Set<string>()];
  for (const move of hub.history) {
    // A merge may move another branch to the same commit.
    if (move.kind !== "ref" || move.by !== "quorum" || heads.has(move.to)) continue;
    const { branch, to } = move;
    heads.add(to);
    const [tree = new Map(), steps] = [hub.commits.get(to)?.tree, stepsBefore(hub, to)];
    if (steps.length === 0 && !isStep(tree)) continue;
    world.count("series pushed");
    if (branches.has(branch)) found.push(`${branch} got a series twice`);
    branches.add(branch);
    if (!world.verified.has(treeDigest(tree)))
      found.push(`the series on ${branch} does not end in a verified tree`);
    if (steps.some((step) => !world.testedSteps.has(treeDigest(step))))
      found.push(`the series on ${branch} has a commit that did not pass its tests`);
  }
  return found;
}

/** A unit's first push of a large patch is the series that the editor has made for it. */
export function lostSeries(events: readonly Event[], hub: Hub): readonly string[] {
  // An issue of a backlog is one commit.
  if (events[0]?.kind === "started" && events[0].parent?.isBacklog) return [];
  return events.flatMap((push, at) => {
    if (push.kind !== "pushed") return [];
    const own = events.slice(0, at).filter((one) => "unit" in one && one.unit === push.unit);
    if (own.some(({ kind }) => kind === "pushed" || kind === "manualCommitsRead")) return [];
    const series = own.findLast((one) => one.kind === "commitsOrdered")?.series;
    const [before, after] = [push.onto, push.head].map((sha) => hub.commits.get(sha)?.tree);
    const isLarge = [...(after?.keys() ?? [])].some(
      (path) => appendixEnd.test(path) && !before?.has(path),
    );
    if (!isLarge || !own.some(({ kind }) => kind === "decided")) return [];
    if (series?.onto !== push.onto) return `unit ${push.unit} was pushed without the editor`;
    const [planned, pushed] = [series.commits.length || 1, stepsBefore(hub, push.head).length + 1];
    return planned === pushed ? [] : `unit ${push.unit} got ${pushed} of its ${planned} commits`;
  });
}
