// The people and the CI around a run that meets faults. They do what Quorum tells them to, and
// note each time that they had to.
import { blockedUnits } from "../../../src/core/run/next.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { phrases } from "../../pins/phrases.ts";
import { otherCi } from "../other-ci.ts";
import { name } from "../stage.ts";
import { minute, type VirtualStage } from "../virtual.ts";

export interface People {
  /** Lets time pass until something is so. Retries a run that is blocked meanwhile. */
  until(what: string, so: () => boolean | Promise<boolean>): Promise<void>;
  /** Does something, and again for as long as Quorum says that it could not act on it. */
  insist(what: string, act: () => Promise<unknown>, so: () => boolean): Promise<void>;
  /** Every cause for which somebody had to retry or to repeat something. */
  readonly troubles: readonly string[];
  /** When CI finished on each commit. */
  readonly passed: ReadonlyMap<string, number>;
  /** Whether CI keeps running for the unit with this index in its plan. */
  holds: (unit: number) => boolean;
}

const tickMs = 30_000;
const patienceMs = 180 * minute;

/** What a run asks of a person. */
const causesOf = (run: Run): readonly string[] => [
  ...(run.phase.kind === "blocked" ? [run.phase.cause] : []),
  ...blockedUnits(run).map(({ cause }) => cause),
];

/** Each commit gets a check run and a status. One passes at once, the other a minute later. */
async function slowCi(s: VirtualStage, holds: (unit: number) => boolean) {
  const ci = await otherCi(s);
  const started = new Map<string, number>();
  const passed = new Map<string, number>();
  const report = (head: string, isCheck: boolean, isDone: boolean) =>
    isCheck
      ? ci.check(head, "build", isDone ? "success" : undefined)
      : ci.status(head, "test", isDone ? "success" : "pending");
  const work = async (): Promise<void> => {
    const polls = s.events.filter(
      (one) => one.kind === "pullPolled" || one.kind === "branchPolled",
    );
    const held = new Set(
      polls.flatMap((one) => ("unit" in one && holds(one.unit) ? one.head : [])),
    );
    for (const [nth, head] of [...new Set(polls.map((one) => one.head))].entries()) {
      const since = started.get(head);
      if (since === undefined) {
        started.set(head, Date.now());
        await report(head, nth % 2 === 0, false);
        await report(head, nth % 2 === 1, true);
      } else if (!passed.has(head) && !held.has(head) && Date.now() >= since + minute) {
        passed.set(head, Date.now());
        await report(head, nth % 2 === 0, true);
      }
    }
  };
  return { work, passed };
}

/** Where Quorum says that it did not act on a label or a command: in its log, or in a reply. */
async function refusals(s: VirtualStage): Promise<readonly string[]> {
  const comments = await s.forge.admin.comments(name, 1);
  return [
    ...s.logged.filter(
      (line) => line.startsWith(phrases.loggedLostDelivery) && line.includes('"event":"issue'),
    ),
    ...comments.filter((text) => text.includes("quorum:trigger")),
  ];
}

export async function peopleAround(s: VirtualStage): Promise<People> {
  const { work, passed } = await slowCi(s, (unit) => people.holds(unit));
  const troubles: string[] = [];
  const retried = new Map<number, number>();

  const retryBlocked = async (): Promise<void> => {
    for (const run of s.engine.live()) {
      const [issue, causes] = [run.started.issue.number, causesOf(run)];
      if (causes.length === 0 || Date.now() < (retried.get(issue) ?? 0) + 2 * minute) continue;
      retried.set(issue, Date.now());
      troubles.push(...causes);
      await s.forge.admin.comment(name, "ann", issue, "/quorum retry");
    }
  };

  const stuck = (what: string): Error =>
    new Error(`it never came to that: ${what}\n${[...troubles, ...s.logged].slice(-6).join("\n")}`);

  const people: People = {
    troubles,
    passed,
    holds: () => false,
    async until(what, so) {
      for (const end = Date.now() + patienceMs; !(await so()); await s.pass(tickMs)) {
        if (Date.now() > end) throw stuck(what);
        await retryBlocked();
        await work();
      }
    },
    async insist(what, act, so) {
      for (let tries = 0; tries < 30; tries += 1) {
        const known = await refusals(s);
        const news = async () => (await refusals(s)).filter((one) => !known.includes(one));
        await act();
        await people.until(what, async () => so() || (await news()).length > 0);
        if (so()) return;
        troubles.push(...(await news()));
      }
      throw stuck(what);
    },
  };
  return people;
}
