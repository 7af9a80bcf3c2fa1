// Issues and units in virtual time, whose examiners take longer than their solvers.
import { unit } from "../../../lab/simulate/plans.ts";
import type { Plan } from "../../../src/core/brief/brief.ts";
import type { Answer, Task } from "../../../src/core/election/election.ts";
import type { Run } from "../../../src/core/run/state.ts";
import type { Workplace } from "../../../src/engine/agents/agents.ts";
import { minute, stage, type Play, type Stage } from "../../engine/stage.ts";
import { backlogStage } from "../../features/backlog/backlog.ts";
import { treeOf } from "../patch/trees.ts";
import { planOf } from "../run/facts.ts";

/** One agent's work: whose it is, such as `u2`, and the files that it found. */
export interface Turn {
  readonly of: string;
  readonly task: Task;
  readonly files: Readonly<Record<string, unknown>>;
  readonly place: Workplace;
}

interface LinePlay extends Play {
  /** Replaces what the simulated agent says. */
  readonly answer?: (turn: Turn, usual: Answer) => Answer | undefined;
  readonly minutesOf?: (turn: Turn) => number;
}

export const issues = (count: number): Plan =>
  planOf(...Array.from({ length: count }, (_, i) => unit(`u${i + 1}`)));

export const chain = (count: number): Plan =>
  planOf(...Array.from({ length: count }, (_, i) => unit(`u${i + 1}`, i ? [`u${i}`] : [])));

const usualMinutesOf = ({ task }: Turn): number => (task.role === "examine" ? 10 : 0);

function open<S extends Stage>(make: (play: Play) => S, play: LinePlay) {
  const { answer, minutesOf = usualMinutesOf } = play;
  const turns: Turn[] = [];
  const underWay: number[] = [];
  const one: S = make({
    base: treeOf({ "test/old.txt": "right" }),
    ...play,
    watch(event, run: Run) {
      play.watch?.(event, run);
      if (!run.started.parent) underWay.push(run.active.length);
    },
    agents: (usual) => ({
      ...(play.agents?.(usual) ?? usual),
      async sample(action, place, call) {
        const { started, plan } = place.run;
        const title = started.parent?.title ?? plan.units[action.unit ?? -1]?.title ?? "";
        const files = Object.fromEntries([...place.tree].map(([at, { content }]) => [at, content]));
        const turn = { of: title.replace("Unit ", ""), task: action.task, files, place };
        turns.push(turn);
        const given = await usual.sample(action, place, call);
        const until = one.time.now() + minutesOf(turn) * minute;
        await new Promise<void>((resolve) => one.time.at(until, resolve));
        return answer?.(turn, given) ?? given;
      },
    }),
  });
  return {
    ...one,
    underWay,
    turnsOf: (of: string, role: Task["role"]) =>
      turns.filter((turn) => turn.of === of && turn.task.role === role),
    files: () => Object.fromEntries(one.summary().files),
    phases: () => one.run().units.map(({ phase }) => phase.kind),
  };
}

export const lineOfIssues = (play: LinePlay) => open(backlogStage, play);

export const lineOfUnits = (play: LinePlay) => open(stage, play);

/** GitHub never answers a merge, so all later work comes to wait for its turn. */
export const stuckMerges: NonNullable<Play["repository"]> = (usual) => ({
  ...usual,
  merge: () => new Promise(() => {}),
});

/** The answer with other edits of its code. */
export const withEdits = (answer: Answer, ...edits: readonly object[]): Answer =>
  answer.kind === "code" ? { ...answer, edits: JSON.parse(JSON.stringify(edits)) } : answer;
