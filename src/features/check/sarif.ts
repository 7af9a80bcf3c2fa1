// The result of a check as SARIF 2.1.0, which code scanning and editors read.
import { callKey } from "../../core/comparison/pasteable-calls.ts";
import { digest } from "../../core/kernel.ts";
import type { CheckFinding, CheckResult } from "./model.ts";
import { findingText, flagText, verdictText } from "./report.ts";

/** Each rule's level and description. */
const rules = {
  regression: ["error", "A call has a worse result than before the change."],
  difference: ["warning", "A call has another result than before, and nobody judged it."],
  asked: ["note", "A call has another result than before, as the change intends."],
  harmless: ["note", "A call has another result than before, which no caller would mind."],
  "broken-test": ["error", "A test passes before the change and fails with it."],
  "idle-test": ["note", "A new test also passes without the change."],
  "red-flag": ["warning", "The change has a pattern that often hides a fault."],
} as const;

interface Place {
  readonly path: string;
  readonly line: number | null;
}

/** @param identity what stays the same when the next commit has the same result. */
function resultOf(ruleId: keyof typeof rules, text: string, place: Place | null, identity = text) {
  const physicalLocation = place && {
    artifactLocation: {
      uri: place.path.toWellFormed().split("/").map(encodeURIComponent).join("/"),
      uriBaseId: "%SRCROOT%",
    },
    region: { startLine: place.line ?? 1 },
  };
  return {
    ruleId,
    level: rules[ruleId][0],
    message: { text },
    ...(physicalLocation && { locations: [{ physicalLocation }] }),
    partialFingerprints: { "quorum/v1": digest(`${ruleId} ${identity}`) },
  };
}

const notificationOf = (level: "error" | "note", text: string) => ({ level, message: { text } });

export function checkSarif(result: CheckResult) {
  const { verdict, because, findings, flags, coverage, comparedCalls, crashes = [] } = result;
  // GitHub refuses a result without a place, so the start of the change stands in.
  const fallback = result.firstChange ?? null;
  const ofFinding = (one: CheckFinding) =>
    resultOf(one.kind, findingText(one), one.cause ?? fallback, callKey(one.call));
  const ofTest = (id: "broken-test" | "idle-test") => (name: string) =>
    resultOf(id, `${rules[id][1]}\n${name}`, fallback);
  const driver = {
    name: "Quorum",
    rules: Object.entries(rules).map(([id, [level, text]]) => ({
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
    ...result.brokenTests.map(ofTest("broken-test")),
    ...flags.map((one) =>
      resultOf("red-flag", `${one.id}: ${flagText(one)}`, one, `${one.id} ${one.path} ${one.text}`),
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
