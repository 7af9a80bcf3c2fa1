// The run that trails are replayed on: the model's settings, two units, and agents that do as told.
import type { Unit } from "../../src/core/brief/brief.ts";
import { defaultConfig } from "../../src/core/config/settings.ts";
import { todayKey, type Answer } from "../../src/core/election/election.ts";
import { assert, type Sha } from "../../src/core/kernel.ts";
import type { ActionOf } from "../../src/core/run/action.ts";
import { runId } from "../../src/core/run/names.ts";
import { journalFormat, type Started } from "../../src/core/run/started.ts";
import { parsePath, type Path } from "../../src/core/tree.ts";
import type { Sandbox } from "../../src/core/verify/sandbox-port.ts";
import type { Agents } from "../../src/engine/agents/agents.ts";
import { reviewOf } from "../../src/engine/agents/examining/voter.ts";
import { simulatedSandbox } from "../simulate/craft.ts";
import { approval, examine } from "../simulate/examining.ts";
import { random } from "../simulate/random.ts";

export const maintainer = { id: 1, login: "maintainer" };
/** For the simulated sandbox and GitHub: every fault comes from the trail. */
export const noChance = Object.assign(random("protocol"), { chance: () => false });

export function pathOf(text: string): Path {
  const path = parsePath(text);
  assert(path !== null, `${text} is no path`);
  return path;
}

/** The one file that a unit writes. Its text is a word and the attempt: `right 2`. */
export const fileOf = (unit: number): Path => pathOf(`unit${unit}.txt`);

export function startedOn(base: Sha): Started {
  const repository = { installation: 1, id: 1, owner: "o", name: "n" };
  const margins = { unanimous: 2, lead: 2, samplesMax: 5, scatterMax: 0, discardsFrom: 0 };
  const panels = { proposals: 1, ballots: 1, scripts: 0, strataMin: 1, replan: false };
  return {
    kind: "started",
    format: journalFormat,
    at: 0,
    run: runId(repository, 7, "protocol"),
    repository,
    issue: { number: 7, title: "Two units", body: "The second needs the first." },
    by: maintainer,
    base: { branch: "main", head: base },
    config: {
      ...defaultConfig,
      test: "test",
      vote: { ...defaultConfig.vote, ...margins, ...panels },
      limits: { ...defaultConfig.limits, attemptsMax: 2, testRuns: 1, ciMinutes: 1440 },
    },
    mode: "plan",
    ciRoute: "units",
    sandboxed: true,
    strata: 1,
    models: [{ name: "trail", weight: 1 }],
    seed: "protocol",
    pace: { quietMs: 1000, pollMs: 60_000, publishMs: 10_000 },
  };
}

const unitOf = (i: number): Unit => ({
  id: `u${i + 1}`,
  title: `Unit ${i}`,
  does: "Write its file.",
  requirements: [`R${i + 1}`],
  needs: i === 0 ? [] : ["u1"],
  files: [fileOf(i)],
  context: [],
  tests: [],
  outdated: [],
  lines: 1,
});

const requirementOf = (id: string) =>
  ({ id, kind: "must", says: "It holds.", quote: "The second", example: null }) as const;

function answerTo({ task, unit, attempt }: ActionOf<"sample">, ballot: string): Answer {
  if (task.role === "brief") {
    const requirements = ["R1", "R2"].map((id) => ({
      ...requirementOf(id),
      read: false,
      measure: null,
    }));
    return { kind: "brief", brief: { kind: "change", units: [0, 1].map(unitOf), requirements } };
  }
  if (task.role === "approval") {
    const briefs = task.briefs.map(() => ({ approved: true, covered: 1, fault: "" }));
    return { kind: "approval", briefs };
  }
  assert(unit !== null, `the model has no ${task.role} without a unit`);
  const text = `right ${attempt}`;
  const edits = [{ kind: "create", path: fileOf(unit), text }] as const;
  const patch = { key: "right", edits, diff: `+${text}`, lines: 1, flags: [], warned: [] };
  if (task.role === "examine") {
    const { examination, ...taken } = examine(
      { ...task, versions: [patch] },
      { overlooks: false, isAmbiguous: false, known: [] },
    );
    // A corrector gives up the whole patch, so every attempt needs the model's one margin.
    const rewritten = examination && { examination: { ...examination, dropsWork: true as const } };
    return { ...taken, ...rewritten, kind: "code" };
  }
  if (ballot === "spoiled") return { kind: "spoiled", flag: "format", cause: `cause ${task.n}` };
  if (task.role === "vote") {
    if (ballot === "forA") return approval;
    const faulty = reviewOf({ ...task, patch: { ...patch, key: "wrong" } });
    const { examination } = examine(faulty, { overlooks: false, isAmbiguous: false, known: [] });
    return { ...patch, ...(examination && { examination }), kind: "code" };
  }
  assert(task.role === "code", `the model has no sample for ${task.role}`);
  return { kind: "code", ...patch };
}

/** @param ballot what a voter says: `forA` approves, `forB` corrects, or it is `spoiled`. */
export const agentsSaying = (ballot: string): Agents => ({
  models: ["trail"],
  sample: async (action) => answerTo(action, ballot),
  observe: async () => ({ of: todayKey, cells: [], suites: [] }),
  flag: () => [],
});

/** A sandbox in which every test passes, except that of the file `failing`. */
export function sandboxFailing(failing: Path | null): Sandbox {
  const nothing = async (): Promise<void> => {};
  const inner = simulatedSandbox(noChance, nothing, { count: () => {} }, () => {});
  return {
    run(job) {
      const files = [...job.tree].map(
        ([path, entry]) =>
          [path, path === failing ? { ...entry, content: "wrong" } : entry] as const,
      );
      return inner.run({ ...job, tree: new Map(files) });
    },
  };
}
