// What changes for callers: the jobs of writing scripts and judging results, and the runs between.
import { provedSection } from "./proofs.ts";
import { comparable } from "./modules.ts";
import { isNewCode } from "../../core/brief/modules.ts";
import { fencedIn, spoiled } from "../../core/agent/reply.ts";
import { askReview, markRepeats, numbered, readReview } from "../../core/agent/review.ts";
import { askScript, rowsRule } from "../../core/agent/script.ts";
import { requirementsText } from "../../core/brief/text.ts";
import { today, type Answer, type Observation, type Patch } from "../../core/election/election.ts";
import type { TaskOf } from "../../core/election/task.ts";
import { assert } from "../../core/kernel.ts";
import type { ActionOf } from "../../core/run/action.ts";
import { requirementsOf } from "../../core/run/unit/plan.ts";
import type { Section } from "../../core/agent/question.ts";
import { letterOf } from "../../core/brief/brief.ts";
import { diffOf } from "../../core/patch/diff.ts";
import { isDirectCall } from "../../core/script/calls.ts";
import type { Tree } from "../../core/tree.ts";
import { changesBetween } from "../tree/trees.ts";
import type { Workplace } from "./agents.ts";
import {
  codeOf,
  goalsOf,
  malformed,
  share,
  toRead,
  unitSections,
  unitWithoutMeans,
  wordsOf,
  type Job,
  type UnitContext,
} from "./job.ts";
import { variedSection } from "./varied.ts";
import { runProbe } from "../comparison/probes.ts";
import { cellsOf, examplesScript, harnessOf, isSlip } from "./scripts.ts";
import { edited, failuresIn, leavesIn, tryTests } from "./suites.ts";
import { checkedSection } from "./whole/duty.ts";
import { withContract } from "../../core/brief/contracts.ts";

/** @returns null where no script can call the unit's code. */
export async function scriptJob(task: TaskOf<"script">, context: UnitContext): Promise<Job | null> {
  const { sandbox, tree, unit, read } = context;
  const harness = harnessOf(tree, unit);
  if (sandbox === null || harness === null) return null;
  if (task.versions.every(({ typesOnly }) => typesOnly)) return null;
  // Long diffs show enough of today's code themselves.
  const long = task.versions.reduce((sum, { diff }) => sum + diff.length, 0) > 20_000;
  const code = long
    ? ""
    : await read(tree, (sources) =>
        codeOf(toRead(unit), sources, wordsOf(context), share(context, 5000)),
      );
  const version = edited(tree, task.versions[0]?.edits ?? []);
  /** A script that works, while its author is asked for rows that people can read. */
  const latest = { usable: null as Answer | null };
  return {
    task,
    memory: { latest },
    asked: askScript(
      [
        ...unitSections(context, goalsOf(context)),
        ["today's code", code],
        ...versionSections(task.versions, tree),
        await variedSection(
          task.versions.map(({ edits }) => edited(tree, edits)),
          context,
        ),
      ],
      task,
      harness.instructions,
      isNewCode(unit),
    ),
    effort: 1 / 2,
    async check({ body }) {
      const { usable } = latest;
      const text = fencedIn(body);
      if (text === null) {
        return usable ? { answer: usable } : malformed("The reply holds no complete fenced block.");
      }
      const works = ({ rows, ended }: Awaited<ReturnType<typeof runProbe>>): boolean =>
        ended && rows.filter(({ result }) => !isSlip(result)).length * 2 > rows.length;
      const after = await runProbe({ harness, script: text }, { tree: version, sandbox });
      const answer = { kind: "script", text } as const;
      const next = "Send the corrected script, whole.";
      // A script that works today and fails on a version has found something.
      if (works(after) || works(await runProbe({ harness, script: text }, { tree, sandbox }))) {
        const hidden = after.rows
          .map(({ input }) => input)
          .filter((one) => !isDirectCall(one, text));
        // A few such rows are shown with their set-up, which costs less than another reply.
        if (usable || 3 * hidden.length <= after.rows.length) return { answer };
        latest.usable = answer;
        const problem = `${rowsRule} These are not:\n${hidden.slice(0, 3).join("\n")}`;
        return { answer, feedback: { problem, next } };
      }
      if (usable) return { answer: usable };
      const slip = after.rows.find(({ result }) => isSlip(result));
      const problem = `The script fails on version A:\n${slip?.result ?? ""}\n${after.noise}`;
      return { answer: spoiled("check", problem), feedback: { problem, next } };
    },
  };
}

/**
 * Every version under its letter. Solutions of one unit are often nearly equal, so one is shown as
 * what it changes in an earlier one wherever that is shorter than its own diff.
 */
function versionSections(versions: readonly Patch[], base: Tree): readonly Section[] {
  const whole: { readonly letter: string; readonly tree: Tree }[] = [];
  return versions.map(({ edits, diff }, i): Section => {
    const [letter, tree] = [letterOf(i), edited(base, edits)];
    const [nearest] = whole
      .map((one) => ({ ...one, diff: diffOf(one.tree, changesBetween(one.tree, tree)) }))
      .toSorted((a, b) => a.diff.length - b.diff.length);
    if (nearest && nearest.diff !== "" && nearest.diff.length < diff.length) {
      return [`version ${letter}, as a diff from version ${nearest.letter}`, nearest.diff];
    }
    whole.push({ letter, tree });
    return [`version ${letter}`, diff];
  });
}

const documented = "The repository expects documentation with a change; its wording is free.";

/** A ballot on results. Every other one sees the versions in reverse, so no place is favoured. */
export function reviewJob(given: TaskOf<"review">, context: UnitContext): Job {
  const versions = given.n % 2 === 0 ? given.versions : given.versions.toReversed();
  const task = { ...given, versions, findings: numbered(given.findings) };
  // Without the results that the brief expects: where one is wrong, ballots must not inherit it.
  const requirements = requirementsOf(context.run, context.index);
  const sentences = requirementsText(
    requirements.map((one) => withContract({ ...one, example: null }, null, "")),
  );
  const setup = requirements.find(({ example }) => example)?.example?.setup ?? "";
  const sections = [
    ...unitSections(context, `${unitWithoutMeans(context)}\n${sentences}`),
    checkedSection(context),
    provedSection(context),
    ["documentation", versions.some(({ docs }) => docs?.brought.length) ? documented : ""] as const,
    ...versionSections(versions, context.tree),
  ];
  const shown = { ...task, scripts: [setup, ...task.scripts] };
  return {
    task,
    asked: askReview(sections, shown, isNewCode(context.unit)),
    effort: 1 / 2,
    check({ body }) {
      const marks = readReview(body, task.findings);
      if (!marks.ok) return malformed(marks.error);
      return { answer: { kind: "review", marks: markRepeats(marks.value, given.findings) } };
    },
  };
}

/** Runs the brief's examples, all scripts and each author's tests on one version. */
export async function observe(action: ActionOf<"observe">, place: Workplace): Promise<Observation> {
  const { run, tree, sandbox } = place;
  const { version, scripts, suites, isKnown } = action.observing;
  const unit = run.plan.units[action.unit];
  assert(unit !== undefined && sandbox !== null, "only a planned unit is observed, in a sandbox");
  const code = version?.edits ?? [];
  const harness = isKnown ? null : harnessOf(tree, unit);
  const examples = harness ? examplesScript(harness, requirementsOf(run, action.unit)) : "";
  const shown = harness && cellsOf(sandbox, harness, edited(tree, code), [examples, ...scripts]);
  const runs = suites.map(async ({ key, edits }) => {
    const tried = await tryTests({ ...place, sandbox }, unit, code, edits);
    const passed = tried.fresh.filter((name) => !tried.failed.some((one) => one.name === name));
    const failed = failuresIn({ ...tried, failed: leavesIn(tried.failed) });
    return { suite: key, passed, failed };
  });
  const [cells, tried] = await Promise.all([shown, Promise.all(runs)]);
  return {
    of: version?.key ?? today,
    cells: cells ? comparable(cells, run, unit) : [],
    suites: tried,
  };
}
