// What the agents of a check are asked, and how their answers are read.
import { escaped } from "../../core/comparison/script-output.ts";
import { no, ok, type Result } from "../../core/kernel.ts";
import type { Asked, Section } from "../../core/prompts/question.ts";
import { around } from "../../core/text/clip.ts";
import type { Harness } from "../../languages/scripts.ts";
import type { Finding } from "./model.ts";

const probeTask = `Find out what a change breaks for those who use this code today. Read the \
diff, predict which inputs of real use now give another result although the description does not \
ask for that, and write a probe with them. It runs before and after the change; others judge what \
differs.
Look at what else passes through the changed lines: other callers, options and accepted types, \
empty, long and unusual values, line endings, names that clash, the order of events as callbacks \
see it, printed output, and large inputs. Reach every changed line.
Use the public interface: a library's calls, a program's command line, an application's requests. \
Write up to 40 rows with short results, and nothing random or dependent on the clock. Each row is \
the smallest call that a reader can paste, with literal arguments and no label in words.
Your shell has the code after the change. Do not run the tests or the probe there: you are shown \
the results of your answer, and can then send another.`;

export const askProbe = (sections: readonly Section[], harnesses: readonly Harness[]): Asked => ({
  task: probeTask,
  sections,
  form: [
    "the probe in a fenced block that names its language, even if you expect no difference.",
    ...harnesses.map(({ language, instructions }) => `In ${language}: ${instructions}`),
  ].join("\n\n"),
});

export const nextProbe =
  "These rows are kept. Send a probe with only new rows if it can reach an unreached line, " +
  "correct a mistake, test a further suspicion, or show a regression with a much smaller input. " +
  "Otherwise answer `none`.";

/** Each fenced block, with the index of the harness that its tag names, or else 0. */
export function readProbes(answer: string, harnesses: readonly Harness[]) {
  const blocks = [...answer.matchAll(/^(`{3,})([^\n`]*)\n([^]*?)\n\1 *$/gmu)];
  return blocks.slice(0, 3).map(([, , tag = "", script = ""]) => {
    const name = tag.trim().toLowerCase();
    const start = name === "bash" ? "sh" : /^[jt]s$/u.test(name) ? name.slice(0, 1) : name;
    const index = harnesses.findIndex(({ language }) => language.toLowerCase().startsWith(start));
    return { harness: Math.max(0, index), script };
  });
}

type Shown = Pick<Finding, "call" | "before" | "after">;

export const differenceText = ({ call, before, after }: Shown): string =>
  escaped(
    `${call}\n  before: ${around(before, [after], 300)}\n  after: ${around(after, [before], 300)}`,
  );

const ballotTask = `You maintain this repository. The numbered calls were run before and after a \
change, and their results differ. Judge each by what the description asks for, and by the tests \
and documentation that come with the change. A regression stops the merge, so report one only if \
the author, on seeing it, would correct the change. Your shell has the code after the change.`;

const ballotForm = `asked: 1-3 - halves now round up
harmless: 4 6 - only the wording of an error differs
regression: 7 5 - src/round.js:12 - round(null) gave 0 and now throws; the description is only \
about halves

asked: a result of the kind that the change sets out to give, also for inputs that it does not name.
harmless: no real caller would make the call or mind the difference. It uses internals or a type \
that the interface excludes, its result was an accident or a fault before, or no way to make the \
change could avoid it.
regression: a call that users may well make had a right result, and now has a worse one, although \
the aim of the change could be met without that.
Every number needs a verdict. Put calls on one line only if they differ in the same way for the \
same reason, with the clearest small call first. For a regression, name the changed line that \
causes it, and tell a reader who sees only that first call why the change does not ask for it.`;

export const askBallot = (
  sections: readonly Section[],
  differences: readonly (Shown & Pick<Finding, "setup">)[],
): Asked => ({
  task: ballotTask,
  form: ballotForm,
  sections: [
    ...sections,
    ["what the calls rely on", [...new Set(differences.map(({ setup }) => setup))].join("\n")],
    ["findings", differences.map((one, i) => `[${i + 1}] ${differenceText(one)}`).join("\n")],
  ],
});

/** A ballot's verdict on differences with one cause. */
export interface Ruling {
  readonly kind: Finding["kind"];
  /** Indices of differences, the clearest first. */
  readonly about: readonly number[];
  readonly place: { readonly path: string; readonly line: number } | null;
  readonly reason: string;
}

/** A number that has several verdicts gets the first of these. */
const verdicts = ["regression", "asked", "harmless"] as const;

export function readBallot(answer: string, count: number): Result<readonly Ruling[], string> {
  const left = new Set(Array.from({ length: count }, (_, i) => i));
  const rulings: Ruling[] = [];
  for (const kind of verdicts) {
    const pattern = new RegExp(`^[-* ]{0,4}${kind}[*:]{1,3} (.*)`, "gimu");
    for (const [, text = ""] of answer.matchAll(pattern)) {
      const list = /^(?:[\d[\], ]|(?<=\d)[-–](?=\d))*/u.exec(text)?.[0] ?? "";
      const about: number[] = [];
      for (const [, from, to = from] of list.matchAll(/(\d+)(?:[-–](\d+))?/gu)) {
        if (Number(from) < 1 || Number(to) > count) return no(`The numbers are 1 to ${count}.`);
        for (let i = Number(from) - 1; i < Number(to); i += 1) if (left.delete(i)) about.push(i);
      }
      if (about.length === 0) continue;
      const rest = text.slice(list.length).replace(/^[-–—: ]+/u, "");
      const [named = "", path, line] = /^`?([^\s:`]+):(\d+)\S* [-–—: ]*/u.exec(rest) ?? [];
      const reason = rest.slice(named.length).trim();
      if (kind === "regression" && reason === "") return no("A regression needs its reason.");
      rulings.push({ kind, about, place: path ? { path, line: Number(line) } : null, reason });
    }
  }
  const missing = [...left].map((i) => i + 1).join(" ");
  return missing === "" ? ok(rulings) : no(`No verdict was given on ${missing}.`);
}
