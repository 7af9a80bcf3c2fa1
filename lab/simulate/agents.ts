// Agents whose work is one word a file. The model's word says whether a sample errs on its own;
// the problem says which errors all samples share.
import type { Unit } from "../../src/core/brief/brief.ts";
import type { Answer, AnswerOf, Review, Suite, TaskOf } from "../../src/core/election/election.ts";
import type { Edit } from "../../src/core/patch/edit.ts";
import { amendedMergeOf, isAmendment } from "../../src/core/pull-request/state.ts";
import { keyOf, type ActionOf } from "../../src/core/run/action.ts";
import type { Run } from "../../src/core/run/state.ts";
import { usesSandbox } from "../../src/core/run/unit/terms.ts";
import { textAt, type Path, type Tree } from "../../src/core/tree.ts";
import type { Agents, CallModel, Workplace } from "../../src/engine/agents/agents.ts";
import { reviewOf } from "../../src/engine/agents/examining/voter.ts";
import { decisionsBefore } from "../../src/core/decisions/run/listed.ts";
import { openRounds } from "../../src/core/review-comments/run/remarks.ts";
import { isRight, observation } from "./behaviour.ts";
import { approvalOf, briefFor, newBriefFor } from "./briefs.ts";
import { approval, examine, patchOf, objectTo, showsFault, withAnswers } from "./examining.ts";
import type { Problem, Trouble } from "./plans.ts";
import { random } from "./random.ts";
import { readers } from "./inspections.ts";

type Sampling = ActionOf<"sample">;

/**
 * Each sample takes one to three calls; `user` of their prompts is the key of its action.
 * @param hasLongSamples then a third of the samples for code take 8 to 16 calls.
 */
export const simulatedAgents = (problem: Problem, hasLongSamples = false): Agents => ({
  models: ["simulated"],
  async sample(action, place, call) {
    const said = await converse(action, place, call, callsOf(action, hasLongSamples));
    const word = repeatsBranch(said, action, place) ? otherWordFor(said) : said;
    const answer = answerOf(problem, action, place, word);
    if (
      answer.kind !== "code" ||
      !(
        place.run.final.amendments ||
        place.run.plan.units[action.unit ?? -1]?.carriesAnswers ||
        place.run.started.followsUp ||
        place.run.started.corrects ||
        place.run.units.some((one) => one.manual)
      )
    )
      return answer;
    return place.run.plan.units[action.unit ?? -1]?.carriesAnswers
      ? onlyWhatChanges(answer, place.tree)
      : { ...answer, edits: answer.edits.map((edit) => fitted(edit, place.tree)) };
  },
  ...readers,
  flag: () => [],
  async observe({ unit, observing }, { run }) {
    return observation(observing, troubleOf(problem, run, unit) === "unsteady");
  },
});

const otherWordFor = (word: string): string => (word === "right" ? "reworded" : "right");

/** Whether a change for red CI or for a person would be none, so that nothing would be pushed. */
function repeatsBranch(word: string, { unit: i, task }: Sampling, { run, tree }: Workplace) {
  const writes = task.role === "code" || (task.role === "examine" && task.round === 0);
  if (i === null || !writes || !isRight(word)) return false;
  const { ciEvidence, pushedWon } = run.units[i] ?? {};
  if (!isAmendment(run, i)) return ciEvidence !== undefined && pushedWon?.key === word;
  return (
    !amendedMergeOf(run) && unitOf(run, i)?.files.every((one) => textAt(tree, one as Path) === word)
  );
}

/** A person's commit on an earlier attempt can bring a file that a split gave to another unit. */
function fitted(edit: Edit, tree: Tree): Edit {
  const old = textAt(tree, edit.path);
  if (edit.kind !== "create" || typeof old !== "string") return edit;
  return { kind: "replace", path: edit.path, old, new: edit.text };
}

/** Between the issues of a backlog, a corrector finds the files and tests of earlier ones. */
function onlyWhatChanges(answer: AnswerOf<"code">, tree: Tree): Answer {
  const changing = (edits: readonly Edit[]) =>
    edits
      .map((edit) => fitted(edit, tree))
      .filter((edit) => edit.kind !== "replace" || edit.old !== edit.new);
  const { edits, suite } = answer;
  return {
    ...answer,
    edits: changing(edits),
    ...(suite && { suite: { ...suite, edits: changing(suite.edits) } }),
  };
}

const unitOf = (run: Run, i: number | null): Unit | null =>
  i === null ? null : (run.plan.units[i] ?? null);

function callsOf(action: Sampling, hasLongSamples: boolean): number {
  const chance = random(keyOf(action));
  const few = chance.between(1, 3);
  const isLong = hasLongSamples && action.task.role === "code" && few === 3;
  return isLong ? chance.between(8, 16) : few;
}

/** Saves the replies so far after each one, and continues from those that were saved. */
async function converse(action: Sampling, place: Workplace, call: CallModel, calls: number) {
  const [{ task }, { run, tree, saved }] = [action, place];
  const part = run.started.parent?.title ?? null;
  const about = { task, unit: unitOf(run, action.unit), part, tree };
  const asked = { about, system: task.role, user: keyOf(action), outputTokensMax: 10 };
  const replies = JSON.parse((await saved?.load()) ?? "[]") as string[];
  while (replies.length < calls) {
    const turns = replies.map((reply) => ({ reply, feedback: "Go on." }));
    const reply = await call({ ...asked, turns });
    if (reply.kind === "refused") return "spoiled";
    replies.push(reply.text);
    await saved?.save(JSON.stringify(replies));
  }
  return replies.at(-1) ?? "";
}

/** A new brief ends every trouble. */
function troubleOf({ troubles }: Problem, run: Run, i: number | null): Trouble | null {
  const unit = unitOf(run, i);
  if (unit === null || i === null || run.units[i]?.rebriefed) return null;
  return troubles?.[unit.title] ?? null;
}

const failedTry: Answer = { kind: "spoiled", flag: "check", cause: "an existing test fails" };

/** Like a real corrector, one that CI has called finds the cause also in a child run's files. */
function withCauseOfRedCi(unit: Unit, i: number, { run, tree }: Workplace): Unit {
  if (!isAmendment(run, i) || !run.units[i]?.ciEvidence?.[0]) return unit;
  const causes = [...tree].flatMap(([path, { content }]) => (content === "unportable" ? path : []));
  return { ...unit, files: [...new Set([...unit.files, ...causes])] };
}

function answerOf(
  problem: Problem,
  { unit: i, task }: Sampling,
  place: Workplace,
  word: string,
): Answer {
  const { run } = place;
  if (word === "spoiled") return { kind: "spoiled", flag: "format", cause: "it has no answer" };
  const errs = !isRight(word);
  const unit = unitOf(run, i ?? run.planning?.split?.unit ?? null);
  if (task.role === "reading") return { kind: "reading", sections: [] };
  if (task.role === "approval") return approvalOf(task.briefs, errs);
  if (unit === null && task.role === "code") return { kind: "code", ...patchOf(["draft"], word) };
  if (unit === null) return { kind: "brief", brief: briefFor(problem, run, task.n, errs) };
  const trouble = troubleOf(problem, run, i);
  const published = run.final.isOfOnlyUnit && run.units[0]?.branch !== null;
  const isWrong = errs || trouble === "wrong tests";
  const suite = testsOf(unit, trouble === "misreading" ? "misread" : isWrong ? "wrong" : word);
  switch (task.role) {
    case "brief":
      return { kind: "brief", brief: newBriefFor(unit, published, errs) };
    case "tests":
      return suite;
    case "code": {
      if (trouble === "too hard") return failedTry;
      const patch = patchOf(unit.files, errs ? word : (sharedText(trouble, task) ?? word));
      const flags = trouble === "too large" ? ["large"] : [];
      // Some authors forget their tests, so that a separate author has to be asked.
      const brings = task.withTests && word !== "reworded";
      return { kind: "code", ...withAnswers(patch, run, false), flags, ...(brings && { suite }) };
    }
    case "examine":
      return examinerAnswer(task, {
        run,
        i: i ?? 0,
        unit: withCauseOfRedCi(unit, i ?? 0, place),
        trouble,
        word,
      });
    case "vote":
      return voterAnswer(task, errs, { run, i: i ?? 0, unit, trouble, word });
  }
}

interface Examining {
  readonly run: Run;
  readonly i: number;
  readonly unit: Unit;
  readonly trouble: Trouble | null;
  readonly word: string;
}

/** A voter that errs approves a faulty patch. Of a sound one, only the first imagines a fault. */
function voterAnswer(task: TaskOf<"vote">, errs: boolean, examining: Examining): Answer {
  const { patch, n } = task;
  if (!usesSandbox(examining.run) || showsFault(patch) === errs) return approval;
  if (errs) return n === 0 && examining.word === "wrong" ? objectTo(patch) : approval;
  if (task.onlyChecks) return objectTo(patch);
  const answer = examinerAnswer(reviewOf(task), examining);
  return answer.kind === "code" && answer.examination?.isCorrected ? answer : objectTo(patch);
}

function examinerAnswer(task: Review, { run, i, unit, trouble, word }: Examining): Answer {
  const {
    purpose,
    versions: [start],
  } = task;
  const rewrites =
    purpose === "repair" || purpose === "review" || (purpose === "inspect" && word === "reworded");
  // Some failures defeat a corrector, so that solvers have to take over.
  if ((purpose === "repair" || purpose === "inspect") && word === "wrong") return failedTry;
  // Like a real corrector, it leaves a person's file alone once it has been told so.
  const told = run.units[i]?.evidence.join("\n") ?? "";
  const files = unit.files.filter((path) => !told.includes(`a person changed in ${path} `));
  const rewritten = {
    ...patchOf(files, trouble === "red in CI" ? "unportable" : word),
    flags: trouble === "too large" ? ["large"] : [],
    ...(start?.suite && { suite: testsOf(unit, "right") }),
  };
  // Some shared regressions resist correction, so that voters or a person have to stop them.
  const resists = trouble === "regression" && word === "reworded";
  const patch = examine(rewrites ? { ...task, versions: [rewritten] } : task, {
    // Reading alone finds no error: without a sandbox, that is left to CI.
    overlooks: !isRight(word) || resists || !usesSandbox(run),
    isAmbiguous: trouble === "ambiguous",
    known: decisionsBefore(run, i),
    ...((rewrites || purpose === "revise") && { revises: true }),
  });
  const answers = openRounds(run, i).some(({ remarks }) => remarks.some((one) => one.answers));
  const { inspection } = run.units[i] ?? {};
  const findings = inspection?.of === "findings" ? inspection.findings : [];
  const notes = findings[0] && {
    notes: Object.fromEntries(findings.map(({ key }) => [key, word])),
  };
  return { ...withAnswers(patch, run, answers), ...notes, kind: "code" };
}

function sharedText(trouble: Trouble | null, task: TaskOf<"code">): string | null {
  if (trouble === "red in CI") return "unportable";
  if (trouble === "ambiguous") return task.n % 2 === 1 ? "otherwise" : null;
  return trouble === "misreading" ? "misread" : trouble === "regression" ? trouble : null;
}

const testsOf = ({ tests }: Unit, word: string): Suite => ({
  kind: "tests",
  red: true,
  cases: tests,
  ...patchOf(tests, word),
});
