// The editor's descriptions. Each names the code that its writer saw, so that a stale one shows.
import { digest, type Sha } from "../../src/core/kernel.ts";
import { factsIn } from "../../src/core/report/review-notes.ts";
import type { Event } from "../../src/core/run/event.ts";
import type { Tree } from "../../src/core/tree.ts";
import type { Agents } from "../../src/engine/agents/agents.ts";
import { askReader } from "../../src/engine/agents/reader.ts";
import { OutsideError } from "../../src/engine/ports.ts";
import { describerTaskFor } from "../../src/engine/editor/describe.ts";
import type { Fact } from "../../src/core/editor/model/description.ts";
import { scopeOf } from "../../src/core/editor/run.ts";
import { rewordedCommits } from "./empty-commits.ts";
import { ancestry, type Hub } from "./hub.ts";
import { random } from "./random.ts";

/** In every other world, the authors of the first file state a limit, which people must be told. */
export const limitation = "Only English words are known.";
const limitedFile = "u1/s1.txt";

const opening = "The code is now version";

export const hasDescription = (text = ""): boolean => text.includes(opening);

/** The sentence that is true of this tree's code, and of no other. */
function sentenceAbout(tree: Tree): string {
  const code = [...tree].filter(([path]) => /^\w+\/s\d\.txt$/u.test(path));
  const words = code.map(([path, { content }]) => `${path} ${String(content)}`).toSorted();
  return `${opening} ${digest(words.join()).slice(0, 8)}.`;
}

const manners = [
  "tells all facts",
  "tells all facts",
  "tells a fact when reminded",
  "leaves a fact out",
  "writes no description",
  "is refused a description",
] as const;

type Manner = (typeof manners)[number];

function describerReply(tree: Tree, facts: readonly Fact[], manner: Manner, turn: number): string {
  if (manner === "writes no description") return "The patch is fine.";
  const tells = manner === "tells all facts" || (manner !== "leaves a fact out" && turn > 0);
  const told = facts.flatMap(({ kind, says }, at) =>
    tells && kind === "limit" ? `${says} [F${at + 1}]` : [],
  );
  return `ANSWER\n<overview>\n${[sentenceAbout(tree), ...told].join("\n\n")}\n</overview>`;
}

/** The same agents with the real writer of descriptions, whose model's words are replaced. */
export const withDescriber = (
  agents: Agents,
  world: { readonly seed: number; count(kind: string): void },
  sleep: (ms: number) => Promise<void>,
): Agents => ({
  ...agents,
  async sample(action, place, call) {
    const answer = await agents.sample(action, place, call);
    if (answer.kind !== "code" || world.seed % 2 === 0) return answer;
    const isLimited = answer.edits.some(({ path }) => path === limitedFile);
    return isLimited ? { ...answer, limitations: [limitation] } : answer;
  },
  describe(action, place, call) {
    const { run, tree } = place;
    const chance = random(`${world.seed}/${run.started.run}/${action.work}`);
    const manner = manners[chance.between(0, manners.length - 1)] ?? "tells all facts";
    const facts = factsIn(run, scopeOf(run, action.unit));
    const read = () => Promise.reject(new Error("A bug in the simulation: a look-up"));
    return askReader(describerTaskFor(action, place), { ...place, read }, async (prompt) => {
      world.count(`editor ${manner}`);
      if (manner === "is refused a description")
        throw new OutsideError("simulated: 403", { outcome: "none", lasting: true });
      // Other things happen to the pull request meanwhile.
      await sleep(chance.between(0, 20_000));
      // The Action's model knows a run by the beginning of the prompt.
      const reply = await call({ ...prompt, user: `${run.started.run} ${prompt.user}` });
      return { ...reply, text: describerReply(tree, facts, manner, prompt.turns?.length ?? 0) };
    });
  },
});

/** Whether a person's commit has changed the code that leads to this one. */
const hasManualCode = (hub: Hub, head: Sha): boolean =>
  ancestry(hub, head).some(({ sha, by, tree, parents }) => {
    const before = by === "person" && parents.length === 1 && hub.commits.get(parents[0] ?? head);
    const isChanged = before && sentenceAbout(before.tree) !== sentenceAbout(tree);
    return isChanged && !rewordedCommits(hub).includes(sha);
  });

/** What is wrong with the text of a pull request at this head; null if nothing is. */
export function misdescribed(text: string, hub: Hub, head: Sha, events: readonly Event[]) {
  const [last, commit] = [
    events.findLast((one) => one.kind === "described"),
    hub.commits.get(head),
  ];
  // The editor describes the agents' work. People's commits are listed beside its text.
  if (!commit || hasManualCode(hub, head)) return null;
  if (!last) return "that the editor was never asked to describe";
  // Where the editor has failed after a correction, the earlier text stays, and names its commit.
  const [, named] = /This describes commit (\w+)/u.exec(text) ?? [];
  const described = named
    ? [...hub.commits.values()].filter(({ sha }) => sha.startsWith(named))
    : [commit];
  if (hasDescription(text))
    return described.some(({ tree }) => text.includes(sentenceAbout(tree)))
      ? null
      : `with the description of other work${named ? " than the commit that it names" : ""}`;
  return last.description.parts.length > 0 ? "without the editor's description" : null;
}
