// The assembly line: agents and people who disturb work that others are built on, and its checks.
import { judgeTask } from "../../src/core/prompts/prompt.ts";
import { readRanking } from "../../src/core/decisions/model/ranking.ts";
import { awaitedBy } from "../../src/core/assembly-line/waiting.ts";
import { memoizeWeakly, ok } from "../../src/core/kernel.ts";
import { keyOf } from "../../src/core/run/action.ts";
import type { Event } from "../../src/core/run/event.ts";
import { evolve } from "../../src/core/run/evolve.ts";
import { isOver, type Run } from "../../src/core/run/state.ts";
import type { Tree } from "../../src/core/tree.ts";
import type { Agents, Workplace } from "../../src/engine/agents/agents.ts";
import { overtakenParts } from "../../src/features/backlog/run/parts.ts";
import { hasBacklog } from "./backlog.ts";
import { patchOf } from "./examining.ts";
import type { Hub } from "./hub.ts";
import { random, type Random } from "./random.ts";
import type { Schedule } from "./schedule.ts";

const [second, minute] = [1000, 60_000];
const underWayMax = 4;

/** The worlds with a backlog, and half as many with an ordinary plan. */
const hasBusyLine = (seed: number): boolean => hasBacklog(seed) || seed % 16 === 11;

/** Each unit of a problem has a folder, which is also in its title. */
const foldersIn = (tree: Tree | undefined): readonly string[] => [
  ...new Set([...(tree?.keys() ?? [])].flatMap((path) => /^u\d+(?=\/)/u.exec(path)?.[0] ?? [])),
];

const folderOf = (title = ""): string => title.replace("Unit ", "");

const mergesIn = ({ history }: Hub) => history.filter((one) => one.kind === "merge");

/** The folders that an agent finds, and that no merge on GitHub has brought yet. */
function unmergedIn({ tree }: Workplace, own: readonly string[], hub: Hub): readonly string[] {
  const merged = mergesIn(hub).flatMap(({ commit }) => foldersIn(hub.commits.get(commit)?.tree));
  return foldersIn(tree).filter((one) => !merged.includes(one) && !own.includes(one));
}

interface World {
  readonly seed: number;
  readonly github: Hub;
  flag(what: string): void;
}

/**
 * The same agents, whose examiners take their time. Some add a note on their unit, which the
 * solvers that are built on it write too, unless they find it.
 */
export function withBusyLine(
  agents: Agents,
  world: World,
  sleep: (ms: number) => Promise<void>,
): Agents {
  const chanceOf = (what: string) => random(`${world.seed}/line/${what}`);
  return {
    ...agents,
    async sample(action, place, call) {
      const [{ task, unit }, { run, tree }] = [action, place];
      const files = run.plan.units[unit ?? -1]?.files ?? [];
      const own = files.map((path) => path.split("/")[0] ?? "");
      const below = run.final.ready ? [] : unmergedIn(place, own, world.github);
      if (below.length >= underWayMax)
        world.flag(`an agent of ${run.started.run} worked on ${below.length} unmerged patches`);
      if (!hasBusyLine(world.seed)) return agents.sample(action, place, call);
      if (task.role === "examine")
        await sleep(chanceOf(run.started.run + keyOf(action)).between(0, 40 * second));
      const answer = await agents.sample(action, place, call);
      if (answer.kind !== "code" || unit === null) return answer;
      const isFirstExaminer = task.role === "examine" && task.purpose === "compare";
      const noted = task.role === "code" ? below : isFirstExaminer ? own.slice(0, 1) : [];
      const notes = noted
        .filter((folder) => chanceOf(folder).chance(0.5))
        .map((folder) => `notes/${folder}.txt`)
        .filter((note) => answer.edits.every(({ path }) => path !== note));
      const edits = [...answer.edits, ...patchOf(notes, "right").edits].filter(
        ({ path }) => !path.startsWith("notes/") || !tree.has(path),
      );
      return { ...answer, edits };
    },
    rank: raiseDecision(1),
    async findNeeds(unit, { run }) {
      const issueAt = (i: number): number => run.plan.units[i]?.issue ?? 0;
      const overtaken = overtakenParts(run, unit).map(issueAt);
      return ok(overtaken.filter((one) => chanceOf(`${issueAt(unit)}/${one}`).chance(0.5)));
    },
  };
}

/** An agent who pays for one call, and chooses the decision with this number. */
export const raiseDecision =
  (number: number): NonNullable<Agents["rank"]> =>
  async ({ decisions }, { run, tree }, call) => {
    const about = { task: judgeTask, unit: null, part: null, tree };
    const user = `${run.started.run} ${decisions[0]?.says ?? ""}`;
    await call({ about, system: "rank", user, outputTokensMax: 10 });
    return ok(readRanking(`open: ${number}`, decisions));
  };

/** What the App's world and the Action's do in ways of their own. */
interface Channels {
  /** The runs on one issue, newest first. */
  on(issue: number): readonly Run[];
  command(run: Run, verb: "stop" | "retry"): void;
  drop(backlog: Run, issue: number): void;
  /** Overrules its first decision. Absent where another simulated person does that. */
  choose?(backlog: Run): void;
  closed(issue: number): void;
  crash(): void;
}

/** The unmerged units on which others are built. */
const foundationsIn = (run: Run): readonly number[] => [
  ...new Set(run.active.flatMap((i) => (run.units[i]?.omission ? [] : awaitedBy(run, i)))),
];

const lineLengthIn = (run: Run): number =>
  1 + Math.max(0, ...run.active.map((i) => awaitedBy(run, i).length));

interface Around extends Pick<World, "seed" | "github"> {
  readonly time: Schedule;
}

/** A maintainer who stops, edits, drops or closes up to four issues that others are built on. */
export function disturbLine(around: Around, chance: Random, channels: Channels): void {
  const { seed, github, time } = around;
  let [left, mayRemove, mayChoose] = [hasBacklog(seed) ? chance.between(2, 4) : 0, true, true];
  function retryLater(issue: number): void {
    time.at(time.now() + chance.between(minute, 30 * minute), () => {
      const [run] = channels.on(issue);
      if (run && isOver(run)) return;
      if (run?.phase.kind === "stopped" && !run.phase.closing) channels.command(run, "retry");
      retryLater(issue);
    });
  }
  function disturb(backlog: Run, i: number): void {
    const issue = github.issues.find(({ number }) => number === backlog.plan.units[i]?.issue);
    const [child] = issue ? channels.on(issue.number) : [];
    if (!issue?.part || !child || issue.part.isCalledOff) return;
    left -= 1;
    const deed = chance.between(0, mayRemove ? 5 : 3);
    if (deed === 0) {
      issue.body += " Say it in one word, and end it without a full stop.";
      issue.part.editedAt = time.now();
    } else if (deed <= 3) {
      channels.command(child, "stop");
      retryLater(issue.number);
    } else {
      [mayRemove, issue.part.isCalledOff] = [false, true];
      if (deed === 4) return channels.drop(backlog, issue.number);
      issue.part.closedAt = time.now();
      channels.closed(issue.number);
    }
  }
  function look(): void {
    const [run] = channels.on(7);
    if (run && (isOver(run) || run.final.ready)) return;
    time.at(time.now() + chance.between(5 * second, minute), look);
    if (run?.phase.kind !== "units") return;
    if (lineLengthIn(run) >= 3 && chance.chance(0.2)) channels.crash();
    if (mayChoose && run.final.raised) {
      mayChoose = false;
      channels.choose?.(run);
    }
    const below = foundationsIn(run);
    const i = below[chance.between(0, Math.max(0, below.length - 1))];
    if (i !== undefined && left > 0 && chance.chance(0.4)) disturb(run, i);
  }
  if (hasBusyLine(seed)) look();
}

/** An issue's files are merged only by its own pull request, and after those that it needs. */
function mergedOutOfTurn(hub: Hub, backlog: Run | undefined): readonly string[] {
  const parts = hub.issues.flatMap(({ number, part }) => (part ? { number, ...part } : []));
  const merged = new Set<number>();
  return mergesIn(hub).flatMap(({ number, commit }) => {
    const { branch = "", base = "" } = hub.pulls.find((one) => one.number === number) ?? {};
    const own = parts.find((one) => branch.startsWith(`quorum/${one.number}-`));
    if (!own || !base.startsWith(`quorum/${own.parent}-`)) return [];
    merged.add(own.number);
    const folders = foldersIn(hub.commits.get(commit)?.tree);
    const unmerged = parts.filter((one) => !merged.has(one.number));
    const i = backlog?.plan.units.findIndex(({ issue }) => issue === own.number) ?? -1;
    return [
      ...(backlog?.units[i]?.omission ? [`#${own.number} was left out, and merged`] : []),
      ...unmerged
        .filter((one) => own.needs.includes(one.number))
        .map((one) => `#${own.number} was merged before #${one.number}, which it needs`),
      ...unmerged
        .filter(({ title }) => folders.includes(folderOf(title)))
        .map((one) => `#${own.number} was merged with files of #${one.number}`),
    ];
  });
}

/**
 * Work that began ahead gets solvers again only after a failure of its own: an election without a
 * winner, a corrector's turn, or a push. What happens to the work below it is no reason.
 * @param events of all runs of one issue, oldest first.
 */
function solvedTwice(events: readonly Event[]): readonly string[] {
  const found = new Set<string>();
  /** By unit: the election that has its solution, or null while it has none. */
  const ahead = new Map<number, string | null>();
  let run = "";
  for (const event of events) {
    if (event.kind === "started") {
      run = event.run;
      if (event.ahead && !ahead.has(0)) ahead.set(0, null);
    } else if (event.kind === "begunAhead") ahead.set(event.unit, null);
    else if (event.kind === "pushed" || event.kind === "finalPushed") ahead.delete(event.unit ?? 0);
    else if (event.kind === "decided" && event.of === "code" && event.outcome.kind !== "elected")
      ahead.delete(event.unit);
    else if (event.kind === "answered" && event.unit !== null && ahead.has(event.unit)) {
      const [unit, sample, election] = [event.unit, event.sample, `${run}/${event.attempt}`];
      const first = ahead.get(unit);
      if (!first && sample.answer.kind === "code") ahead.set(unit, election);
      if (!first || first === election) continue;
      if (sample.role === "code") found.add(`unit ${unit} of ${run} was solved again`);
      else ahead.delete(unit);
    }
  }
  return [...found];
}

/** @param runs all of the world, the newest of an issue first. */
export function lineViolations(
  hub: Hub,
  runs: readonly Run[],
  eventsOf: (run: Run) => readonly Event[],
): readonly string[] {
  const backlog = runs.find(({ started }) => started.backlog);
  const byIssue = Map.groupBy(runs.toReversed(), ({ started }) => started.issue.number);
  return [
    ...mergedOutOfTurn(hub, backlog),
    ...[...byIssue.values()].flatMap((own) => solvedTwice(own.flatMap(eventsOf))),
  ];
}

interface Step {
  readonly event: Event;
  readonly before: Run;
  readonly after: Run;
}

/** The events of runs in which work begins ahead, with the states around each. */
const stepsOf = memoizeWeakly((journals: readonly (readonly Event[])[]): readonly Step[] =>
  journals
    .filter((events) => events.some(({ kind }) => kind === "begunAhead"))
    .flatMap((events) => {
      let before: Run | null = null;
      return events.flatMap((event) => {
        const after = evolve(before, event);
        const step = before ? [{ event, before, after }] : [];
        before = after;
        return step;
      });
    }),
);

interface LineHistory {
  readonly hub: Hub;
  readonly journals: readonly (readonly Event[])[];
  /** When a process was killed. */
  readonly crashedAt: readonly number[];
}

const stepsWhere =
  (holds: (step: Step) => unknown) =>
  ({ journals }: LineHistory) =>
    stepsOf(journals).filter(holds);

const isDuring = ({ before, event }: Step, at = 0): boolean => before.at <= at && at < event.at;

const endsFoundation = ({ before, after }: Step): boolean =>
  foundationsIn(before).some((i) => after.units[i]?.omission && !before.units[i]?.omission);

export const lineSituations = {
  "an issue began on an unmerged one": stepsWhere(
    ({ event, after }) => event.kind === "begunAhead" && after.started.backlog,
  ),
  "a unit began on an unmerged one": stepsWhere(
    ({ event, after }) => event.kind === "begunAhead" && !after.started.backlog,
  ),
  "four were under way": stepsWhere(
    ({ before, after }) => lineLengthIn(after) === 4 && lineLengthIn(before) < 4,
  ),
  "newer code was merged forward": ({ journals }) =>
    journals.flat().filter((one) => one.kind === "mergedForward" && one.stack),
  "work conflicted with a correction": ({ journals }) =>
    journals
      .flat()
      .filter((one) => one.kind === "verified" && /notes\/.* exists/u.test(one.because)),
  "an issue overtook the one that it was built on": stepsWhere(
    ({ event, before, after }) =>
      event.kind === "needsFound" &&
      awaitedBy(after, event.unit).length < awaitedBy(before, event.unit).length,
  ),
  "an issue waited for the halted one that it was built on": stepsWhere(
    ({ event, after }) =>
      event.kind === "needsFound" && event.needs[0] && awaitedBy(after, event.unit).length > 0,
  ),
  "an issue was dropped under another": stepsWhere(
    (step) => step.event.kind === "planEdited" && endsFoundation(step),
  ),
  "an issue was closed under another": stepsWhere(
    (step) => step.event.kind === "partOmitted" && endsFoundation(step),
  ),
  "an issue was edited under another": ({ hub }) =>
    hub.issues.flatMap(({ part }) => part?.editedAt ?? []),
  "an answer was carried out between issues": stepsWhere(
    ({ event, after }) =>
      event.kind === "merged" &&
      after.started.backlog &&
      after.plan.units[event.unit]?.carriesAnswers,
  ),
  "a crash met three under way": ({ journals, crashedAt }) =>
    stepsOf(journals)
      .filter(({ before }) => lineLengthIn(before) >= 3)
      .flatMap((step) => crashedAt.filter((at) => isDuring(step, at))),
} satisfies Record<string, (history: LineHistory) => readonly unknown[]>;
