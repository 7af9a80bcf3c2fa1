// A model that says one word, and a sandbox that fails the files which say "wrong".
import type { Prompt, Sample } from "../../src/core/prompts/prompt.ts";
import type { Entry, Tree } from "../../src/core/tree.ts";
import type { Sandbox, SandboxJob } from "../../src/core/verify/sandbox-port.ts";
import type { Model } from "../../src/engine/ports.ts";
import { hash, random, type Random } from "./random.ts";

/** Shares of what the simulated model says; the rest of 1 is right. */
export interface Odds {
  readonly wrong: number;
  /** Wrong, but every visible test passes. */
  readonly hidden: number;
  readonly spoiled: number;
  /** Right in another text. */
  readonly reworded?: number;
  readonly failed: number;
}

export const usualOdds: Odds = {
  wrong: 0.08,
  hidden: 0.01,
  spoiled: 0.08,
  reworded: 0.4,
  failed: 0.03,
};

/** The same question and number always get the same word, whoever asks and however often. */
export function simulatedModel(
  seed: string,
  odds: Odds,
  sleep: (ms: number) => Promise<void>,
  count: (kind: string) => void,
): Model {
  const chance = random(`${seed}/latency`);
  return {
    costMax: () => 10,
    async sample(prompt: Prompt): Promise<Sample> {
      await sleep(chance.between(200, 3000));
      if (chance.chance(odds.failed)) {
        count("model failed");
        return { kind: "failed", because: "simulated 503", retryAfterMs: null };
      }
      const text = wordFor(seed, prompt, odds);
      if (text !== "right" && !prompt.turns?.length) count(`answer ${text}`);
      const usage = { inputTokens: 10, outputTokens: 1, microUsd: 7 };
      return { kind: "answered", text, finish: "stop", usage };
    },
  };
}

function wordFor(seed: string, prompt: Prompt, odds: Odds): string {
  const u = (hash(`${seed}:${prompt.user}`) >>> 0) / 4294967296;
  if (u < odds.hidden) return "hidden";
  if (u < odds.hidden + odds.wrong) return "wrong";
  if (u < odds.hidden + odds.wrong + odds.spoiled) return "spoiled";
  return 1 - u <= (odds.reworded ?? 0) ? "reworded" : "right";
}

/** True when some visible test would fail on the tree. */
const isVisiblyWrong = (tree: Tree): boolean =>
  [...tree.values()].some((e) => e.content === "wrong");

/** CI also fails on code that passes in the sandbox only. */
export const passesCi = (tree: Tree): boolean =>
  !isVisiblyWrong(tree) && [...tree.values()].every((e) => e.content !== "unportable");

/** The reverse: CI does not run the test that fails on this word. */
export const overlookedWord = "overlooked by CI";

const failsInSandbox = ({ content }: Entry): boolean =>
  content === "wrong" || content === overlookedWord;

export const passesEverywhere = (tree: Tree): boolean =>
  passesCi(tree) && ![...tree.values()].some(failsInSandbox);

/** Reports one named test a file, as `node --test` would in TAP. */
export function simulatedSandbox(
  chance: Random,
  sleep: (ms: number) => Promise<void>,
  faults: { count(kind: string): void },
  passed: (tree: Tree) => void,
): Sandbox {
  return {
    async run(job: SandboxJob) {
      await sleep(chance.between(300, 1500));
      if (chance.chance(0.02)) {
        faults.count("sandbox unavailable");
        return { kind: "unavailable", because: "simulated: no slot" };
      }
      const files = [...job.tree].filter(([path]) => !path.endsWith(".md"));
      const lines = files.map(
        ([path, e], i) => `${failsInSandbox(e) ? "not ok" : "ok"} ${i + 1} - ${path}`,
      );
      const bad = [...job.tree.values()].some(failsInSandbox);
      if (!bad) passed(job.tree);
      const n = files.length;
      const failed = files.filter(([, e]) => failsInSandbox(e)).length;
      const sums = [`1..${n}`, `# tests ${n}`, `# pass ${n - failed}`, `# fail ${failed}`];
      const tail = [...sums, "# cancelled 0", "# skipped 0", "# todo 0", "# duration_ms 1"];
      const output = ["TAP version 13", ...lines, ...tail, ""].join("\n");
      return { kind: "finished", code: bad ? 1 : 0, output, ms: 1 };
    },
  };
}
