// A maintainer who asks for changes on open pull requests, and decides what to do when one fails.
import type { Sha } from "../../src/core/kernel.ts";
import { finalCiOf, finalNumberOf } from "../../src/core/pull-request/state.ts";
import { isOver, type Run } from "../../src/core/run/state.ts";
import { electedPhaseOf } from "../../src/core/run/unit/state.ts";
import { decisionsOnPull } from "../../src/core/decisions/run/listed.ts";
import { approve, standsAt, type Hub, type Pull } from "./hub.ts";
import { interruptions } from "./interruptions.ts";
import type { Random } from "./random.ts";
import { requestTexts, shownPass } from "./requests.ts";
import type { Schedule } from "./schedule.ts";

/** Never a world with editors, or with a person's failing commit. */
const mayHaveRequester = (seed: number): boolean => ![3, 6].includes(seed % 8);

export const hasRequester = (seed: number): boolean => [0, 2, 5].includes(seed % 8);

interface Around {
  readonly seed: number;
  readonly bug: string | null;
  readonly github: Hub;
  readonly time: Schedule;
  count(kind: string): void;
}

export interface Command {
  readonly verb: "fix" | "choose" | "retry" | "stop";
  readonly text?: string;
  /** The pull request that it is about. */
  readonly pull?: number;
}

/** What the App's world and the Action's do in ways of their own. */
interface Channels {
  /** Child runs too. */
  runs(): readonly Run[];
  command(run: Run, command: Command): void;
  /** Tells Quorum that the reviews of a pull request have changed. */
  reviewed(pull: number): void;
  rerunCi(head: Sha): void;
}

const [second, minute] = [1000, 60_000];
const { easy, hard, impossible, refused, question, takeBack } = requestTexts;

const pick = <T>(chance: Random, first: T, ...others: readonly T[]): T =>
  others[chance.between(0, others.length)] ?? first;

/** In every world, they see to failed requests. In some, they make up to three of their own. */
export function startRequester(around: Around, chance: Random, channels: Channels): void {
  const { seed, github, time, count } = around;
  const openPullsOf = (run: Run): readonly Pull[] => {
    const numbers = [finalNumberOf(run), ...run.units.map(({ pull }) => pull)];
    return github.pulls.filter(({ number, state }) => state === "open" && numbers.includes(number));
  };
  function review(pull: Pull, text: string): void {
    const id = 1 + github.pulls.flatMap(({ reviews = [] }) => reviews).length;
    pull.reviews = [...(pull.reviews ?? []), { id, text, at: time.now() }];
    channels.reviewed(pull.number);
  }

  function ask(run: Run, pull: Pull): void {
    count("person asked for a change");
    // An approval that comes with the request, or before it, waives nothing.
    if (chance.chance(0.3)) approve(pull, time.now());
    const text = pick<string>(chance, easy, hard, impossible, impossible, impossible, refused);
    const hasDecision = decisionsOnPull(run, pull.number, true).length > 0;
    if (hasDecision && chance.chance(0.5))
      channels.command(run, { verb: "choose", text: `1: ${text}`, pull: pull.number });
    else if (chance.chance(0.5)) channels.command(run, { verb: "fix", text, pull: pull.number });
    else review(pull, chance.chance(0.15) ? question : text);
    if (chance.chance(0.15))
      time.at(time.now() + chance.between(0, minute), () =>
        channels.command(run, { verb: "stop" }),
      );
  }

  // Interruptions matter most for a request on a pull request whose gate has passed.
  const isAimed = around.bug === interruptions && mayHaveRequester(seed);
  let left = isAimed || hasRequester(seed) ? chance.between(1, 3) : 0;
  // Otherwise the units, whose pull requests come first, would get all requests.
  const waitsForFinal = chance.chance(0.4);
  function lookForWork(): void {
    for (const run of channels.runs().filter(({ started }) => !started.parent)) {
      const pull = openPullsOf(run).at(-1);
      const head = pull && standsAt(github, pull.branch);
      if (left === 0 || !head || (waitsForFinal && run.phase.kind !== "review")) continue;
      if (!chance.chance(!isAimed ? 0.3 : shownPass(github, pull.number) ? 0.9 : 0.03)) continue;
      left -= 1;
      ask(run, pull);
    }
    if (left > 0) time.at(time.now() + chance.between(10 * second, minute), lookForWork);
  }

  const reactions = {
    "person retried a request": (run: Run) => channels.command(run, { verb: "retry" }),
    "person asked again": (run: Run, pull: Pull) =>
      channels.command(run, { verb: "fix", text: easy, pull: pull.number }),
    "person deleted a request"(_: Run, pull: Pull) {
      for (const one of pull.reviews ?? []) one.deletedAt ??= time.now();
      channels.reviewed(pull.number);
    },
    "person waived a request"(_: Run, pull: Pull) {
      approve(pull, time.now());
      channels.reviewed(pull.number);
    },
    "person took a request back": (run: Run, pull: Pull) =>
      channels.command(run, { verb: "fix", text: takeBack, pull: pull.number }),
  };
  const turns = new Map<Pull, number>();
  /** They may try something else first. Then they give up, in the two ways in turn. */
  function react(run: Run, pull: Pull): void {
    const turn = turns.get(pull) ?? (hasRequester(seed) && chance.chance(0.7) ? 0 : 1);
    turns.set(pull, turn + 1);
    const givingUp = turn % 2 === 1 ? "person waived a request" : "person took a request back";
    const name =
      turn > 0
        ? givingUp
        : pick(
            chance,
            "person retried a request",
            "person asked again",
            "person deleted a request",
          );
    count(name);
    reactions[name](run, pull);
  }

  const rerun = new Set<Sha>();
  /** They re-run a failed check once. If it fails again, they ask for a change. */
  function seeToCi(pull: Pull, head: Sha): void {
    if (github.ci.get(head)?.green !== false) return;
    if (rerun.has(head)) return review(pull, easy);
    count("person re-ran CI");
    rerun.add(head);
    github.ci.delete(head);
    channels.rerunCi(head);
  }

  const seenAt = new Map<Pull, number>();
  function seeTo(run: Run, pull: Pull): void {
    const [head, hasFailed] = [standsAt(github, pull.branch), hasFailedRequest(run, pull)];
    // They do nothing more until Quorum has worked again, which may be hours later in the Action.
    const isNews = run.at > (seenAt.get(pull) ?? 0);
    if (!head || !isNews || !(hasFailed || awaitsRerun(run, pull))) return;
    seenAt.set(pull, time.now());
    if (hasFailed) react(run, pull);
    else seeToCi(pull, head);
  }
  function lookForFailures(): void {
    for (const run of channels.runs().filter((one) => !isOver(one)))
      for (const pull of openPullsOf(run)) seeTo(run, pull);
    time.at(time.now() + chance.between(2 * minute, 10 * minute), lookForFailures);
  }
  lookForWork();
  lookForFailures();
}

function awaitsRerun(run: Run, { number }: Pull): boolean {
  const unit = run.units.find(({ pull }) => pull === number);
  const ci = number === finalNumberOf(run) ? finalCiOf(run) : null;
  return (ci ?? electedPhaseOf(unit)?.status)?.excused?.kind === "interrupted";
}

/** As the status comment lists it. */
const hasFailedRequest = ({ remarks }: Run, { number }: Pull): boolean =>
  (remarks?.rounds ?? []).some(
    (one) => one.pull === number && ["blocked", "unmet"].includes(one.state),
  );
