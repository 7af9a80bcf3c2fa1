// A decision needs two results that a user could want. A fresh agent judges that without knowing
// which of them the patch gives, so that no fault can pass as a decision.
import type { Answer } from "../../../core/election/election.ts";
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

type Verdict = "repeated" | { readonly wanted: readonly string[]; readonly isMinor: boolean };

/**
 * The answer with its new decisions weighed. One whose result nobody wants becomes a fault.
 * Those that people have seen stay, and so do those without a usable verdict.
 */
export async function judgeDecisions(
  answer: Answer,
  context: UnitContext,
  call: CallModel,
): Promise<Answer> {
  if (answer.kind !== "code" || !answer.examination || answer.lines <= smallFixLinesMax)
    return answer;
  const { examination } = answer;
  // The saved conversation is that of the agent whose answer this is.
  const { saved: _saved, ...place } = context;
  const seen = decisionsBefore(context.run, context.index).map(({ says }) => says);
  const fresh = examination.decisions.filter(({ says, weight }) => !weight && !seen.includes(says));
  if (fresh.length === 0) return answer;
  const listed = examination.decisions.filter((one) => !fresh.includes(one));
  const verdicts = await askReader(
    judgingTask(fresh, listed, context),
    { ...place, sandbox: null },
    call,
  );
  const faults: Finding[] = [];
  const decisions = examination.decisions.flatMap((one): Decision | [] => {
    if (!fresh.includes(one)) return one;
    const verdict = verdicts.ok ? verdicts.value[fresh.indexOf(one)] : null;
    if (!verdict) return { ...one, weight: "major" };
    // A point of the plan keeps its number, so it stays even then.
    if (verdict === "repeated") return one.point ? { ...one, weight: "minor" } : [];
    const { wanted, isMinor } = verdict;
    // People have seen a point of the plan, and must learn which reading the patch takes.
    if (wanted.includes(one.says) || (isMinor && one.point))
      return {
        ...one,
        weight: (wanted.length === 1 || isMinor) && !one.isDisputed ? "minor" : "major",
      };
    const should = wanted.join(" Or: ");
    faults.push(
      isMinor
        ? { ...bareClaim(one), says: `${one.says} Users would expect: ${should}`, status: "rare" }
        : { ...bareClaim(one), should, isRegression: false, status: "blocking" },
    );
    return [];
  });
  const findings = settleFindings(addFindings(examination.findings, faults));
  return { ...answer, examination: { ...examination, findings, decisions } };
}

const shuffledReadings = ({ says, others }: Decision): readonly string[] =>
  [says, ...others].toSorted((a, b) => (digest(a) < digest(b) ? -1 : 1));

function judgingTask(
  decisions: readonly Decision[],
  listed: readonly Decision[],
  context: UnitContext,
): ReaderTask<readonly (Verdict | null)[]> {
  const points = decisions.map((one, i) =>
    [
      `${i + 1}: ${one.call?.input ?? ""}`,
      ...(one.call?.setup[0] ? [`setup: ${clipText(one.call.setup.join("\n"), 600)}`] : []),
      ...shuffledReadings(one).map((reading, n) => `${optionLetter(n)}: ${reading}`),
    ].join("\n"),
  );
  const sections = [
    ...issueAndEarlierSections(context),
    [
      "earlier points",
      listed.map((one, i) => `E${i + 1}: ${shuffledReadings(one).join(" Or: ")}`).join("\n"),
    ] as const,
    ["points", points.join("\n\n")] as const,
  ];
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
        if (words.includes("same")) return "repeated";
        if (words.includes("none"))
          return { wanted: [clipText(rest.replace(/^[.:, ]+/u, ""), 400)], isMinor: false };
        const wanted = shuffledReadings(one).filter((_, n) =>
          words.split(/\W+/u).includes(optionLetter(n)),
        );
        return wanted[0] ? { wanted, isMinor: words.includes("minor") } : null;
      });
      return ok({ value });
    },
  };
}

const verdictLine =
  /^\W{0,4}(\d\d?)((?:[:.,;*`/ ]{1,4}(?:[a-d]|and|or|major|minor|none|same)\b){1,9})(.*)/gimu;
