// The gate: when may a pull request merge? Nothing else judges that, or creates a Pass.
import { digest, shortSha, type Brand, type Sha } from "../kernel.ts";
import type { Standing } from "./posted-gate.ts";
import type { MergeTerms, PullRequest } from "./state.ts";

/** Permits merging one pull request at one exact head onto one exact target head. */
export type Pass = Brand<
  MergeTerms & { readonly pull: number; readonly head: Sha; readonly target: string },
  "Pass"
>;

/** What the conditions of every run demand. Features add theirs in features/tables/gate.ts. */
export const conditionNames = {
  problem: "no known failure",
  work: "all work is done",
  current: "built on the target's head",
  verified: "verified in the sandbox",
  ci: "CI on the exact head",
  reviews: "no changes requested",
  requests: "every request is met",
  approval: "a person's approval",
  acceptance: "acceptance by a person",
  evidence: "evidence",
} as const;

/** One line of the gate's report. */
export interface GateCondition {
  readonly kind: keyof typeof conditionNames | FeatureCondition["kind"];
  /** What it demands, in words for people. */
  readonly name: string;
  /**
   * `waits`: for Quorum or CI. `asks`: only a person can help. `unknown`: the evidence may never
   * come, so an approval can take its place.
   */
  readonly state: "holds" | "waits" | "asks" | "unknown" | "fails";
  /** Unescaped text about this head; may quote outside text. */
  readonly detail: string;
}

/** A condition that a feature adds. Its kind decides its place in the report, and who can help. */
export type FeatureCondition = { readonly name: string; readonly detail: string } &
  /** Evidence that no approval replaces, not even in a stopped run. */
  (
    | { readonly kind: "required"; readonly state: "holds" | "waits" | "fails" }
    /** A result that a person may accept: it `asks` only while `approvedBy` is empty. */
    | { readonly kind: "waivable"; readonly state: "holds" | "waits" | "asks" }
  );

/** No verdict is neutral, because GitHub merges on a neutral check. */
export type GateVerdict = { readonly conditions: readonly GateCondition[] } & (
  { readonly kind: "open"; readonly pass: Pass | null } | { readonly kind: "shut" | "waiting" }
);

/** Every condition must hold on the exact head; one that fails shuts the gate for this head. */
export function evaluateGate(pull: PullRequest, added: readonly FeatureCondition[]): GateVerdict {
  const conditions = conditionsOf(pull, added)
    .map((one) => (pull.isAbandoned ? abandon(one) : one))
    .map((one) => acceptUnknown(one, pull));
  const has = (state: GateCondition["state"]) => conditions.some((one) => one.state === state);
  const { number, head, target, merge } = pull;
  if (has("fails")) return { kind: "shut", conditions };
  if (has("waits") || conditions.some(needsPerson) || head === null)
    return { kind: "waiting", conditions };
  if (merge === null) return { kind: "open", pass: null, conditions };
  if (number === null) return { kind: "waiting", conditions };
  return { kind: "open", pass: { ...merge, pull: number, head, target } as Pass, conditions };
}

function conditionsOf(
  pull: PullRequest,
  added: readonly FeatureCondition[],
): readonly GateCondition[] {
  const { problem, awaits, sandbox, needsCi, doubt, unmetFor = [] } = pull;
  return [
    problem !== undefined && condition("problem", "fails", problem),
    awaits !== null && condition("work", "waits", awaits),
    (pull.merge !== null || pull.head === null) && currentCondition(pull),
    sandbox.isUsed && sandbox.checks !== null && verifiedCondition(pull),
    ...added.filter(({ kind }) => kind === "required"),
    needsCi && ciCondition(pull),
    reviewsCondition(pull),
    unmetFor.length > 0 &&
      condition("requests", "asks", `what ${unmetFor.join(", ")} asked for is not done`),
    (pull.flags.length > 0 || pull.approvalsMin > 0) && approvalCondition(pull),
    ...added.filter(({ kind }) => kind === "waivable"),
    pull.toAccept.length > 0 && acceptanceCondition(pull),
    doubt !== undefined && condition("evidence", "unknown", doubt),
    !sandbox.isUsed &&
      !needsCi &&
      condition("evidence", "fails", "neither a sandbox nor CI verifies this head"),
  ].filter((one) => one !== false);
}

const condition = (
  kind: keyof typeof conditionNames,
  state: GateCondition["state"],
  detail: string,
): GateCondition => ({ kind, name: conditionNames[kind], state, detail });

/**
 * A stopped run checks nothing more, and must not lock people out. So an approval can replace what
 * is missing, unless that is required, as a prover's report is.
 */
function abandon(one: GateCondition): GateCondition {
  if (one.state !== "waits" && !(one.kind === "ci" && needsPerson(one))) return one;
  const state = one.kind === "required" ? "asks" : "unknown";
  return { ...one, state, detail: `${one.detail}, and the run is stopped` };
}

/** Whoever approved while checks were still expected has relied on them, and has waived none. */
function acceptUnknown(one: GateCondition, pull: PullRequest): GateCondition {
  const { approvedBy, approvedAt = -Infinity, givenUpAt = 0 } = pull;
  // GitHub's times are whole seconds.
  const isInformed = one.kind === "evidence" || approvedAt + 1000 > givenUpAt;
  return one.state === "unknown" && approvedBy.length > 0 && isInformed
    ? {
        ...one,
        state: "holds",
        detail: `${approvedBy.join(", ")} approved without it (${one.detail})`,
      }
    : one;
}

function currentCondition({ head, merge, isBehind }: PullRequest): GateCondition {
  if (head === null || merge === null) return condition("current", "waits", "not pushed yet");
  return isBehind
    ? condition("current", "waits", "the target has moved; the unit is rebuilt there")
    : condition("current", "holds", shortSha(merge.onto));
}

const verifiedCondition = ({ isVerified, sandbox }: PullRequest): GateCondition =>
  isVerified
    ? condition("verified", "holds", `${sandbox.checks ?? ""} passed on this exact tree`)
    : condition("verified", "waits", "not yet on this tree");

function ciCondition({ ci, isCiLate, isBehind, restsOnUnits }: PullRequest): GateCondition {
  if (restsOnUnits && (ci === null || ci.ci === "pending"))
    return condition("ci", "holds", "it passed on each unit");
  if (ci === null) return condition("ci", "waits", "not checked yet");
  if (ci.ci === "green") return condition("ci", "holds", ci.because);
  if (ci.ci === "red") return condition("ci", "fails", ci.because);
  if (isCiLate) return condition("ci", "unknown", `it did not report in time: ${ci.because}`);
  // Nobody is asked to start CI on a head that will be rebuilt.
  return condition("ci", ci.unapproved && !isBehind ? "asks" : "waits", ci.because);
}

function reviewsCondition({ ci, restsOnUnits, changesRequestedBy }: PullRequest): GateCondition {
  if (changesRequestedBy.length > 0)
    return condition("reviews", "asks", `requested by ${changesRequestedBy.join(", ")}`);
  return ci !== null || restsOnUnits
    ? condition("reviews", "holds", "")
    : condition("reviews", "waits", "not checked yet");
}

function approvalCondition({ flags, approvalsMin, approvedBy }: PullRequest): GateCondition {
  const why = [...flags, ...(approvalsMin > 0 ? ["merge.approvals"] : [])].join(", ");
  const needed =
    approvalsMin > 1 ? `${approvalsMin} approving reviews are` : "an approving review is";
  return approvedBy.length >= Math.max(1, approvalsMin)
    ? condition("approval", "holds", `${approvedBy.join(", ")} approved (${why})`)
    : condition("approval", "asks", `${needed} needed: ${why}`);
}

function acceptanceCondition({ toAccept, approvedBy }: PullRequest): GateCondition {
  const lines = toAccept.join("; ");
  return approvedBy.length > 0
    ? condition("acceptance", "holds", `${approvedBy.join(", ")} approved: ${lines}`)
    : condition("acceptance", "asks", `an approving review has to say that it holds: ${lines}`);
}

// A verdict in the words of GitHub and of the journal.

export const needsPerson = ({ state }: GateCondition): boolean =>
  state === "asks" || state === "unknown";

/** Nobody is asked to accept a unit that is behind its target, because its rebuild may differ. */
export const followsRebuild = ({ kind }: GateCondition): boolean =>
  kind === "waivable" || kind === "acceptance";

export const isHeldByFeature = ({ conditions }: GateVerdict): boolean =>
  conditions.some(
    ({ kind, state }) => ["required", "waivable"].includes(kind) && state !== "holds",
  );

/** Requests are settled in reviews, and CI starts with a button of its own. */
export const needsApproval = (one: GateCondition): boolean =>
  one.state === "unknown" ||
  (one.state === "asks" && !["reviews", "requests", "ci"].includes(one.kind));

/** Nobody is asked about a head that is going to change. */
const awaitsWork = (conditions: readonly GateCondition[]): boolean =>
  conditions.some(({ kind, state }) => kind === "work" && state === "waits");

/** The conclusion of the gate's check run. */
export function conclusionOf({ kind, conditions }: GateVerdict) {
  if (kind !== "waiting") return kind === "open" ? "success" : "failure";
  const has = (state: GateCondition["state"]) => conditions.some((one) => one.state === state);
  // Nobody is asked to stand in for evidence while a check may still fail.
  const asks = has("asks") ? !awaitsWork(conditions) : has("unknown") && !has("waits");
  return asks ? "action_required" : "pending";
}

/** What a verdict waits for first. */
export function standingOf({ kind, conditions }: GateVerdict): Standing {
  if (kind !== "waiting") return kind === "open" ? "passed" : "failed";
  const asked = conditions
    .filter(needsPerson)
    .map((one) => (one.state === "unknown" ? "approval" : one.kind));
  if (asked.includes("ci") && !awaitsWork(conditions)) return "unapproved";
  if (asked.length === 0 || conditions.some(({ state }) => state === "waits")) return "waiting";
  return asked.includes("reviews") || asked.includes("requests") ? "opposed" : "unreviewed";
}

/** Changes with what a verdict waits for first, and with what it asks of people. */
export function digestOfAsks(verdict: GateVerdict): string {
  const asks = verdict.conditions.filter(needsPerson).map(({ detail }) => detail);
  return digest([standingOf(verdict), ...asks].join("\n")).slice(0, 8);
}
