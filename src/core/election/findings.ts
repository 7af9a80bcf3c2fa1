// What is known to be wrong with a patch, or was. Each finding is a claim about one call, and has
// one status.
import {
  bareClaim,
  distinctClaims,
  isSameClaim,
  withoutClaims,
  type Claim,
  type Examination,
  type Finding,
  type Objection,
  type Vote,
} from "./examination.ts";

type Status = Finding["status"];

export const withStatus = <S extends Status>(findings: readonly Finding[], ...statuses: S[]) =>
  findings.filter((one): one is Finding & { readonly status: S } =>
    statuses.some((status) => status === one.status),
  );

export const asBlocking = (fault: Objection): Finding => ({ ...fault, status: "blocking" });

export const asDoubt = (claim: Claim): Finding => ({ ...bareClaim(claim), status: "doubted" });

/** What an examination or a winner has found. */
type Found = Pick<Examination, "findings"> | undefined;

/** The faults that hold the gate. */
export const blockingIn = (found: Found) => withStatus(found?.findings ?? [], "blocking");

export const correctedIn = (found: Found) => withStatus(found?.findings ?? [], "corrected");

export const findingsOfVote = ({ objections, rare }: Vote): readonly Finding[] =>
  distinctClaims<Finding>([
    ...objections.map(asBlocking),
    ...rare.map((one): Finding => ({ ...bareClaim(one), status: "rare" })),
  ]);

/**
 * The findings of a finished answer or election, the worst first, and one for each call. An excuse
 * that nobody has agreed with leaves the fault blocking.
 */
export const settleFindings = (findings: readonly Finding[]): readonly Finding[] =>
  distinctClaims<Finding>([
    ...withStatus(findings, "blocking", "excused").map(asBlocking),
    ...withStatus(findings, "rare", "doubted", "old").map((one) => ({
      ...bareClaim(one),
      status: one.status,
    })),
    ...withStatus(findings, "corrected"),
  ]);

/** A voter is shown every excuse and every unconfirmed result, and accepts it unless it objects. */
export const acceptByVote = (findings: readonly Finding[]): readonly Finding[] =>
  findings.flatMap((one): Finding | [] => {
    if (one.status !== "corrected") return one.status === "excused" ? [] : one;
    const { wanted: _settled, ...corrected } = one;
    return corrected;
  });

/** The latest word on a call gives its status, but only an examination ends a blocking one. */
export function addFindings(known: readonly Finding[], reported: readonly Finding[]) {
  const added = withoutClaims(reported, withStatus(known, "blocking"));
  const updated = known.map((one) => added.find((other) => isSameClaim(one, other)) ?? one);
  return distinctClaims([...updated, ...added]);
}

/** A mark says less than any verdict that the result is wrong, so it replaces none. */
export function addMarks(known: readonly Finding[], marks: readonly Claim[]) {
  const wrong = known.filter(({ status }) => status !== "corrected");
  return addFindings(known, withoutClaims(marks, wrong).map(asDoubt));
}

type Choices = Pick<Examination, "decisions" | "surprises">;

/**
 * What is known after an examination, which reports again all faults that still block.
 * @param earlier what was listed for the patch that it started from. That excuses no later fault.
 */
export function addExamination(
  known: readonly Finding[],
  examination: Examination,
  earlier?: Choices,
): readonly Finding[] {
  const listed = [...(earlier?.decisions ?? []), ...(earlier?.surprises ?? [])];
  const isNew = ({ says }: Claim): boolean => listed.every((one) => one.says !== says);
  const decisions = examination.decisions.filter(isNew);
  const demanded = [...decisions, ...(examination.surprises ?? []).filter(isNew)].filter(
    ({ quote }) => quote !== "",
  );
  function restate(finding: Finding): Finding | [] {
    const isAmong = (claims: readonly Claim[]) => claims.some((one) => isSameClaim(one, finding));
    switch (finding.status) {
      case "blocking":
        // Only the issue's own words excuse a regression.
        return isAmong(finding.isRegression ? demanded : decisions)
          ? { ...finding, status: "excused" }
          : finding;
      case "corrected": {
        // A later agent has undone the correction, because both results are allowed.
        const undone = examination.decisions.filter(({ call }) => call?.result === finding.before);
        return isAmong(undone) ? [] : finding;
      }
      case "excused":
        return finding;
      default:
        return isAmong(decisions) ? [] : finding;
    }
  }
  const withdrawn = examination.lifted ?? [];
  const kept = known.filter(
    (one) =>
      one.status === "corrected" ||
      (one.status !== "blocking" && !withdrawn.some((other) => isSameClaim(one, other))),
  );
  return addFindings(kept, examination.findings).flatMap(restate);
}
