// What reviewers read about their comments, and how agents are shown those comments.
import { expect, it } from "vitest";
import { withFinal } from "../../src/core/pull-request/state.ts";
import { remarksText } from "../../src/core/review-comments/prompts.ts";
import {
  receiptText,
  remarkList,
  unreadReviewText,
} from "../../src/core/review-comments/report.ts";
import type { RoundOutcome } from "../../src/core/review-comments/run/remarks.ts";
import { commit, fold, maintainer, plus, startedWith } from "../core/run/facts.ts";
import { key, replyTo } from "./review-replies.ts";
import { titled } from "./titled.ts";

const run = fold(startedWith());
const [on, notes] = [{ path: "a.js" }, { [key]: "NOTE." }];
const pushed = { kind: "pushed", head: commit("a"), paths: ["a.js"], notes } as const;
const unchanged = { kind: "unchanged", notes } as const;
const remark = { key, by: "ann", text: "REQUEST" };

function listOf(outcome: RoundOutcome) {
  const remarks = [remark, remark, { ...remark, by: "octo" }];
  const rounds = [{ pull: 2, remarks, state: "settled", outcome, replied: 0 } as const];
  return remarkList({ ...run, remarks: { seen: [], gathering: [], rounds } });
}

it("keeps the texts about review comments", async () => {
  const reworded = { ...notes, [`title of ${key}`]: "A", [`description of ${key}`]: "B" };
  const earlier = [{ by: "octo", text: "EARLIER" }];
  const thread = { ...on, id: 1, line: 1, hunk: "HUNK", earlier };
  const stopped = plus(run, { kind: "stopped", at: 0, by: maintainer });
  const texts = titled({
    receipt: receiptText(remark),
    "the file is changed": replyTo(on, pushed),
    "another file is changed": replyTo({ path: "b.js" }, pushed),
    "a summary is answered": replyTo({ text: "REQUEST" }, pushed),
    unchanged: replyTo(on, unchanged),
    reworded: replyTo(on, { ...unchanged, notes: reworded }),
    blocked: replyTo(on, { kind: "blocked", because: "CAUSE", notes: {} }),
    "the run is stopped": unreadReviewText(withFinal(stopped, { isOfOnlyUnit: true }), 2),
    "there is no run": unreadReviewText(null, 2),
    "in the status comment": [pushed, unchanged].flatMap(listOf),
    "for agents": remarksText([remark, { ...remark, thread }], true),
  });
  await expect(texts).toMatchFileSnapshot("review-replies.txt");
});
