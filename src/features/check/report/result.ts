// The result of a check in the terminal, in Markdown, as annotations and as SARIF.
import { unreachedText, type UnreachedLines } from "../../../core/comparison/coverage.ts";
import { probeFailureText } from "../../../core/comparison/given-probe.ts";
import { callKey } from "../../../core/comparison/pasteable-calls.ts";
import { digest } from "../../../core/kernel.ts";
import {
  code,
  exact,
  fenced,
  fitLines,
  flat,
  folded,
  neutral,
  visible,
} from "../../../core/report/markdown.ts";
import type { Medium } from "../../../core/report/medium.ts";
import { many } from "../../../core/report/numbers.ts";
import { clipAround, clipText } from "../../../core/text/clip.ts";
import { redactShapes } from "../../../core/text/redact.ts";
import { claimMarkdown, claimText, fixText, labelled, shareSetups } from "./claims.ts";
import {
  needsAttention,
  type CheckFinding,
  type CheckFlag,
  type CheckResult,
  type Coverage,
  type ProbedRow,
} from "../model.ts";

/** How text that others wrote is shown: names and code, and sentences. */
type Quoting = Pick<Medium, "code" | "prose">;

const inMarkdown: Quoting = { code, prose: neutral };
const inTerminal: Quoting = { code: flat, prose: flat };

const headings: Readonly<Record<CheckFinding["kind"], string>> = {
  regression: "Regression",
  difference: "Different result",
  asked: "Asked for",
  harmless: "Harmless",
};

/** A result that nobody explained is never shown below "No regression found". */
export function checkTitle(result: CheckResult): string {
  const { verdict, findings, brokenTests, coverage, faults = [] } = result;
  const count = (kind: CheckFinding["kind"]) => findings.filter((one) => one.kind === kind).length;
  const parts = [
    count("regression") > 0 && many(count("regression"), "regression"),
    brokenTests.length > 0 && many(brokenTests.length, "broken test"),
    faults.length > 0 && many(faults.length, "fault"),
    count("difference") > 0 && `${many(count("difference"), "different result")} to look at`,
  ];
  const found = parts.filter(Boolean).join(", ");
  if (verdict === "unjudged") return `${found && `${found}. `}Could not judge the change`;
  if (result.isProbeOnly)
    return found || "No regression in the probe's calls; no test was compared";
  const isThin = coverage?.compared !== undefined && 2 * coverage.compared < coverage.lines;
  return (
    found || `No regression found${isThin ? ", but most changed lines were not compared" : ""}`
  );
}

function headingOf({ kind, cause }: CheckFinding, quoting: Quoting): string {
  if (cause === null) return headings[kind];
  const place = quoting.code(`${cause.path}:${cause.line}`, 200);
  return `${headings[kind]}${cause.isProved ? "" : ", probably"} at ${place}`;
}

const similarMax = 4;

const beforeAndAfter = (call: string, before: string, after: string): string =>
  [call, labelled("  before: ", before), labelled("  after:  ", after)].join("\n");

const similarText = ({ call, before, after }: Pick<CheckFinding, "call" | "before" | "after">) =>
  `${before}${after}`.includes("\n")
    ? beforeAndAfter(call, before, after)
    : `${call}\n  ${before} → ${after}`;

const proofOf = ({ setup, call, before, after, similar = [] }: CheckFinding): string =>
  [
    ...(setup === "" ? [] : [setup]),
    beforeAndAfter(call, clipAround(before, [after], 300), clipAround(after, [before], 300)),
    ...similar.slice(0, similarMax).map(similarText),
  ].join("\n");

function reasonOf({ reason, others, similar = [] }: CheckFinding, quoting: Quoting): string {
  const left = others - Math.min(similar.length, similarMax);
  const more = left > 0 ? `(${many(left, "more call")} like this)` : "";
  return `${quoting.prose(reason, 600)} ${more}`.trim();
}

/** Those that ran, but for no result that was compared. */
function linesOnlyRun(coverage: Coverage | null): readonly UnreachedLines[] {
  return (coverage?.uncompared ?? []).flatMap(({ path, lines }) => {
    const unreached = new Set(coverage?.unreached.find((one) => one.path === path)?.lines);
    const ran = lines.filter((line) => !unreached.has(line));
    return ran.length > 0 ? { path, lines: ran } : [];
  });
}

/** Of the tests that a reader has to repair, and the files at which probes are aimed. */
export const listedMax = 20;

/** The few lines that follow the findings. */
function remarksOf(result: CheckResult, quoting: Quoting): readonly string[] {
  const { brokenTests, idleTests, provingTests = [], flags, coverage, notes } = result;
  const list = (heading: string, all: readonly string[], max = 3): readonly string[] => {
    const first = all.slice(0, max).map((one) => quoting.code(one, 120));
    const rest = all.length > max ? [`and ${all.length - max} more`] : [];
    return all.length === 0 ? [] : [`${heading}: ${[...first, ...rest].join("; ")}`];
  };
  return [
    ...list("Tests that pass before the change and fail with it", brokenTests, listedMax),
    ...[...Map.groupBy(flags, ({ id }) => id)].flatMap(([id, same]) =>
      list(
        `Red flag ${id}`,
        same.map(({ path, line, text }) => `${path}${line ? `:${line}` : ""} ${text}`.trim()),
      ),
    ),
    ...list("New tests that fail without the change", provingTests),
    ...list("New tests that also pass without the change", idleTests),
    ...list(
      `Changed lines that ${result.isProbeOnly ? "the probe did not run" : "nothing ran"}`,
      coverage?.unreached.map(unreachedText) ?? [],
      listedMax,
    ),
    ...list(
      "Changed lines that ran, but were not compared",
      linesOnlyRun(coverage).map(unreachedText),
      listedMax,
    ),
    ...notes.map((note) => quoting.prose(note, 1000)),
  ];
}

function coverageText({ lines, ran, compared }: Coverage): string {
  const all = many(lines, "changed line");
  if (compared === undefined) return `${ran} of ${all} ran.`;
  const more = ran > compared ? `; ${ran - compared}${compared > 0 ? " more" : ""} only ran` : "";
  return `${compared} of ${all} ${compared === 1 || lines === 1 ? "was" : "were"} compared${more}.`;
}

function evidenceOf({ because, comparedCalls, coverage }: CheckResult, quoting: Quoting): string {
  const calls = `${comparedCalls.toLocaleString("en-US")} call${comparedCalls === 1 ? "" : "s"}`;
  const sentences = [
    because !== null && quoting.prose(because, 1500),
    comparedCalls > 0 ? `Compared ${calls}.` : because === null && "No call was compared.",
    coverage?.lines && coverageText(coverage),
  ];
  return sentences.filter(Boolean).join(" ");
}

const verdictText = (result: CheckResult): string =>
  `${checkTitle(result)}. ${evidenceOf(result, inTerminal)}`.trim();

const crashHeading = "One of Quorum's own programs crashed";

const paragraphs = (all: readonly string[]): string => all.filter(Boolean).join("\n\n");

const rowHeadings = {
  differs: "Further rows of the probe that differ",
  same: "Rows of the probe that ran a changed line, with the same result",
  missed: "Rows of the probe that ran no changed line",
  uncompared: "Rows of the probe that call new code, or have no steady result on both sides",
  fails: "Rows of the probe that name something missing",
} as const;

/** A finding shows only a few of its calls, and the one that matters may be among the others. */
function probedText({ probedRows = [], findings }: CheckResult): readonly string[] {
  const shown = findings
    .filter(needsAttention)
    .flatMap(({ call, similar = [] }) => [
      call,
      ...similar.slice(0, similarMax).map((one) => one.call),
    ]);
  function lineOf({ call, before, result }: ProbedRow): string {
    const [own, now] = [exact(clipText(call, 200)), exact(clipText(result, 300))];
    return before === undefined ? `  ${own} → ${now}` : `  ${own}\n    ${exact(before)} → ${now}`;
  }
  return Object.entries(rowHeadings).flatMap(([outcome, heading]) => {
    const rows = probedRows.filter((row) => row.outcome === outcome && !shown.includes(row.call));
    return rows.length > 0 ? [heading, ...rows.map(lineOf)].join("\n") : [];
  });
}

export function checkText(result: CheckResult): string {
  const open = result.findings.filter(needsAttention).map((one) => {
    const body = `${proofOf(one)}\n${reasonOf(one, inTerminal)}`.trimEnd();
    return `${headingOf(one, inTerminal)}\n${body.replace(/^/gmu, "  ")}`;
  });
  const accepted = result.findings
    .filter((one) => !needsAttention(one))
    .map(({ kind, call, reason }) => `${headings[kind]}: ${flat(call, 80)}: ${flat(reason, 120)}`);
  const remarks = [...accepted, ...remarksOf(result, inTerminal)].join("\n");
  const crashes = (result.crashes ?? []).map(
    (trace) => `${crashHeading}\n${trace.replace(/^/gmu, "  ")}`,
  );
  const probe = [...probedText(result), probeFailureText(result.probeFailure)];
  const claims = [...(result.faults ?? []), ...(result.decisions ?? [])];
  const { text: setup, without } = shareSetups(claims);
  const texts = claims.map(without).map(claimText);
  const end = [remarks, fixText(result.fix), verdictText(result)];
  const parts = [...open, setup, ...texts, ...probe, ...crashes, ...end];
  return visible(redactShapes(paragraphs(parts)));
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
  const accepted = show(false, 6000);
  const { findings, faults = [], decisions = [] } = result;
  const claims = [
    ...faults.map((one, i) => claimMarkdown(one, `${findings.length + i + 1}. `)),
    ...decisions.map((one) => claimMarkdown(one)),
  ];
  const remarks = remarksOf(result, inMarkdown).map((line) => `- ${line}`);
  return paragraphs([
    show(true, 20_000),
    ...fitLines(claims, 15_000, (left) => `${left} more did not fit.`),
    ...(result.crashes ?? []).map((trace) => `**${crashHeading}**\n\n${fenced(trace, 3100)}`),
    fitLines(remarks, 8000, (left) => `- and ${left} more`).join("\n"),
    accepted && folded("Differences that are asked for or harmless", accepted),
    evidenceOf(result, inMarkdown),
  ]);
}

const findingText = (finding: CheckFinding): string =>
  visible(redactShapes(paragraphs([proofOf(finding), reasonOf(finding, inTerminal)])));

const flagText = ({ text }: CheckFlag): string => flat(text) || "The line is not repeated here.";

/** GitHub takes 50 in one request, and shows them as plain text. */
export function annotationsOf({ findings, flags }: CheckResult) {
  const ofFindings = findings.flatMap((one) => {
    if (one.cause === null) return [];
    const level = one.kind === "regression" ? "failure" : "notice";
    const { path, line } = one.cause;
    return { path, line, level, title: headings[one.kind], message: findingText(one) } as const;
  });
  const ofFlags = flags.map((flag) => {
    const [{ id, path, line }, message] = [flag, flagText(flag)];
    return { path, line: line ?? 1, level: "warning", title: `Red flag ${id}`, message } as const;
  });
  return [...ofFindings, ...ofFlags].slice(0, 50);
}

// SARIF 2.1.0, which code scanning and editors read.

/** Each rule's level and description. */
const sarifRules = {
  regression: ["error", "A call has a worse result than before the change."],
  difference: ["warning", "A call has another result than before, and nobody judged it."],
  asked: ["note", "A call has another result than before, as the change intends."],
  harmless: ["note", "A call has another result than before, which no caller would mind."],
  fault: ["warning", "A call contradicts the issue, or crashes."],
  decision: ["note", "The change takes one of several readings of the issue."],
  "broken-test": ["error", "A test passes before the change and fails with it."],
  "idle-test": ["note", "A new test also passes without the change."],
  "red-flag": ["warning", "The change has a pattern that often hides a fault."],
} as const;

type Place = Pick<CheckFlag, "path" | "line">;

/** @param identity what stays the same when the next commit has the same result. */
function sarifResult(
  ruleId: keyof typeof sarifRules,
  text: string,
  place: Place | null,
  identity = text,
) {
  const physicalLocation = place && {
    artifactLocation: {
      uri: place.path.toWellFormed().split("/").map(encodeURIComponent).join("/"),
      uriBaseId: "%SRCROOT%",
    },
    region: { startLine: place.line ?? 1 },
  };
  const fingerprint = digest(`${ruleId} ${identity}`);
  return {
    ruleId,
    level: sarifRules[ruleId][0],
    message: { text },
    ...(physicalLocation && { locations: [{ physicalLocation }] }),
    // GitHub reads only the second, and would otherwise merge the results on one line.
    partialFingerprints: { "quorum/v1": fingerprint, primaryLocationLineHash: `${fingerprint}:1` },
  };
}

const claimResults = ({ faults = [], decisions = [], firstChange }: CheckResult) =>
  [...faults, ...decisions].map((one) => {
    const [rule, text] = ["others" in one ? "decision" : "fault", visible(claimText(one))] as const;
    return sarifResult(rule, text, firstChange ?? null, callKey(one.call) || text);
  });

const notificationOf = (level: "error" | "note", text: string) => ({ level, message: { text } });

export function checkSarif(result: CheckResult) {
  const { verdict, because, findings, flags, coverage, comparedCalls, crashes = [] } = result;
  // GitHub refuses a result without a place, so the start of the change stands in.
  const fallback = result.firstChange ?? null;
  const ofFinding = (one: CheckFinding) =>
    sarifResult(one.kind, findingText(one), one.cause ?? fallback, callKey(one.call));
  const ofTest = (id: "broken-test" | "idle-test") => (name: string) =>
    sarifResult(id, `${sarifRules[id][1]}\n${name}`, fallback);
  const driver = {
    name: "Quorum",
    rules: Object.entries(sarifRules).map(([id, [level, text]]) => ({
      id,
      shortDescription: { text },
      defaultConfiguration: { level },
    })),
  };
  const invocation = {
    // An empty list of results must not look like a pass.
    executionSuccessful: verdict !== "unjudged",
    exitCodeDescription: verdictText(result),
    toolExecutionNotifications: [
      ...[because ?? [], crashes].flat().map((text) => notificationOf("error", text)),
      ...result.notes.map((text) => notificationOf("note", text)),
    ],
  };
  const results = [
    ...findings.map(ofFinding),
    ...claimResults(result),
    ...result.brokenTests.map(ofTest("broken-test")),
    ...flags.map((one) =>
      sarifResult(
        "red-flag",
        `${one.id}: ${flagText(one)}`,
        one,
        `${one.id} ${one.path} ${one.text}`,
      ),
    ),
    ...result.idleTests.map(ofTest("idle-test")),
  ];
  const properties = { verdict, comparedCalls, coverage };
  return {
    $schema: "https://json.schemastore.org/sarif-2.1.0.json",
    version: "2.1.0",
    runs: [{ tool: { driver }, invocations: [invocation], results, properties }],
  };
}
