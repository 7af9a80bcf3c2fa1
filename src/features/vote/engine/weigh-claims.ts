// Which of a check's claims are faults. A call proves a result, but not that the result is wrong,
// so that is put to voters who do not know what its finder took it for.
import { isQuoted } from "../../../core/brief/issue.ts";
import { succeeds } from "../../../core/comparison/given-probe.ts";
import type { TaskOf } from "../../../core/election/election.ts";
import {
  distinctClaims,
  isSameClaim,
  type Claim,
  type Objection,
  type Vote,
} from "../../../core/election/examination.ts";
import { readClaims } from "../../../core/prompts/examine.ts";
import type { AgentAssignment } from "../../../engine/agents/assignment.ts";
import { refuseMalformed } from "../../../engine/agents/conversation.ts";
import { approval } from "../../../engine/agents/voter.ts";
import type { Hearing } from "../../../engine/agents/hearing.ts";
import type { ShownClaim } from "../../check/model.ts";
import { askAboutClaims, voteTexts } from "../prompts.ts";
import { hear, showClaim, type Heard } from "./hearing.ts";

interface Weighing {
  readonly heard: Heard;
  readonly hearing: Hearing;
  readonly patch: TaskOf<"vote">["patch"];
}

interface Point {
  readonly claim: Claim;
  readonly shown: ShownClaim;
}

/**
 * The finder has the first vote, and the side that first has `vote.lead` votes wins. Where votes
 * fail, the finder's word stands.
 * @param others what was found, but not as a fault.
 */
export async function weighClaims(
  faults: readonly Objection[],
  others: readonly Claim[],
  weighing: Weighing,
): Promise<readonly Objection[]> {
  const { heard, hearing } = weighing;
  const { lead } = heard.context.settings.vote;
  const claims = distinctClaims([...faults, ...others]).filter(({ call }) => call !== null);
  const points = await Promise.all(
    claims.map(async (claim) => ({ claim, shown: await showClaim(claim, hearing) })),
  );
  const mixed = points.toSorted((a, b) => a.shown.says.localeCompare(b.shown.says, "en"));
  const votes = [faults];
  const ayesOf = (claim: Claim) =>
    votes.flatMap((all) => all.find((one) => isSameClaim(one, claim)) ?? []);
  const isOpen = (claim: Claim): boolean =>
    Math.max(ayesOf(claim).length, votes.length - ayesOf(claim).length) < lead;
  while (claims.some(isOpen)) {
    const given = await hear(voterOn(mixed, votes.length - 1, weighing), heard.context, [heard]);
    if (given.kind !== "vote") break;
    votes.push(given.objections);
  }
  return claims.flatMap((claim) => {
    const isFault = isOpen(claim)
      ? faults.some((one) => isSameClaim(one, claim))
      : ayesOf(claim).length >= lead;
    return isFault ? ayesOf(claim).slice(0, 1) : [];
  });
}

function voterOn(points: readonly Point[], n: number, weighing: Weighing): AgentAssignment {
  const { heard, hearing, patch } = weighing;
  const shown = points.map((one) => one.shown);
  return {
    task: { role: "vote", patch, corrector: null, round: 1, n },
    asked: askAboutClaims(hearing.sections([patch]), shown),
    effort: 1 / 2,
    tree: () => heard.context.head.tree,
    check({ body }) {
      const answer = readVote(body, points, hearing.demands);
      return answer ? { answer } : refuseMalformed(voteTexts.unreadClaims);
    },
  };
}

/** Null unless each fault names a point, and crashes anew or has words of the issue against it. */
function readVote(body: string, points: readonly Point[], issue: string): Vote | null {
  const { claims, rest } = readClaims(body);
  const written = claims.filter(({ kind }) => kind === "fault");
  const objections = written.flatMap(({ says, call, should, quote: own }) => {
    const number = Number(/^\W?(\d+)\W?$/u.exec(call)?.[1]);
    const point = points[number - 1] ?? points.find(({ shown }) => shown.call === call);
    if (!point) return [];
    const { before, after } = point.shown;
    const quote = isQuoted(own, issue) ? own : point.claim.quote;
    const crashes = !succeeds(after) && after !== before;
    return quote || crashes
      ? { says, quote, should, call: point.claim.call, isRegression: false }
      : [];
  });
  const isRead = written[0] ? objections.length === written.length : approval.test(rest);
  return isRead ? { kind: "vote", objections, remote: [] } : null;
}
