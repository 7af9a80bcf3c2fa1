// The questions for examiners and voters, and how the claims in their answers are read.
import type { Harness } from "../../languages/scripts.ts";
import { collidingNames, withoutRedeclared } from "../comparison/shared-setup.ts";
import type { TaskOf } from "../election/election.ts";
import { decisionsMax, type Claim, type Objection } from "../election/examination.ts";
import { editForm } from "../patch/format.ts";
import { clipText } from "../text/clip.ts";
import { openPrompts } from "../text/templates.ts";
import type { Instruction } from "./code.ts";
import { isLimitationLine, limitationNotes } from "./limitations.ts";
import type { AgentQuestion, Section } from "./question.ts";

const prompts = openPrompts("src/core/prompts/examine.yaml");

/** Tells the author of a probe whether the files that a build writes are up to date. */
export const buildSection = (build: string | null | undefined): Section => [
  "the build",
  build ? prompts("built", { command: clipText(build, 600) }) : prompts("unbuilt"),
];

export const examinationTexts = {
  terms: prompts("terms"),
  decisions: prompts("decisions", { decisionsMax }),
  unprobed: prompts("unprobed"),
  unpinned: (paths: readonly string[]) => prompts("unpinned", { paths: paths.join(", ") }),
  newFailures: (rows: readonly string[]) => prompts("newFailures", { rows: rows.join("\n") }),
  unexplained: (rows: readonly string[]) => prompts("unexplained", { rows: rows.join("\n") }),
  nextExamination: prompts("nextExamination"),
  nextVote: prompts("nextVote"),
};

const claimRules = (harness: Harness | null): string =>
  `${prompts("claims")} ${harness ? prompts("calls") : prompts("noCalls")}`;

const setupNotes = (harness: Harness | null) => (harness ? [prompts("redefinedNames")] : []);

const setupOf = (harness: Harness | null): string => harness?.setupExample.split("\n").at(-1) ?? "";

/** @param harness null where nothing can be called. */
export function askExamination(
  sections: readonly Section[],
  { purpose, versions, objections, past }: TaskOf<"examine">,
  harness: Harness | null,
  instructions: readonly Instruction[],
): AgentQuestion {
  const tasksFor = (settle: string) => ({
    compare: [prompts("compare", { settle }), examinationTexts.decisions, prompts("terms")],
    correct: [prompts("correct"), prompts("terms")],
    repair: [prompts("repair")],
    review: [prompts("review")],
    revise: [prompts("revise")],
  });
  const taskFor = (settle: string) =>
    [...tasksFor(settle)[purpose], ...instructions.map(({ rule }) => rule)].join("\n");
  const unless = purpose === "revise" ? ", unless an answer changes their result" : "";
  const makesClaims = purpose === "compare" || purpose === "correct";
  const form = [
    ...(versions.length > 1 ? [prompts("takeLine")] : []),
    ...(makesClaims
      ? [prompts("examinerForm", { setupExample: setupOf(harness) }), claimRules(harness)]
      : [prompts("revisionForm")]),
    editForm,
  ];
  return {
    task: taskFor(prompts("settleByProbes")),
    taskWithoutProbes: taskFor(prompts("settleByReading")),
    form: form.join("\n"),
    formNotes: makesClaims ? setupNotes(harness) : [],
    sections: [
      ...sections,
      ...instructions.flatMap(({ section }) => (section ? [section] : [])),
      ["how to write a probe", harness?.instructions ?? ""],
      [`earlier faults, which are corrected and must stay so${unless}`, pastText(past?.corrected)],
      ["earlier objections for which the code was left as it is", pastText(past?.dismissed)],
      ["objections", objections.map(objectionText).join("\n\n")],
    ],
  };
}

const pastText = (claims: readonly Claim[] = []): string =>
  claims.map((one) => clipText(objectionText(one), 1500)).join("\n\n");

const objectionText = ({ says, call, should, quote }: Claim & Partial<Objection>): string =>
  [
    says,
    ...(call?.setup ?? []).map((line) => `setup: ${line}`),
    ...(call ? [`call: ${call.input}`, `gives: ${call.result}`] : []),
    ...(should ? [`should: ${should}`] : []),
    ...(quote ? [`quote: ${quote}`] : []),
  ].join("\n");

export const askVote = (
  sections: readonly Section[],
  { n }: TaskOf<"vote">,
  harness: Harness | null,
): AgentQuestion => ({
  task: `${prompts("vote")}\n${prompts("terms")}`,
  taskWithoutProbes: `${prompts("voteByReading")}\n${prompts("terms")}`,
  angle: n % 2 === 0 ? prompts("angleIssue") : prompts("angleCallers"),
  form: [prompts("voterForm", { setupExample: setupOf(harness) }), claimRules(harness)].join("\n"),
  formNotes: [...setupNotes(harness), limitationNotes.state],
  sections: [...sections, ["how to write a probe", harness?.instructions ?? ""]],
});

export const askVoteOnRevision: typeof askVote = (...given) => {
  const { form, formNotes = [], sections } = askVote(...given);
  return {
    task: prompts("voteOnRevision", { settle: "with a probe" }),
    taskWithoutProbes: prompts("voteOnRevision", { settle: "by reading" }),
    formNotes,
    form,
    sections,
  };
};

const claimKinds = [
  "fault",
  "remote",
  "decision",
  "surprise",
  "also",
  "worse",
  "asked",
  "harmless",
] as const;

/** A claim as an agent wrote it. What it left out is empty. */
export interface WrittenClaim {
  readonly kind: (typeof claimKinds)[number];
  says: string;
  call: string;
  should: string;
  quote: string;
  readonly others: string[];
  /** Where the answer's shared setup is not this call's. */
  setup?: readonly string[];
}

export interface WrittenClaims {
  readonly setup: readonly string[];
  readonly claims: readonly WrittenClaim[];
  /** The sentences of earlier surprises that the agent withdraws. */
  readonly lifted?: readonly string[];
}

const names = ["take|setup|call|should|quote|or", ...claimKinds].join("|");
const field = new RegExp(
  String.raw`^[-*# ]{0,6}(?:\d\d?[.)] \**)?(${names})(?: \d\d?)?(?::\*\*|\*\*:|:) ?(.*)`,
  "iu",
);
const [claimsMax, sentenceCharsMax, callCharsMax, othersMax] = [40, 400, 2000, 3];

const declaration = /^(?:import|use|const|let|var) .*[^({[,]$/u;

const withoutTicks = (text: string): string => text.trim().replace(/^`([^`]*)`$/u, "$1");

/**
 * Adds the lines that stand between two calls to the shared setup. If they give a name a new
 * meaning, the calls so far keep the old one.
 */
function extendSetup(
  shared: readonly string[],
  lines: readonly string[],
  claims: readonly WrittenClaim[],
) {
  const collides = collidingNames(shared, lines).length > 0;
  if (collides) for (const claim of claims) if (claim.call) claim.setup ??= shared;
  const all = [...(collides ? withoutRedeclared(shared, lines) : shared), ...lines];
  // Agents repeat an import for each claim, which most languages refuse.
  return all.filter((one, i) => !declaration.test(one) || all.indexOf(one) === i);
}

/** Takes these lines out of an answer. None is read after the first edit, which may hold any. */
export function readClaims(body: string) {
  const end = /^[ \t]*@@\s/mu.exec(body)?.index ?? body.length;
  const [pending, others, claims]: [string[], string[], WrittenClaim[]] = [[], [], []];
  let setup: readonly string[] = [];
  let last: WrittenClaim | undefined;
  let take: string | null = null;
  for (const line of body.slice(0, end).split("\n")) {
    const [, label, text = ""] = field.exec(line) ?? [];
    // A call or a quote below a limitation is not that of the claim above it.
    if (isLimitationLine(line)) last = undefined;
    const name = label?.toLowerCase();
    const says = clipText(text.trim(), sentenceCharsMax);
    const code = withoutTicks(text).slice(0, callCharsMax);
    const kind = claimKinds.find((one) => one === name);
    others.push(name === undefined ? line : "");
    if (name === "call" || name === "also") setup = extendSetup(setup, pending.splice(0), claims);
    if (name === "take") take = code;
    else if (name === "setup") pending.push(text.startsWith("`") ? code : text.trimEnd());
    else if (kind) {
      const call = name === "also" ? code : "";
      last = { kind, says, call, should: "", quote: "", others: [] };
      claims.push(last);
    } else if (last && (name === "call" || name === "should")) last[name] ||= code;
    else if (last && name === "quote") last.quote ||= says.replace(/^["“](.*)["”]$/u, "$1");
    else if (last && name === "or" && says && last.others.length < othersMax)
      last.others.push(says);
  }
  return {
    take,
    setup: extendSetup(setup, pending, claims.slice(0, -1)),
    claims: claims.filter(({ says }) => !/^(?:none\.?|-)?$/iu.test(says)).slice(0, claimsMax),
    kinds: claims.map(({ kind }) => kind),
    rest: others.join("\n") + body.slice(end),
  };
}
