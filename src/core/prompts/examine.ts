// The questions for examiners and voters, and how the claims in their answers are read.
import type { Harness } from "../../languages/scripts.ts";
import { collidingNames, withoutRedeclared } from "../comparison/shared-setup.ts";
import { beginsRevision, leadsOf, type Review, type TaskOf } from "../election/election.ts";
import { decisionsMax, type Claim, type Objection } from "../election/examination.ts";
import { smallFixLinesMax } from "../election/revision.ts";
import { editForm } from "../patch/format.ts";
import { clipText } from "../text/clip.ts";
import { openPrompts } from "../text/templates.ts";
import type { Instruction } from "./code.ts";
import { isLimitationLine } from "./limitations.ts";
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
  searchOn: prompts("searchOn"),
  unprobed: prompts("unprobed"),
  unpinned: (paths: readonly string[]) => prompts("unpinned", { paths: paths.join(", ") }),
  newFailures: (rows: readonly string[]) => prompts("newFailures", { rows: rows.join("\n") }),
  unexplained: (rows: readonly string[]) => prompts("unexplained", { rows: rows.join("\n") }),
  nextExamination: prompts("nextExamination"),
  unshown: (rows: readonly string[]) => prompts("unshown", { rows: rows.join("\n") }),
  left: (rows: readonly string[]) => prompts("left", { rows: rows.join("\n") }),
  unsettled: (rows: readonly string[]) => prompts("unsettled", { rows: rows.join("\n") }),
  undone: (rows: readonly string[]) => prompts("undone", { rows: rows.join("\n") }),
};

/** How claims are written, for agents who correct and for those of a check. */
export const claimRules = (harness: Harness | null) => ({
  setupExample: harness?.setupExample.split("\n").at(-1) ?? "",
  text: `${prompts("claims")} ${harness ? prompts("calls") : prompts("noCalls")}`,
  notes: harness ? [prompts("redefinedNames")] : [],
});

/** Voters take turns, so that they overlook different faults. */
export const angleOf = ({ n }: { readonly n: number }): string =>
  n % 2 === 0 ? prompts("angleIssue") : prompts("angleCallers");

/** A small fix gets a short search, so that it stays cheap. */
export const isSmallFix = ({ versions }: Review): boolean =>
  versions.every(({ lines }) => lines <= smallFixLinesMax);

function taskOf(review: Review, canProbe: boolean): readonly string[] {
  const { purpose, versions } = review;
  const means = canProbe ? prompts("searchByProbes") : prompts("searchByReading");
  const isDeep = canProbe && !isSmallFix(review);
  const search = isDeep ? prompts("deepSearch") : `${prompts("search")} ${means}`;
  const { terms } = examinationTexts;
  const restrained = `${prompts("correct")} ${prompts("restraint")}`;
  const settle = canProbe ? "with a probe" : "by reading";
  return {
    compare: [
      versions.length > 1 ? prompts("compare") : prompts("examine"),
      search,
      terms,
      `${prompts("correct")} ${prompts("tidy")}`,
      examinationTexts.decisions,
    ],
    vote: [prompts("vote"), search, terms, restrained],
    voteOnCorrection: [prompts("voteOnCorrection", { settle }), terms, prompts("restraint")],
    correct: [prompts("correctLeads"), terms],
    repair: [prompts("repair")],
    review: [prompts("review")],
    revise: [prompts("revise")],
  }[purpose];
}

/** @param harness null where nothing can be called. */
export function askReview(
  sections: readonly Section[],
  review: Review,
  harness: Harness | null,
  instructions: readonly Instruction[],
): AgentQuestion {
  const { purpose, versions, objections, past, remote = [], setup = "" } = review;
  const makesClaims = !beginsRevision(review);
  const effort = isSmallFix(review) ? prompts("smallFix") : prompts("markAll");
  const taskFor = (canProbe: boolean) =>
    [
      ...taskOf(review, canProbe),
      ...(makesClaims && canProbe ? [effort] : []),
      ...instructions.map(({ rule }) => rule),
    ].join("\n");
  const unless = purpose === "revise" ? ", unless an answer changes their result" : "";
  const { setupExample, text, notes } = claimRules(harness);
  const form = [
    ...(versions.length > 1 ? [prompts("takeLine")] : []),
    ...(makesClaims
      ? [prompts("findingsForm", { setupExample }), text]
      : [prompts("revisionForm")]),
    editForm,
  ];
  const leads = makesClaims
    ? leadsOf(review).map((one, i) => `L${i + 1}: ${claimsText([one])}`)
    : [];
  const corrected = (past?.corrected ?? []).map((one) => clipText(shortClaimText(one), 400));
  return {
    task: taskFor(true),
    taskWithoutProbes: taskFor(false),
    form: form.join("\n"),
    formNotes: [...(makesClaims ? notes : []), ...(leads[0] ? [prompts("settleLeads")] : [])],
    sections: [
      ...sections,
      ...instructions.flatMap(({ section }) => (section ? [section] : [])),
      ["how to write a probe", harness?.instructions ?? ""],
      ["the setup of an earlier agent's probes, which ran", setup],
      [`earlier faults, which are corrected and must stay so${unless}`, corrected.join("\n")],
      ["known faults that are not corrected", claimsText(past?.dismissed)],
      [
        "old bugs that are listed already",
        [...new Set(remote.flatMap((one) => (one.isOld ? one.says : [])))].join("\n"),
      ],
      ["objections", makesClaims ? "" : objections.map(objectionText).join("\n\n")],
      ["leads: noticed and left by earlier agents; judge each yourself", leads.join("\n\n")],
    ],
  };
}

/** @param search the task of a voter who searches the whole patch, and so gets the next angle. */
export const asVoteQuestion = (
  asked: AgentQuestion,
  search: TaskOf<"vote"> | null,
): AgentQuestion => ({
  ...asked,
  ...(search && { angle: angleOf({ n: search.n + 1 }) }),
  form: `${prompts("approvalForm")}\n${asked.form}`,
});

/** The patch has a test for a corrected fault, so its setup can be left out. */
const shortClaimText = ({ says, call }: Claim): string =>
  call ? `${says} Now ${call.input} gives ${call.result}` : says;

const claimsText = (claims: readonly Claim[] = []): string =>
  claims.map((one) => clipText(objectionText(one), 1500)).join("\n\n");

const objectionText = ({ says, call, should, quote }: Claim & Partial<Objection>): string =>
  [
    says,
    ...(call ? [`call: ${call.input}`, `gives: ${call.result}`] : []),
    ...(should ? [`should: ${should}`] : []),
    ...(quote ? [`quote: ${quote}`] : []),
    ...(call?.setup ?? []).map((line) => `setup: ${line}`),
  ].join("\n");

const claimKinds = [
  "fault",
  "remote",
  "mark",
  "old",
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
  /** Of a fault: no real user would meet it. The kind `remote` also says that it is left. */
  isRare?: true;
  readonly others: string[];
  point?: string;
  /** Where the answer's shared setup is not this call's. */
  setup?: readonly string[];
}

export interface WrittenClaims {
  readonly setup: readonly string[];
  readonly claims: readonly WrittenClaim[];
  /** The keys of earlier surprises and leads that the agent withdraws. */
  readonly lifted?: readonly string[];
}

const names = ["take|setup|call|should|quote|or|rare|point", ...claimKinds].join("|");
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
    else if (last && name === "rare" && !/^(?:no|false)\W*$/iu.test(says)) last.isRare = true;
    else if (last && name === "point") last.point = /\d\d?[a-z]?\b/u.exec(says)?.[0] ?? "";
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
