// What is known to be wrong with a patch, or was. Each finding is a claim about one call, and has
// one status. Journals store findings in three lists with older names, which this file translates.
import {
  bareClaim,
  distinctClaims,
  isSameClaim,
  withoutClaims,
  type Claim,
  type Examination,
  type Fault,
  type Objection,
  type StoredFindings,
  type Vote,
} from "./examination.ts";

export type Finding =
  /** Quorum has run its call before and after the correction. */
  | (Fault & { readonly status: "corrected" })
  /** An ordinary fault or a regression that is still there. It holds the gate. */
  | (Objection & { readonly status: "blocking" })
  /** A blocking fault that one agent calls a decision or unavoidable. Another must agree. */
  | (Objection & { readonly status: "excused" })
  /** No real user would meet it within a year. It is listed, and buys no work. */
  | (Claim & { readonly status: "rare" })
  /** An agent has marked the result as wrong or doubtful, and no other has judged it. */
  | (Claim & { readonly status: "doubted" })
  /** Today's code gives the same result, so it is no fault of the patch. */
  | (Claim & { readonly status: "old" });

type Status = Finding["status"];

export const withStatus = <S extends Status>(findings: readonly Finding[], ...statuses: S[]) =>
  findings.filter((one): one is Finding & { readonly status: S } =>
    statuses.some((status) => status === one.status),
  );

export const asDoubt = (claim: Claim): Finding => ({ ...bareClaim(claim), status: "doubted" });

/** Earlier releases could store one call in two lists. The worse status then holds. */
export function readFindings(stored: Partial<StoredFindings> = {}): readonly Finding[] {
  const { dismissed = [], faults = [], remote = [] } = stored;
  return distinctClaims<Finding>([
    ...dismissed.map((one) => ({ ...one, status: "blocking" }) as const),
    ...remote.map((one): Finding => {
      const status = one.isOld ? "old" : one.isMarked ? "doubted" : "rare";
      return { ...bareClaim(one), status };
    }),
    ...faults.map((one) => ({ ...one, status: "corrected" }) as const),
  ]);
}

/** The faults of an examination or a winner that hold the gate. */
export const blockingIn = (stored?: Partial<StoredFindings>): readonly Objection[] =>
  stored?.dismissed ?? [];

export const readVote = ({ objections, remote }: Vote): readonly Finding[] =>
  readFindings({ dismissed: objections, remote });

const withoutStatus = <F extends Finding>({ status: _status, ...claim }: F) => claim;

/** An excuse that nobody has agreed with leaves the fault blocking. */
export function storeFindings(findings: readonly Finding[]): StoredFindings {
  return {
    faults: withStatus(findings, "corrected").map(withoutStatus),
    dismissed: withStatus(findings, "blocking", "excused").map(withoutStatus),
    remote: withStatus(findings, "rare", "doubted", "old").map(({ status, ...claim }) => ({
      ...claim,
      ...(status === "doubted" && { isMarked: true }),
      ...(status === "old" && { isOld: true }),
    })),
  };
}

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
  return addFindings(kept, readFindings(examination)).flatMap(restate);
}
