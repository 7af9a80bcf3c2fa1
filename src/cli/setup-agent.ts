// The setup agent outside a run: its results for one checkout, in the cache folder, and its model
// calls for `doctor --repo --model` and `check`.
import { hash, randomBytes } from "node:crypto";
import { renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { z } from "zod";
import { machineClock } from "../adapters/clock.ts";
import { makeFolder } from "../adapters/make-folder.ts";
import { readOrEmpty } from "../adapters/read-limited.ts";
import { readInstallSettings } from "../adapters/sandbox/install/registries.ts";
import type { Config } from "../core/config/settings.ts";
import { setupCostText } from "../core/report/numbers.ts";
import { jsonIn } from "../core/text/json.ts";
import type { Sandbox } from "../core/verify/sandbox-port.ts";
import { causeOf } from "../engine/log.ts";
import { OutsideError, type KnownSetups } from "../engine/ports.ts";
import type { SetupMeans } from "../engine/verification/find-tests.ts";
import { hasSpentShare, type SetupAgent } from "../features/setup-agent/engine/agent.ts";
import { parseSetup, type Setup } from "../features/setup-agent/model.ts";
import type { Checkout } from "./checkout/checkout.ts";
import { chooseModel, type ChosenModel } from "./model.ts";
import { addCall, drawsFor, paidCall, type Spent } from "./spending.ts";
import { Refusal } from "./verb.ts";

/** Enough for some branches and projects. */
const setupsMax = 20;

/** A file of the checkout in the cache folder. One that is missing or damaged is read as null. */
export function openCacheFile({ path }: Checkout, suffix: string, { isQuiet = false } = {}) {
  const settings = readInstallSettings({}, null);
  if (!settings.ok) throw new Refusal(`${settings.error.join(". ")}.`);
  const name = `${hash("sha256", path).slice(0, 32)}${suffix}`;
  const file = join(dirname(settings.value.folder), "recipes", name);
  let hasWarned = isQuiet;
  return {
    read: (): unknown => jsonIn(readOrEmpty(file)) ?? null,
    /** Null removes it. Never throws. */
    write(value: object | null): void {
      try {
        if (value === null) return rmSync(file, { force: true });
        makeFolder(dirname(file), 0o711);
        const draft = `${file}.${process.pid}`;
        writeFileSync(draft, JSON.stringify(value), { mode: 0o600 });
        renameSync(draft, file);
      } catch (error) {
        const remedy = "Set QUORUM_CACHE to a writable folder, or it will be paid for again.";
        if (!hasWarned)
          console.error(`note: the setup agent's work is not saved (${causeOf(error)}). ${remedy}`);
        hasWarned = true;
      }
    },
  };
}

export function openLocalSetups(checkout: Checkout): KnownSetups {
  const file = openCacheFile(checkout, ".json");
  function read(): readonly Setup[] {
    const stored = file.read();
    return Array.isArray(stored) ? stored.flatMap((one) => parseSetup(one) ?? []) : [];
  }
  return {
    read: () => Promise.resolve(read()),
    keep: (setup) => file.write([setup, ...read()].slice(0, setupsMax)),
  };
}

/** What an interrupted `doctor` leaves for the next one. */
const unfinishedShape = z.object({
  seed: z.string(),
  spent: z.object({ microUsd: z.number(), tokens: z.number(), calls: z.number() }),
  conversation: z.string().nullable(),
});

interface SetupCaller {
  readonly checkout: Checkout;
  readonly config: Config;
  readonly sandbox: Sandbox;
  readonly stop: AbortSignal;
  /** Whether `--model` was given. */
  readonly hasModel: boolean;
  readonly onStep: (step: string) => void;
  readonly onCost: (text: string) => void;
  /** What the whole command has spent, where other agents follow. */
  readonly total?: Spent;
}

/** Gives `work` the checkout's recipes, and a model once one is needed. Throws Refusal. */
export async function withSetupMeans<T>(
  doctor: SetupCaller,
  work: (means: SetupMeans) => Promise<T>,
): Promise<T> {
  const known = openLocalSetups(doctor.checkout);
  if (!doctor.hasModel) return work({ known });
  const opened: { chosen?: ChosenModel; own?: ReturnType<typeof openAgent> } = {};
  async function open(): Promise<SetupAgent> {
    opened.chosen = await chooseModel({ model: "openai" }, "", null, doctor.stop);
    opened.own = openAgent(doctor, opened.chosen);
    return opened.own.agent;
  }
  try {
    const result = await work({ known, agent: { budget: doctor.config.budget, open } });
    opened.own?.finish();
    return result;
  } catch (error) {
    if (!(error instanceof OutsideError)) throw error;
    throw new Refusal(
      `The setup agent cannot go on: ${error.message}\nThe same command continues.`,
    );
  } finally {
    if (opened.own) doctor.onCost(setupCostText(opened.own.spent));
    opened.chosen?.close();
  }
}

/** An agent within the budget that a run would have. Call `finish` once its result is kept. */
function openAgent(
  { checkout, config, sandbox, stop, onStep, total }: SetupCaller,
  { model, models, small }: ChosenModel,
) {
  const file = openCacheFile(checkout, ".unfinished.json");
  const state = unfinishedShape.safeParse(file.read()).data ?? {
    seed: randomBytes(16).toString("hex"),
    spent: { microUsd: 0, tokens: 0, calls: 0 },
    conversation: null,
  };
  const { spent } = state;
  const draws = drawsFor(config, models, config.roles?.brief, 0, small);
  const caller = { who: "The setup agent", model, draws, onStep, stop };

  const agent: SetupAgent = {
    call: paidCall(caller, config.budget, spent, (cost) => {
      if (total) addCall(total, cost);
      file.write(state);
    }),
    sandbox,
    clock: machineClock,
    stop,
    onStep,
    seed: state.seed,
    windowTokens: model.windowTokens?.(draws[0]) ?? null,
    isShortOfMoney: () => hasSpentShare(spent, config.budget),
    saved: {
      load: () => Promise.resolve(state.conversation),
      async save(json) {
        state.conversation = json;
        file.write(state);
      },
    },
  };
  return { agent, spent, finish: () => file.write(null) };
}
