// The actions that read what reviewers ask of a pull request, and that reply to them.
import { replyMarker, replyTo } from "./report.ts";
import type { ActionOf } from "../../core/run/action.ts";
import type { GitHubContext, Outcome } from "../../engine/actions/context.ts";

export async function readRemarks(
  { pull }: ActionOf<"readRemarks">,
  { run, github, now }: GitHubContext,
): Outcome<"readRemarks"> {
  const { seen = [], gathering = [] } = run.remarks ?? {};
  const waiting = gathering.find((one) => one.pull === pull)?.reviews ?? [];
  const { reviews: all = [], state } = await github.pull(pull);
  const wanted = all.filter(({ id }) => waiting.includes(id) || !seen.includes(id));
  const found = state === "closed" ? undefined : await github.remarks?.read(pull, wanted);
  const reviews = [...new Set([...waiting, ...wanted.map(({ id }) => id)])];
  return [{ kind: "remarksRead", at: now(), pull, reviews, remarks: found?.remarks ?? [] }];
}

export async function answerRemark(
  { round, nth }: ActionOf<"answerRemark">,
  { run, github, now }: GitHubContext,
): Outcome<"answerRemark"> {
  const { pull = 0, remarks = [], outcome } = run.remarks?.rounds[round] ?? {};
  const remark = remarks[nth];
  if (!remark || !outcome) return [];
  const [marker, body] = [replyMarker(remark), replyTo(remark, outcome)];
  if (body !== null) {
    await (remark.thread
      ? github.remarks?.reply(pull, remark.thread.id, marker, body)
      : github.comment(remark.commandOn ?? pull, marker, body));
  }
  return [{ kind: "remarkAnswered", at: now(), round, nth, outcome: outcome.kind }];
}
