// `simulate`: whole runs in faulty worlds, from seeds; violations are read from GitHub's own state.
import { asInvoked, terminalLog } from "../../src/cli/terminal.ts";
import {
  Misuse,
  numberOf,
  Refusal,
  textOf,
  type OptionValues,
  type Verb,
} from "../../src/cli/verb.ts";
import { nearestWord } from "../../src/core/text/nearest.ts";
import type { Log } from "../../src/engine/log.ts";
import { actionCampaign } from "./action/campaign.ts";
import { actionBugs, type ActionBug } from "./action/scene.ts";
import { simulateAction } from "./action/world.ts";
import { campaign } from "./campaign.ts";
import type { Coverage } from "./coverage.ts";
import { exceptions } from "./exceptions.ts";
import { interruptions } from "./interruptions.ts";
import { bugs, type Bug } from "./repository.ts";
import { simulateWorld } from "./world.ts";

export const verb: Verb = {
  usage:
    "npm run quorum -- simulate --seeds 2000 [--json]\n" +
    "npm run quorum -- simulate --seed 17     replays one seed and lists its outside errors\n" +
    'npm run quorum -- simulate --seeds 60 --bug "no quiet time"\n' +
    `  injects a bug, to check that it is found; one of: ${bugs.join(", ")}\n` +
    `npm run quorum -- simulate --seeds 2000 --bug ${exceptions}\n` +
    "  makes actions of every kind throw, which must lead to no violation; also with --action\n" +
    `npm run quorum -- simulate --seeds 1000 --bug ${interruptions}\n` +
    "  the same for bugs in evolve, and for stops just after a webhook was accepted\n" +
    "npm run quorum -- simulate --action --seeds 200\n" +
    `  simulates the GitHub Action's jobs; its bugs: ${actionBugs.join(", ")}\n\n` +
    "It is one process on one core, so runsPerSecond is that of a core.",
  options: {
    action: { type: "boolean", help: "simulate the GitHub Action instead of the App" },
    seeds: {
      type: "string",
      value: "N",
      help: "number of simulations, each from its own seed; 200",
    },
    from: { type: "string", value: "N", help: "the first seed; 1" },
    seed: { type: "string", value: "N", help: "replay one seed and list its outside errors" },
    bug: { type: "string", value: "NAME", help: "a bug to inject, to check that it is found" },
    json: { type: "boolean", help: "the JSON object in one line" },
  },
  run: (values) => (values["action"] ? simulate(ofAction, values) : simulate(ofApp, values)),
};

interface Simulation<Name extends string> {
  readonly command: string;
  readonly bugs: readonly Name[];
  one(
    seed: number,
    bug: Name | null,
    log: Log,
  ): Promise<{ readonly violations: readonly string[] }>;
  many(
    seeds: readonly number[],
    bug: Name | null,
    now: () => number,
  ): Promise<Coverage & { readonly violations: readonly { readonly seed: number }[] }>;
}

const ofApp: Simulation<Bug> = {
  command: "simulate",
  bugs: [...bugs, exceptions, interruptions],
  one: simulateWorld,
  many: campaign,
};
const ofAction: Simulation<ActionBug> = {
  command: "simulate --action",
  bugs: [...actionBugs, exceptions, interruptions],
  one: simulateAction,
  many: actionCampaign,
};

export async function simulate<Name extends string>(kind: Simulation<Name>, values: OptionValues) {
  const whole = { min: 1, max: 1e9, whole: true };
  const bug = bugOf(values, kind.bugs);
  const say = (what: unknown): void =>
    console.log(JSON.stringify(what, null, values["json"] ? 0 : 2));
  if (textOf(values, "seed") !== null) {
    if (["seeds", "from"].some((name) => textOf(values, name) !== null))
      throw new Misuse(
        "--seed is one simulation, --seeds and --from are many: give one or the other.",
      );
    const seed = numberOf(values, "seed", whole, 1);
    const result = await kind.one(seed, bug, terminalLog("warn"));
    say(result);
    return result.violations.length === 0 ? 0 : 1;
  }
  const from = numberOf(values, "from", whole, 1);
  const seeds = numberOf(values, "seeds", whole, 200);
  const numbers = Array.from({ length: seeds }, (_, i) => from + i);
  const report = await kind.many(numbers, bug, () => performance.now());
  say(report);
  const [first] = report.violations;
  for (const situation of report.unreached)
    console.error(`In ${seeds} simulations, it never happened that ${situation}.`);
  if (!first) return report.unreached.length === 0 ? 0 : 1;
  const planted = bug === null ? "" : ` --bug "${bug}"`;
  const command = asInvoked(`npm run quorum -- ${kind.command} --seed ${first.seed}${planted}`);
  console.error(`Replay one alone: ${command}`);
  return 1;
}

function bugOf<Name extends string>(values: OptionValues, all: readonly Name[]): Name | null {
  const name = textOf(values, "bug");
  if (name === null) return null;
  const found = all.find((bug) => bug === name);
  if (found) return found;
  const near = nearestWord(name, all);
  const guess = near ? ` Did you mean "${near}"?` : "";
  const known = all.join(", ");
  throw new Refusal(`There is no bug "${name}" to inject.${guess} It is one of: ${known}.`);
}
