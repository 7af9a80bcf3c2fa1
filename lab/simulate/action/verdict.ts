// The promises that are checked in the end, from GitHub's state and the saved journal.
import { isCommand } from "../../../src/core/run/commands.ts";
import { isOver } from "../../../src/core/run/state.ts";
import { lostCorrections } from "../corrections.ts";
import { unreviewedFlags } from "../doubts.ts";
import { misedited, withoutFollowUps } from "../editors.ts";
import { emptyCommits } from "../empty-commits.ts";
import { unreadableReply } from "../interruptions.ts";
import { lineViolations } from "../line.ts";
import { misrecorded } from "../outcome.ts";
import { passedRequests } from "../requests.ts";
import { briefedPlan } from "../reviewer.ts";
import { lostSeries, seriesViolations } from "../series.ts";
import { childrenIn, violations } from "../violations.ts";
import type { Archive } from "./archive.ts";
import type { Command, Issues } from "./issues.ts";
import { repliesTo, uninvited } from "./people.ts";
import type { Scene } from "./scene.ts";
import { inspectionViolations } from "../inspections.ts";

/** @returns one sentence per violation. */
export function verdict(scene: Scene, archive: Archive, { commands }: Issues): readonly string[] {
  const { base, problems } = scene;
  const github = withoutFollowUps(scene.github, archive.on(7));
  const labelled = (issue: number) => archive.on(issue).filter(({ started }) => !started.followsUp);
  const expected = [...problems].map(([issue, problem]) => {
    const [run] = labelled(issue);
    const plan = run ? briefedPlan(run) : problem.plan;
    const finished = run?.phase.kind === "done";
    return {
      issue,
      plan,
      base,
      finished,
      single: plan.units.length === 1 && !run?.started.backlog,
    };
  });
  const all = [...expected, ...childrenIn(github, base, archive.on)];
  const runs = all.flatMap(({ issue }) => archive.on(issue));
  const twice = expected.filter(({ issue }) => labelled(issue).length > 1);
  return [
    ...violations(github, all, scene.verified, scene.hasApp ? "units" : "whole"),
    ...runs.flatMap((run) => misrecorded(run, archive.events(run.started.run))),
    ...runs.flatMap(({ started: { run } }) => scene.purchases.miscounted(run, archive.events(run))),
    ...runs
      .filter((run) => isOver(run) && archive.conversing().includes(run.started.run))
      .map(({ started }) => `${started.run} is over, and its conversations are still saved`),
    ...runs.flatMap((run) => lostCorrections(run, archive.events(run.started.run), scene.github)),
    ...runs.flatMap(({ started }) => lostSeries(archive.events(started.run), scene.github)),
    ...runs.flatMap(({ started }) => passedRequests(archive.events(started.run), scene.github)),
    ...runs.flatMap(inspectionViolations),
    ...lineViolations(github, runs, ({ started }) => archive.events(started.run)),
    ...emptyCommits(scene.github),
    ...seriesViolations(github, scene),
    ...unreviewedFlags(github, runs),
    ...misedited(scene, archive.on(7)),
    ...twice.map(({ issue }) => `one label started several runs on issue ${issue}`),
    ...(archive.on(uninvited).length > 0 ? ["a label without permission started a run"] : []),
    ...commands.flatMap((one) => {
      const problem = problemOf(scene, archive, one);
      return problem ? `\`${one.words}\` (comment ${one.id}) on issue ${one.issue} ${problem}` : [];
    }),
  ];
}

function problemOf(scene: Scene, archive: Archive, command: Command): string | null {
  const { id, issue, by } = command;
  const events = archive.on(issue).flatMap(({ started }) => archive.events(started.run));
  const records = events.filter((one) => isCommand(one) && one.key === `comment:${id}`);
  const replies = repliesTo(scene, command);
  if (by.level !== "write" && records.length > 0) return "took effect without permission";
  const isConfirmed = command.reactions.has("+1");
  const answers = Math.max(replies.length, Number(isConfirmed));
  if (answers !== (by.level === "read" ? 0 : 1)) return `got ${answers} answers`;
  if (by.level !== "write") return null;
  // A run that is over, or whose journal cannot be read, records nothing.
  const mayBeMissing = command.answers.some(
    (reply) => /is over|this part has ended/u.test(reply) || unreadableReply.test(reply),
  );
  if (records.length > 1 || (records.length === 0 && !mayBeMissing)) {
    return `was recorded ${records.length} times`;
  }
  const tookEffect = records.some(({ kind }) => kind !== "commandRefused");
  // Words that say back what was understood take the place of the reaction.
  const understood = records.find(isCommand)?.understood;
  if (understood !== undefined)
    return command.answers.some((one) => one.includes(understood)) ? null : "was not said back";
  return tookEffect === isConfirmed ? null : "got an answer that is not true";
}
