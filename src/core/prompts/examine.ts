// The questions for examiners and voters, and how the claims in their answers are read.
import type { Harness } from "../../languages/scripts.ts";
import { collidingNames, withoutRedeclared } from "../comparison/shared-setup.ts";
import { beginsRevision, isVote, numberedFindings, type Review } from "../election/election.ts";
import { decisionsMax, type Claim, type Objection } from "../election/examination.ts";
import { withStatus } from "../election/findings.ts";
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

const withOddValues = (text: string): string => `${text}\n${prompts("oddValues")}`;

export const examinationTexts = {
  terms: prompts("terms"),
  decisions: prompts("decisions", { decisionsMax }),
  noTasks: prompts("noTasks"),
  nextVote: prompts("nextVote"),
  unprobed: prompts("unprobed"),
  untested: (paths: readonly string[]) => prompts("untested", { paths: paths.join(", ") }),
  newFailures: (rows: readonly string[]) =>
    withOddValues(prompts("newFailures", { rows: rows.join("\n") })),
  unexplained: (rows: readonly string[]) =>
    withOddValues(prompts("unexplained", { rows: rows.join("\n") })),
  nextExamination: prompts("nextExamination"),
  unconfirmed: (rows: readonly string[]) => prompts("unconfirmed", { rows: rows.join("\n") }),
  stillWrong: (rows: readonly string[]) => prompts("stillWrong", { rows: rows.join("\n") }),
  regressions: (rows: readonly string[]) => prompts("regressions", { rows: rows.join("\n") }),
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

/** A voter uses the program, unless the fix is so small that a short search covers it. */
export const usesProgram = (review: Review): boolean => isVote(review) && !isSmallFix(review);

function taskOf(review: Review, canProbe: boolean): readonly string[] {
  const { terms, decisions } = examinationTexts;
  const noThirdRule = prompts("noThirdRule");
  if (canProbe && usesProgram(review))
    return [prompts("standForUsers"), terms, `${prompts("correctForUsers")} ${noThirdRule}`];
  const isSmall = isSmallFix(review);
  const means = canProbe ? prompts("searchByProbes") : prompts("searchByReading");
  const search = canProbe && !isSmall ? prompts("deepSearch") : `${prompts("search")} ${means}`;
  const effort = canProbe ? [isSmall ? prompts("smallFix") : prompts("markAll")] : [];
  const examiner = review.versions.length > 1 ? prompts("compare") : prompts("examine");
  const correct = `${prompts("correct")} ${noThirdRule}`;
  return {
    compare: [
      examiner,
      search,
      terms,
      `${correct} ${prompts("tidy")}`,
      prompts("leftovers"),
      decisions,
      ...effort,
    ],
    vote: [prompts("vote"), search, terms, `${correct} ${prompts("restraint")}`, ...effort],
    correct: [`${prompts("correctFaults")} ${noThirdRule}`, terms, ...effort],
    repair: [prompts("repair")],
    review: [prompts("review")],
    revise: [prompts("revise")],
    inspect: [prompts("inspect")],
  }[review.purpose];
}

/** @param harness null where nothing can be called. */
export function askReview(
  sections: readonly Section[],
  review: Review,
  harness: Harness | null,
  instructions: readonly Instruction[],
): AgentQuestion {
  const makesClaims = !beginsRevision(review);
  const taskFor = (canProbe: boolean) =>
    [...taskOf(review, canProbe), ...instructions.map(({ rule }) => rule)].join("\n");
  const { setupExample, text, notes } = claimRules(harness);
  const form = [
    ...(isVote(review) ? [prompts("approvalForm")] : []),
    ...(review.versions.length > 1 ? [prompts("takeLine")] : []),
    ...(makesClaims
      ? [prompts("findingsForm", { setupExample }), text]
      : [prompts("revisionForm")]),
    ...(review.purpose === "compare" ? [prompts("leftoversForm")] : []),
    ...(review.purpose === "inspect" ? [prompts("inspectionForm"), text] : []),
    ...(harness && usesProgram(review) ? [prompts("tasksForm")] : []),
    editForm,
  ];
  const settle = numberedFindings(review)[0] ? [prompts("settleFindings")] : [];
  return {
    task: taskFor(true),
    taskWithoutProbes: taskFor(false),
    form: form.join("\n"),
    formNotes: makesClaims ? [...notes, ...settle] : [],
    sections: [
      ...sections,
      ...instructions.flatMap(({ section }) => (section ? [section] : [])),
      ...probeSections(review, harness),
    ],
  };
}

/** The question for a voter who accepts a correction, or sends it back. */
export function askCheck(
  sections: readonly Section[],
  review: Review,
  harness: Harness | null,
): AgentQuestion {
  const { setupExample, text, notes } = claimRules(harness);
  const hasDoubts = withStatus(review.findings ?? [], "doubted").length > 0;
  return {
    task: prompts("checkCorrection", { settle: "with one probe" }),
    taskWithoutProbes: prompts("checkCorrection", { settle: "by reading" }),
    form: [prompts("checkForm", { setupExample }), text].join("\n"),
    formNotes: [...notes, ...(hasDoubts ? [prompts("settleDoubts")] : [])],
    sections: [...sections, ...probeSections(review, harness)],
  };
}

const probeSections = ({ setup = "" }: Review, harness: Harness | null): readonly Section[] => [
  ["how to write a probe", harness?.instructions ?? ""],
  ["the setup of an earlier agent's probes, which ran", setup],
];

/** The findings that a line `lifted:` names by their numbers. */
export function readLifted(answer: string, review: Review) {
  const lines = answer.match(/^\W{0,4}lifted:(?:\W{1,4}(?:and )?[FL]\d+)+/gimu) ?? [];
  const numbers = lines.join().match(/\d+/gu) ?? [];
  return numbers.flatMap((n) => numberedFindings(review)[Number(n) - 1] ?? []);
}

/** What earlier agents have found. Only those who make claims need numbers to name them by. */
export function findingSections(review: Review): readonly Section[] {
  const { purpose, objections, findings = [] } = review;
  const unless = purpose === "revise" ? ", unless an answer changes their result" : "";
  const changed = withStatus(findings, "corrected");
  const corrected = changed.filter(({ wanted }) => wanted === undefined).map(shortClaimText);
  const unconfirmed = changed.flatMap(({ wanted, ...one }) =>
    wanted === undefined ? [] : { ...one, should: wanted },
  );
  const left = findings.filter(({ status }) => status !== "corrected");
  const old = new Set(withStatus(findings, "old").map(({ says }) => says));
  const numbered = numberedFindings(review).map((one, i) => {
    const text = "should" in one ? claimsText([one]) : shortClaimText(one);
    return `F${i + 1}, ${one.status}: ${text}`;
  });
  const open: readonly Section[] = beginsRevision(review)
    ? [
        ["known faults that are not corrected", claimsText(left)],
        ["objections", objections.map(objectionText).join("\n\n")],
      ]
    : [
        ["old bugs that are listed already", [...old].join("\n")],
        ["findings that earlier agents have left", numbered.join("\n\n")],
      ];
  return [
    [`earlier faults, which are corrected and must stay so${unless}`, corrected.join("\n")],
    [prompts("unconfirmedResults"), claimsText(unconfirmed)],
    ...open,
  ];
}

/** For a finding that does not block. Its call runs by its number, so it needs no setup. */
const shortClaimText = ({ says, call }: Claim): string =>
  call ? `${says} Now ${clipText(call.input, 240)} gives ${clipText(call.result, 160)}` : says;

const claimsText = (claims: readonly Claim[]): string =>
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
  "undone",
  "silenced",
  "old",
  "decision",
  "surprise",
  "task",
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
  /** The keys of earlier surprises and findings that the agent withdraws. */
  readonly lifted?: readonly string[];
}

const names = ["take|setup|call|should|quote|or|rare|point", ...claimKinds].join("|");
const field = new RegExp(
  String.raw`^[-*# ]{0,6}(?:\d\d?[.)] \**)?(${names})(?: \d\d?)?(?::\*\*|\*\*:|:) ?(.*)`,
  "iu",
);
const [claimsMax, sentenceCharsMax, callCharsMax, othersMax] = [40, 400, 2000, 3];

const declaration = /^(?:import|use|const|let|var) .*[^({[,]$/u;

const saysNothing = /^\W*(?:(?:none|nothing|no|n\/a)(?: found| left| that I found)?\W*)?$/iu;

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
    } else if (last && name === "call") last.call ||= code.replace(/^\d+$/u, "#$&");
    else if (last && name === "should") last.should ||= code;
    else if (last && name === "quote") last.quote ||= says.replace(/^["“](.*)["”]$/u, "$1");
    else if (last && name === "rare" && !/^(?:no|false)\W*$/iu.test(says)) last.isRare = true;
    else if (last && name === "point") last.point = /\d\d?[a-z]?\b/u.exec(says)?.[0] ?? "";
    else if (last && name === "or" && says && last.others.length < othersMax)
      last.others.push(says);
  }
  return {
    take,
    setup: extendSetup(setup, pending, claims.slice(0, -1)),
    claims: claims.filter(({ says }) => !saysNothing.test(says)).slice(0, claimsMax),
    kinds: claims.map(({ kind }) => kind),
    rest: others.join("\n") + body.slice(end),
  };
}
