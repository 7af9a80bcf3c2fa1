// People who tick boxes and reword a pull request, before and after its merge, and what must come
// of that.
import { hasBacklog } from "./backlog.ts";
import { runBranch } from "../../src/core/run/names.ts";
import { isOver, type Run } from "../../src/core/run/state.ts";
import { people, type Person } from "./action/issues.ts";
import { withoutBranches } from "./delivery.ts";
import { edit, pullRecord, wordingRules, wordsOf } from "./descriptions.ts";
import { chosenWord } from "./examining.ts";
import { standsAt, type Hub, type Pull } from "./hub.ts";
import type { Scene } from "./action/scene.ts";
import type { Problem } from "./plans.ts";
import { hasRequester } from "./requester.ts";
import { briefedPlan } from "./reviewer.ts";
import { violations } from "./violations.ts";

type Around = Pick<Scene, "seed" | "chance" | "time" | "github" | "count" | "base" | "verified">;

export const hasEditors = (seed: number): boolean => seed % 8 === 3;

export const wordingRuleOf = (seed: number) =>
  hasEditors(seed) ? wordingRules[seed % 3] : undefined;

/** Editors need a decision to overrule, and some requesters and backlogs get one. */
export const withDecision = (seed: number, problem: Problem): Problem =>
  hasEditors(seed) || (hasRequester(seed) && seed % 16 < 3) || (hasBacklog(seed) && seed % 32 < 16)
    ? { ...problem, troubles: { ...problem.troubles, "Unit u1": "ambiguous" } }
    : problem;

const box = /\[([ x])\](?= <!-- quorum:choose 1b)/u;
const [ownTitle, ownParagraph] = ["Say it by hand", "A person wrote this."];
/** Longer than a late webhook takes. */
const settleMs = 15 * 60_000;

const repliesIn = ({ comments }: Hub) =>
  comments.filter(({ body }) => body.includes("quorum:answer ticks:"));

/** The versions in which the maintainer ticked the box. */
const ticksIn = ({ pulls }: Hub) =>
  pulls.flatMap(({ versions = [] }) =>
    versions.filter(
      ({ by, body }, i) =>
        by?.id === people.maintainer.id && isTicked(body) && !isTicked(versions[i - 1]?.body ?? ""),
    ),
  );

const isTicked = (body: string): boolean => box.exec(body)?.[1] === "x";

/**
 * @param send delivers the payload of an edit.
 * @returns a function that tells whether they are done, and have their answer.
 */
export function startEditors(
  around: Around,
  runs: () => readonly Run[],
  send: (payload: object) => void,
): () => boolean {
  const { seed, time, github, count } = around;
  if (!hasEditors(seed)) return () => true;
  const chance = around.chance.fork("editors");
  const toggle = (pull: Pull, { id, login }: Person): void => {
    const [{ body: from }, sender] = [wordsOf(pull), { id, login }];
    edit(pull, time.now(), { by: sender, body: from.replace(box, isTicked(from) ? "[ ]" : "[x]") });
    send({
      action: "edited",
      sender,
      changes: { body: { from } },
      pull_request: pullRecord(github, pull),
    });
  };
  const deeds = {
    "person reworded"(pull: Pull) {
      const title = wordingRuleOf(seed)?.name !== "PR title" && { title: ownTitle };
      edit(pull, time.now(), {
        by: people.maintainer,
        ...title,
        body: `${ownParagraph}\n\n${wordsOf(pull).body}`,
      });
    },
    "stranger ticked": (pull: Pull) =>
      toggle(pull, chance.chance(0.5) ? people.stranger : people.triager),
    "person ticked"(pull: Pull) {
      if (isTicked(wordsOf(pull).body)) toggle(pull, people.maintainer);
      toggle(pull, people.maintainer);
    },
  };
  const order = ["person reworded", "stranger ticked", "person ticked", "stranger ticked"] as const;
  const left = order.filter(() => chance.chance(0.75));
  const pauseMsMax = chance.chance(0.5) ? 30_000 : 600_000;
  const isLate = chance.chance(0.3);
  let lastAt = 0;
  const look = (): void => {
    const pull = github.pulls.find((one) => one.base === "main" && box.test(wordsOf(one).body));
    if (!pull && runs().some(isOver)) left.length = 0;
    const deed = pull && (!isLate || pull.state === "merged") && left.shift();
    if (pull && deed) {
      count(deed);
      deeds[deed](pull);
      lastAt = time.now();
    }
    if (left.length > 0) time.at(time.now() + chance.between(2000, pauseMsMax), look);
  };
  look();
  return () =>
    left.length === 0 &&
    time.now() > lastAt + settleMs &&
    repliesIn(github).length >= ticksIn(github).length;
}

const isBranchOf = ({ started }: Run, branch: string): boolean =>
  branch.startsWith(runBranch(started));

/** A follow-up is judged apart, as a run of one unit. */
export const withoutFollowUps = (hub: Hub, runs: readonly Run[]): Hub =>
  withoutBranches(hub, (branch) =>
    runs.some((one) => one.started.followsUp && isBranchOf(one, branch)),
  );

/** @param runs of the issue. @returns one sentence per violation. */
export function misedited(
  { seed, github, base, verified }: Around,
  runs: readonly Run[],
): string[] {
  const rule = wordingRuleOf(seed);
  if (!rule) return [];
  const [ticks, replies] = [ticksIn(github).length, repliesIn(github)];
  const rounds = runs.flatMap((run) => run.remarks?.rounds ?? []);
  const answers = rounds.flatMap((one) => one.remarks).filter((one) => one.answers);
  const main = standsAt(github, "main");
  const isChosen = [...((main && github.commits.get(main)?.tree.values()) || [])].some(
    ({ content }) => content === chosenWord,
  );
  const isRefused =
    replies.some(({ body }) => body.includes("Nothing was done")) ||
    rounds.some(({ outcome, replied = 0 }) => outcome?.kind === "declined" && replied > 0);
  const isLost = (text: string) =>
    github.pulls.some(({ versions = [] }) => {
      const times = versions.map(({ title, body }) => `${title} ${body}`.split(text).length - 1);
      return times.includes(1) && times.at(-1) !== 1;
    });
  const faults = {
    "a tick took effect without permission":
      answers.some(({ by }) => by !== people.maintainer.login) ||
      (ticks === 0 && (isChosen || runs.length > 1)),
    "a tick was carried out twice": answers.length > 1,
    "a tick is missing in the base branch": ticks > 0 && !isRefused && !isChosen,
    [`${ticks} ticks got ${replies.length} replies`]: ticks !== replies.length,
    "a person's wording was lost or doubled": [ownTitle, ownParagraph].some(isLost),
    [`Quorum merged although "${rule.name}" failed`]: github.history.some(
      (one) =>
        one.kind === "merge" &&
        !rule.isMet(wordsOf(github.pulls.find(({ number }) => number === one.number))),
    ),
  };
  const ofFollowUps = runs.flatMap((run) => {
    if (!run.started.followsUp) return [];
    const own = withoutBranches(github, (branch) => branch !== "main" && !isBranchOf(run, branch));
    const expected = {
      issue: 7,
      plan: briefedPlan(run),
      base,
      finished: run.phase.kind === "done",
      single: true,
    };
    return violations(own, [expected], verified, "whole").map((one) => `follow-up: ${one}`);
  });
  return [...Object.entries(faults).flatMap(([what, is]) => (is ? what : [])), ...ofFollowUps];
}
