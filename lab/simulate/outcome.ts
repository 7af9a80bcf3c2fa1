// What a world has come to: violations of the protocol, and errors that the votes let through.
import { isChild, type Plan, type Unit } from "../../src/core/brief/brief.ts";
import { sampleKey } from "../../src/core/run/action.ts";
import type { Event } from "../../src/core/run/event.ts";
import type { Run } from "../../src/core/run/state.ts";
import type { Entry, Tree } from "../../src/core/tree.ts";
import { isRight } from "./behaviour.ts";
import { firstOnly } from "./briefs.ts";
import { lostCorrections } from "./corrections.ts";
import { coverageOf, type WorldCoverage } from "./coverage.ts";
import { withoutDrafts } from "./delivery.ts";
import { unreviewedFlags } from "./doubts.ts";
import { misedited, withoutFollowUps } from "./editors.ts";
import { emptyCommits } from "./empty-commits.ts";
import { chosenWord } from "./examining.ts";
import { costlyBugs } from "./exceptions.ts";
import type { Hub } from "./hub.ts";
import { lineViolations } from "./line.ts";
import { asksForNumber, unmet } from "./measures.ts";
import { lostMessages } from "./messages.ts";
import type { Life, Scene } from "./outside.ts";
import { lostAnswers, overruledIn } from "./overruling.ts";
import { passedRequests } from "./requests.ts";
import { briefedPlan } from "./reviewer.ts";
import { lostSeries, seriesViolations } from "./series.ts";
import { childrenIn, violations } from "./violations.ts";
import { inspectionViolations } from "./inspections.ts";

export interface Outcome extends WorldCoverage {
  readonly violations: readonly string[];
  /** The wrong brief was elected: a matter of the odds, not of the protocol. */
  readonly wrongPlan: boolean;
  /** Units whose code is not right in the end: a matter of the odds as well. */
  readonly wrongMerged: number;
  readonly units: number;
  /** Child runs whose issues were opened. */
  readonly children: number;
  readonly samples: number;
  readonly calls: number;
  /** The rarer paths that the run took, such as `repair`. */
  readonly paths: readonly string[];
}

/** Judges a world whose time is over. @param flagged the violations that showed on the way. */
export function outcomeOf(scene: Scene, life: Life, flagged: readonly string[]): Outcome {
  const { base, problem, purchases } = scene;
  const runs = life.on(7);
  const github = withoutFollowUps(scene.github, runs);
  const run = runs.find(({ started }) => !started.followsUp);
  const finished = run?.phase.kind === "done";
  const plan = run ? briefedPlan(run) : problem.plan;
  const wrongPlan = plan.units[0]?.does === firstOnly;
  const children = childrenIn(github, base, (issue) => life.on(issue));
  const closed = children.flatMap(({ issue, isClosed }) =>
    isClosed ? github.issues.find(({ number }) => number === issue)?.part?.title : [],
  );
  const wanted = problem.plan.units.filter(({ title }) => !closed.includes(title));
  const asked = { units: wanted.slice(0, wrongPlan ? 1 : Infinity) };
  const expected = { issue: 7, plan, base, finished, single: plan.units.length === 1 };
  const final = finished ? finalTree(withoutDrafts(github)) : null;
  // Numbers are not measured again once the final pull request is ready.
  const ready = final && run?.final.ready && github.commits.get(run.final.ready.first)?.tree;
  const units = [plan, ...children.flatMap((one) => (one.isClosed ? [] : one.plan))].flatMap(
    (one) => one.units,
  );
  return {
    violations: [
      ...violations(github, [expected, ...children], scene.verified),
      ...(run && !finished ? [`it ended as ${JSON.stringify(run.phase).slice(0, 300)}`] : []),
      ...(final && asksForNumber(scene.seed) ? unmet([ready ?? final], scene.bars) : []),
      ...(finished ? incomplete(github, asked, final ?? new Map()) : []),
      ...life.runs().flatMap((one) => misrecorded(one, life.events(one))),
      ...life.runs().flatMap((one) => purchases.miscounted(one.started.run, life.events(one))),
      ...life.runs().flatMap((one) => lostCorrections(one, life.events(one), scene.github)),
      ...life.runs().flatMap((one) => passedRequests(life.events(one), scene.github)),
      ...life.runs().flatMap(inspectionViolations),
      ...lineViolations(github, life.runs(), (one) => life.events(one)),
      ...emptyCommits(scene.github),
      ...(run ? lostMessages(run, github) : []),
      ...(run && final ? lostAnswers(run, final) : []),
      ...life.runs().flatMap((one) => lostSeries(life.events(one), scene.github)),
      ...seriesViolations(github, scene),
      ...unreviewedFlags(github, life.runs()),
      ...misedited(scene, runs),
      ...purchases.excesses(),
      ...flagged,
    ],
    ...coverageOf(
      scene.github,
      life.runs().flatMap((one) => life.events(one)),
      scene.crashedAt,
    ),
    wrongPlan,
    wrongMerged: units.filter((one) => final && !textsOf(one, final).every(isAcceptable)).length,
    units: plan.units.length,
    children: children.length,
    samples: run?.spend.samples ?? 0,
    calls: run?.spend.calls ?? 0,
    paths: run ? [...pathsTaken(run, asked), ...(run === runs[0] ? [] : ["follow-up"])] : [],
  };
}

const isAcceptable = (text: unknown): boolean =>
  isRight(text) || text === "otherwise" || text === chosenWord;

const textsOf = ({ files }: Unit, tree: ReadonlyMap<string, Entry>) =>
  files.map((path) => tree.get(path)?.content);

/** What Quorum last put on the branch that is proposed to the base branch. */
function finalTree({ pulls, history, commits }: Hub): Tree | null {
  const branch = pulls.find(({ base }) => base === "main")?.branch;
  const moves = history.filter((one) => one.kind === "ref");
  const head = moves.findLast((one) => one.branch === branch && one.by === "quorum")?.to;
  return (head && commits.get(head)?.tree) ?? null;
}

/** However units were split, all files are there, and none came before those that it needs. */
function incomplete({ commits }: Hub, { units }: Plan, final: Tree): readonly string[] {
  const lacks = (unit: Unit, tree: Tree): boolean => textsOf(unit, tree).includes(undefined);
  return units.flatMap((unit) => {
    if (isChild(unit)) return [];
    if (lacks(unit, final)) return [`files of ${unit.id} are missing in the end`];
    const holding = [...commits.values()].filter(({ tree }) => textsOf(unit, tree).some(Boolean));
    return units
      .filter((one) => unit.needs.includes(one.id) && holding.some(({ tree }) => lacks(one, tree)))
      .map(({ id }) => `${unit.id} was committed without all of ${id}`);
  });
}

export function misrecorded(
  { spend, commands = [] }: Run,
  events: readonly Event[],
): readonly string[] {
  const keys = [
    ...events.flatMap((one) => (one.kind === "answered" ? [sampleKey(one, one.sample)] : [])),
    ...commands.map(({ key }) => `the command ${key}`),
  ];
  const twice = keys.filter((key, i) => keys.indexOf(key) < i);
  const overspent = spend.spent > spend.reserved ? ["more was spent than was reserved"] : [];
  return [...twice.map((key) => `${key} was recorded twice`), ...overspent, ...costlyBugs(events)];
}

function pathsTaken(run: Run, asked: Plan): readonly string[] {
  const states = run.units;
  const winners = states.flatMap(({ phase }) => (phase.kind === "merged" ? (phase.won ?? []) : []));
  const taken = {
    answered: run.noChange !== null,
    backlog: run.started.backlog !== undefined,
    "single unit": run.final.isOfOnlyUnit,
    "early solution": run.briefing.earlySolutions !== undefined,
    decision: run.answeredQuestions.length > 0,
    overruled: overruledIn(run).length > 0,
    objection: winners.some(({ objections }) => objections.length > 0),
    "new brief": states.some(({ rebriefed }) => rebriefed),
    split: !run.started.backlog && briefedPlan(run).units.length > asked.units.length,
    repair: winners.some(({ repaired }) => repaired),
    amendment: winners.some(({ tests }) => tests.some((e) => "text" in e && e.text === "amended")),
    "doubts gathered": states.some((one) => one.doubts ?? one.child?.view?.doubts),
    "flag approved": winners.some(({ flags }) => flags.length > 0),
  };
  return Object.entries(taken).flatMap(([path, was]) => (was ? [path] : []));
}
