// A backlog whose second issue overrules a guess of the first, and a person's answer to it.
import type { Examination } from "../../../src/core/election/examination.ts";
import type { EarlierIssue } from "../../../src/features/memory/model.ts";
import { decision } from "../../core/run/answers.ts";
import { minute } from "../../engine/stage.ts";
import { backlogStage, firstIsUnclear } from "../backlog/backlog.ts";

/** The third issue is merged while the first waits for an answer. */
export async function overrulingBacklog() {
  const recalled = new Map<number, readonly EarlierIssue[]>();
  const findingsOf = (issue: number): Partial<Examination> => ({
    decisions: [1, 2, 3, 4].map((n) => decision(`Guess ${n} of ${issue}.`)),
    ...(issue === one.b && {
      overruled: [
        { id: `${one.a}.1`, quote: "Unit u2" },
        { id: `${one.a}.2`, quote: "", result: "1" },
        { id: `${one.a}.3`, quote: "", result: "1", stillHolds: true },
        { id: `${one.a}.4`, quote: "Unit u2", isReversed: true },
        { id: `${one.a}.5`, quote: "Unit u2", answer: { by: "ann", says: "Say right." } },
      ],
    }),
  });
  const one = backlogStage({
    terms: { follows: true },
    agents: (usual) => ({
      ...usual,
      async sample(action, place, call) {
        const { issue, parent } = place.run.started;
        recalled.set(issue.number, place.earlier ?? []);
        const answer = await firstIsUnclear(usual).sample(action, place, call);
        if (!parent || answer.kind !== "code" || !answer.examination) return answer;
        return { ...answer, examination: { ...answer.examination, ...findingsOf(issue.number) } };
      },
    }),
  });
  await one.play(30 * minute);
  await one.tell({ kind: "chosen", ...one.said(), issue: one.a, unit: null, text: "A" });
  return { ...one, recalled };
}
