// Ballots on failing conformance cases, which say of each whether the code or the test is wrong.
import { readFields } from "../../../core/brief/fields.ts";
import {
  awaitTasks,
  blockElection,
  type AnswerOf,
  type BlockedElection,
  type Election,
  type FailingCase,
  type Mark,
  type OpenElection,
  type RoleTask,
} from "../../../core/election/election.ts";
import { majorityOf, pollPanel } from "../../../core/election/samples.ts";
import { no, ok, type Result } from "../../../core/kernel.ts";
import { clipText } from "../../../core/text/clip.ts";

const nextEntry = /\n *(?=(?:[-*] )?[[#]?\d)|; (?=\d+ [-–—] \D|\d+: )/u;
const numbers = /^(?:[-*] )?(?:[[#]?\d+\]?(?:[-–]\[?\d+\]?)?[, ]*(?:and )?)+/u;
const nothing = /^\W*(?:$|none\b|nothing\b|n\/a\b)/iu;

/** `code` comes last, so that it prevails over a range with its number. */
const verdicts = { test: "fine", code: "misses" } as const;

/** Fails where a case has no verdict, or a number does not exist. */
export function readCaseBallot(
  text: string,
  findings: readonly Pick<FailingCase, "id">[],
): Result<readonly Mark[], string> {
  const marks = new Map<string, Mark>();
  const fields = readFields(text, Object.keys(verdicts));
  if (fields.length === 0) return no("There is no line with a verdict, such as `test: 1 2`.");
  for (const [word, verdict] of Object.entries(verdicts)) {
    const lines = fields.flatMap(({ key, value }) => (key === word ? value.split(nextEntry) : []));
    for (const line of lines) {
      const list = numbers.exec(line)?.[0] ?? "";
      if (list === "" && word === "code" && !nothing.test(line)) {
        return no("The line `code:` has to begin with the numbers of findings.");
      }
      const why = clipText(line.slice(list.length).replace(/^(?:[–—:. ]|-(?!\d))+/u, ""), 400);
      for (const [, from, to = from] of list.matchAll(/(\d+)\]?(?:[-–]\[?(\d+))?/gu)) {
        if (Number(from) < 1 || Number(to) > findings.length) {
          return no(
            `The findings are numbered 1 to ${findings.length}; "${list}" goes beyond that.`,
          );
        }
        for (const { id } of findings.slice(Number(from) - 1, Number(to))) {
          marks.set(id, { finding: id, verdict, why });
        }
      }
    }
  }
  const left = findings.flatMap(({ id }, i) => (marks.has(id) ? [] : i + 1));
  return left.length > 0
    ? no(`No verdict was given on ${left.join(" ")}.`)
    : ok([...marks.values()]);
}

// What the ballots come to, case by case.

interface Ruling {
  /** What most of the panel says; `open` where neither acceptance nor refusal has a majority. */
  readonly verdict: Mark["verdict"];
  readonly why: string;
}

/** Whether a maintainer would refuse it. */
export const isRefused = ({ verdict }: Pick<Mark, "verdict">): boolean =>
  verdict === "misses" || verdict === "breaks";

const isObjection = (mark: Mark): boolean => isRefused(mark) || mark.verdict === "open";

/** One round of ballots. @returns the rulings by the ids of the findings, once they stand. */
export function judgeFindings(
  election: Election,
  task: Extract<RoleTask, { readonly role: "review" }>,
  round: number,
  panel: number,
):
  | OpenElection
  | BlockedElection
  | { readonly kind: "ruled"; readonly rulings: ReadonlyMap<string, Ruling> } {
  const { findings } = task;
  const majority = majorityOf(panel);
  const ballots = pollPanel(election, task, round, {
    panel,
    settles: (cast) =>
      findings.every((one) => rulingOf(marksOn(one, cast), majority).verdict !== "open"),
  });
  if (ballots.tasks.length > 0) return awaitTasks(ballots.tasks);
  if (ballots.answers.length < majority) {
    return blockElection(`too few usable ballots on the results: ${ballots.cause}`);
  }
  const ruled = (one: FailingCase) =>
    [one.id, rulingOf(marksOn(one, ballots.answers), majority)] as const;
  return { kind: "ruled", rulings: new Map(findings.map(ruled)) };
}

function marksOn({ id }: FailingCase, ballots: readonly AnswerOf<"review">[]): Mark[] {
  const silence: Mark = { finding: id, verdict: "open", why: "" };
  return ballots.map(({ marks }) => marks.find(({ finding }) => finding === id) ?? silence);
}

function rulingOf(marks: readonly Mark[], needed: number): Ruling {
  const against = marks.filter(isObjection);
  const ruling = (verdict: Mark["verdict"], reasons: readonly Mark[]): Ruling => ({
    verdict,
    why: reasons.find(({ why }) => why !== "")?.why ?? "",
  });
  const refusing = marks.filter(isRefused);
  if (refusing.length >= needed) return ruling("misses", refusing);
  const isAccepted = marks.length - against.length >= needed;
  return isAccepted ? ruling("fine", [...against, ...marks]) : ruling("open", against);
}
