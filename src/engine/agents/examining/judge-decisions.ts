// A decision needs two results that a user could want. A fresh agent judges that without knowing
// which of them the patch gives, so that no fault can pass as a decision.
import { openPointsIn } from "../../../core/open-points/run.ts";
import type { Answer, Task } from "../../../core/election/election.ts";
import { bareClaim, type Decision, type Finding } from "../../../core/election/examination.ts";
import { addFindings, settleFindings } from "../../../core/election/findings.ts";
import { smallFixLinesMax } from "../../../core/election/revision.ts";
import { digest, no, ok } from "../../../core/kernel.ts";
import { judgeTask } from "../../../core/prompts/prompt.ts";
import { clipText } from "../../../core/text/clip.ts";
import { openPrompts } from "../../../core/text/templates.ts";
import { optionLetter } from "../../../core/decisions/model.ts";
import { decisionsBefore } from "../../../core/decisions/run/listed.ts";
import type { CallModel } from "../agents.ts";
import { issueAndEarlierSections, type UnitContext } from "../assignment.ts";
import { askReader, type ReaderTask } from "../reader.ts";

const prompts = openPrompts("src/engine/agents/examining/judge-decisions.yaml");

interface Verdict {
  readonly wanted: readonly string[];
  readonly isRare: boolean;
}

/**
 * The answer without the new decisions whose result nobody wants in everyday use: those are faults.
 * What has been judged, seen by people or approved by them stays.
 */
export async function judgeDecisions(
  answer: Answer,
  task: Task,
  context: UnitContext,
  call: CallModel,
): Promise<Answer> {
  if (answer.kind !== "code" || !answer.examination || answer.lines <= smallFixLinesMax)
    return answer;
  const { examination } = answer;
  const { run, index } = context;
  // The saved conversation is that of the agent whose answer this is.
  const { saved: _saved, ...place } = context;
  const before = task.role === "vote" ? task.patch : "versions" in task ? task.versions[0] : null;
  const known = [...(before?.examination?.decisions ?? []), ...decisionsBefore(run, index)];
  const settled = openPointsIn(run).filter((one) => one.answer !== undefined);
  const fresh = examination.decisions.filter(
    ({ says, point = "" }) =>
      known.every((one) => one.says !== says) &&
      settled.every((one) => one.answer !== says && `${one.number}a` !== point),
  );
  if (fresh.length === 0) return answer;
  const verdicts = await askReader(judgingTask(fresh, context), { ...place, sandbox: null }, call);
  const faults: Finding[] = [];
  const decisions = examination.decisions.filter((one) => {
    const verdict = verdicts.ok ? verdicts.value[fresh.indexOf(one)] : null;
    if (!verdict || verdict.isRare || verdict.wanted.includes(one.says)) return true;
    const should = verdict.wanted.join(" Or: ");
    faults.push({ ...bareClaim(one), should, isRegression: false, status: "blocking" });
    return false;
  });
  const findings = settleFindings(addFindings(examination.findings, faults));
  return { ...answer, examination: { ...examination, findings, decisions } };
}

const shuffledReadings = ({ says, others }: Decision): readonly string[] =>
  [says, ...others].toSorted((a, b) => (digest(a) < digest(b) ? -1 : 1));

function judgingTask(
  decisions: readonly Decision[],
  context: UnitContext,
): ReaderTask<readonly (Verdict | null)[]> {
  const points = decisions.map((one, i) =>
    [
      `${i + 1}: ${one.call?.input ?? ""}`,
      ...(one.call?.setup[0] ? [`setup: ${clipText(one.call.setup.join("\n"), 600)}`] : []),
      ...shuffledReadings(one).map((reading, n) => `${optionLetter(n)}: ${reading}`),
    ].join("\n"),
  );
  const sections = [...issueAndEarlierSections(context), ["points", points.join("\n\n")] as const];
  return {
    key: `judge/${points.join()}`,
    about: { task: judgeTask, unit: context.unit },
    asked: { task: prompts("task"), form: prompts("form"), sections },
    parse(body) {
      const lines = [...body.matchAll(verdictLine)];
      if (lines.length === 0 && body !== "") return no("No line begins with a number and letters.");
      const value = decisions.map((one, i) => {
        const [, , given = "", rest = ""] = lines.findLast(([, n]) => Number(n) === i + 1) ?? [];
        const words = given.toLowerCase();
        if (words.includes("none"))
          return { wanted: [clipText(rest.replace(/^[.:, ]+/u, ""), 400)], isRare: false };
        const wanted = shuffledReadings(one).filter((_, n) =>
          words.split(/\W+/u).includes(optionLetter(n)),
        );
        return wanted[0] ? { wanted, isRare: words.includes("rare") } : null;
      });
      return ok({ value });
    },
  };
}

const verdictLine =
  /^\W{0,4}(\d\d?)((?:[:.,;*`/ ]{1,4}(?:[a-d]|and|or|ordinary|rare|none)\b){1,9})(.*)/gimu;
