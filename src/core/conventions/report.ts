// Fills in a repository's pull request template, without closing another issue or mentioning
// anybody, and lists the documentation that came with a change.
import type { DocPart, DocsStatus } from "../election/election.ts";
import { regressionFlag } from "../election/outcome.ts";
import { testedSentences } from "../report/evidence.ts";
import { code, fitLines, prose, sentence } from "../report/markdown.ts";
import { onGitHub } from "../report/medium.ts";
import { many } from "../report/numbers.ts";
import type { Run } from "../run/state.ts";
import { shownTestCommand } from "../run/test-commands.ts";
import { winnerOf } from "../run/unit/state.ts";
import { summaryOf } from "../summary/report.ts";
import { changeTypeOf, type ChangeType } from "./model/titles-and-scopes.ts";
import { describeChange } from "./run.ts";

const topics = [
  ["type", /\b(?:types?|kind) of\b|\b(?:change|pr) type/iu],
  ["none", /check ?list|breaking|screenshot|user.facing|\bai\b|reviewer|additional|other/iu],
  ["testing", /\btest|\bverif|\bvalidat/iu],
  ["issue", /\bissues?\b|\btickets?\b|^related\b|^references?\b/iu],
  ["entry", /change ?log|release notes?/iu],
  ["description", /descri|summary|overview|^what\b|solution/iu],
  ["why", /motivation|^why\b|problem|context|purpose|background/iu],
  ["changes", /\bchanges\b/iu],
] as const;

type Topic = (typeof topics)[number][0];

const topicOf = (heading: string): Topic =>
  topics.find(([, names]) => names.test(heading.replace(/^[^\p{L}]+/u, "")))?.[0] ?? "none";

const keyword = String.raw`\b(?:close[sd]?|fix(?:e[sd])?|resolve[sd]?)\W{0,4}?\s*`;
const repository = String.raw`(?:[\w.-]+\/[\w.-]+)`;
const closing = new RegExp(
  String.raw`(${keyword})(?:${repository}?#\d+|GH-\d+|https?:\/\/\S+\/issues\/\d+)`,
  "giu",
);
/** A line that only stands for the issue: `Fixes #`, `- Closes #(issue)`, `owner/name#XXXX`. */
const placeholder = new RegExp(
  String.raw`^(?:[-*] +)?[*_]{0,2}(?:(?:${keyword}|(?:related to|refs?|issue):? *)` +
    String.raw`(?:${repository}?#.{0,40}|[<[({].{0,40}|https?:\S+|)|${repository}?#(?:X+|N+))\s*$`,
  "iu",
);
const emptyItem = /^(?:[-*]|\d\.)\s*$/u;
/** It only marks where a person would write. */
const ellipsis = /^(?:\.{3}|…)\s*$/u;
const box = /^(\s*(?:[-*+]|\d+\.) +)\[[ xX]?\](.*)$/u;

/**
 * What stands above the evidence for unit `i`, or for the whole run. Empty where the repository has
 * no template, where both exceed 60,000 characters, and in a child run, which no person reviews.
 * @param evidence its first part says whether the pull request closes the issue.
 */
export function templateAbove(
  run: Run,
  evidence: readonly string[],
  i?: number,
  summary?: string,
): string {
  const { issue, parent, conventions } = run.started;
  if (parent || !conventions?.templates) return "";
  const closes = new RegExp(`\\bFixes #${issue.number}\\b`, "u").test(evidence[0] ?? "");
  const filled = fillPullTemplate(
    run,
    `${closes ? "Fixes" : "Part of"} #${issue.number}`,
    i,
    summary,
  );
  const top = filled && `${filled}\n\n---\n\n`;
  return top.length + evidence.join("\n\n").length > 60_000 ? "" : top;
}

function fillPullTemplate(run: Run, reference: string, i?: number, summary?: string): string {
  const shown = factsShownBy(run, i);
  const text = templateFor(run, i);
  const answers = answersOf(run, i, summary);
  const filled = new Set<Topic>();
  const sections = sectionsOf(text.replace(closing, "$1#…"));
  if (sections.every(({ heading }) => topicOf(heading) !== "description"))
    answers.changes = answers.description;
  const blocks = sections.map(({ heading, lines }) => {
    const topic = topicOf(heading);
    const first = lines.findIndex((one) => placeholder.test(one));
    const own = topic === "issue" ? (first < 0 ? reference : "") : answers[topic];
    const answer = filled.has(topic) ? "" : own;
    filled.add(topic);
    const isAnswered = answer !== "" || topic === "issue";
    const requestEnd = isAnswered ? endOfRequest(lines) : 0;
    const kept = lines.flatMap((line, n) => {
      if (placeholder.test(line)) return n === first ? ["", reference, ""] : [];
      if (n < requestEnd || ellipsis.test(line) || (isAnswered && emptyItem.test(line))) return [];
      const [, marker, claim = ""] = box.exec(line) ?? [];
      if (marker === undefined) return [defuseMentions(line)];
      const tick = isClaimShown(claim, shown, topic === "type") ? "x" : " ";
      return [`${marker}[${tick}]${defuseMentions(claim)}`];
    });
    // An answer may hold code, whose empty lines stay.
    const rest = kept
      .join("\n")
      .replace(/\n\s*\n/gu, "\n\n")
      .replace(/^\s*\n/u, "")
      .trimEnd();
    return [defuseMentions(heading), answer, rest].filter((part) => part !== "");
  });
  return blocks.flat().join("\n\n").trim();
}

/** A line of running text, which may be quoted, in italics or in brackets. */
const plainLine = /^(?:> ?)?[_*[(]?\p{L}/u;
/** A link, markup, a mention, or a label such as `Note:`. */
const lastingText = /:\/\/|\]\(|\]\[|[<|@]|\*\*|^\W*[\w-]+:/u;

/**
 * The plain paragraph that opens a section asks for its content, so an answer takes its place.
 * It stays if it holds more than a request can, states terms, or introduces lines that stay.
 * @returns the index of the first line after it, or 0.
 */
function endOfRequest(lines: readonly string[]): number {
  const start = lines.findIndex((line) => line.trim() !== "");
  const isOver = (line: string) => !plainLine.test(line) || placeholder.test(line);
  const end = [...lines, ""].findIndex((line, n) => n >= start && isOver(line));
  const paragraph = lines.slice(start, end);
  const next = lines.slice(end).find((line) => line.trim() !== "" && !emptyItem.test(line));
  const introduces = paragraph.join("").trimEnd().endsWith(":") && next && !placeholder.test(next);
  const stays = introduces || paragraph.some((one) => lastingText.test(one) || attests.test(one));
  return stays ? 0 : end;
}

/** Of a folder of templates, the one for this type of change, or else a general one. */
function templateFor(run: Run, i?: number): string {
  const all = run.started.conventions?.templates ?? [];
  const type = changeTypeOf(describeChange(run, i));
  const names = [type === "fix" ? /bug|fix/iu : new RegExp(type.slice(0, 3), "iu"), general];
  const named = names.flatMap((one) => all.filter(({ name }) => one.test(name)));
  return (named[0] ?? (all.length === 1 ? all[0] : undefined))?.text ?? "";
}

const general = /default|general|standard|pull.?request|^pr\b/iu;

/** A fenced block counts as one line, and is closed. Without headings, `Words:` is one. */
function sectionsOf(text: string) {
  const lines = text.match(/^ {0,3}(`{3,}|~{3,})[^]*?(?:\n *\1.*|(?![^]))|^.+\n[-=]{3,}$|^.*/gmu);
  const marked = /^#{1,6} |^\*\*[^*]+\*\*:?\s*$|^.+\n[-=]{3,}$/u;
  const starts = lines?.some((one) => marked.test(one)) ? marked : /^\w.*:\s*$/u;
  const sections: { heading: string; lines: string[] }[] = [{ heading: "", lines: [] }];
  for (const line of lines ?? []) {
    const fence = /^ {0,3}(`{3,}|~{3,})/u.exec(line)?.[1];
    const isOpen = fence !== undefined && !new RegExp(`\n *${fence}.*$`, "u").test(line);
    if (starts.test(line) && !placeholder.test(line)) sections.push({ heading: line, lines: [] });
    else sections.at(-1)?.lines.push(isOpen ? `${line}\n${fence}` : line);
  }
  return sections;
}

/** Breaks mentions and bot commands outside code, so that a template notifies nobody. */
const defuseMentions = (line: string): string =>
  line.replace(/(`+)[^]*?\1|~~~[^]*|(?<![\w/])@(?=\w)|^\/(?=[a-z])/giu, (found) =>
    found.length === 1 ? `${found}&#8203;` : found,
  );

function answersOf(
  run: Run,
  i: number | undefined,
  summary?: string,
): Record<Exclude<Topic, "issue">, string> {
  const list = (lines: readonly string[]): string => fitLines(lines, 2000).join("\n");
  const { units, proofs } = factsShownBy(run, i);
  const [only] = units.length === 1 ? units : [];
  const state = only && run.units[run.plan.units.indexOf(only)];
  const titles = list(units.map(({ title }) => `- ${prose(title, 120)}`));
  const tested = proofs.length > 0 ? testedSentences(run, i, onGitHub).join(" ") : "";
  return {
    description: only ? (summary ?? sentence(summaryOf(only, winnerOf(state)), 1000)) : titles,
    why: `${prose(run.started.issue.title, 200)} (#${run.started.issue.number})`,
    changes: titles,
    entry: titles,
    testing: tested || "See this pull request's checks.",
    type: "",
    none: "",
  };
}

// Which checkboxes of a template Quorum ticks: only whole claims that the run has shown to be true.

/** What a run has shown of some of its units. */
export type ShownFacts = Readonly<ReturnType<typeof factsShownBy>>;

/** Of unit `i`, or of the whole run. */
function factsShownBy(run: Run, i?: number) {
  const isMeant = (_: unknown, j: number) => (i ?? j) === j && !run.units[j]?.skipped;
  const states = run.units.filter(isMeant);
  const proofs = states.flatMap(({ phase }) => ("proof" in phase && phase.proof) || []);
  const winners = states.flatMap((state) => winnerOf(state) ?? []);
  const flags = winners.flatMap((won) => won.flags.concat(won.warned));
  return {
    units: run.plan.units.filter(isMeant),
    type: changeTypeOf(describeChange(run, i)),
    /** One for each unit, or none. A build that passes is no test. */
    proofs:
      proofs.length === states.length && !run.baseTests.findings?.test.isBuildOnly ? proofs : [],
    docs: winners.flatMap(({ docs }) => docs ?? []),
    mayBreak: flags.includes("api-broken") || flags.includes(regressionFlag),
    command: shownTestCommand(run),
  };
}

const types: Readonly<Record<ChangeType, RegExp>> = {
  fix: /^(?:bug ?)?fix(?:es)?$|^bug$/u,
  feat: /^(?:new )?feat(?:ure)?$|^enhancement$/u,
  docs: /^doc(?:s|umentation)(?: \w+)?$/u,
  perf: /^perf(?:ormance)?(?: \w+)?$/u,
  refactor: /^(?:code )?refactor(?:ing)?$/u,
  test: /^tests?$/u,
};

const purpose = "(?: (?:for|to|that|which|where|when|if|as|accordingly|with my|in)\\b.*)?";

/** `I have added X for …`, `X added`, `There are X`. */
function doneClaimPattern(thing: string): RegExp {
  const verb =
    "(?:add(?:ed)?|updated?|included?|created|made|wrote|written|there s|there are)" +
    "(?: (?:or )?updated)?";
  const part = "(?:(?:an entry|(?:my|corresponding) changes) (?:to|in) )?";
  const object = `${part}(?:(?:an?|at least one|the|new|unit) )*(?:${thing})`;
  const active = `(?:(?:i ve|i have|i) )?${verb} ${object}`;
  const passive = `${object} (?:(?:is|are|was|were|has been|have been) )?${verb}`;
  return new RegExp(`^(?:${active}|${passive})${purpose}$`, "u");
}

const bringsDocs = ({ docs }: ShownFacts, ...parts: DocsStatus["brought"]): boolean =>
  docs.some(({ brought }) => parts.some((part) => brought.includes(part))) &&
  docs.every(({ lacks }) => !parts.some((part) => lacks.includes(part)));

const bringsTests = ({ proofs }: ShownFacts): boolean => proofs.some(({ own }) => own.length > 0);

const claims: readonly (readonly [RegExp, (shown: ShownFacts) => boolean])[] = [
  [doneClaimPattern("tests?(?: cases?)?"), bringsTests],
  [
    /^(?:(?:the|my|new) )*(?:changes?|code) (?:has|have|includes?|\w+ covered by) tests$/u,
    bringsTests,
  ],
  [
    /^(?:(?:all|the|new|and|existing|unit) )*tests pass(?:ed)?(?: locally)?(?: with my changes)?$/u,
    ({ proofs }) =>
      proofs.length > 0 &&
      proofs.every(({ red = [], tests, provers }) => red.length === 0 && (tests > 0 || !provers)),
  ],
  [
    doneClaimPattern("change(?:log|set)(?: md| entry)?|news fragment"),
    (shown) => bringsDocs(shown, "changelog"),
  ],
  [doneClaimPattern("readme(?: md)?"), (shown) => bringsDocs(shown, "readme")],
  [doneClaimPattern("documentation|docs"), (shown) => bringsDocs(shown, "readme", "comments")],
  [/^ai was used(?: to (?:generate|write|create) this (?:pr|pull request))?$/u, () => true],
];

/** Only a person can agree to terms, or say what they did themselves. */
const attests = /\b(?:agree|accept|certif|licen[cs]|cla\b|dco\b|acknowledg|confirm|sign|read\b)/iu;

const wordsOf = (claim: string): string =>
  claim
    .toLowerCase()
    .replace(/\([^)]*\)/gu, "")
    .replace(/[^a-z]+/gu, " ")
    .trim();

/** A new description, in which the boxes that only a person can tick stay ticked. */
export function withTicksOf(old: string, body: string): string {
  const ticked = [...old.matchAll(/^[ \t]*(?:[-*+]|\d+\.) +\[[xX]\](.*)/gmu)]
    .map(([, claim = ""]) => claim)
    .filter((claim) => attests.test(claim) || !claims.some(([form]) => form.test(wordsOf(claim))));
  return body.replace(/(?<=^[ \t]*(?:[-*+]|\d+\.) +)\[ \](.*)/gmu, (line, claim: string) =>
    ticked.includes(claim) ? `[x]${claim}` : line,
  );
}

/** @param isType the box stands in a list of types of change. */
export function isClaimShown(claim: string, shown: ShownFacts, isType: boolean): boolean {
  if (attests.test(claim)) return false;
  const commands = [...claim.matchAll(/`([^`]+ [^`]+)`/gu)].map(([, command]) => command);
  if (commands.some((command) => command !== shown.command)) return false;
  const words = wordsOf(claim);
  if (isType) return types[shown.type].test(words) && !(shown.mayBreak && /break/iu.test(claim));
  return claims.some(([form, holds]) => form.test(words) && holds(shown));
}

// The documentation that came with a change, for its pull request.

const names: Readonly<Record<DocPart, string>> = {
  changelog: "changelog entry",
  comments: "doc comments",
  readme: "README",
};

const partNames = (docs: readonly DocsStatus[], of: "brought" | "lacks"): string =>
  [...new Set(docs.flatMap((one) => one[of]))].map((part) => names[part]).join(", ");

/** Bullets on what a maintainer must add or correct in unit `i`, or in the whole run. */
export function documentationFaults(run: Run, i?: number): readonly string[] {
  const { docs } = factsShownBy(run, i);
  const [lacks, wrong] = [partNames(docs, "lacks"), docs.flatMap((one) => one.wrong ?? [])];
  return [
    ...(lacks ? [`- **Missing**, although this repository usually has it: ${lacks}.`] : []),
    ...wrong.slice(0, 3).map((fault) => `- **Please correct:** ${code(fault, 300)}`),
  ];
}

/** The same, with what the change brings. */
export function documentationLines(run: Run, i?: number): readonly string[] {
  const { docs } = factsShownBy(run, i);
  const sum = (of: "ran" | "unrun"): number => docs.reduce((all, one) => all + one[of], 0);
  const [ran, unrun, brought] = [sum("ran"), sum("unrun"), partNames(docs, "brought")];
  const rest = unrun > 0 ? `; ${unrun} could not be run` : "";
  return [
    brought && `- Documentation: ${brought}.`,
    ...documentationFaults(run, i),
    ran + unrun > 0 ? `- ${many(ran, "example")} in the documentation ran${rest}.` : "",
  ].filter((line) => line !== "");
}
