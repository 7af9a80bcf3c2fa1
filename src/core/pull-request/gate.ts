// The merge gate: decides whether a head may be merged. Nothing else creates a Pass.
import type { UnapprovedRun } from "../ci/ci-passed-or-failed.ts";
import { shortSha, type Brand, type Sha } from "../kernel.ts";

/** Everything that the decision rests on, for one unit. */
export interface GateInput {
  readonly title: string;
  /** The trailers of a commit that merges it; absent: GitHub's own message stays. */
  readonly credits?: string;
  readonly pull: number | null;
  readonly head: Sha | null;
  /** The name of the branch that the unit is to be merged into. */
  readonly target: string;
  /** The target's head that `head` was built on. */
  readonly builtOnto: Sha | null;
  /** Where the target stands now. */
  readonly targetHead: Sha | null;
  /** A sandbox is configured: then the unit must have passed in it, on `builtOnto`. */
  readonly sandboxed: boolean;
  /** What passes in the sandbox; by default "named tests". */
  readonly checks?: string;
  readonly verifiedOnto: Sha | null;
  /** Present if the settings name provers: the reports of the verification on `verifiedOnto`. */
  readonly proofs?: { readonly tools: readonly string[]; readonly replaceTests: boolean };
  /** CI must be green on exactly `head`. */
  readonly ciDemanded: boolean;
  readonly status: {
    readonly head: Sha;
    readonly ci: "green" | "red" | "pending";
    readonly because: string;
    readonly unapproved?: readonly UnapprovedRun[];
    readonly changesRequestedBy: readonly string[];
    readonly approvedBy: readonly string[];
  } | null;
  /** Reviewers have asked for something that is not answered yet. */
  readonly hasRemarks?: boolean;
  /** Red flags and weak evidence, which ask for a person's approving review. */
  readonly flags: readonly string[];
  /** People who must approve exactly `head`, whatever the flags. */
  readonly approvalsMin?: number;
  /** Numbers that the requirements which it completes must reach; `holds` null: not measured. */
  readonly measures: readonly {
    readonly bar: string;
    readonly holds: boolean | null;
    readonly reading: string;
  }[];
  /** What only a person can confirm of those requirements; a line each. */
  readonly toAccept: readonly string[];
}

/** Permits merging one pull request at one exact head onto one exact target head. */
export type Pass = Brand<
  {
    readonly pull: number;
    readonly head: Sha;
    readonly target: string;
    /** The head of the target branch that the verified tree was built on. */
    readonly onto: Sha;
    readonly title: string;
    readonly credits?: string;
  },
  "Pass"
>;

export type GateVerdict =
  | { readonly kind: "open"; readonly pass: Pass; readonly conditions: readonly GateCondition[] }
  | {
      readonly kind: "waiting" | "shut";
      readonly because: string;
      readonly conditions: readonly GateCondition[];
    };

interface Standing {
  readonly state: "holds" | "waits" | "fails";
  /** Unescaped text about this head; may quote outside text. */
  readonly detail: string;
}

/** One line of the gate's report. */
export type GateCondition = Standing &
  (
    | { readonly kind: "current" | "verified" | "proofs" | "approval" | "acceptance" | "evidence" }
    /** The workflow runs that a person is asked to approve. */
    | { readonly kind: "ci"; readonly unapproved?: readonly UnapprovedRun[] }
    /** Whether every number was measured, so that only a person can let a missed one pass. */
    | { readonly kind: "measures"; readonly known: boolean }
    /** Logins whose latest review requests changes; empty also before the first poll. */
    | { readonly kind: "reviews"; readonly requestedBy: readonly string[] }
  );

/** What each condition demands, in words for people. */
export const conditionNames: Readonly<Record<GateCondition["kind"], string>> = {
  current: "built on the target's head",
  verified: "verified in the sandbox",
  proofs: "the prover's report",
  ci: "CI on the exact head",
  reviews: "no changes requested",
  approval: "a person's approval",
  measures: "measured numbers",
  acceptance: "acceptance by a person",
  evidence: "evidence",
};

/** True when only a person can make the condition hold. */
export function needsPerson(condition: GateCondition): boolean {
  if (condition.state !== "waits") return false;
  if (condition.kind === "reviews") return condition.requestedBy.length > 0;
  if (condition.kind === "ci") return condition.unapproved !== undefined;
  if (condition.kind === "measures") return condition.known;
  return condition.kind === "approval" || condition.kind === "acceptance";
}

/** Every condition must hold on the exact head; one that fails shuts the gate for this head. */
export function evaluateGate(input: GateInput): GateVerdict {
  const conditions = conditionsOf(input);
  const failing = conditions.find((c) => c.state === "fails");
  if (failing) return { kind: "shut", because: reasonOf(failing), conditions };
  const waiting = conditions.find((c) => c.state === "waits");
  const { pull, head, target, builtOnto, title, credits } = input;
  if (waiting || pull === null || head === null || builtOnto === null) {
    const because = waiting ? reasonOf(waiting) : "nothing to merge yet";
    return { kind: "waiting", because, conditions };
  }
  const pass = { pull, head, target, onto: builtOnto, title, ...(credits && { credits }) } as Pass;
  return { kind: "open", pass, conditions };
}

const reasonOf = (c: GateCondition): string => `${conditionNames[c.kind]}: ${c.detail}`;

function conditionsOf(input: GateInput): GateCondition[] {
  const list: GateCondition[] = [
    currentCondition(input),
    input.sandboxed && !input.proofs?.replaceTests ? verifiedCondition(input) : null,
    input.proofs ? proofsCondition(input, input.proofs.tools) : null,
    input.ciDemanded ? ciCondition(input) : null,
    reviewsCondition(input),
    input.flags.length > 0 || input.approvalsMin ? approvalCondition(input) : null,
    input.measures.length > 0 ? measuresCondition(input) : null,
    input.toAccept.length > 0 ? acceptanceCondition(input) : null,
  ].filter((c) => c !== null);
  if (!input.sandboxed && !input.ciDemanded) {
    const detail = "neither a sandbox nor CI verifies this head";
    list.push({ kind: "evidence", state: "fails", detail });
  }
  return list;
}

function currentCondition(input: GateInput): GateCondition {
  const kind = "current";
  if (input.head === null) return { kind, state: "waits", detail: "not pushed yet" };
  return input.builtOnto === input.targetHead
    ? { kind, state: "holds", detail: shortSha(input.builtOnto ?? "") }
    : { kind, state: "waits", detail: "the target has moved; the unit is rebuilt there" };
}

function verifiedCondition(input: GateInput): GateCondition {
  const kind = "verified";
  const evidence = input.checks ?? "named tests";
  return input.verifiedOnto !== null && input.verifiedOnto === input.builtOnto
    ? {
        kind,
        state: "holds",
        detail: `${evidence} passed on this exact tree`,
      }
    : { kind, state: "waits", detail: "not yet on this tree" };
}

function proofsCondition(input: GateInput, tools: readonly string[]): GateCondition {
  const kind = "proofs";
  if (!input.sandboxed) return { kind, state: "fails", detail: "no sandbox runs the prover" };
  return tools.length > 0 && verifiedCondition(input).state === "holds"
    ? { kind, state: "holds", detail: `${tools.join(", ")} accepted this exact tree` }
    : { kind, state: "waits", detail: "none yet on this tree" };
}

function ciCondition(input: GateInput): GateCondition {
  const kind = "ci";
  const { status } = input;
  if (status?.head !== input.head) return { kind, state: "waits", detail: "not checked yet" };
  if (status.ci === "green") return { kind, state: "holds", detail: status.because };
  if (status.ci === "red") return { kind, state: "fails", detail: status.because };
  // Nobody is asked to start CI on a head that will be rebuilt.
  const unapproved = input.builtOnto === input.targetHead ? status.unapproved : undefined;
  return { kind, state: "waits", detail: status.because, ...(unapproved && { unapproved }) };
}

function reviewsCondition(input: GateInput): GateCondition {
  const kind = "reviews";
  const { status } = input;
  if (status?.head !== input.head)
    return { kind, state: "waits", detail: "not checked yet", requestedBy: [] };
  if (input.hasRemarks) {
    return { kind, state: "waits", detail: "review comments are being read", requestedBy: [] };
  }
  const requestedBy = status.changesRequestedBy;
  return requestedBy.length === 0
    ? { kind, state: "holds", detail: "", requestedBy }
    : { kind, state: "waits", detail: `requested by ${requestedBy.join(", ")}`, requestedBy };
}

function approvalCondition(input: GateInput): GateCondition {
  const kind = "approval";
  const { approvalsMin = 0 } = input;
  const why = [...input.flags, ...(approvalsMin > 0 ? ["merge.approvals"] : [])].join(", ");
  const approved = approversOfHead(input);
  const needed =
    approvalsMin > 1 ? `${approvalsMin} approving reviews are` : "an approving review is";
  return approved.length >= Math.max(1, approvalsMin)
    ? { kind, state: "holds", detail: `${approved.join(", ")} approved (${why})` }
    : { kind, state: "waits", detail: `${needed} needed: ${why}` };
}

const approversOfHead = ({ status, head }: GateInput): readonly string[] =>
  status?.head === head ? (status?.approvedBy ?? []) : [];

/** A missed threshold holds the unit until a person approves it. */
function measuresCondition(input: GateInput): GateCondition {
  const kind = "measures";
  const list = input.measures;
  const describe = (some: GateInput["measures"]): string =>
    some.map(({ bar, reading }) => `${bar}: ${reading}`).join("; ");
  const open = list.filter(({ holds }) => holds === null);
  if (open.length > 0) return { kind, known: false, state: "waits", detail: describe(open) };
  const missed = list.filter(({ holds }) => holds === false);
  if (missed.length === 0) return { kind, known: true, state: "holds", detail: describe(list) };
  const approved = approversOfHead(input);
  return approved.length > 0
    ? {
        kind,
        known: true,
        state: "holds",
        detail: `${approved.join(", ")} waived ${describe(missed)}`,
      }
    : { kind, known: true, state: "waits", detail: `a threshold is missed: ${describe(missed)}` };
}

function acceptanceCondition(input: GateInput): GateCondition {
  const kind = "acceptance";
  const lines = input.toAccept.join("; ");
  const approved = approversOfHead(input);
  return approved.length > 0
    ? { kind, state: "holds", detail: `${approved.join(", ")} approved: ${lines}` }
    : { kind, state: "waits", detail: `an approving review has to say that it holds: ${lines}` };
}
