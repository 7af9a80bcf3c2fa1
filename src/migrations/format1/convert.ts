// Converts a journal of format 1. It records votes on single steps, for which no event of today
// stands, so its plans and the places of its units are restored directly.
import type { Restoration } from "../../core/run/event.ts";
import type { Facts } from "../facts.ts";
import type { Format3Event, Format3Of } from "../format3.ts";
import { originOf } from "../stop-rule.ts";
import { countPlanVotes, emptyChoice, type Reading } from "./plan.ts";
import {
  isOfFormat1,
  planOf,
  startedOf,
  upgraded,
  type Format1Event,
  type OldSampled,
  type OldStarted,
} from "./stored.ts";
import { countReplanVotes, countStepVotes, markAttemptElected, recordClassCheck } from "./units.ts";

type Events = Generator<Format3Event>;

export function openFormat1(first: OldStarted, facts: Facts) {
  const started = startedOf(first);
  const reading: Reading = {
    first,
    started,
    facts,
    of: first.parent ? "plan" : "requirements",
    round: 0,
    retry: 0,
    choice: emptyChoice,
    requirements: started.parent?.requirements ?? [],
    steps: first.plan ?? { units: [] },
    plan: planOf(first.plan ?? { units: [] }),
    progress: new Map(),
    halted: new Set(),
  };
  return function* (stored: Format3Event | Format1Event): Events {
    if (stored === first) return yield* begin(reading);
    const { phase, revision } = facts.run();
    // Revisions were counted differently.
    if (stored.kind === "published") yield { ...stored, revision };
    else if (!isOfFormat1(stored)) yield* convertShared(reading, stored);
    else if (phase !== "failed") yield* convertOwn(reading, stored);
  };
}

function* restore(at: number, changes: Iterable<Restoration | Format3Of<"merged">>): Events {
  for (const change of changes) yield "of" in change ? { kind: "restored", at, change } : change;
}

function* begin({ first, started, facts, requirements, plan }: Reading): Events {
  const { at, base } = first;
  yield started;
  // Today's limit on an issue applies from the upgrade on.
  if (facts.run().issueRefusal) yield* restore(at, [{ of: "phase", phase: "briefing" }]);
  if (first.repository === null) yield { kind: "lineOpened", at, head: base.head };
  if (!first.plan || facts.run().phase === "failed") return;
  yield* restore(at, [
    { of: "plan", requirements, plan },
    { of: "phase", phase: "units" },
  ]);
}

/** An event that later formats have too. It may show how far its unit has come. */
function* convertShared(reading: Reading, stored: Format3Event): Events {
  const { at } = stored;
  switch (stored.kind) {
    case "verified":
    case "measured":
    case "pushed":
    case "displaced":
      yield* restore(at, markAttemptElected(reading, stored));
      break;
    case "merged": {
      // A merge is a fact, whatever the unit was doing.
      const { phase = "merged", attempt = 0 } = reading.facts.unit(stored.unit) ?? {};
      if (phase === "elected" || phase === "merged") break;
      yield* restore(at, [{ of: "unit", unit: stored.unit, attempt, phase: "elected" }]);
      break;
    }
    case "rejected":
      if (reading.facts.run().phase === "approval") reading.retry += 1;
      break;
    case "retried":
      reading.halted.clear();
      break;
    case "faltered":
      if (stored.lasting && stored.unit !== undefined) reading.halted.add(stored.unit);
      break;
    case "formatRaised":
      yield stored;
      return yield* goOn(reading, at, solveAgain(reading));
    default:
  }
  yield stored;
}

function* convertOwn(reading: Reading, stored: Format1Event): Events {
  const { at } = stored;
  const note = (says: string, settles: string) =>
    ({ kind: "restored", at, says, settles }) as const;
  switch (stored.kind) {
    case "sampled":
      return yield* convertVotes(reading, stored);
    case "surveyed":
      return yield note(`the repository was searched for relevant ${stored.of}`, "survey/");
    case "probed": {
      const says = `${idOf(reading, stored.unit)}: a test was run on the competing answers`;
      return yield note(says, `probe/${stored.unit}/`);
    }
    case "verified": {
      const { unit, step, class: name, verdict, because } = stored;
      yield* restore(at, recordClassCheck(reading, stored));
      const says = `${idOf(reading, unit)} step ${step + 1}: ${short(name)} ${verdict}: ${because}`;
      return yield note(says, `verify/${unit}/`);
    }
    case "upgraded":
      yield* goOn(reading, at, planAgain(reading));
      return yield note(
        "Quorum was updated: merged units stay, and a new brief covers what is left",
        "",
      );
    case "started":
  }
}

const idOf = ({ plan }: Reading, unit: number): string => plan.units[unit]?.id ?? `unit ${unit}`;

/** Names of classes begin alike and end with a digest. */
const short = (name: string): string => name.slice(-8);

function* convertVotes(reading: Reading, stored: OldSampled): Events {
  const { at, poll, votes, microUsd, tokens } = stored;
  const ofUnit = poll.kind === "step" ? poll.unit : "unit" in poll ? poll.unit?.index : undefined;
  const samples = votes.map(({ spoiled = [], flags = [], warned = [], ...vote }) => ({
    model: originOf(reading.started, vote).model,
    spoiled,
    marked: [...flags, ...warned],
  }));
  if (poll.kind === "step") yield* restore(at, countStepVotes(reading, poll, votes, at));
  else if (poll.kind !== "locate") {
    yield* restore(at, (poll.unit ? countReplanVotes : countPlanVotes)(reading, poll, votes));
  }
  yield {
    kind: "restored",
    at,
    change: { of: "samples", unit: ofUnit ?? null, samples, microUsd, tokens },
    settles: poll.kind === "step" ? `sample/${poll.unit}.` : "sample/",
    ...(votes.length > 0 && { says: votesText(reading, stored) }),
  };
}

function votesText(reading: Reading, { poll, votes }: OldSampled): string {
  const noun = poll.kind === "propose" ? "proposal" : "vote for";
  const words = votes
    .map(({ class: name, spoiled = [] }) =>
      name === undefined ? `spoiled (${spoiled.join(", ")})` : `${noun} ${short(name)}`,
    )
    .join(", ");
  if (poll.kind === "step") {
    const part = poll.part ? ", runoff" : "";
    return `${idOf(reading, poll.unit)} step ${poll.step + 1}${part}: ${words}`;
  }
  if (poll.kind === "locate") return `${poll.of}: ${words}`;
  if (poll.unit) return `${idOf(reading, poll.unit.index)} new plan: ${words}`;
  const elected = poll.of === "requirements" ? reading.requirements : reading.plan.units;
  const ids = elected.map(({ id }) => id).join(", ");
  return `${poll.of}: ${words}${ids && `; elected: ${ids}`}`;
}

// How an open run goes on. Format 1 has no winner that today's gate could judge.

function* goOn({ started, facts }: Reading, at: number, work: Iterable<Restoration>): Events {
  const { phase, issueRefusal } = facts.run();
  if (phase === "done" || phase === "failed") return;
  yield* restore(at, [{ of: "settings", config: upgraded(started).config }]);
  yield* restore(at, work);
  const because = started.repository
    ? phase !== "closing" && issueRefusal
    : "this version of Quorum cannot continue a run without a repository";
  if (because) yield { kind: "failed", at, because };
}

/** At `formatRaised`, the plan stays, and an unmerged winner gives way to a new attempt. */
function* solveAgain({ plan, facts }: Reading): Generator<Restoration> {
  for (const unit of plan.units.keys()) {
    const known = facts.unit(unit);
    if (!known || known.hasChildRun) continue;
    const { phase, attempt, cause } = known;
    // Without this, a retry could resume the winner that the unit had when it was blocked.
    if (cause !== null) yield { of: "unit", unit, attempt, phase: "blocked", cause };
    if (phase !== "elected") continue;
    yield { of: "unit", unit, attempt: attempt + 1, attemptsMax: attempt + 2, phase: "voting" };
  }
}

/** At `upgraded`, an earlier release had closed the unmerged work, and asked for a new brief. */
function* planAgain({ plan, facts }: Reading): Generator<Restoration> {
  const merged = plan.units.filter((_, i) => facts.unit(i)?.phase === "merged");
  if (merged.length === 0) return yield { of: "briefing" };
  if (merged.length === plan.units.length) return;
  const titles = merged.map(({ title }) => title).join("; ");
  const note = `These parts of the issue are merged; cover only what is left: ${titles}`;
  yield { of: "briefing", note };
}
