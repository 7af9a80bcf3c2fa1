// Recognizes the checks that fail for a formality of the pull request, which no code can cure.
import type { Check, Formality } from "../../../core/ci/ci-passed-or-failed.ts";
import type { Instant } from "../../../core/kernel.ts";

/** For each: the names of checks that test nothing else, and the words for it in a message. */
const signs: readonly (readonly [Formality, name: RegExp, part: string])[] = [
  ["signOff", /^(?:dco|(?:license |easy)?cla(?: ?assistant)?|sign ?off)$/u, "sign(?:ed)?.off|cla"],
  ["title", /^(?:(?:semantic |conventional )?title|semantic pr)$/u, "title"],
  [
    "checklist",
    /^(?:check|task) ?list(?: completed)?$/u,
    "check ?list|(?:check)?box(?:es)?|unchecked",
  ],
  [
    "description",
    /^(?:description|body|linked issues?|ticket|jira)$/u,
    "description|body|template|(?<!see the )section|ticket|linked issue|an issue",
  ],
  ["label", /^(?:labels?|milestone)$/u, "labels?|milestone"],
  ["commits", /^(?:commit(?:lint|s| messages?)?|conventional commits)$/u, "commit messages?"],
];

/** These need no word about the pull request beside them. */
const knownMessages: Partial<Record<Formality, RegExp>> = {
  signOff: /signed-off-by|not signed off|contributor license agreement|sign (?:the|our) cla\b/iu,
  label: /label error\. requires|required-labels@/iu,
  commits: new RegExp(
    String.raw`commit messages? (?:must|should|do|is|validation)|commit validation|` +
      String.raw`non.compliant commit|invalid commit message|^\d+: (?:[TB]|CT|CC|U[CL])\d\d? |` +
      String.raw`\[(?:type|subject|scope|header|body|footer|references|trailer|signed)-[a-z-]+\]`,
    "iu",
  ),
};

const pull = /\b(?:pr|pull[ _-]?request)s?\b/iu;
const fillers = /\b(?:pr|pull request|check(?:s|er)?|lint|validat\w+|verify|required?|enforce)\b/gu;
const complaint = new RegExp(
  String.raw`\b(?:error|fail\w*|must|should|missing|invalid|not?|needs?|require[sd]?|lacks|` +
    String.raw`please|too|empty|exceeds)\b|n't\b|[✖❌]|^Run \S+@|^\d+: [A-Z]+\d`,
  "iu",
);
/** A test or a compiler may speak of titles and labels too. */
const codeFailure = new RegExp(
  String.raw`^\s*(?:not ok \d|(?:--- )?FAIL(?:ED)?:? +(?:Test|test_|\S+\.\w)|● )|AssertionError|` +
    String.raw`[Ee]xpected .* to (?:be|equal|contain)|` +
    String.raw`\b[1-9]\d* (?:tests? )?fail(?:ed|ing)\b|^(?!\s*at ).*\w\.[a-z]{1,4}[:(]\d+[:,]`,
  "mu",
);
/** "Add a changelog entry, or the label that skips it" can be met with a file. */
const missingFile = /change(?:log|set)|news (?:fragment|entry)/iu;

/** Null where the code may be at fault. `says` is the line that tells a person most. */
export function formalityOf({
  name,
  summary,
  log,
}: Check): { readonly of: Formality; readonly says: string } | null {
  const text = log ?? summary;
  if (codeFailure.test(text)) return null;
  const lines = text
    .split("\n")
    .filter((line) => complaint.test(line) && !/^\s*(?:ok\b|[✓✔]|Run (?!\S+@))/u.test(line));
  const words = (name.split(" / ").at(-1) ?? "").toLowerCase().replace(/[^a-z]+/gu, " ");
  const bare = words.replace(fillers, "").replace(/ +/gu, " ").trim();
  const isOfPull = pull.test(words) && /^(?:meta(?:data)?|policy|hygiene|)$/u.test(bare);
  const stated = signs.flatMap(([of, , part]) => {
    const noun = new RegExp(String.raw`\b(?:${part})\b`, "iu");
    const says = lines.findLast(
      (line) => (noun.test(line) && (isOfPull || pull.test(line))) || knownMessages[of]?.test(line),
    );
    return says === undefined ? [] : { of, says };
  });
  const named = signs.find(
    ([, names]) => names.test(bare) || (pull.test(words) && names.test(`${bare} pr`)),
  )?.[0];
  // commitlint speaks of commits, even where it is given the title.
  // A tool that prints a whole message with its trailers has judged that message.
  const quoted = /^\W*Quorum-Run: /mu.test(text) && /^\W*(?:commit|input|message)\b/imu.test(text);
  const of = named ?? (quoted && lines[0] ? "commits" : undefined);
  const found =
    stated.find((one) => one.of !== "commits" || !named) ?? (of && { of, says: summary });
  return !found || (found.of === "label" && missingFile.test(`${name} ${text}`)) ? null : found;
}

/** Whether a job only sums up the others, and so fails with any of them. */
export const isSummaryJob = ({ name }: Check): boolean =>
  /^(?:all[ _-]?(?:green|checks|jobs)\b.*|ci[ _-](?:ok|success|passed|status))$/iu.test(name);

/** The change of a title or description with this index in `Run.rewordings` was made. */
export interface PullReworded {
  readonly kind: "pullReworded";
  readonly at: Instant;
  readonly nth: number;
}
