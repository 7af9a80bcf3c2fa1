// One line for an event of a stored journal, whichever format it has.
import type { EventOf } from "../../run/event.ts";
import type { OldSampled, StoredEvent } from "../../../migrations/format1/stored.ts";
import type { Run } from "../../run/state.ts";
import { flat } from "../markdown.ts";
import { eventLine, outcomeText, unitIdOf } from "./live.ts";

const lineMax = 300;

/** @param run the run after the event. @returns null when there is nothing to tell. */
export function storedLine(event: StoredEvent, run: Run): string | null {
  const line = (words: string): string => flat(words, lineMax);
  switch (event.kind) {
    case "started":
      return eventLine(run.started, run);
    case "sampled":
      return event.votes.length === 0 ? null : line(sampledText(event, run));
    case "surveyed":
      return line(`the repository was searched for relevant ${event.of}`);
    case "probed":
      return line(`${unitIdOf(run, event.unit)}: a test was run on the competing answers`);
    case "verified": {
      if (!("class" in event) || event.class === null) return eventLine(event, run);
      const step = `${unitIdOf(run, event.unit)} step ${event.step + 1}`;
      return line(`${step}: ${shortClass(event.class)} ${event.verdict}: ${event.because}`);
    }
    case "answered":
    case "observed": {
      const outcome = mayImplyOutcome(event, run) ? outcomeText(event, run) : "";
      return line(`${eventLine(event, run)}${outcome && ` → ${outcome}`}`);
    }
    default:
      return eventLine(event, run);
  }
}

/** Format 2 has no event for an outcome. Usable tests end no election, and may arrive later. */
function mayImplyOutcome(event: EventOf<"answered" | "observed">, { started }: Run): boolean {
  if (started.format !== 2) return false;
  if (event.kind === "observed") return true;
  const { role, answer } = event.sample;
  return role !== "reading" && (role !== "tests" || answer.kind === "spoiled");
}

/** Names of classes begin alike and end with a digest. */
const shortClass = (name: string): string => name.slice(-8);

function sampledText({ poll, votes }: OldSampled, run: Run): string {
  const noun = poll.kind === "propose" ? "proposal" : "vote for";
  const words = votes
    .map(({ class: name, spoiled = [] }) =>
      name === undefined ? `spoiled (${spoiled.join(", ")})` : `${noun} ${shortClass(name)}`,
    )
    .join(", ");
  if (poll.kind === "step") {
    return (
      `${unitIdOf(run, poll.unit)} step ` +
      `${poll.step + 1}${poll.part ? ", runoff" : ""}: ${words}`
    );
  }
  if (poll.kind === "locate") return `${poll.of}: ${words}`;
  if (poll.unit) return `${unitIdOf(run, poll.unit.index)} new plan: ${words}`;
  if (run.phase.kind === "blocked") return `${poll.of}: ${words}; ${run.phase.cause}`;
  const planned = run.phase.kind === "units" || run.phase.kind === "approval";
  const elected = poll.of === "requirements" ? run.requirements : planned ? run.plan.units : [];
  const ids = elected.map(({ id }) => id).join(", ");
  return `${poll.of}: ${words}${ids && `; elected: ${ids}`}`;
}
