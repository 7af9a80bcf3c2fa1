// The run in one line: its state, what it is doing, and what a person is asked to do.
import { actualSpend } from "../run/budget/spend.ts";
import { unreachable } from "../kernel.ts";
import { awaitsWaiver, branchUnmeasured } from "../run/branch/measures.ts";
import type { Run } from "../run/state.ts";
import { interruptedCost, dollars, duration, many } from "./numbers.ts";
import { unitWait } from "./waits.ts";
import { chooseAsk } from "./blocked.ts";
import { briefPending } from "./progress.ts";
import { retiredSettings } from "../config/config.ts";
import { budgetOf } from "../run/budget/limits.ts";
import { budgetAsk } from "./budget.ts";

interface Headline {
  readonly state:
    "working" | "waiting for approval" | "needs a person" | "stopped" | "done" | "failed";
  /** What it is doing or why it stands still: raw words, one line when made neutral or flat. */
  readonly doing: string;
  readonly merged: number;
  readonly units: number;
}

/** Something that only a person can do. */
interface Ask {
  /** Raw words: what happened. */
  readonly because: string;
  /** Our own markdown with the exact command. */
  readonly ask: string;
}

/** The run's state in the words that people and the dashboard read. */
export function headline(run: Run): Headline {
  const counts = { merged: run.merged, units: run.plan.units.length };
  return { ...stateOf(run), ...counts };
}

function stateOf(run: Run): Pick<Headline, "state" | "doing"> {
  const { phase } = run;
  switch (phase.kind) {
    case "briefing":
      return { state: "working", doing: briefing(run) };
    case "approval":
      return { state: "waiting for approval", doing: "the brief is ready" };
    case "units": {
      const waits = run.active.map((i) => unitWait(run, i));
      const held = waits.length > 0 && waits.every((w) => w.on === "person");
      if (held) return { state: "needs a person", doing: "no unit can move by itself" };
      return { state: "working", doing: `${many(run.active.length, "unit")} under way` };
    }
    case "closing":
      return { state: "working", doing: closing(run) };
    case "done":
      return { state: "done", doing: done(run) };
    case "blocked":
      return { state: "needs a person", doing: phase.cause };
    case "stopped":
      return { state: "stopped", doing: `${phase.cause} (${phase.by})` };
    case "failed":
      return { state: "failed", doing: phase.because };
    default:
      return unreachable(phase);
  }
}

const briefing = (run: Run): string =>
  run.baseTests === "due"
    ? "running the tests on the base before anything is asked of a model"
    : `writing the brief: waiting for ${briefPending(run, run.briefing.election)}`;

function closing(run: Run): string {
  const { branchCi, branch: line } = run;
  if (line.head === null) return "opening the final pull request";
  const green = branchCi?.head === line.head && branchCi.ci === "green";
  if (run.started.ciRoute !== "line" || green) {
    return branchUnmeasured(run, line.head)
      ? `measuring what the requirements demand on the line at ${line.head.slice(0, 12)}`
      : "opening the final pull request";
  }
  const seen = branchCi?.head === line.head ? `: ${branchCi.because}` : "";
  return `waiting for CI on the line at ${line.head.slice(0, 12)}${seen}`;
}

function done(run: Run): string {
  if (run.noChange?.kind === "answer") return "the issue is answered; it asks for no change";
  if (run.noChange) return "what the issue asks for holds already, so nothing was changed";
  if (!run.final || isMergedByPerson(run)) return "every unit is merged";
  if (run.single)
    return `pull request #${run.final.pull} passed the gate and waits for a person to merge it`;
  const { parent } = run.started;
  const whose = parent ? `the gate of #${parent.issue}` : "review";
  return `every unit is merged; pull request #${run.final.pull} waits for ${whose}`;
}

/** Somebody merged the pull request of a single unit before its gate opened. */
function isMergedByPerson({ single, units }: Run): boolean {
  const phase = single ? units[0]?.phase : undefined;
  return phase?.kind === "merged" && phase.commit !== phase.head;
}

function doneAsks(run: Run): readonly Ask[] {
  if (!run.final || run.started.parent || isMergedByPerson(run)) return [];
  const because = `The change is not in ${run.started.base.branch} yet.`;
  return [{ because, ask: `Review and merge #${run.final.pull}.` }];
}

/** What only people can do, the run's own need first. */
export function asks(run: Run): readonly Ask[] {
  const { phase } = run;
  switch (phase.kind) {
    case "approval": {
      const ask = "Comment `/quorum approve` to start, or `/quorum reject` and the reason.";
      return [{ because: "The brief waits for your approval.", ask }];
    }
    case "blocked": {
      if (phase.question)
        return [{ because: "Quorum needs one answer from you.", ask: chooseAsk(phase.question) }];
      if (awaitsWaiver(run)) {
        return [{ because: `Quorum cannot go on: ${phase.cause}`, ask: passAsk(run) }];
      }
      const ask = phase.budget
        ? budgetAsk(run, phase.budget)
        : "Comment `/quorum retry` once the cause is dealt with; `/quorum stop`, then " +
          "`/quorum run` starts anew.";
      return [{ because: `Quorum cannot go on: ${phase.cause}`, ask }];
    }
    case "stopped": {
      const because = `Stopped by ${phase.by}: ${phase.cause}.`;
      const ask = "Comment `/quorum retry` to go on from here, or `/quorum run` to start anew.";
      return [{ because, ask }];
    }
    case "failed": {
      const because = `Quorum gave this run up: ${phase.because}`;
      return [
        { because, ask: "Comment `/quorum run` to start a new run; this one stays as it is." },
      ];
    }
    case "done":
      return doneAsks(run);
    case "briefing":
    case "closing":
      return [];
    case "units":
      return run.active.flatMap((i) => {
        const { words, ask } = unitWait(run, i);
        return ask === null ? [] : [{ because: `${run.plan.units[i]?.id ?? ""} ${words}`, ask }];
      });
    default:
      return unreachable(phase);
  }
}

/** What a person can do about a bar that the finished line misses. */
const passAsk = ({ branch: line }: Run): string =>
  `Comment \`/quorum approve\` to let it pass all the same; or push what is missing to ` +
  `\`${line.name}\`, then \`/quorum retry\`: it is measured again where the line stands then.`;

/** `working · 2 of 5 units merged · $0.12 of $5.00 · 3 min 12 s`. */
export function statusLine(run: Run): string {
  const { state, merged, units } = headline(run);
  const cap = budgetOf(run).runUsd * 1e6;
  const none = run.noChange ? noChangeWords[run.noChange.kind] : "no plan yet";
  const progress = units === 0 ? none : `${merged} of ${many(units, "unit")} merged`;
  const { spent, children } = actualSpend(run.spend);
  const spend =
    `${dollars(spent + children.microUsd)} of ${dollars(cap)}` + interruptedCost(run.spend);
  return [state, progress, spend, duration(run.at - run.started.at)].join(" · ");
}

const noChangeWords = { answer: "answered", holds: "holds already" } as const;

/** One sentence on the settings that no longer do anything; none where the run has none. */
export function retiredNote({ started }: Run): readonly string[] {
  const keys = retiredSettings(started.config).map((key) => `\`${key}\``);
  if (keys.length === 0 || started.parent) return [];
  const lead = "These settings in `.github/quorum.yml` no longer do anything and can be removed";
  return [`${lead}: ${keys.join(", ")}.`];
}
