// Real agents on a tiny repository, with a model whose replies a test dictates.
import { afterAll } from "vitest";
import { openSyntax } from "../../../src/adapters/syntax/open.ts";
import { configSchema } from "../../../src/core/config/settings.ts";
import type { Unit } from "../../../src/core/brief/brief.ts";
import type {
  ObservationTask,
  Patch,
  RoleTask,
  Solution,
} from "../../../src/core/election/election.ts";
import type { Finding, Objection } from "../../../src/core/election/examination.ts";
import { asBlocking, settleFindings } from "../../../src/core/election/findings.ts";
import { assert } from "../../../src/core/kernel.ts";
import { readEdits } from "../../../src/core/patch/format.ts";
import type { Prompt } from "../../../src/core/prompts/prompt.ts";
import type { AnsweredSample } from "../../../src/core/prompts/tools.ts";
import type { Workplace } from "../../../src/engine/agents/agents.ts";
import { openAgents } from "../../../src/engine/agents/microagents.ts";
import { withoutPauses } from "../../../src/engine/tree/indexes.ts";
import { openRunSandboxes } from "../../../src/engine/verification/run-sandbox.ts";
import { isolates, opened as openedSandbox } from "../../adapters/sandbox/opened.ts";
import { treeOf } from "../../core/patch/trees.ts";
import {
  line,
  opened,
  patch,
  planOf,
  requirement,
  unit,
  type Settings,
} from "../../core/run/facts.ts";

export const [source, suite] = ["src/round.mjs", "test/round.test.mjs"];
export const setup = `import { round } from "./${source}";`;
export const imports = [
  'import assert from "node:assert/strict";',
  'import { test } from "node:test";',
  `import { round } from "../${source}";\n`,
].join("\n");
export const testCase = (title: string, input: number, result: number): string =>
  `test("${title}", () => {\n  assert.equal(round(${input}), ${result});\n});\n`;
export const right = "Math.sign(x) * Math.round(Math.abs(x))";

const files = {
  [source]: "export function round(x) {\n  return Math.round(x);\n}\n",
  "src/money.mjs": 'export const currency = "zloty";\n',
  [suite]: imports + testCase("rounds halves up", 2.5, 3),
};

/** Runs all test files in one process, which takes half the time. */
export const together = "node --test --experimental-test-isolation=none test/*.test.mjs";

/** Prints the report of the suite above at once, for tests that are about something else. */
export const passing = String.raw`printf 'TAP version 13\nok 1 - rounds halves up\n1..1\n'`;

export const fenced = (text: string): string => `\`\`\`\n${text.trim()}\n\`\`\`\n`;
export const swap = (to: string, old = "Math.round(x)", path = source): string =>
  `@@ ${path}\n<<<<<<< old\n${old}\n=======\n${to}\n>>>>>>> new\n`;
export const append = (text: string): string => `@@ ${suite} append\n${fenced(text)}`;
export const script = (...calls: readonly string[]): string =>
  [setup, ...calls.map((call) => `show(() => ${call});`)].join("\n");

export function patchOf(text: string): Patch {
  const edits = readEdits(text);
  assert(edits.ok, "the edits are in the form");
  return { ...patch(text), edits: edits.value };
}

export interface Scene extends Pick<Settings, "limits" | "config"> {
  readonly unit?: Partial<Unit>;
  readonly files?: Readonly<Record<string, string>>;
  readonly benches?: ReturnType<typeof openRunSandboxes>;
}

export function workplace(scene: Scene = {}): Workplace {
  const plan = planOf({ ...unit("u1"), files: [source], tests: [suite], ...scene.unit });
  const example = { setup, call: "round(-2.5)", expected: "-3", today: "-2" };
  const settings = {
    issue: { number: 7, title: "Rounding", body: "round(-2.5) should be -3" },
    config: { test: "node --test test/*.test.mjs", ...scene.config },
    limits: { ...scene.limits },
  };
  const run = opened(plan, settings, [requirement("R1", { example })]);
  return {
    run,
    tree: treeOf({ ...files, ...scene.files }),
    sandbox: scene.benches?.(run, () => {}) ?? null,
  };
}

/** Provers are one of the things that hold agents to the words of the plan. */
export function heldToPlan({ run, ...place }: Workplace): Workplace {
  const { provers } = configSchema.parse({ provers: { coq: {} } });
  const started = { ...run.started, config: { ...run.started.config, provers } };
  return { ...place, run: { ...run, started } };
}

/** Workplaces that share one real sandbox, which is closed after the test file. */
export async function inSandbox(): Promise<(scene?: Scene) => Workplace> {
  const sandbox = isolates ? await openedSandbox() : null;
  afterAll(() => sandbox?.close());
  const benches = openRunSandboxes(sandbox);
  return (scene) => workplace({ ...scene, benches });
}

export const agents = openAgents(await openSyntax(), withoutPauses, ["model"]);
const poll = { unit: 0, attempt: 1, onto: line };
export const usage = { inputTokens: 0, outputTokens: 0, microUsd: 0 };
export const coding = { role: "code" } as const;

export const examining = (...versions: readonly Solution[]) =>
  ({
    role: "examine",
    purpose: "compare",
    versions,
    suites: [],
    objections: [],
    withTests: versions.some((one) => one.suite),
  }) as const;

interface Known {
  readonly findings?: readonly Finding[];
  readonly objections?: readonly Objection[];
  readonly before?: Solution;
  readonly setup?: string;
}

/** @param known what earlier agents have corrected and left. */
export const votingOn = (version: Solution, known: Known = {}) =>
  ({
    role: "vote",
    patch: version,
    corrector: null,
    withTests: version.suite !== undefined,
    history: {
      before: known.before ?? null,
      findings: settleFindings([
        ...(known.objections ?? []).map(asBlocking),
        ...(known.findings ?? []),
      ]),
      setup: known.setup ?? "",
    },
  }) as const;

export const probing = (...calls: readonly string[]): string =>
  `PROBE\n${fenced(script(...calls))}`;

/** A workplace that keeps its conversation through a crash. */
export function withStore(place: Workplace): Workplace {
  let json: string | null = null;
  return { ...place, saved: { load: async () => json, save: async (now) => void (json = now) } };
}

/** One sample; the last reply repeats. `told` is the feedback on each reply but the last. */
export async function ask(
  place: Workplace,
  assignment: RoleTask & { readonly n?: number },
  ...replies: readonly (string | AnsweredSample | Error)[]
) {
  const prompts: Prompt[] = [];
  const task = { round: 0, n: 0, ...assignment };
  const index = task.role === "brief" || task.role === "approval" ? null : 0;
  const answer = await agents.sample(
    { kind: "sample", ...poll, unit: index, task },
    place,
    (prompt) => {
      const reply = replies[prompts.length] ?? replies.at(-1) ?? "";
      assert(prompts.push(prompt) < 20, "a conversation ends");
      if (reply instanceof Error) return Promise.reject(reply);
      return Promise.resolve(
        typeof reply === "string"
          ? { kind: "answered", text: reply, finish: "stop", usage }
          : reply,
      );
    },
  );
  const told = prompts.flatMap(({ turns }) => turns?.at(-1)?.feedback ?? []);
  return { answer, prompts, told, seen: prompts.map(textOf) };
}

const textOf = ({ system, user, turns = [] }: Prompt): string =>
  system + user + turns.map(({ reply, feedback }) => reply + feedback).join("");

export const observe = (place: Workplace, observing: ObservationTask) =>
  agents.observe({ kind: "observe", ...poll, observing }, place);
