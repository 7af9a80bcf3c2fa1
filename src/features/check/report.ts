// The result of a check for people: in the terminal, in Markdown, and as annotations.
import { unreachedText } from "../../core/comparison/coverage.ts";
import {
  code,
  fenced,
  fitLines,
  flat,
  folded,
  neutral,
  visible,
} from "../../core/report/markdown.ts";
import { many } from "../../core/report/numbers.ts";
import { clipAround } from "../../core/text/clip.ts";
import { redactShapes } from "../../core/text/redact.ts";
import { needsAttention, type CheckFinding, type CheckResult } from "./model.ts";

/** How text that others wrote is shown: names and code, and sentences. */
interface Quoting {
  readonly code: (text: string, max: number) => string;
  readonly prose: (text: string, max: number) => string;
}

const inMarkdown: Quoting = { code, prose: neutral };
const inTerminal: Quoting = { code: flat, prose: flat };

const headings: Readonly<Record<CheckFinding["kind"], string>> = {
  regression: "Regression",
  difference: "Different result",
  asked: "Asked for",
  harmless: "Harmless",
};

export function checkTitle({ verdict, findings, brokenTests }: CheckResult): string {
  if (verdict === "unjudged") return "Could not judge the change";
  const count = (kind: CheckFinding["kind"]) => findings.filter((one) => one.kind === kind).length;
  const parts = [
    verdict === "passed" && "No regression found",
    count("regression") > 0 && many(count("regression"), "regression"),
    brokenTests.length > 0 && many(brokenTests.length, "broken test"),
    count("difference") > 0 && `${many(count("difference"), "different result")} to look at`,
  ];
  return parts.filter(Boolean).join(", ");
}

function headingOf({ kind, cause }: CheckFinding, quoting: Quoting): string {
  if (cause === null) return headings[kind];
  const place = quoting.code(`${cause.path}:${cause.line}`, 200);
  return `${headings[kind]}${cause.isProved ? "" : ", probably"} at ${place}`;
}

const similarMax = 4;

const proofOf = ({ setup, call, before, after, similar = [] }: CheckFinding): string =>
  [
    ...(setup === "" ? [] : [setup]),
    call,
    `  before: ${clipAround(before, [after], 300)}`,
    `  after:  ${clipAround(after, [before], 300)}`,
    ...similar.slice(0, similarMax).map((one) => `${one.call}\n  ${one.before} → ${one.after}`),
  ].join("\n");

function reasonOf({ reason, others, similar = [] }: CheckFinding, quoting: Quoting): string {
  const left = others - Math.min(similar.length, similarMax);
  const more = left > 0 ? `(${many(left, "more call")} like this)` : "";
  return `${quoting.prose(reason, 600)} ${more}`.trim();
}

/** The few lines that follow the findings. */
function remarksOf(result: CheckResult, quoting: Quoting): readonly string[] {
  const { brokenTests, idleTests, flags, coverage, notes } = result;
  const list = (heading: string, all: readonly string[]): readonly string[] => {
    const first = all.slice(0, 3).map((one) => quoting.code(one, 120));
    const rest = all.length > 3 ? [`and ${all.length - 3} more`] : [];
    return all.length === 0 ? [] : [`${heading}: ${[...first, ...rest].join("; ")}`];
  };
  return [
    ...list("Tests that pass before the change and fail with it", brokenTests),
    ...[...Map.groupBy(flags, ({ id }) => id)].flatMap(([id, same]) =>
      list(
        `Red flag ${id}`,
        same.map(({ path, line, text }) => `${path}${line ? `:${line}` : ""} ${text}`.trim()),
      ),
    ),
    ...list("New tests that also pass without the change", idleTests),
    ...list("Changed lines that nothing ran", coverage?.unreached.map(unreachedText) ?? []),
    ...notes.map((note) => quoting.prose(note, 1000)),
  ];
}

function evidenceOf({ because, comparedCalls, coverage }: CheckResult, quoting: Quoting): string {
  const calls = `${comparedCalls.toLocaleString("en-US")} call${comparedCalls === 1 ? "" : "s"}`;
  const sentences = [
    because !== null && quoting.prose(because, 1500),
    comparedCalls > 0 ? `Compared ${calls}.` : because === null && "No call was compared.",
    coverage?.lines && `${coverage.ran} of ${many(coverage.lines, "changed line")} ran.`,
  ];
  return sentences.filter(Boolean).join(" ");
}

const paragraphs = (all: readonly string[]): string => all.filter(Boolean).join("\n\n");

export function checkText(result: CheckResult): string {
  const open = result.findings.filter(needsAttention).map((one) => {
    const body = `${proofOf(one)}\n${reasonOf(one, inTerminal)}`.trimEnd();
    return `${headingOf(one, inTerminal)}\n${body.replace(/^/gmu, "  ")}`;
  });
  const accepted = result.findings
    .filter((one) => !needsAttention(one))
    .map(({ kind, call, reason }) => `${headings[kind]}: ${flat(call, 80)}: ${flat(reason, 120)}`);
  const remarks = [...accepted, ...remarksOf(result, inTerminal)].join("\n");
  const verdict = `${checkTitle(result)}. ${evidenceOf(result, inTerminal)}`.trim();
  return visible(redactShapes(paragraphs([...open, remarks, verdict])));
}

export const findingMarkdown = (finding: CheckFinding, number = ""): string =>
  paragraphs([
    `**${number}${headingOf(finding, inMarkdown)}**`,
    fenced(proofOf(finding), 9000),
    reasonOf(finding, inMarkdown),
  ]);

/** It stays within the 65,535 characters that GitHub takes. */
export function checkMarkdown(result: CheckResult): string {
  const show = (isOpen: boolean, charsMax: number): string => {
    const texts = result.findings.flatMap((one, i) =>
      needsAttention(one) === isOpen ? findingMarkdown(one, `${i + 1}. `) : [],
    );
    return paragraphs(fitLines(texts, charsMax, (left) => `${left} more did not fit.`));
  };
  const accepted = show(false, 10_000);
  const remarks = remarksOf(result, inMarkdown).map((line) => `- ${line}`);
  return paragraphs([
    show(true, 25_000),
    fitLines(remarks, 8000, (left) => `- and ${left} more`).join("\n"),
    accepted && folded("Differences that are asked for or harmless", accepted),
    evidenceOf(result, inMarkdown),
  ]);
}

/** GitHub takes 50 in one request, and shows them as plain text. */
export function annotationsOf({ findings, flags }: CheckResult) {
  const ofFindings = findings.flatMap((one) => {
    if (one.cause === null) return [];
    const level = one.kind === "regression" ? "failure" : "notice";
    const message = visible(redactShapes(paragraphs([proofOf(one), reasonOf(one, inTerminal)])));
    const { path, line } = one.cause;
    return { path, line, level, title: headings[one.kind], message } as const;
  });
  const ofFlags = flags.map(({ id, path, line, text }) => {
    const message = flat(text) || "The line is not repeated here.";
    return { path, line: line ?? 1, level: "warning", title: `Red flag ${id}`, message } as const;
  });
  return [...ofFindings, ...ofFlags].slice(0, 50);
}
