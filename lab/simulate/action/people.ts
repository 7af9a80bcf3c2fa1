// People on simulated issues: they label, approve, answer, stop and retry, with and without
// permission. They know a run as its saved journal shows it.
import { defaultLabels } from "../../../src/adapters/github/webhook/payload.ts";
import type { OpenQuestion } from "../../../src/core/brief/brief.ts";
import type { Sha } from "../../../src/core/kernel.ts";
import { mayStateBeWrong } from "../../../src/core/run/failed-action-retries.ts";
import { blockedUnits } from "../../../src/core/run/next.ts";
import { allQuestions, questionOf } from "../../../src/core/run/question.ts";
import { isOver, type Run } from "../../../src/core/run/state.ts";
import { passesEverywhere } from "../craft.ts";
import { undelivered } from "../delivery.ts";
import { hasEditors } from "../editors.ts";
import { startRewording } from "../empty-commits.ts";
import { approve, standsAt } from "../hub.ts";
import { disturbLine } from "../line.ts";
import type { Random } from "../random.ts";
import { startRequester } from "../requester.ts";
import { pushFix, reviewer } from "../reviewer.ts";
import type { Archive } from "./archive.ts";
import { people, type Command, type Issues, type Person } from "./issues.ts";
import { minute, second, type Scene, type Trigger } from "./scene.ts";

interface Around {
  readonly issues: Issues;
  readonly archive: Archive;
  readonly trigger: (trigger: Trigger) => void;
  readonly startCi: (head: Sha) => void;
  readonly crash: () => void;
}

/** The issue that somebody without write access labels. */
export const uninvited = 6;

export const repliesTo = ({ github }: Scene, { id }: Command): readonly string[] =>
  github.comments.flatMap(({ body }) => (body.includes(`<!-- quorum:answer ${id} `) ? body : []));

const isAnswered = (scene: Scene, command: Command): boolean =>
  command.reactions.has("+1") || repliesTo(scene, command).length > 0;

/** @returns a function that tells whether they have nothing more planned. */
export function startPeople(scene: Scene, around: Around): () => boolean {
  const { time } = scene;
  const { issues, trigger } = around;
  const chance = scene.chance.fork("people");
  let planned = 0;
  const after = (ms: number, act: () => Trigger): void => {
    planned += 1;
    time.at(time.now() + ms, () => {
      planned -= 1;
      trigger(act());
    });
  };
  for (const issue of scene.problems.keys()) {
    const [labelMs, label] = [
      chance.between(0, 3 * minute),
      chance.chance(0.5) ? "plan" : "auto",
    ] as const;
    after(labelMs, () => issues.label(issue, people.maintainer, defaultLabels[label]));
    const say = (ms: number, by: Person, words: string): void =>
      after(labelMs + ms, () => issues.command(issue, by, words));
    if (chance.chance(0.2)) say(chance.between(2 * second, 15 * second), people.maintainer, "stop");
    if (chance.chance(0.5)) say(chance.between(minute, 6 * minute), people.maintainer, "stop");
    for (const words of ["approve", "stop", "retry"]) {
      const by = chance.chance(0.5) ? people.stranger : people.triager;
      if (chance.chance(0.3)) say(chance.between(0, 10 * minute), by, words);
    }
    attend(scene, around, issue, chance.fork(`${issue}`));
  }
  if (chance.chance(0.3)) {
    const label = () => issues.label(uninvited, people.triager, defaultLabels.auto);
    after(chance.between(0, 5 * minute), label);
  }
  reviewPulls(scene, around, chance.fork("reviewer"));
  requestChanges(scene, around, chance.fork("requester"));
  disturbIssues(scene, around, chance.fork("line"));
  startRewording(scene, chance.fork("rewording"), around.startCi);
  return () => planned === 0;
}

/** Commands stand on the issue. After a review, the requester starts a job by hand. */
function requestChanges(scene: Scene, around: Around, chance: Random): void {
  const { issues, archive, trigger, startCi } = around;
  const { time, github, problems, weather } = scene;
  startRequester(scene, chance, {
    runs: () =>
      [...problems.keys(), ...github.issues.map(({ number }) => number)].flatMap(archive.on),
    command: ({ started }, { verb, text = "" }) =>
      trigger(issues.command(started.issue.number, people.maintainer, `${verb} ${text}`.trim())),
    rerunCi: startCi,
    reviewed: () =>
      time.at(time.now() + weather.lagMs, () => trigger({ name: "schedule", payload: {} })),
  });
}

/** The maintainer says nothing more on an issue until the last command there has its answer. */
function disturbIssues(scene: Scene, around: Around, chance: Random): void {
  const { issues, archive, trigger, crash } = around;
  const say = (issue: number, words: string): void =>
    trigger(issues.command(issue, people.maintainer, words));
  disturbLine(scene, chance, {
    on: archive.on,
    command({ started: { issue } }, verb) {
      const last = issues.commands.findLast((one) => one.issue === issue.number);
      if (!last || isAnswered(scene, last)) say(issue.number, verb);
    },
    drop: ({ started }, issue) => say(started.issue.number, `drop #${issue}`),
    choose: ({ started }) => say(started.issue.number, "choose 1b"),
    closed: (issue) => trigger(issues.closed(issue)),
    crash,
  });
}

/** The reviewer of final pull requests starts a job by hand after each step. */
function reviewPulls(scene: Scene, around: Around, chance: Random): void {
  const { issues, archive, trigger, startCi } = around;
  const act = reviewer(scene, chance, {
    pushed: startCi,
    request: ({ started }, text) =>
      trigger(issues.command(started.issue.number, people.maintainer, `fix ${text}`)),
  });
  const look = (): void => {
    const runs = [...scene.problems.keys()].flatMap((issue) => archive.on(issue).slice(0, 1));
    const hasAll = runs.length === scene.problems.size;
    if (hasAll && runs.every(isOver) && !hasEditors(scene.seed)) return;
    const start = (): void => trigger({ name: "schedule", payload: {} });
    // No event stands for the step, so the job must not come before reads show it.
    // An answer that Quorum reads after the merge starts a follow-up, which only editors expect.
    const awaitsReply = issues.commands.some(
      (one) => one.words.startsWith("choose 1:") && !isAnswered(scene, one),
    );
    if (hasAll && !awaitsReply && act(runs))
      scene.time.at(scene.time.now() + scene.weather.lagMs, start);
    scene.time.at(scene.time.now() + 10 * minute, look);
  };
  look();
}

/** A maintainer who does what the run asks for, and waits for the answer to each command. */
function attend(scene: Scene, around: Around, issue: number, chance: Random): void {
  const { time } = scene;
  const { issues, archive, trigger } = around;
  const look = (): void => {
    const [run] = archive.on(issue);
    // After a tick, a follow-up may come.
    if (run && isOver(run) && !hasEditors(scene.seed)) return;
    time.at(time.now() + chance.between(20 * second, 8 * minute), look);
    const last = issues.commands.findLast((one) => one.issue === issue && one.by.level === "write");
    if (!run || (last && !isAnswered(scene, last))) return;
    const family = [run, ...scene.github.issues.flatMap(({ number }) => archive.on(number))].filter(
      ({ started }) => started === run.started || started.parent?.run === run.started.run,
    );
    // A review starts no job, so the reviewer starts one by hand.
    if (family.some((one) => review(scene, one))) trigger({ name: "schedule", payload: {} });
    for (const one of family) fix(scene, around, one);
    for (const one of family) {
      const events = archive.events(one.started.run);
      for (const lost of undelivered(one, events, scene.github)) scene.flag(lost);
    }
    const words = wantedCommand(run, family);
    if (words !== null) trigger(issues.command(issue, people.maintainer, words));
  };
  look();
}

/** @param family the run and its child runs. */
export function wantedCommand(run: Run, family: readonly Run[]): string | null {
  // A run that a bug has halted asks for nothing else, not even for its children.
  if (run.phase.kind === "stopped" || mayStateBeWrong(run)) return "retry";
  if (run.phase.kind === "approval")
    return run.plan.units.length % 2 ? "approve 1: say right" : "approve";
  const live = family.filter((one) => !isOver(one));
  const [first, another] = allQuestions(run);
  // Among several questions, a run does not guess which one an answer is for.
  if (first && another) return `choose ${first.id} ${answerFor(first)}`;
  const asked = live.map(questionOf).find((one) => one !== null);
  if (asked) return `choose ${answerFor(asked)}`;
  const isBlocked = (one: Run) => one.phase.kind === "blocked" || blockedUnits(one).length > 0;
  return live.some(isBlocked) ? "retry" : null;
}

const answerFor = ({ question }: Pick<OpenQuestion, "question">): string =>
  question.options.length > 0 ? "A" : "as the issue says";

/** A person fixes what fails on the run branch where Quorum cannot, or re-runs a flaky check. */
function fix(scene: Scene, { startCi }: Around, { branch, phase, final }: Run): void {
  const { github } = scene;
  const tip = standsAt(github, branch.name);
  const tree = tip && github.commits.get(tip)?.tree;
  const isFailing = final.ci?.ci === "red" || final.problem !== undefined;
  if (phase.kind !== "blocked" || !isFailing || !tree) return;
  const isFlaky = passesEverywhere(tree) && github.ci.get(tip)?.green === false;
  if (isFlaky) github.ci.delete(tip);
  const head = isFlaky ? tip : !passesEverywhere(tree) && pushFix(scene, branch.name);
  if (head) startCi(head);
}

/** @returns whether a pull request waited for an approval, which it now has. */
function review({ github, time }: Scene, { units }: Run): boolean {
  const asking = units.filter(({ gatePosted }) => gatePosted?.conclusion === "action_required");
  const pull = github.pulls.find(
    ({ number, state, approvedBy }) =>
      state === "open" && approvedBy.length === 0 && asking.some((one) => one.pull === number),
  );
  if (pull) approve(pull, time.now());
  return pull !== undefined;
}
