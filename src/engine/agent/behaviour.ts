// What changes for callers: the jobs of writing scripts and judging results, and the runs between.
import { provedSection } from "./proofs.ts";
import { comparable } from "./modules.ts";
import { isNewCode } from "../../core/brief/modules.ts";
import { fencedIn, spoiled } from "../../core/agent/reply.ts";
import { askNewReview, askReview, numbered, readReview } from "../../core/agent/review.ts";
import { askScript } from "../../core/agent/script.ts";
import { requirementsText } from "../../core/brief/text.ts";
import { today, type Observation } from "../../core/election/election.ts";
import type { TaskOf } from "../../core/election/task.ts";
import { assert } from "../../core/kernel.ts";
import type { ActionOf } from "../../core/run/action.ts";
import { requirementsOf } from "../../core/run/unit/plan.ts";
import type { Workplace } from "./agents.ts";
import {
  codeOf,
  malformed,
  share,
  unitSections,
  unitWords,
  wordsOf,
  type Job,
  type UnitContext,
} from "./job.ts";
import { cellsOf, examplesScript, harnessOf, isSlip, runScript } from "./scripts.ts";
import { edited, failuresIn, tryTests } from "./suites.ts";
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
    : await read(tree, (sources) => codeOf(unit, sources, wordsOf(context), share(context, 7000)));
  const version = edited(tree, task.versions[0]?.edits ?? []);
  return {
    task,
    asked: askScript(
      [...unitSections(context), ["today's code", code]],
      task,
      harness.instructions,
      isNewCode(unit),
    ),
    effort: 1 / 2,
    async check({ body }) {
      const text = fencedIn(body);
      if (text === null) return malformed("The reply holds no complete fenced block.");
      const works = ({ rows, ended }: Awaited<ReturnType<typeof runScript>>): boolean =>
        ended && rows.filter(({ result }) => !isSlip(result)).length * 2 > rows.length;
      const after = await runScript(sandbox, harness, version, text);
      const answer = { kind: "script", text } as const;
      // A script that works today and fails on a version has found something.
      if (works(after) || works(await runScript(sandbox, harness, tree, text))) return { answer };
      const slip = after.rows.find(({ result }) => isSlip(result));
      const problem = `The script fails on version A:\n${slip?.result ?? ""}\n${after.noise}`;
      const next = "Send the corrected script, whole.";
      return { answer: spoiled("check", problem), feedback: { problem, next } };
    },
  };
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
    ...unitSections(context, `${unitWords(context)}\n${sentences}`),
    checkedSection(context),
    provedSection(context),
    ["documentation", versions.some(({ docs }) => docs?.brought.length) ? documented : ""] as const,
  ];
  const shown = { ...task, scripts: [setup, ...task.scripts] };
  return {
    task,
    asked: isNewCode(context.unit)
      ? askNewReview(sections, shown, context.room * 0.89)
      : askReview(sections, shown),
    effort: 1 / 2,
    check({ body }) {
      const marks = readReview(body, task.findings);
      return marks.ok ? { answer: { kind: "review", marks: marks.value } } : malformed(marks.error);
    },
  };
}

/** Runs the brief's examples, all scripts and each author's tests on one version. */
export async function observe(action: ActionOf<"observe">, place: Workplace): Promise<Observation> {
  const { run, tree, sandbox } = place;
  const { version, scripts, suites } = action.observing;
  const unit = run.plan.units[action.unit];
  assert(unit !== undefined && sandbox !== null, "only a planned unit is observed, in a sandbox");
  const code = version?.edits ?? [];
  const harness = harnessOf(tree, unit);
  const examples = harness ? examplesScript(harness, requirementsOf(run, action.unit)) : "";
  const shown = harness && cellsOf(sandbox, harness, edited(tree, code), [examples, ...scripts]);
  const runs = suites.map(async ({ key, edits }) => {
    const tried = await tryTests({ ...place, sandbox }, unit, code, edits);
    const passed = tried.fresh.filter((name) => !tried.failed.some((one) => one.name === name));
    return { suite: key, passed, failed: failuresIn(tried) };
  });
  const [cells, tried] = await Promise.all([shown, Promise.all(runs)]);
  return {
    of: version?.key ?? today,
    cells: cells ? comparable(cells, run, unit) : [],
    suites: tried,
  };
}
