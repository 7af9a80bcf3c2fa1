// A run in virtual time whose examiner notes decisions, with the real reader and a scripted model.
import { readOverruling } from "../../../src/core/decisions/run/overrule.ts";
import { assert } from "../../../src/core/kernel.ts";
import type { Agents } from "../../../src/engine/agents/agents.ts";
import { openAgents } from "../../../src/engine/agents/microagents.ts";
import { withoutPauses } from "../../../src/engine/tree/indexes.ts";
import { minute, type Play } from "../../engine/stage.ts";
import { syntax } from "../context/repository.ts";
import { editing } from "../editor/editing.ts";
import { decision } from "../run/answers.ts";
import { choice } from "./facts.ts";

/** It corrects the second note, and adds a fifth decision, which it ranks first. */
export const fullAnswer = `decision: B, but only for text.\npoint: 2
decision: E.\npoint: 5\nor: Not E.
open: 5 because it is stored\nopen: 2+4\nfolded: 3 1`;

export const noting =
  (notes: readonly string[], lines = 1) =>
  (usual: Agents): Agents => ({
    ...openAgents(syntax, withoutPauses, usual.models),
    ...usual,
    async sample(action, place, call) {
      const answer = await usual.sample(action, place, call);
      if (answer.kind !== "code" || place.run.final.ready) return answer;
      // A simulated corrector changes the file that an answered decision has as its call.
      const shown = { input: answer.edits[0]?.path ?? "", setup: [], script: "", result: "right" };
      const decisions = notes.map((says) =>
        decision(says, { others: ["No."], call: says === "B." ? shown : null }),
      );
      const { examination } = answer;
      return {
        ...answer,
        lines,
        ...(examination && { examination: { ...examination, decisions } }),
      };
    },
  });

export const fourNotes = ["A.", "B.", "C.", "D."];

/** Plays until the pull request is ready. @param answers the reader's. */
export async function readRun(answers: readonly string[], play: Play = {}) {
  const terms = { follows: true } as const;
  const one = editing(answers, { agents: noting(fourNotes), terms, ...play }, "judge");
  await one.play(120 * minute);
  async function choose(text: string) {
    const read = readOverruling(one.run(), choice(text, { at: one.time.now() }));
    assert(read?.ok === true, JSON.stringify(read));
    void one.engine().tell(one.started.run, read.value);
    await one.play(60 * minute);
  }
  return { ...one, choose };
}
