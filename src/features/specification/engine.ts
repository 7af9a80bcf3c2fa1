// Loads the documents that the issue points to, and gives agents their sections to read.
import type { TaskOf } from "../../core/election/election.ts";
import type { Performer } from "../../engine/actions/context.ts";
import {
  issueOf,
  type AgentAssignment,
  type AgentContext,
} from "../../engine/agents/assignment.ts";
import { refuseMalformed } from "../../engine/agents/conversation.ts";
import { specificationIn } from "./model/find-documents.ts";
import { sectionsFor, specLimits, type SectionReadings } from "./model/section.ts";
import { askReading, readReadings } from "./prompts.ts";
import { namedSections, pointersOf, specOf } from "./state.ts";

export const loadSpec: Performer<"loadSpec"> = async (_, { run, trees, now }) => {
  const { base, config } = run.started;
  const tree = await trees.at(run, base.head);
  const found = specificationIn(tree, pointersOf(run), specLimits(config).section);
  if (!found.ok) return [{ kind: "failed", at: now(), because: found.error }];
  const [whole, named] = [found.value, namedSections(run)];
  const sections = named[0] && whole && sectionsFor(whole.sections, named);
  return [{ kind: "specLoaded", at: now(), spec: sections ? { ...whole, sections } : whole }];
};

/** Reads one batch of sections. A second reply repeats only those that were wrong or missing. */
export function readingAssignment(task: TaskOf<"reading">, { run }: AgentContext): AgentAssignment {
  const sections = (specOf(run)?.sections ?? []).filter(({ id }) => task.ids.includes(id));
  const read = { sections: [] as SectionReadings };
  return {
    task,
    asked: askReading(issueOf(run), sections),
    effort: 1 / 3,
    readsOnly: true,
    memory: { read },
    check({ body }) {
      const { readings, problems } = readReadings(body, sections);
      if (readings.length === 0)
        return refuseMalformed("No line `section:` names a section shown.");
      const byId = new Map([...read.sections, ...readings].map((one) => [one.id, one]));
      read.sections = [...byId.values()];
      const answer = { kind: "reading", ...read } as const;
      const missing = task.ids.filter((id) => !byId.has(id)).map((id) => `§${id} is missing`);
      const problem = [...missing, ...problems].join("\n");
      const next = "Reply with ANSWER and only these sections, each whole; the others are kept.";
      return problem === "" ? { answer } : { answer, feedback: { problem, next } };
    },
  };
}
