// Up to format 3, a new project or a specification ended with rounds of conformance tests, each of
// which could add units. No event recorded those, so they are restored here as ordinary units.
import type { Unit } from "../../core/brief/brief.ts";
import type { Winner } from "../../core/election/outcome.ts";
import { digest } from "../../core/kernel.ts";
import type { Event, Restoration } from "../../core/run/event.ts";
import type { Facts, ProgramFacts } from "../facts.ts";
import type { StoredStart } from "../format3.ts";
import type { Duty, Round } from "./stored.ts";
import { closingUnits, followUpUnits, missedThresholds, type Added } from "./units.ts";

/** What the converter keeps while it reads a journal. */
export interface Closing {
  /** By the id of the unit. */
  readonly duties: Map<string, Duty>;
  lastRound?: Round;
  /** Rounds that may add units before a person is asked. */
  roundsLeft: number;
}

type Changes = Generator<Restoration>;

const isReadme = ({ files, tests, child }: Unit): boolean =>
  !child && /^readme\.md$/iu.test([...new Set([...files, ...tests])].join());

/** Each event that it yields must be folded before the next is asked for. */
export function openWholeProgram(first: Pick<StoredStart, "reviewsStructure">, facts: Facts) {
  const closing: Closing = { duties: new Map(), roundsLeft: 3 };
  const dutyAt = (i: number | null) => closing.duties.get(facts.unit(i ?? -1)?.id ?? "")?.kind;

  function* add(program: ProgramFacts, units: readonly Unit[], added: readonly Added[]): Changes {
    for (const { unit, duty } of added) closing.duties.set(unit.id, duty);
    const plan = { units: [...units, ...added.map(({ unit }) => unit)] };
    yield { of: "plan", requirements: program.requirements, plan };
  }

  /** What followed from the state, after any event. */
  function* follow(program: ProgramFacts): Changes {
    const { plan, started } = program;
    if (program.isSingle) yield { of: "runBranch" };
    const readmes = plan.units.filter((unit) => !unit.duty && isReadme(unit));
    for (const { id } of readmes) closing.duties.set(id, { kind: "readme" });
    const units = plan.units.map((unit): Unit =>
      readmes.includes(unit) ? { ...unit, duty: { kind: "closing" } } : unit,
    );
    if (readmes[0]) yield* add(program, units, []);
    const kinds = units.map(({ id }) => closing.duties.get(id)?.kind);
    if (!program.hasMergedAll || kinds.includes("conformance")) return;
    const comesLater = started.sandboxed && first.reviewsStructure;
    yield { of: "phase", phase: "units" };
    yield* add(program, units, closingUnits(program, !comesLater && !kinds.includes("readme")));
  }

  function* conclude(program: ProgramFacts, unit: number, round: Round): Changes {
    const { attempt = 1, attemptsMax = 1 } = facts.unit(unit) ?? {};
    const { units } = program.plan;
    const duties = units.flatMap(({ id }) => closing.duties.get(id) ?? []);
    const added = closing.roundsLeft > 0 ? followUpUnits(program, round, duties) : [];
    closing.lastRound = round;
    if (added.length === 0) {
      const end = endOf(program, round);
      if (end.phase === "blocked") closing.roundsLeft = Math.max(1, closing.roundsLeft);
      return yield { of: "unit", unit, attempt, ...end };
    }
    closing.roundsLeft -= 1;
    const others = units.filter((_, j) => j !== unit && program.active.includes(j));
    const awaited = [...others, ...added.map((one) => one.unit)].map(({ id }) => id);
    const next = { attempt: attempt + 1, attemptsMax: attemptsMax + 1 };
    yield { of: "unit", unit, phase: "waiting", ...next };
    const waiting = units.map((one, j) =>
      j === unit ? { ...one, needs: [...one.needs, ...awaited] } : one,
    );
    yield* add(program, waiting, added);
  }

  /** No election of today knows the samples of an open round. */
  function* reopen({ active }: ProgramFacts): Changes {
    const unit = active.find((i) => dutyAt(i) === "conformance") ?? -1;
    const { attempt = 1, phase } = facts.unit(unit) ?? {};
    if (phase === "voting") yield { of: "unit", unit, attempt, phase };
  }

  function* convert(event: Event): Generator<Event> {
    function* restored(changes: (program: ProgramFacts) => Changes): Generator<Event> {
      const program = facts.program();
      for (const change of program ? changes(program) : [])
        yield { kind: "restored", at: event.at, change };
    }
    if (event.kind === "decided" && event.of === "code" && event.unit !== null) {
      const { unit, attempt } = event;
      const [state, outcome] = [facts.unit(unit), event.outcome as typeof event.outcome | Round];
      if (outcome.kind === "round") {
        if (state?.attempt === attempt && state.elects === "code")
          yield* restored((program) => conclude(program, unit, outcome));
      } else if (outcome.kind === "blocked" && dutyAt(unit) === "cleanup") {
        yield { ...event, outcome: { kind: "skipped", cause: outcome.cause } };
      } else yield event;
    } else yield event;
    yield* restored(event.kind === "formatRaised" ? reopen : follow);
  }

  return { closing, convert };
}

/** The conformance unit was elected when none of its tests failed. */
function endOf(program: ProgramFacts, round: Round) {
  const { upheld, stuck, suites, survey } = round;
  if (upheld.length > 0) {
    const names = upheld.map(({ name }) => name).join(", ");
    const question = {
      text: `These conformance tests still fail: ${names}. Are they right?`,
      options: ["They are right: fix the code", "They are wrong: correct or remove them"],
    };
    const cause = `conformance tests still fail after fixes: ${names}`;
    return { phase: "blocked", cause, question } as const;
  }
  if (stuck[0]) return { phase: "blocked", cause: stuck[0] } as const;
  const all = suites.filter((one) => one !== null);
  const won: Winner = {
    changed: [],
    unchanged: 0,
    caught: [],
    objections: [],
    code: [],
    diff: "",
    lines: 0,
    votes: 0,
    runnerUp: 0,
    samples: 0,
    versions: 0,
    agreed: [],
    disagreed: [],
    repaired: false,
    departs: false,
    // A person had to accept what the round left unverified, and still has to.
    read:
      all.length < suites.length ||
      survey.readme.length > 0 ||
      missedThresholds(program, round).length > 0,
    key: digest(all.map(({ key }) => key).join()),
    tests: all.flatMap(({ edits }) => edits),
    cases: all.flatMap(({ cases }) => cases),
    flags: [...new Set(all.flatMap(({ flags }) => flags))],
    warned: [...new Set(all.flatMap(({ warned }) => warned))],
  };
  return { phase: "elected", won } as const;
}
